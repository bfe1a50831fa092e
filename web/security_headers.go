package web

import (
	"net/http"
	"strings"
)

// policy is the Content-Security-Policy of every response. It forbids inline code and resources from other hosts,
// and allows compiling WebAssembly. addHeaders appends the WebSocket addresses to connect-src, because 'self' does
// not cover them in some browsers.
const policy = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; img-src 'self' data:; " +
	"worker-src 'self'; font-src 'self'; manifest-src 'self'; frame-src 'self'; base-uri 'none'; form-action 'self'; " +
	"connect-src 'self'"

// addHeaders is middleware that sets the security headers of every response.
func (r *reach) addHeaders(next http.Handler) http.Handler {
	public := ""
	if _, host, ok := strings.Cut(r.origin, "://"); ok {
		public = socketSource(host)
	}
	framers := "; frame-ancestors " + strings.Join(append([]string{"'self'"}, r.embedders...), " ")
	return http.HandlerFunc(func(w http.ResponseWriter, q *http.Request) {
		h := w.Header()
		h.Set("Content-Security-Policy", policy+public+socketSource(q.Host)+framers)
		h.Set("X-Content-Type-Options", "nosniff")
		h.Set("Referrer-Policy", "same-origin")
		h.Set("Cross-Origin-Opener-Policy", "same-origin")
		h.Set("Cross-Origin-Resource-Policy", "same-origin")
		h.Set("Permissions-Policy", "camera=(), geolocation=(), microphone=()")
		next.ServeHTTP(w, q)
	})
}

// socketSource returns the host's ws:// and wss:// addresses for the Content-Security-Policy. It returns "" if
// host contains unexpected characters, so that a request cannot inject directives into the policy.
func socketSource(host string) string {
	plain := strings.Trim(host, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-:[]") == ""
	if host == "" || !plain {
		return ""
	}
	return " ws://" + host + " wss://" + host
}
