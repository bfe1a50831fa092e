package main

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strconv"
	"strings"
	"sync"
)

// front is a reverse proxy for the Partita server. It adds a live-reload script to every page.
type front struct {
	http.ServeMux
	mu         sync.RWMutex
	server     *url.URL // the server's address; nil while no server runs
	news       []reloadEvent
	eventAdded chan struct{} // closed when an event is appended to the field news
}

// reloadEvent tells open pages which part was rebuilt.
type reloadEvent string

const (
	newStyles reloadEvent = "styles" // pages replace their style sheets without reloading
	newEngine reloadEvent = "engine" // reloads pages that run the engine; live rooms wait for newServer
	newServer reloadEvent = "server" // reloads live rooms; other pages have reloaded at newEngine
	newPages  reloadEvent = "pages"
)

// afterSite returns the event to send after the site was rebuilt.
func (c change) afterSite() reloadEvent {
	switch {
	case c.affectsProgram():
		return newEngine
	case c.scripts:
		return newPages
	}
	return newStyles
}

// afterProgram returns the event to send after the server was restarted.
func (c change) afterProgram() reloadEvent {
	if c == (change{engine: true}) {
		return newServer
	}
	return newPages
}

const (
	scriptPath = "/dev/reload.js"
	eventsPath = "/dev/events"
	script     = `new EventSource("` + eventsPath + `").onmessage = ({ data }) => {
	const live = /\/room\//.test(location.pathname);
	if (data === "` + string(newStyles) + `")
		for (const link of document.querySelectorAll("link[rel=stylesheet]")) link.href = link.href.replace(/\?.*|$/, "?" + Date.now());
	else if (data === "` + string(newPages) + `" || live === (data === "` + string(newServer) + `")) location.reload();
};`
	scriptTag = `<script src="` + scriptPath + `"></script>`
)

func newFront() *front {
	f := &front{eventAdded: make(chan struct{})}
	f.HandleFunc(scriptPath, func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/javascript")
		io.WriteString(w, script)
	})
	f.HandleFunc(eventsPath, f.serveEvents)
	f.HandleFunc("/", f.forwardRequest)
	return f
}

// replace calls start, which returns the address of a new server, and switches to that server. Requests wait
// meanwhile.
func (f *front) replace(start func() (string, error)) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.server = nil
	at, err := start()
	if err != nil {
		return err
	}
	f.server, err = url.Parse(at)
	return err
}

// notify sends an event to all open pages.
func (f *front) notify(n reloadEvent) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.news = append(f.news, n)
	close(f.eventAdded)
	f.eventAdded = make(chan struct{})
}

// eventsSince returns the events that follow the first "known" events. The returned channel is closed when the
// next event is added.
func (f *front) eventsSince(known int) ([]reloadEvent, chan struct{}) {
	f.mu.RLock()
	defer f.mu.RUnlock()
	return f.news[known:], f.eventAdded
}

// serveEvents streams reload events to one page as server-sent events, until the page closes.
func (f *front) serveEvents(w http.ResponseWriter, r *http.Request) {
	before, told := f.eventsSince(0)
	known := len(before)
	w.Header().Set("Content-Type", "text/event-stream")
	w.WriteHeader(http.StatusOK)
	for {
		if http.NewResponseController(w).Flush() != nil {
			return
		}
		select {
		case <-told:
		case <-r.Context().Done():
			return
		}
		var more []reloadEvent
		more, told = f.eventsSince(known)
		known += len(more)
		for _, n := range more {
			fmt.Fprintf(w, "data: %s\n\n", n)
		}
	}
}

func (f *front) forwardRequest(w http.ResponseWriter, r *http.Request) {
	f.mu.RLock()
	server := f.server
	f.mu.RUnlock()
	if server == nil {
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		w.WriteHeader(http.StatusServiceUnavailable)
		io.WriteString(w, "<!doctype html><title>Partita</title>"+scriptTag+"<p>Partita is being built. If this takes long, the terminal says why.")
		return
	}
	proxy := httputil.ReverseProxy{
		Rewrite: func(p *httputil.ProxyRequest) {
			p.SetURL(server)
			p.Out.Host = p.In.Host // keep the Host header: pages may connect only to their own origin
			p.Out.Header.Set("Accept-Encoding", "identity")
			p.Out.Header.Del("If-Modified-Since") // the server does not know when the site was rebuilt
		},
		ModifyResponse: addScript,
	}
	proxy.ServeHTTP(w, r)
}

// addScript inserts the live-reload script tag into HTML responses.
func addScript(r *http.Response) error {
	if !strings.HasPrefix(r.Header.Get("Content-Type"), "text/html") {
		return nil
	}
	page, err := io.ReadAll(r.Body)
	if err != nil {
		return err
	}
	r.Body.Close()
	page = bytes.Replace(page, []byte("</head>"), []byte(scriptTag+"</head>"), 1)
	r.Body = io.NopCloser(bytes.NewReader(page))
	r.ContentLength = int64(len(page))
	r.Header.Set("Content-Length", strconv.Itoa(len(page)))
	return nil
}
