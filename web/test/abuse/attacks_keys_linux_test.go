//go:build siege

package abuse

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gorilla/websocket"
)

const form = "application/x-www-form-urlencoded"

// present posts a presenter key to /present, and returns the status and the presenter's cookie.
func (p *person) present(ctx context.Context, key string) (status int, cookie string, err error) {
	q, err := http.NewRequestWithContext(ctx, "POST", "http://"+p.addr+"/present", strings.NewReader(url.Values{"key": {key}}.Encode()))
	if err != nil {
		return 0, "", err
	}
	q.Header.Set("Content-Type", form)
	r, err := p.web.Do(q)
	if err != nil {
		return 0, "", err
	}
	defer r.Body.Close()
	for _, c := range r.Cookies() {
		cookie += c.Name + "=" + c.Value + "; "
	}
	return r.StatusCode, cookie, nil
}

// crowd starts goroutines that call the function `does` in a loop. `each` is the number of goroutines per address.
// The result `times` counts the calls, and the result `leave` stops the goroutines.
func crowd(s *server, addresses []byte, each int, does func(ctx context.Context, p *person)) (times *atomic.Int64, leave func()) {
	ctx, stop := context.WithCancel(context.Background())
	var all sync.WaitGroup
	times = &atomic.Int64{}
	for _, at := range addresses {
		for range each {
			all.Go(func() {
				p := s.person(at)
				defer p.web.CloseIdleConnections()
				for ctx.Err() == nil {
					does(ctx, p)
					times.Add(1)
				}
			})
		}
	}
	return times, sync.OnceFunc(func() { stop(); all.Wait() })
}

// TestARightKeyNeverWaits checks that correct credentials work while attackers keep guessing, from the same
// address and from others. These logins must succeed:
//   - the presenter key, or a long password;
//   - a short password that was accepted from this address before;
//   - the first login of a user whose password is not being guessed.
func TestARightKeyNeverWaits(t *testing.T) {
	const long, times = "a password of many letters", 12
	users := filepath.Join(t.TempDir(), "users")
	if err := os.WriteFile(users, []byte("main/long "+long+"\nmain/short short\nmain/new short\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	s := start(t, "--kafka-users", users)
	school := s.person(1)
	defer school.web.CloseIdleConnections()
	comes := func(user, password string) {
		t.Helper()
		w, err := school.login(t.Context(), user, password)
		if err != nil {
			t.Errorf("user %s could not log in with the correct password: %v", user, err)
			return
		}
		w.Close()
	}
	comes("main/short", "short")
	keys, leave := crowd(s, []byte{1, 2, 3}, 3, func(ctx context.Context, p *person) {
		if status, _, err := p.present(ctx, "guess"); err == nil && status != http.StatusForbidden {
			t.Errorf("POST /present with a wrong key: got status %d, want 403", status)
		}
	})
	defer leave()
	passwords, leaveToo := crowd(s, []byte{1, 2, 3}, 3, func(ctx context.Context, p *person) {
		for _, user := range []string{"main/long", "main/short", "main/nobody"} {
			ctx, cancel := context.WithTimeout(ctx, 100*time.Millisecond) // the server delays a rejection; do not wait for it
			if w, err := p.login(ctx, user, "guess"); err == nil {
				w.Close()
				t.Errorf("user %s logged in with a wrong password", user)
			}
			cancel()
		}
	})
	defer leaveToo()
	s.waitUntil("many have guessed", func() bool { return keys.Load() > 100 && passwords.Load() > 30 })
	for range times {
		if status, cookie, err := school.present(t.Context(), key); status != http.StatusSeeOther || !strings.Contains(cookie, "partita-presenter=") {
			t.Errorf("POST /present with the correct key: got status %d and error %v, want 303 and a presenter cookie", status, err)
		}
		if status, _, err := school.request(t.Context(), "GET", "/metrics", "", "Authorization", "Bearer "+key); status != http.StatusOK {
			t.Errorf("GET /metrics with the correct key: got status %d and error %v, want 200", status, err)
		}
		comes("main/long", long)
		comes("main/short", "short")
	}
	comes("main/new", "short")
}

// TestAFullServerTakesPresenters checks that presenters and Kafka super users can still use a full server. Guests
// first exhaust the limits on sockets, rooms, script lines and connections, also from the presenter's address. The
// presenter must then be able to log in, open a room and run script lines.
func TestAFullServerTakesPresenters(t *testing.T) {
	s := start(t, "--kafka-super-users", "main", "--max-rooms", "4", "--max-connections", "12", "--max-lines", "1", "--max-room-lines", "2",
		"--max-page-connections", "300", "--max-address-page-connections", "200")
	guest := s.person(1)
	defer guest.web.CloseIdleConnections()
	full := func(code string) error {
		conn, err := guest.watch(code, "")
		if err != nil {
			return err
		}
		t.Cleanup(func() { conn.Close() })
		return awaitFrame(conn)
	}
	over := func(what string, again func(n int) error) {
		t.Helper()
		for n := range 40 {
			if err := again(n); err != nil {
				return
			}
		}
		t.Errorf("%s: 40 attempts succeeded, want the server to enforce a limit", what)
	}
	over("a guest's rooms", func(n int) error { return full(fmt.Sprintf("guests-%d", n)) })
	over("a guest's sockets", func(int) error { return full("main") })
	over("a guest's lines", func(int) error {
		status, text, err := guest.request(t.Context(), "POST", "/api/rooms/main/script", `{"script": "`+strings.Repeat(`show topics\n`, 20)+`"}`, "Content-Type", "application/json")
		if err != nil || status != http.StatusOK || strings.Contains(text, "Too many") {
			return errors.Join(err, errors.New(text))
		}
		return nil
	})
	// Repeatedly exceed the connection limit with idle connections and half-sent requests.
	held, leave := crowd(s, []byte{1, 2}, 2, func(ctx context.Context, p *person) {
		e := &enemy{person: p, ctx: ctx}
		for n := range maxHeldConns {
			e.sendRaw(p.addr, []byte([]string{"", "GET / HT", "POST /present HTTP/1.1\r\nHost: localhost\r\nContent-Length: 100\r\n\r\nkey="}[n%3]))
		}
		for _, c := range e.holding {
			c.Close()
		}
	})
	defer leave()
	s.waitUntil("the server has all connections that it takes", func() bool { return held.Load() > 0 })

	_, cookie, err := retried(func() (int, string, error) { return guest.present(t.Context(), key) })
	if err != nil || cookie == "" {
		t.Fatalf("the presenter could not log in to the full server: %v", err)
	}
	conn, _, err := retried(func() (*websocket.Conn, string, error) {
		conn, err := guest.watch("hers", "", "Cookie", cookie)
		if err == nil {
			err = awaitFrame(conn)
		}
		return conn, "", err
	})
	if err != nil {
		t.Fatalf("the presenter could not open a room on the full server: %v", err)
	}
	defer conn.Close()
	for _, code := range []string{"hers", "main"} {
		text, _, err := retried(func() (string, string, error) {
			// Use --if-not-exists, because an earlier attempt may have succeeded and lost its response.
			text, err := guest.script(t.Context(), code, "kafka-topics --bootstrap-server localhost:9092 --create --if-not-exists --topic hers")
			return text, "", err
		})
		if err != nil || !strings.Contains(text, `"failed":0`) {
			t.Errorf("the presenter's script line failed in room %s: response %s, error %v", code, text, err)
		}
	}
	if w, err := guest.login(t.Context(), "main", password); err != nil {
		t.Errorf("a super user could not log in to the full server: %v", err)
	} else {
		w.Close()
	}
	if w, err := guest.login(t.Context(), "waits", password); err == nil {
		w.Close()
		t.Error("an ordinary user could log in, so the test did not fill the server")
	}
}

// retried calls the given function until it succeeds, at most 50 times, as a browser or user would. Calls can fail
// because a full server closes its longest-idle connection.
func retried[A, B any](do func() (A, B, error)) (a A, b B, err error) {
	for range 50 {
		if a, b, err = do(); err == nil {
			break
		}
	}
	return a, b, err
}
