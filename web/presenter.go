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
	"partita/web/host"
	"partita/web/lang"
	"partita/web/page"
)

// Where others can reach the server, presenters may do everything, and the others look, take a seat
// and send records (engine/script/rights.go). Two secrets make a presenter, and the page at /present
// changes either for a cookie:
//
//   - The key, which programs send as a bearer token. It works as long as the server runs, or as long
//     as who runs it wants, and stands in no address.
//   - A link to that page has a secret after its #, which no browser sends to anybody. It works once,
//     so what a browser's history, a chat or a photograph keeps of it opens nothing.

const (
	presentPath   = "/present"
	presentCookie = "partita-presenter"
	nameCookie    = "partita-name"
	browserCookie = "partita-browser" // a number of its own, by which presenters decide about participants

	// linkTime is how long a link works that a presenter has made for another device. The one that
	// the server prints at its start works until it is used.
	linkTime = 10 * time.Minute
)

// presenters knows who is one.
type presenters struct {
	key    string // empty: everybody may do everything, for nobody else comes
	chosen bool   // who runs the server has chosen it
	pass   string // what the cookie holds: made of the key, which cannot be told from it
	first  string // the secret of the link for the start

	wrong host.LogLimiter // keys, in the log

	mu    sync.Mutex
	links map[string]time.Time // secrets that were not used yet, and until when they work; zero: for ever
}

func newPresenters(key string, alone bool) (*presenters, error) {
	p := &presenters{key: key, chosen: key != "", first: rand.Text()}
	switch {
	case alone:
		return &presenters{}, nil
	case !p.chosen:
		p.key = rand.Text()
	case len(key) < host.SecretLeast:
		return nil, fmt.Errorf("the presenters' key is too short: others could guess it. Take %d characters or more", host.SecretLeast)
	}
	mac := hmac.New(sha256.New, []byte(p.key))
	mac.Write([]byte(presentCookie))
	p.pass = base64.RawURLEncoding.EncodeToString(mac.Sum(nil))
	p.links = map[string]time.Time{p.first: {}}
	return p, nil
}

// standing is what who sends a request may do.
func (p *presenters) standing(r *http.Request) room.Standing {
	if p.key == "" {
		return room.Owner
	}
	// A right key never waits, for nobody guesses one (host.Guesses).
	if key, ok := strings.CutPrefix(r.Header.Get("Authorization"), "Bearer "); ok && same(key, p.key) {
		return room.Presenter
	}
	if c, err := r.Cookie(presentCookie); err == nil && same(c.Value, p.pass) {
		return room.Presenter
	}
	return room.Participant
}

// link makes the secret of a link for another device.
func (p *presenters) link() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	now := time.Now()
	maps.DeleteFunc(p.links, func(_ string, until time.Time) bool { return !until.IsZero() && until.Before(now) })
	secret := rand.Text()
	p.links[secret] = now.Add(linkTime)
	return secret
}

// admits tells whether somebody becomes a presenter by a secret, and uses that up if it is a link's.
func (p *presenters) admits(secret string) bool {
	if same(secret, p.key) {
		return true
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	until, there := p.links[secret]
	delete(p.links, secret)
	return there && (until.IsZero() || time.Now().Before(until))
}

// same compares secrets in a time that tells nothing about them, not even their length.
func same(a, b string) bool {
	x, y := sha256.Sum256([]byte(a)), sha256.Sum256([]byte(b))
	return subtle.ConstantTimeCompare(x[:], y[:]) == 1
}

// Alone tells whether only this machine reaches the server, so that everybody may do everything.
func (s *Server) Alone() bool { return s.presenters.key == "" }

// PresenterLink is the address that makes a presenter of who opens it first; empty when everybody
// may do everything. It is a secret. Listen comes first.
func (s *Server) PresenterLink() string {
	if s.Alone() {
		return ""
	}
	return s.URL() + presentPath + "#" + s.presenters.first
}

// PresenterKey is the key that the server has made, since nobody has chosen one; else empty. It is
// a secret.
func (s *Server) PresenterKey() string {
	if s.presenters.chosen {
		return ""
	}
	return s.presenters.key
}

// visitor is who sends a request.
func (s *Server) visitor(r *http.Request) room.Visitor {
	who := room.Visitor{Host: r.RemoteAddr, Standing: s.presenters.standing(r)}
	if ip, _, err := net.SplitHostPort(r.RemoteAddr); err == nil {
		who.Host = "/" + ip // as Kafka shows a member's host
	}
	if c, err := r.Cookie(browserCookie); err == nil && len(c.Value) == len(rand.Text()) {
		who.Browser = c.Value
	}
	if c, err := r.Cookie(nameCookie); err == nil {
		if name, err := url.QueryUnescape(c.Value); err == nil {
			who.Name = host.PlainName(name)
		}
	}
	return who
}

// recognize sees to it that a browser is known again, where others than presenters come.
func (s *Server) recognize(w http.ResponseWriter, r *http.Request) {
	if !s.Alone() && s.visitor(r).Browser == "" {
		s.keep(w, browserCookie, rand.Text())
	}
}

// forPresenters answers presenters only. A program shows the key as a bearer token.
func (s *Server) forPresenters(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if s.presenters.standing(r) == room.Participant {
			s.rooms.Refused("rights")
			w.Header().Set("WWW-Authenticate", "Bearer")
			http.Error(w, "This is for presenters: send their key, which the server printed when it started unless somebody has chosen one, as in: Authorization: Bearer KEY", http.StatusUnauthorized)
			return
		}
		next.ServeHTTP(w, r)
	})
}

// presentPage is where presenters say who they are.
func (s *Server) presentPage(w http.ResponseWriter, r *http.Request) {
	s.render(w, r, http.StatusOK, page.PresentPage(page.Present(lang.Of(r), s.visitor(r))))
}

// present makes a presenter of who has a secret, and a participant of who does not want to be one
// any more. For a presenter it makes a link for another device.
func (s *Server) present(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, 4<<10)
	view := page.Present(lang.Of(r), s.visitor(r))
	switch {
	case s.Alone() || r.PostFormValue("leave") != "":
		s.keep(w, presentCookie, "")
		s.keep(w, nameCookie, "")
		http.Redirect(w, r, s.reach.base+presentPath, http.StatusSeeOther)
	case r.PostFormValue("another") != "" && view.Standing == room.Presenter:
		view.Link = s.addressFor(r) + presentPath + "#" + s.presenters.link()
		s.render(w, r, http.StatusOK, page.PresentPage(view))
	case s.presenters.admits(r.PostFormValue("key")):
		s.keep(w, presentCookie, s.presenters.pass)
		s.keep(w, nameCookie, url.QueryEscape(host.PlainName(r.PostFormValue("name"))))
		http.Redirect(w, r, s.reach.base+mainRoom, http.StatusSeeOther)
	default:
		if more, may := s.presenters.wrong.Now(); may {
			s.log.Warn("a wrong presenters' key", "from", r.RemoteAddr, "others before", more)
		}
		s.rooms.Refused("presenters' keys")
		view.Wrong = true
		s.render(w, r, http.StatusForbidden, page.PresentPage(view))
	}
}

// keep gives a browser a cookie that no script and no other site sees; empty takes it back.
func (s *Server) keep(w http.ResponseWriter, name, value string) {
	c := &http.Cookie{Name: name, Value: value, Path: s.reach.base + "/", HttpOnly: true, SameSite: http.SameSiteStrictMode,
		Secure: s.secure || strings.HasPrefix(s.reach.origin, "https:")}
	if value == "" {
		c.MaxAge = -1
	}
	http.SetCookie(w, c)
}
