package main

import (
	"bufio"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func get(t *testing.T, url string) (int, string) {
	t.Helper()
	r, err := http.Get(url)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Body.Close()
	body, err := io.ReadAll(r.Body)
	if err != nil {
		t.Fatal(err)
	}
	return r.StatusCode, string(body)
}

func TestFront(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/data" {
			io.WriteString(w, `{"host":"`+r.Host+`"}`)
			return
		}
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		io.WriteString(w, "<html><head><title>One</title></head><body></body></html>")
	}))
	defer server.Close()
	f := newFront()
	pages := httptest.NewServer(f)
	defer pages.Close()

	if status, body := get(t, pages.URL); status != 503 || !strings.Contains(body, scriptTag) {
		t.Errorf("without a server: got status %d and %q, want 503 with the reload script", status, body)
	}
	events, err := http.Get(pages.URL + eventsPath)
	if err != nil {
		t.Fatal(err)
	}
	defer events.Body.Close()
	if err := f.replace(func() (string, error) { return server.URL, nil }); err != nil {
		t.Fatal(err)
	}
	heard := bufio.NewScanner(events.Body)
	for _, n := range []reloadEvent{newStyles, newPages} { // the event stream must stay open after newStyles
		f.notify(n)
		for heard.Scan() && heard.Text() == "" {
		}
		if heard.Text() != "data: "+string(n) {
			t.Errorf("got the event %q, want %s", heard.Text(), n)
		}
	}
	if status, body := get(t, pages.URL); status != 200 || body != "<html><head><title>One</title>"+scriptTag+"</head><body></body></html>" {
		t.Errorf("HTML page: got status %d and %q, want 200 with the reload script", status, body)
	}
	if _, body := get(t, pages.URL+"/data"); body != `{"host":"`+strings.TrimPrefix(pages.URL, "http://")+`"}` {
		t.Errorf("non-HTML response: got %q, want it unchanged and with the original host", body)
	}
	if status, body := get(t, pages.URL+scriptPath); status != 200 || !strings.Contains(body, eventsPath) {
		t.Errorf("reload script: got status %d and %q, want 200 and the events path", status, body)
	}
	if err := f.replace(func() (string, error) { return "", errors.New("no") }); err == nil {
		t.Error("replace returned no error although the server failed to start")
	}
	if status, _ := get(t, pages.URL); status != 503 {
		t.Errorf("got status %d without a server, want 503", status)
	}
}

// TestNews checks which reload events each kind of change causes. The page of a live room reloads on the events
// "server" and "pages". Other pages run the engine in the browser, so they reload on "engine" and "pages", and do not
// wait for "server".
func TestNews(t *testing.T) {
	for _, c := range []struct {
		changed []string
		want    string
	}{
		{[]string{"web/ui/style/stage.css"}, "styles"},
		{[]string{"web/ui/app/app.ts", "web/ui/style/stage.css"}, "pages"},
		{[]string{"engine/log.go"}, "engine server"},
		{[]string{"engine/log.go", "web/server.go"}, "engine pages"},
		{[]string{"web/site/page/about.templ"}, "pages"},
	} {
		var all change
		for _, name := range c.changed {
			all.add(name)
		}
		var got []string
		if all.affectsSite() {
			got = append(got, string(all.afterSite()))
		}
		if all.affectsProgram() {
			got = append(got, string(all.afterProgram()))
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("after changing %v: got the events %v, want %s", c.changed, got, c.want)
		}
	}
}

func TestWithoutAddr(t *testing.T) {
	for _, c := range []struct{ args, addr, rest string }{
		{"", "127.0.0.1:8080", ""},
		{"--addr 127.0.0.1:1 --brokers 3", "127.0.0.1:1", "--brokers 3"},
		{"--brokers 3 --addr=127.0.0.1:1", "127.0.0.1:1", "--brokers 3"},
	} {
		if addr, rest := withoutAddr(strings.Fields(c.args)); addr != c.addr || strings.Join(rest, " ") != c.rest {
			t.Errorf("withoutAddr(%s): got the unexpected address %s or flags %v", c.args, addr, rest)
		}
	}
}
