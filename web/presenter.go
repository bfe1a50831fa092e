package web

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"fmt"
	"maps"
	"net"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"

	"partita/engine/room"
	"partita/web/limit"
	"partita/web/live/host"
	"partita/web/site/i18n"
	"partita/web/site/page"
)

// If other machines can reach the server, only presenters have full rights. Participants can watch, run a consumer
// in their tab and send records (engine/script/permissions.go). The page at /present gives a presenter cookie to a user
// who knows one of two secrets:
//
//   - The key, which programs send as a bearer token. A generated key is valid until the server stops, and a
//     configured key until the operator changes it. The key never appears in a URL.
//   - A one-time secret in a link to /present. It is in the URL fragment, which browsers do not send. After its
//     first use, a copy in a browser history, a chat or a photo is worthless.

const (
	presentPath   = "/present"
	presentCookie = "partita-presenter"
	nameCookie    = "partita-name"
	// A random browser id, by which presenters identify participants.
	browserCookie = "partita-browser"

	// linkTime is the lifetime of a sign-in link that a presenter creates for another device. It does not apply to
	// the link printed at startup, which is valid until it is used.
	linkTime = 10 * time.Minute
)

// presenters holds the secrets that authenticate presenters.
type presenters struct {
	key    string // empty on a local-only server, where every user has full rights
	chosen bool   // the operator configured the key; false if it was generated
	pass   string // the cookie value: an HMAC that does not reveal the key
	first  string // the secret of the link that is printed at startup

	mu    sync.Mutex
	links map[string]time.Time // unused link secrets and their expiry; zero means never
}

func newPresenters(key string, alone bool) (*presenters, error) {
	p := &presenters{key: key, chosen: key != "", first: rand.Text()}
	switch {
	case alone:
		return &presenters{}, nil
	case !p.chosen:
		p.key = rand.Text()
	case len(key) < limit.MinSecretLength:
		return nil, fmt.Errorf("the presenters' key is short enough to be guessed. Use %d characters or more", limit.MinSecretLength)
	}
	mac := hmac.New(sha256.New, []byte(p.key))
	mac.Write([]byte(presentCookie))
	p.pass = base64.RawURLEncoding.EncodeToString(mac.Sum(nil))
	p.links = map[string]time.Time{p.first: {}}
	return p, nil
}

// standing returns the role of a request's sender: owner, presenter or participant.
func (p *presenters) standing(r *http.Request) room.Standing {
	if p.key == "" {
		return room.Owner
	}
	// Key checks need no rate limit, because the key is too long to guess (see limit.LoginThrottle).
	if key, ok := strings.CutPrefix(r.Header.Get("Authorization"), "Bearer "); ok && equalSecrets(key, p.key) {
		return room.Presenter
	}
	if c, err := r.Cookie(presentCookie); err == nil && equalSecrets(c.Value, p.pass) {
		return room.Presenter
	}
	return room.Participant
}

// newLinkSecret creates the one-time secret of a link for another device. It also removes expired secrets.
func (p *presenters) newLinkSecret() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	now := time.Now()
	maps.DeleteFunc(p.links, func(_ string, until time.Time) bool { return !until.IsZero() && until.Before(now) })
	secret := rand.Text()
	p.links[secret] = now.Add(linkTime)
	return secret
}

// redeemSecret reports whether secret is the presenters' key or a valid link secret. A link secret is deleted, so
// that it works only once.
func (p *presenters) redeemSecret(secret string) bool {
	if equalSecrets(secret, p.key) {
		return true
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	until, there := p.links[secret]
	delete(p.links, secret)
	return there && (until.IsZero() || time.Now().Before(until))
}

// equalSecrets compares two secrets in constant time. It hashes them first, so that the timing does not reveal
// their lengths either.
func equalSecrets(a, b string) bool {
	x, y := sha256.Sum256([]byte(a)), sha256.Sum256([]byte(b))
	return subtle.ConstantTimeCompare(x[:], y[:]) == 1
}

// Alone reports whether only this machine can reach the server. In that case every user has full rights.
func (s *Server) Alone() bool { return s.presenters.key == "" }

// PresenterLink returns a secret one-time URL that makes the user who opens it a presenter. It returns "" on a
// local-only server. Call Listen first.
func (s *Server) PresenterLink() string {
	if s.Alone() {
		return ""
	}
	return s.URL() + presentPath + "#" + s.presenters.first
}

// PresenterKey returns the presenters' key if the server generated it, and "" otherwise. The key is a secret.
func (s *Server) PresenterKey() string {
	if s.presenters.chosen {
		return ""
	}
	return s.presenters.key
}

// visitor returns the address, role, browser id and name of a request's sender.
func (s *Server) visitor(r *http.Request) room.Visitor {
	who := room.Visitor{Host: r.RemoteAddr, Standing: s.presenters.standing(r)}
	if ip, _, err := net.SplitHostPort(r.RemoteAddr); err == nil {
		who.Host = "/" + ip // Kafka shows a member's host with a leading slash
	}
	if c, err := r.Cookie(browserCookie); err == nil && !s.Alone() && len(c.Value) == len(rand.Text()) {
		// Copy the value, so that a session does not keep the whole header in memory.
		who.Browser = strings.Clone(c.Value)
	}
	if c, err := r.Cookie(nameCookie); err == nil {
		if name, err := url.QueryUnescape(c.Value); err == nil {
			who.Name = host.PlainName(name)
		}
	}
	return who
}

// ensureBrowserCookie gives a new browser a random id in a cookie. A local-only server does not need the id.
func (s *Server) ensureBrowserCookie(w http.ResponseWriter, r *http.Request) {
	if !s.Alone() && s.visitor(r).Browser == "" {
		s.setCookie(w, browserCookie, rand.Text())
	}
}

// forPresenters is middleware that rejects participants with status 401. Programs authenticate with the key as a
// bearer token.
func (s *Server) forPresenters(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if s.presenters.standing(r) == room.Participant {
			s.rooms.Door().CountRefusal("rights")
			w.Header().Set("WWW-Authenticate", "Bearer")
			http.Error(w, "Only presenters can use this address. Start the server with PARTITA_PRESENTER_KEY=KEY, and send the header: Authorization: Bearer KEY", http.StatusUnauthorized)
			return
		}
		next.ServeHTTP(w, r)
	})
}

// presentPage serves the page where presenters sign in.
func (s *Server) presentPage(w http.ResponseWriter, r *http.Request) {
	s.render(w, r, http.StatusOK, page.PresentPage(page.Present(i18n.Of(r), s.visitor(r))))
}

// present handles the form at /present. Depending on the form's fields, it signs a presenter in with a secret,
// signs a presenter out, or creates a link for another device.
func (s *Server) present(w http.ResponseWriter, r *http.Request) {
	view := page.Present(i18n.Of(r), s.visitor(r))
	switch {
	case s.Alone() || r.PostFormValue("leave") != "":
		s.setCookie(w, presentCookie, "")
		s.setCookie(w, nameCookie, "")
		http.Redirect(w, r, s.reach.base+presentPath, http.StatusSeeOther)
	case r.PostFormValue("another") != "" && view.Standing == room.Presenter:
		view.Link = s.addressFor(r) + presentPath + "#" + s.presenters.newLinkSecret()
		s.render(w, r, http.StatusOK, page.PresentPage(view))
	case s.presenters.redeemSecret(r.PostFormValue("key")):
		s.setCookie(w, presentCookie, s.presenters.pass)
		s.setCookie(w, nameCookie, url.QueryEscape(host.PlainName(r.PostFormValue("name"))))
		http.Redirect(w, r, s.reach.base+s.liveRoom(), http.StatusSeeOther)
	default:
		s.rooms.Door().Warn("a wrong presenters' key", r.RemoteAddr, "it is neither the key nor the secret of a link")
		s.rooms.Door().CountRefusal("presenters' keys")
		view.Wrong = true
		s.render(w, r, http.StatusForbidden, page.PresentPage(view))
	}
}

// setCookie sets a cookie that scripts and other sites cannot access. An empty value deletes the cookie.
func (s *Server) setCookie(w http.ResponseWriter, name, value string) {
	c := &http.Cookie{Name: name, Value: value, Path: s.reach.base + "/", HttpOnly: true, SameSite: http.SameSiteStrictMode,
		Secure: s.secure || strings.HasPrefix(s.reach.origin, "https:")}
	if value == "" {
		c.MaxAge = -1
	}
	http.SetCookie(w, c)
}
