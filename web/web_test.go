package web

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"partita/web/live/host"
)

// serve returns a server that does not listen, and closes it when the test ends.
func serve(t *testing.T) *Server {
	t.Helper()
	s, err := New(Config{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	return s
}

func request(t *testing.T, h http.Handler, method, path string, header ...string) (*http.Response, string) {
	t.Helper()
	r := httptest.NewRequest(method, path, nil)
	r.Host = "localhost"
	for i := 0; i+1 < len(header); i += 2 {
		r.Header.Set(header[i], header[i+1])
	}
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	body, err := io.ReadAll(w.Result().Body)
	if err != nil {
		t.Fatal(err)
	}
	return w.Result(), string(body)
}

func TestRoutes(t *testing.T) {
	h := serve(t).Handler()
	for _, c := range []struct {
		method, path string
		status       int
		kind, says   string
	}{
		{"GET", "/", 200, "text/html", `<partita-app mode="playground" frame="`},
		{"HEAD", "/", 200, "text/html", ""},
		{"GET", "/room/main", 200, "text/html", `<partita-app mode="room" room="main"`},
		{"GET", "/room/main/seat", 200, "text/html", `<partita-seat room="main" group="billing" topics="orders"`},
		{"GET", "/room/7f3k-b", 200, "text/html", `room="7f3k-b"`},
		{"GET", "/about", 200, "text/html", "What is not modelled"},
		{"GET", "/script", 200, "text/html", "To shut a consumer down"},
		{"GET", "/testing", 200, "text/html", "func TestOrderIsWrittenOnce"},
		{"GET", "/docs", 200, "text/html", `<a href="/errors">Errors</a>`},
		{"GET", "/docs?lang=ko", 200, "text/html", `<a href="/docs/testing">애플리케이션 테스트하기</a>`},
		{"GET", "/docs/testing?lang=ko", 200, "text/html", "클러스터 시작하기"},
		{"GET", "/docs/clients?lang=ko", 200, "text/html", `<article class="prose" lang="en">`},
		{"GET", "/docs/clients", 200, "text/html", `<a href="/docs/teaching#presenters">`},
		{"GET", "/docs/figures", 200, "text/html", "># title: Two consumers"},
		{"GET", "/docs/README", 404, "text/html", "This page does not exist"},
		{"GET", "/differences", 200, "text/html", "Partita has no tiered storage"},
		{"GET", "/healthz", 200, "application/json", `{"status":"ok"}`},
		{"GET", "/api/rooms/main", 200, "application/json", `"orders"`},
		{"GET", "/api/rooms/nowhere", 404, "application/json", `"error"`},
		{"GET", "/room/main/socket", 400, "text/plain", "WebSocket"},
		{"POST", "/room/main/socket?tab=gone", 204, "", ""},
		{"GET", "/static/nothing.js", 404, "text/plain", ""},
		{"GET", "/nothing", 404, "text/html", "This page does not exist"},
		{"GET", "/room/main/nothing", 404, "text/html", "This page does not exist"},
		{"GET", "/room/a/b/c", 404, "text/html", "This page does not exist"},
		{"GET", "/room/a%2Fb", 404, "text/html", "A room cannot have that name"},
		{"GET", "/room/a_b", 404, "text/html", "letters, digits and hyphens"},
		{"GET", "/room/%3Cscript%3E", 404, "text/html", "A room cannot have that name"},
		{"GET", "/room/" + strings.Repeat("x", 33) + "/seat", 404, "text/html", "A room cannot have that name"},
		{"POST", "/", 405, "text/html", "That cannot be done here"},
		{"DELETE", "/room/main", 405, "text/html", "That cannot be done here"},
		{"POST", "/nothing", 404, "text/html", "This page does not exist"},
		{"POST", "/api/rooms/main", 405, "application/json", "GET"},
	} {
		r, body := request(t, h, c.method, c.path)
		if r.StatusCode != c.status || !strings.HasPrefix(r.Header.Get("Content-Type"), c.kind) {
			t.Errorf("%s %s: %d %s, want %d %s", c.method, c.path, r.StatusCode, r.Header.Get("Content-Type"), c.status, c.kind)
		}
		if !strings.Contains(body, c.says) {
			t.Errorf("%s %s: the answer lacks %q", c.method, c.path, c.says)
		}
		if strings.Contains(body, "<script>") {
			t.Errorf("%s %s: the response contains an unescaped <script>", c.method, c.path)
		}
		if got := r.Header.Get("Content-Security-Policy"); !strings.HasPrefix(got, "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; ") {
			t.Errorf("%s %s: got Content-Security-Policy %q, want a policy that allows only the server's scripts", c.method, c.path, got)
		}
	}
}

func TestRedirects(t *testing.T) {
	h := serve(t).Handler()
	for path, want := range map[string]string{
		"/room": "/room/main", "/room/": "/room/main", "/room/MAIN": "/room/main", "/room/7F3K/seat": "/room/7f3k/seat",
	} {
		r, _ := request(t, h, "GET", path)
		if r.StatusCode != http.StatusSeeOther || r.Header.Get("Location") != want {
			t.Errorf("%s: %d to %q, want 303 to %s", path, r.StatusCode, r.Header.Get("Location"), want)
		}
	}
}

func TestHeaders(t *testing.T) {
	h := serve(t).Handler()
	for _, path := range []string{"/", "/about", "/nothing", "/api/rooms/main"} {
		r, _ := request(t, h, "GET", path)
		for name, want := range map[string]string{
			"Cache-Control":              "no-store",
			"Cross-Origin-Opener-Policy": "same-origin",
			"Referrer-Policy":            "same-origin",
			"X-Content-Type-Options":     "nosniff",
		} {
			if got := r.Header.Get(name); got != want {
				t.Errorf("%s: %s is %q, want %q", path, name, got, want)
			}
		}
	}
	r, _ := request(t, h, "POST", "/api/rooms/main/script", "Sec-Fetch-Site", "cross-site", "Content-Type", "application/json")
	if r.StatusCode != http.StatusForbidden {
		t.Errorf("cross-site POST: got status %d, want 403", r.StatusCode)
	}
}

// TestInlineStyles checks that no page has inline styles, which the Content-Security-Policy would block.
func TestInlineStyles(t *testing.T) {
	h := serve(t).Handler()
	for _, path := range []string{"/", "/?lang=ko", "/room/main", "/room/main/seat", "/about", "/nothing"} {
		r, body := request(t, h, "GET", path)
		if strings.Contains(body, "<style") || strings.Contains(body, " style=") {
			t.Errorf("%s has an inline style, which the Content-Security-Policy blocks: move it to a style sheet", path)
		}
		if policy := r.Header.Get("Content-Security-Policy"); !strings.Contains(policy, "style-src 'self';") {
			t.Errorf("%s: got Content-Security-Policy %q, want style-src 'self'", path, policy)
		}
	}
}

// TestPolicy checks that the Content-Security-Policy allows WebSockets to the request's host, and that an invalid
// host adds nothing to the policy.
func TestPolicy(t *testing.T) {
	for host, want := range map[string]string{
		"localhost:8080":  " ws://localhost:8080 wss://localhost:8080",
		"[::1]:8080":      " ws://[::1]:8080 wss://[::1]:8080",
		"":                "",
		"a; script-src *": "",
		"a b":             "",
		"a'b":             "",
	} {
		if got := socketSource(host); got != want {
			t.Errorf("socketSource(%q) = %q, want %q", host, got, want)
		}
	}
}

// TestFirstStates checks that the HTML of a page shows the state of the cluster before any JavaScript runs.
func TestFirstStates(t *testing.T) {
	s := serve(t)
	h := s.Handler()
	_, body := request(t, h, "GET", "/")
	for _, want := range []string{"Group billing: Stable", ">mia<", "A Kafka you can watch.", "Your name", `href="/playground"`, "Send your order"} {
		if !strings.Contains(body, want) {
			t.Errorf("the first view's initial HTML does not contain %s", want)
		}
	}
	_, body = request(t, h, "GET", "/playground")
	for _, want := range []string{"Topic orders", "Group billing: Stable", ">Heron<", `<svg class="first-stage shapes wide"`, `class="is-processed c1 record large"`} {
		if !strings.Contains(body, want) {
			t.Errorf("the playground's initial HTML does not contain %s", want)
		}
	}
	for path, want := range map[string]string{
		"/learn":               `<svg class="first-stage shapes wide"`,
		"/learn/read-again":    "Lesson 1 of 12",
		"/learn/hot-key":       "Extra 2 of",
		"/learn/late-receipts": "Night 1 of",
	} {
		if _, body = request(t, h, "GET", path); !strings.Contains(body, want) {
			t.Errorf("the initial HTML of %s does not contain %s", path, want)
		}
	}
	main, ok := s.rooms.Find("main")
	if !ok {
		t.Fatal("the main room is not open")
	}
	if _, err := main.Script("topic create invoices partitions=2"); err != nil {
		t.Fatal(err)
	}
	_, body = request(t, h, "GET", "/room/main")
	for _, want := range []string{"Topic invoices", "Topic orders", "Group billing: Empty"} {
		if !strings.Contains(body, want) {
			t.Errorf("the room's initial HTML does not contain %s", want)
		}
	}
}

func TestTooManyRooms(t *testing.T) {
	s := serve(t)
	for i := range host.Usual.Rooms - 1 {
		if _, err := s.rooms.Visit("r-" + string(rune('a'+i%26)) + string(rune('a'+i/26))); err != nil {
			t.Fatal(err)
		}
	}
	r, body := request(t, s.Handler(), "GET", "/room/another")
	if r.StatusCode != http.StatusServiceUnavailable || !strings.Contains(body, "no room left") || !strings.Contains(body, "/room/main") {
		t.Errorf("room beyond the limit: got status %d and body %s, want 503 with a link to the main room", r.StatusCode, body)
	}
	if r, _ := request(t, s.Handler(), "GET", "/room/main"); r.StatusCode != 200 {
		t.Errorf("main room at the room limit: got status %d, want 200", r.StatusCode)
	}
}

// TestPanic checks that a panic in a handler results in an error page that does not show the panic's text.
func TestPanic(t *testing.T) {
	s := serve(t)
	h := s.reach.addHeaders(s.recoverPanics(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic("a mistake") })))
	r, body := request(t, h, "GET", "/")
	if r.StatusCode != 500 || !strings.Contains(body, "Something broke") || strings.Contains(body, "a mistake") {
		t.Errorf("got status %d and body %s, want 500 and an error page without the panic's text", r.StatusCode, body)
	}
}

// TestListenAndServe checks that the server serves on a free port, reports a port that is in use, and shuts down.
func TestListenAndServe(t *testing.T) {
	s, err := New(Config{Addr: "127.0.0.1:0"})
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Listen(); err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- s.Serve(ctx) }()
	r, err := http.Get(s.URL() + "/api/rooms/main")
	if err != nil {
		t.Fatal(err)
	}
	defer r.Body.Close()
	var room struct{ Code string }
	if err := json.NewDecoder(r.Body).Decode(&room); err != nil || room.Code != "main" {
		t.Errorf("got room %+v, error %v; want the room main", room, err)
	}
	_, port, _ := net.SplitHostPort(strings.TrimPrefix(s.URL(), "http://"))
	taken, err := New(Config{Addr: "127.0.0.1:" + port})
	if err != nil {
		t.Fatal(err)
	}
	if err := taken.Listen(); err == nil || !strings.Contains(err.Error(), "is in use") || !strings.Contains(err.Error(), "--addr") {
		t.Errorf("Listen on a port in use: got error %v, want an error that suggests --addr", err)
	}
	if err := taken.Close(); err != nil {
		t.Error(err)
	}
	stop()
	if err := <-ended; err != nil && !errors.Is(err, http.ErrServerClosed) {
		t.Errorf("Serve returned %v after shutdown, want no error", err)
	}
}
