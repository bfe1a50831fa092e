package web

import (
	"fmt"
	"net/netip"
	"sync"
)

// This file warns about proxy settings that look wrong, and says how to fix them. If the server sees the wrong
// client addresses, one visitor can use up the limits of all visitors.

// maxProxyWarnings is the maximum number of untrusted proxies that the log warns about. If still more addresses send
// forwarding headers, they are unlikely to be real proxies.
const maxProxyWarnings = 3

// wideBits is the shortest plausible prefix length for a range of proxies. A wider range includes hosts that
// should not be trusted.
const wideBits = 8

// startupWarnings returns warnings about proxy settings that look wrong.
func (r *Reach) startupWarnings() (list []string) {
	if r.Public != nil && len(r.Proxies) == 0 {
		list = append(list, "--public-url is set without --trusted-proxies: all visitors have the proxy's address, so one visitor can use up the limits of all. Name the proxy's address, as in --trusted-proxies 127.0.0.1 for one on this machine")
	}
	for _, p := range r.Proxies {
		if p.Bits() < wideBits {
			list = append(list, fmt.Sprintf("--trusted-proxies %s believes strangers: who sends X-Forwarded-For can come from any address. Name the proxy's own", p))
		}
	}
	return list
}

// untrustedProxies tracks warnings about untrusted hosts that send forwarding headers. Only loopback and private
// addresses get a warning, because proxies usually run there. Headers from other addresses are assumed to be
// forged.
type untrustedProxies struct {
	mu   sync.Mutex
	said map[netip.Addr]bool
}

// warningFor returns the warning for an untrusted address that sent a forwarding header. It returns "" if the
// address is public or was already reported, or if the limit maxProxyWarnings is reached.
func (u *untrustedProxies) warningFor(from netip.Addr) string {
	if from = from.Unmap().WithZone(""); !from.IsLoopback() && !from.IsPrivate() {
		return ""
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.said[from] || len(u.said) == maxProxyWarnings {
		return ""
	}
	if u.said == nil {
		u.said = map[netip.Addr]bool{}
	}
	u.said[from] = true
	return fmt.Sprintf("%s says for whom its requests are, and is not believed: all of them count as its own. If that is your proxy, add --trusted-proxies %s", from, from)
}
