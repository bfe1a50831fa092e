package web

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gorilla/websocket"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/room"
	"partita/web/limit"
	"partita/web/site/page"
)

// safeBuffer is a log buffer that is safe for concurrent use.
type safeBuffer struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (b *safeBuffer) Write(p []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.text.Write(p)
}

func (b *safeBuffer) String() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.text.String()
}

// startSharedServer starts a server that other machines can reach. It returns the server, the presenters' key and
// the log.
func startSharedServer(t *testing.T) (s *Server, key string, log *safeBuffer) {
	log = &safeBuffer{}
	s = startServer(t, Config{Reach: Reach{Hosts: []string{"kafka.school.example"}}, Log: slog.New(slog.NewTextHandler(log, nil))})
	return s, s.PresenterKey(), log
}

// secretOf returns the secret after the # of a presenter link.
func secretOf(t *testing.T, s *Server, link string) string {
	t.Helper()
	secret, ok := strings.CutPrefix(link, s.URL()+"/present#")
	if !ok || len(secret) < limit.MinSecretLength {
		t.Fatalf("got presenter link %q, want /present# followed by a long secret", link)
	}
	return secret
}

func post(t *testing.T, address, kind, body string, header ...string) (*http.Response, string) {
	t.Helper()
	q, err := http.NewRequest("POST", address, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	q.Header.Set("Content-Type", kind)
	for i := 0; i+1 < len(header); i += 2 {
		q.Header.Set(header[i], header[i+1])
	}
	return do(t, q)
}

const form, inJSON = "application/x-www-form-urlencoded", "application/json"

// signInPresenter posts a key or link secret to /present, and returns the resulting cookies as a Cookie header.
func signInPresenter(t *testing.T, s *Server, key, name string) string {
	t.Helper()
	r, _ := post(t, s.URL()+"/present", form, url.Values{"key": {key}, "name": {name}}.Encode())
	if r.StatusCode != http.StatusSeeOther || r.Header.Get("Location") != "/room/main" {
		t.Fatalf("sign-in: got status %d and Location %s, want 303 to /room/main", r.StatusCode, r.Header.Get("Location"))
	}
	var cookies []string
	for _, c := range r.Cookies() {
		if c.Name == presentCookie && (!c.HttpOnly || c.SameSite != http.SameSiteStrictMode || c.Path != "/" || strings.Contains(c.Value, key)) {
			t.Errorf("got presenter cookie %v, want HttpOnly, SameSite=Strict, Path=/ and a value without the key", c)
		}
		cookies = append(cookies, c.Name+"="+c.Value)
	}
	return strings.Join(cookies, "; ")
}

// runLine runs a script line in the main room through the JSON API, and returns the response body.
func runLine(t *testing.T, s *Server, line string, header ...string) string {
	t.Helper()
	r, text := post(t, s.URL()+"/api/rooms/main/script", inJSON, fmt.Sprintf(`{"lines": [%q]}`, line), header...)
	if r.StatusCode != 200 {
		t.Fatal(r.StatusCode, text)
	}
	return text
}

// roomNotes returns the event messages of the main room, one per line.
func roomNotes(t *testing.T, s *Server) (text string) {
	t.Helper()
	main, _ := s.rooms.Find("main")
	if err := main.Picture(page.MaxCells, func(f *frame.Frame) {
		for i := range f.Notes {
			text += texts.Plain(f.Notes[i].Text) + "\n"
		}
	}); err != nil {
		t.Fatal(err)
	}
	return text
}

// TestPresenters checks that the key grants presenter rights, through the page and through the JSON API.
// Participants can read and send records, but other commands are refused with an explanation. The room's event
// messages name the author of each change.
func TestPresenters(t *testing.T) {
	s, key, log := startSharedServer(t)
	const forbidden, refused = "topic create more partitions=1", "Only presenters can do this"
	for _, header := range [][]string{nil, {"Authorization", "Bearer " + key + "x"}, {"Authorization", key}, {"Cookie", presentCookie + "=" + key}, {"Cookie", presentCookie + "="}} {
		if text := runLine(t, s, forbidden, header...); !strings.Contains(text, refused) {
			t.Errorf("presenter command with header %q: got %s, want a refusal", header, text)
		}
	}
	for _, line := range []string{"send orders hello key=a", "show topics"} {
		if text := runLine(t, s, line); strings.Contains(text, `"error"`) {
			t.Errorf("participant command %s: got %s, want no error", line, text)
		}
	}
	if r, text := post(t, s.URL()+"/present", form, "key=wrong"); r.StatusCode != http.StatusForbidden || len(r.Cookies()) > 0 || !strings.Contains(text, "does not work") {
		t.Errorf("sign-in with a wrong key: got status %d and cookies %v, want 403, no cookies and an explanation", r.StatusCode, r.Cookies())
	}
	ann := signInPresenter(t, s, key, "Ann\u202e <b>")
	if text := runLine(t, s, forbidden, "Cookie", ann); strings.Contains(text, `"error"`) {
		t.Error(text)
	}
	if text := runLine(t, s, "topic delete more", "Authorization", "Bearer "+key); strings.Contains(text, `"error"`) {
		t.Error(text)
	}
	told := roomNotes(t, s)
	for _, want := range []string{"a participant: send orders hello key=a", "Ann b (presenter): " + forbidden, "a presenter: topic delete more"} {
		if !strings.Contains(told, want+"\n") {
			t.Errorf("the room's notes do not contain %q:\n%s", want, told)
		}
	}
	if strings.Contains(told, "show topics") || strings.Count(told, forbidden) != 1 {
		t.Errorf("the room's notes mention a read-only or refused command:\n%s", told)
	}
	if _, text := get(t, s.URL()+"/present", "localhost", "Cookie", ann); !strings.Contains(text, "You are a presenter") {
		t.Error("/present with a presenter cookie does not say \"You are a presenter\"")
	}
	r, _ := post(t, s.URL()+"/present", form, "leave=yes", "Cookie", ann)
	for _, c := range r.Cookies() {
		if c.MaxAge >= 0 {
			t.Errorf("cookie %v was not deleted on sign-out", c)
		}
	}
	if _, secret, _ := strings.Cut(ann, presentCookie+"="); strings.Contains(log.String(), key) || strings.Contains(log.String(), secret[:20]) || !strings.Contains(log.String(), "a wrong presenters' key") {
		t.Errorf("want a log that reports the wrong key and contains no secret, got:\n%s", log)
	}
}

// TestARightKeyNeverWaits checks that the right key works at once after many wrong keys from the same address,
// both in the form and as a bearer token. The wrong keys must not flood the log.
func TestARightKeyNeverWaits(t *testing.T) {
	log := &safeBuffer{}
	const key = "a key of some length"
	s := startServer(t, Config{Reach: Reach{Hosts: []string{"a.example"}}, PresenterKey: key, Log: slog.New(slog.NewTextHandler(log, nil))})
	if s.PresenterKey() != "" {
		t.Error("PresenterKey returned the configured key, want an empty string")
	}
	for range 200 {
		if r, _ := post(t, s.URL()+"/present", form, "key=guess"); r.StatusCode != http.StatusForbidden {
			t.Fatalf("wrong key in the form: got status %d, want 403", r.StatusCode)
		}
		if r, _ := get(t, s.URL()+"/metrics", "localhost", "Authorization", "Bearer guess"); r.StatusCode != http.StatusUnauthorized {
			t.Fatalf("wrong bearer token: got status %d, want 401", r.StatusCode)
		}
	}
	signInPresenter(t, s, key, "")
	if r, _ := get(t, s.URL()+"/metrics", "localhost", "Authorization", "Bearer "+key); r.StatusCode != http.StatusOK {
		t.Errorf("right bearer token: got status %d, want 200", r.StatusCode)
	}
	if n := strings.Count(log.String(), "a wrong presenters' key"); n == 0 || n > 100 {
		t.Errorf("got %d log messages about wrong keys, want 1 to 100", n)
	}
}

// TestLinksWorkOnce checks that a presenter link works only once, and that only presenters can create more links.
// No secret is allowed to appear in the log or on other pages.
func TestLinksWorkOnce(t *testing.T) {
	s, key, log := startSharedServer(t)
	first := secretOf(t, s, s.PresenterLink())
	if text := runLine(t, s, "topic create more partitions=1", "Authorization", "Bearer "+first); !strings.Contains(text, "Only presenters can do this") {
		t.Errorf("a link secret was accepted as a bearer token, want a refusal: %s", text)
	}
	ann := signInPresenter(t, s, first, "Ann")
	used := func(secret string) {
		t.Helper()
		if r, _ := post(t, s.URL()+"/present", form, "key="+secret); r.StatusCode != http.StatusForbidden || len(r.Cookies()) > 0 {
			t.Errorf("second use of a link: got status %d and cookies %v, want 403 and no cookies", r.StatusCode, r.Cookies())
		}
	}
	used(first)
	link := regexp.MustCompile(`href="([^"]*/present#[^"]*)"`)
	if _, text := post(t, s.URL()+"/present", form, "another=yes"); link.MatchString(text) {
		t.Error("a participant was able to create a presenter link")
	}
	_, text := post(t, s.URL()+"/present", form, "another=yes", "Cookie", ann)
	found := link.FindStringSubmatch(text)
	if found == nil {
		t.Fatalf("a presenter asked for another link, but the page has none: %s", text)
	}
	second := secretOf(t, s, found[1])
	phone := signInPresenter(t, s, second, "Ann's phone")
	used(second)

	pages := log.String()
	for _, path := range []string{"/", "/present", "/room/main", "/room/main/seat", "/api/rooms/main", "/metrics", "/about", "/nothing"} {
		r, text := get(t, s.URL()+path, "localhost", "Cookie", phone, "Referer", s.URL()+"/present")
		pages += text + fmt.Sprint(r.Header)
	}
	for name, secret := range map[string]string{"the key": key, "the first link's secret": first, "the second's": second, "what the cookie holds": s.presenters.pass} {
		if strings.Contains(pages, secret) {
			t.Errorf("%s leaked into the log or a page", name)
		}
	}
}

// TestLinksEnd checks the expiry of unused sign-in links. A link created by a presenter must expire, but the link
// printed at startup must not.
func TestLinksEnd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, err := newPresenters("", false)
		if err != nil {
			t.Fatal(err)
		}
		late, soon := p.newLinkSecret(), p.newLinkSecret()
		time.Sleep(linkTime - time.Second)
		if !p.redeemSecret(soon) {
			t.Error("a link expired before linkTime had passed")
		}
		time.Sleep(2 * time.Second)
		if p.redeemSecret(late) || p.redeemSecret("") || !p.redeemSecret(p.first) || !p.redeemSecret(p.key) || !p.redeemSecret(p.key) {
			t.Error("after linkTime: want the expired link and the empty secret rejected, and the startup link and the key accepted")
		}
		p.newLinkSecret()
		if len(p.links) != 1 {
			t.Errorf("got %d stored links, want only the newest link", len(p.links))
		}
	})
}

// TestPresentersSockets checks that a WebSocket gets the role of its cookie, and that the welcome packet reports
// this role.
func TestPresentersSockets(t *testing.T) {
	s, key, _ := startSharedServer(t)
	for cookie, want := range map[string]room.Standing{"": room.Participant, signInPresenter(t, s, key, ""): room.Presenter} {
		conn, _, err := websocket.DefaultDialer.Dial("ws://"+s.Addr()+"/room/main/socket", http.Header{"Cookie": {cookie}})
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		answer := func(kind byte, packet ...byte) []byte {
			if err := conn.WriteMessage(websocket.BinaryMessage, packet); err != nil {
				t.Fatal(err)
			}
			for {
				_, got, err := conn.ReadMessage()
				if err != nil {
					t.Fatal(err)
				}
				if got[0] == kind {
					return got
				}
			}
		}
		if got := answer(room.FromWelcome, room.ToHello, room.Version, room.RoleViewer, 0); room.Standing(got[13]) != want {
			t.Errorf("cookie %q: got role %d in the welcome packet, want %d", cookie, got[13], want)
		}
		for line, open := range map[string]bool{"broker slow 101 1ms": false, "kafka-topics --create --topic t" + fmt.Sprint(want): false, "send orders hello": true, "kafka-topics --list": true} {
			got := answer(room.FromResult, append([]byte{room.ToScript, 1, 0, 0, 0}, line...)...)
			failed, text := got[5] != 0, string(got[14:][:binary.LittleEndian.Uint32(got[10:])])
			if failed != (want == room.Participant && !open) || failed && !strings.Contains(text, "Only presenters") {
				t.Errorf("command %s with role %d: got failed=%v, text %s; want a refusal only if a participant sends a presenter command", line, want, failed, text)
			}
		}
	}
}

// TestAlone checks that on a local-only server every user has full rights and no key is needed.
func TestAlone(t *testing.T) {
	s := startServer(t, Config{PresenterKey: "0123456789abcdef"})
	if s.PresenterLink() != "" {
		t.Error("want no presenter link on a local-only server, got", s.PresenterLink())
	}
	if text := runLine(t, s, "topic create more partitions=1"); strings.Contains(text, `"error"`) {
		t.Error(text)
	}
	if told := roomNotes(t, s); strings.Contains(told, "partitions=1") {
		t.Errorf("the notes name the author of a command on a local-only server:\n%s", told)
	}
	if _, text := get(t, s.URL()+"/present", "localhost"); !strings.Contains(text, "Only this computer") || strings.Contains(text, "<form") {
		t.Error("/present on a local-only server shows a sign-in form, or does not say \"Only this computer\"")
	}
	if r, _ := post(t, s.URL()+"/present", form, "key="); r.StatusCode != http.StatusSeeOther || r.Header.Get("Location") != "/present" {
		t.Errorf("sign-in with an empty key: got status %d, want 303 to /present", r.StatusCode)
	}
	if _, err := New(Config{PresenterKey: "short", Reach: Reach{Hosts: []string{"a.example"}}}); err == nil || !strings.Contains(err.Error(), "16 characters") {
		t.Errorf("New with a short key: got error %v, want an error about 16 characters", err)
	}
}

// TestOnlyPresentersTakeARunHome checks that only presenters can download the recording of a room, and that the
// file does not contain the key.
func TestOnlyPresentersTakeARunHome(t *testing.T) {
	s, key, _ := startSharedServer(t)
	runLine(t, s, "topic create more partitions=2", "Authorization", "Bearer "+key)
	if r, text := get(t, s.URL()+"/api/rooms/main/run", "localhost"); r.StatusCode != http.StatusForbidden || !strings.Contains(text, "only presenters") {
		t.Errorf("download as a participant: got %d %s, want 403", r.StatusCode, text)
	}
	r, text := get(t, s.URL()+"/api/rooms/main/run", "localhost", "Authorization", "Bearer "+key)
	if r.StatusCode != 200 || !strings.HasPrefix(text, room.RunMark) || !strings.Contains(text, " topic create more partitions=2\n") || strings.Contains(text, key) {
		t.Errorf("download as a presenter: got %d %s, want 200 and a recording without the key", r.StatusCode, text)
	}
	if r, _ := get(t, s.URL()+"/api/rooms/nowhere/run", "localhost", "Authorization", "Bearer "+key); r.StatusCode != http.StatusNotFound {
		t.Errorf("download of a room that does not exist: got status %d, want 404", r.StatusCode)
	}
}
