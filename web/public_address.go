package web

import (
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"path"
	"slices"
	"strings"
)

// Reach configures how clients reach the server: its public URL, host names, proxies and embedding sites. With the
// zero value, clients use the server's listen address directly.
type Reach struct {
	// Public is the server's external URL behind a proxy, such as https://kafka.school.example/lab/. Its path is
	// the prefix of every URL that the server generates. Requests can include or omit the prefix. Public is nil if
	// no proxy is used.
	Public *url.URL
	// Hosts lists additional names that the server accepts in the Host header.
	Hosts []string
	// Proxies lists the trusted proxies. Only their X-Forwarded-For and Forwarded headers are used.
	Proxies []netip.Prefix
	// Embedders lists the origins that are allowed to show the server's pages in iframes. Use ParseEmbedder to
	// create an entry. Figures (page.FigurePath) need no entry: any site can embed them, because they show no
	// server state.
	Embedders []string
}

// ParsePublic parses and validates a URL for Reach.Public.
func ParsePublic(text string) (*url.URL, error) {
	u, err := url.Parse(text)
	switch {
	case err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Hostname() == "":
		return nil, fmt.Errorf("%q is not the address of a page. Example: https://kafka.school.example/lab/", text)
	case u.User != nil || u.RawQuery != "" || u.Fragment != "" || u.RawPath != "" || strings.Trim(u.Path, pathLetters) != "" || strings.Contains(u.Path, ".."):
		return nil, fmt.Errorf("%q must have only a host and a plain path. Example: https://kafka.school.example/lab/", text)
	}
	// Normalize the host as browsers do in an origin: lowercase, and without the default port.
	u.Host = strings.ToLower(u.Host)
	if port := u.Port(); port == map[string]string{"http": "80", "https": "443"}[u.Scheme] {
		u.Host = strings.TrimSuffix(u.Host, ":"+port)
	}
	u.Path = "/" + strings.Trim(u.Path, "/")
	if first, _, _ := strings.Cut(u.Path[1:], "/"); slices.Contains(reservedPaths, first) {
		return nil, fmt.Errorf("the server itself uses the path /%s. Choose another path for the proxy", first)
	}
	return u, nil
}

// pathLetters lists the characters allowed in the path of the public URL. None of them needs escaping in HTML, a
// cookie or a redirect.
const pathLetters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.~/"

// ParseProxy parses an entry of Reach.Proxies: an IP address or a CIDR range.
func ParseProxy(text string) (netip.Prefix, error) {
	if addr, err := netip.ParseAddr(text); err == nil {
		return netip.PrefixFrom(addr.Unmap(), addr.Unmap().BitLen()), nil
	}
	p, err := netip.ParsePrefix(text)
	if err != nil {
		return p, fmt.Errorf("%q is not the address of a proxy. Use an address such as 10.0.0.7, or 10.0.0.0/24 for a range", text)
	}
	return p.Masked(), nil
}

// reach combines a Reach with the address that the server listens on.
type reach struct {
	base      string // the prefix of every path, such as "/lab"; can be empty
	origin    string // the public origin, such as "https://kafka.school.example", or ""
	names     []string
	bound     netip.Addr // the listen IP; invalid if the listen address is a host name
	proxies   []netip.Prefix
	embedders []string
	refused   func(kind string) // counts a refused request
	warn      func(text string) // logs a warning for the operator

	untrusted untrustedProxies
}

func newReach(r *Reach, addr string) *reach {
	at := &reach{proxies: r.Proxies, embedders: r.Embedders, refused: func(string) {}, warn: func(string) {}}
	for _, name := range r.Hosts {
		at.names = append(at.names, plainHost(name))
	}
	if host, _, err := net.SplitHostPort(addr); err == nil {
		if host == "" {
			host = "0.0.0.0"
		}
		if at.bound, err = netip.ParseAddr(host); err != nil {
			at.names = append(at.names, plainHost(host))
		}
	}
	if r.Public != nil {
		at.base, at.origin = strings.TrimSuffix(r.Public.Path, "/"), r.Public.Scheme+"://"+r.Public.Host
		at.names = append(at.names, plainHost(r.Public.Host))
	}
	return at
}

// isLocalOnly reports whether only this machine can reach the server.
func (r *reach) isLocalOnly() bool {
	return r.bound.IsLoopback() && len(r.names) == 0 || !r.bound.IsValid() && slices.Equal(r.names, []string{"localhost"})
}

// plainHost returns the lowercase host name of a Host header or an address, without the port.
func plainHost(host string) string {
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	}
	return strings.ToLower(strings.TrimSuffix(strings.Trim(host, "[]"), "."))
}

// allowsHost reports whether the server accepts a Host header. Unknown names are rejected to prevent DNS
// rebinding, where an attacker points a domain at this server to get same-origin access. IP addresses cannot be
// rebound. An empty Host is safe, because browsers always send one.
func (r *reach) allowsHost(host string) bool {
	name := plainHost(host)
	if ip, err := netip.ParseAddr(name); err == nil {
		return ip.IsLoopback() || ip.Unmap() == r.bound.Unmap() || r.bound.IsUnspecified() || slices.Contains(r.names, name)
	}
	return name == "" || name == "localhost" || strings.HasSuffix(name, ".localhost") || slices.Contains(r.names, name)
}

// trusts reports whether ip is the address of a trusted proxy.
func (r *reach) trusts(ip netip.Addr) bool {
	return slices.ContainsFunc(r.proxies, func(p netip.Prefix) bool { return p.Contains(ip.Unmap().WithZone("")) })
}

var errForwarded = errors.New("X-Forwarded-For and Forwarded disagree about where this request comes from. Make the proxy set one header and remove the other")

// clientAddr returns the IP address of a request's client. This is the peer of the connection, unless the peer is
// a trusted proxy. Then the address comes from the forwarding headers.
func (r *reach) clientAddr(q *http.Request) (netip.Addr, error) {
	at, err := netip.ParseAddrPort(q.RemoteAddr)
	list, also := forwardedFor(q.Header), forwarded(q.Header)
	if err != nil || !r.trusts(at.Addr()) {
		if len(list)+len(also) > 0 {
			if warning := r.untrusted.warningFor(at.Addr()); warning != "" {
				r.warn(warning)
			}
		}
		return at.Addr().Unmap(), nil
	}
	switch {
	case len(list) == 0:
		list = also
	case len(also) > 0 && !slices.Equal(list, also):
		return netip.Addr{}, errForwarded // the client may have forged one of the two headers
	}
	from := at.Addr().Unmap()
	// Read from right to left. Entries left of the first untrusted address can be forged.
	for _, text := range slices.Backward(list) {
		if !r.trusts(from) {
			break
		}
		ip, err := netip.ParseAddr(plainHost(text))
		if err != nil {
			break
		}
		from = ip.Unmap()
	}
	return from, nil
}

func forwardedFor(h http.Header) (list []string) {
	for _, line := range h.Values("X-Forwarded-For") {
		for part := range strings.SplitSeq(line, ",") {
			list = append(list, plainHost(strings.TrimSpace(part)))
		}
	}
	return list
}

// forwarded returns the "for" addresses of the Forwarded header (RFC 7239).
func forwarded(h http.Header) (list []string) {
	for _, line := range h.Values("Forwarded") {
		for part := range strings.SplitSeq(line, ",") {
			for pair := range strings.SplitSeq(part, ";") {
				if name, value, _ := strings.Cut(strings.TrimSpace(pair), "="); strings.EqualFold(name, "for") {
					list = append(list, plainHost(strings.Trim(value, `"`)))
				}
			}
		}
	}
	return list
}

// prepareRequest is middleware that runs before the handlers. It rejects unknown Host names, determines the
// client's address, and strips the public URL's path prefix.
func (r *reach) prepareRequest(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, q *http.Request) {
		if !r.allowsHost(q.Host) {
			r.refused("host names")
			http.Error(w, fmt.Sprintf("This server does not answer to the name %q. Its operator can allow the name with: --allowed-hosts %s", plainHost(q.Host), plainHost(q.Host)), http.StatusMisdirectedRequest)
			return
		}
		from, err := r.clientAddr(q)
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		if from.IsValid() && len(r.proxies) > 0 {
			q.RemoteAddr = netip.AddrPortFrom(from, 0).String()
		}
		// The variable "under" is false if the proxy has already stripped the prefix.
		inner, under := strings.CutPrefix(q.URL.Path, r.base)
		switch {
		case r.base == "":
			next.ServeHTTP(w, q)
		case inner == "" || cleanPath(inner) != inner:
			http.Redirect(w, q, r.base+cleanPath(inner), http.StatusSeeOther)
		case under && inner[0] == '/':
			http.StripPrefix(r.base, next).ServeHTTP(w, q)
		default:
			next.ServeHTTP(w, q)
		}
	})
}

// cleanPath removes empty, "." and ".." segments from a path, as http.ServeMux does. ServeMux would redirect to
// the clean path itself, but its redirect would lack the public URL's prefix.
func cleanPath(text string) string {
	clean := path.Clean("/" + text)
	if strings.HasSuffix(text, "/") && clean != "/" {
		clean += "/"
	}
	return clean
}
