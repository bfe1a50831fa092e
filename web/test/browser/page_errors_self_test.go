package browser

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// TestWatch checks that the type watch records every kind of page error, so that such errors fail a test. Each
// test page except "fine" causes one kind of error.
func TestWatch(t *testing.T) {
	const elsewhere = "http://elsewhere.invalid/x"
	pages := map[string]struct{ script, want string }{
		"fine":           {`document.title = "fine"`, ""},
		"console":        {`console.error("oh no", 7)`, `"oh no" 7`},
		"throws":         {`throw new Error("thrown")`, "thrown"},
		"rejects":        {`Promise.reject(new Error("rejected"))`, "rejected"},
		"missing":        {`fetch("/missing")`, "answered 404"},
		"elsewhere":      {`fetch("` + elsewhere + `").catch(() => {})`, "asked another host: " + elsewhere},
		"socket":         {`new WebSocket("ws://elsewhere.invalid/x")`, "asked another host: ws://elsewhere.invalid/x"},
		"policy":         {`document.body.append(Object.assign(document.createElement("style"), {textContent: "a{}"}))`, "Content Security Policy"},
		"worker":         {`new Worker("/worker.js")`, "asked another host: " + elsewhere + "?worker"},
		"worker, thrown": {`new Worker("/thrower.js")`, "in a worker"},
	}
	mux := http.NewServeMux()
	mux.HandleFunc("/page/{name}", func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/html")
		if r.PathValue("name") == "policy" {
			w.Header().Set("Content-Security-Policy", "default-src 'self'; style-src 'self'")
		}
		fmt.Fprintf(w, `<!doctype html><link rel="icon" href="data:,"><body><script src="/script/%s.js"></script>`, r.PathValue("name"))
	})
	mux.HandleFunc("/script/{name}", func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/javascript")
		fmt.Fprint(w, pages[strings.TrimSuffix(r.PathValue("name"), ".js")].script)
	})
	mux.HandleFunc("/worker.js", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/javascript")
		fmt.Fprintf(w, `const ask = () => fetch(%q).catch(() => setTimeout(ask, 50)); ask()`, elsewhere+"?worker")
	})
	mux.HandleFunc("/thrower.js", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/javascript")
		fmt.Fprint(w, `setTimeout(() => { throw new Error("in a worker") })`)
	})
	listener := httptest.NewServer(mux)
	defer listener.Close()
	for name, c := range pages {
		t.Run(name, func(t *testing.T) {
			v := visit(t, &server{t: t, url: listener.URL})
			b := v.open("/page/" + name)
			if c.want == "" {
				b.until("it is done", `document.title === "fine"`)
				if list := b.watch.complaints(); len(list) > 0 {
					t.Errorf("got errors %q for a correct page, want none", list)
				}
				return
			}
			// Poll for the error. The page's own events arrive after a few turns of its event loop, but a worker
			// has a separate event loop and can take longer.
			isHeard := func() bool { return strings.Contains(strings.Join(b.watch.complaints(), "\n"), c.want) }
			if !poll(isHeard) {
				t.Errorf("no recorded error contains %q; got %q", c.want, b.watch.complaints())
			}
			b.watch.expect("") // the empty string matches all errors, so none fails this test
		})
	}
}
