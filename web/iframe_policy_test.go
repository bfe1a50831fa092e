package web

import (
	"strings"
	"testing"
)

// TestFrames checks that only allowed sites can show a room in a frame, and that other sites get an explanation.
// Any site can frame a figure or a lesson.
func TestFrames(t *testing.T) {
	const school = "https://school.example"
	plain, open := startServer(t, Config{}), startServer(t, Config{Reach: Reach{Embedders: []string{school}}})
	for _, c := range []struct {
		s          *Server
		path, site string
		status     int
		policy     string // the expected frame-ancestors; empty if any site is allowed
	}{
		{plain, "/room/main", school, 403, ""},
		{plain, "/", school, 403, ""},
		{plain, "/embed.html", school, 200, ""},
		{plain, "/learn/idle-consumer.ko.html", school, 200, ""},
		{plain, "/learn", school, 403, ""},
		{open, "/room/main", school, 200, "frame-ancestors 'self' " + school},
		{open, "/room/main", "https://other.example", 403, ""},
		{open, "/embed.html", "https://other.example", 200, ""},
	} {
		r, text := get(t, c.s.URL()+c.path, "localhost", "Sec-Fetch-Dest", "iframe", "Sec-Fetch-Site", "cross-site", "Referer", c.site+"/")
		policy := r.Header.Get("Content-Security-Policy")
		if r.StatusCode != c.status || !strings.HasSuffix(policy, c.policy) || (c.policy == "") == strings.Contains(policy, "frame-ancestors") {
			t.Errorf("%s in a frame of %s: got status %d and policy %s, which do not match the test case", c.path, c.site, r.StatusCode, policy)
		}
		if c.status == 403 && !strings.Contains(text, "--embed-from "+c.site) {
			t.Errorf("%s in a frame of %s: got body %q, want a hint about --embed-from", c.path, c.site, text)
		}
	}
	if r, _ := get(t, plain.URL()+"/room/main", "localhost", "Sec-Fetch-Dest", "iframe", "Sec-Fetch-Site", "same-origin"); r.StatusCode != 200 {
		t.Errorf("room in a same-origin frame: got status %d, want 200", r.StatusCode)
	}
	for text, want := range map[string]string{"https://School.example/": school, "http://127.0.0.1:8000": "http://127.0.0.1:8000", "https://school.example/course": "", "school.example": "", "https://a; script-src *": "", "*": ""} {
		if got, err := ParseEmbedder(text); got != want || (err == nil) != (want != "") {
			t.Errorf("ParseEmbedder(%q) = %q, %v; want the lowercase origin, or an error for input that is not an origin", text, got, err)
		}
	}
}
