package web

import (
	"bytes"
	"context"
	"net/http"
	"path/filepath"
	"sync"
	"time"

	"partita/static"
	"partita/web/site/page"
)

// figurePolicy is the Content-Security-Policy of an embedded figure. Any page is allowed to show a figure in an
// iframe, because a figure shows no server state. The policy omits frame-ancestors, because that directive cannot
// allow local files. The source blob: is allowed because a sandboxed figure starts its worker from a blob.
const figurePolicy = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; img-src 'self' data:; " +
	"worker-src 'self' blob:; connect-src 'self'; base-uri 'none'; form-action 'none'"

// allowAnyOrigin lets pages of any origin load the response. Use it only for responses that are the same for all
// users.
func allowAnyOrigin(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cross-Origin-Resource-Policy", "cross-origin")
		w.Header().Set("Access-Control-Allow-Origin", "*")
		next.ServeHTTP(w, r)
	})
}

// embedFiles returns the files that other sites load to embed figures, keyed by URL path.
func embedFiles(ctx context.Context) map[string]func() ([]byte, error) {
	file := func(name string) func() ([]byte, error) {
		return func() ([]byte, error) { return static.Read(name) }
	}
	return map[string]func() ([]byte, error){
		page.ElementPath: file("embed.js"),
		page.TypesPath:   file("embed.d.ts"),
		page.CarriedPath: engineScript,
		page.FigurePath: sync.OnceValues(func() ([]byte, error) {
			var text bytes.Buffer
			err := page.FigurePage(page.Figure()).Render(ctx, &text)
			return text.Bytes(), err
		}),
	}
}

// handleEmbeds registers the files that other sites load to embed figures. Browsers cache these files and
// revalidate them on each use.
func (s *Server) handleEmbeds(mux *http.ServeMux) {
	kinds := map[string]string{".js": "text/javascript", ".ts": "text/plain", ".html": "text/html"}
	for path, content := range embedFiles(page.WithBasePath(context.Background(), s.reach.base)) {
		mux.Handle("GET "+path, allowAnyOrigin(fixedContentHandler(kinds[filepath.Ext(path)]+"; charset=utf-8", content)))
	}
}

// fixedContentHandler returns a handler for content that does not change while the program runs.
func fixedContentHandler(kind string, content func() ([]byte, error)) http.Handler {
	started := time.Now()
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		text, err := content()
		if err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		w.Header().Set("Content-Security-Policy", figurePolicy)
		w.Header().Set("Content-Type", kind)
		w.Header().Set("Cache-Control", "no-cache")
		http.ServeContent(w, r, "", started, bytes.NewReader(text))
	})
}
