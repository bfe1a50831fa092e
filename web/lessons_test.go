package web

import (
	"strings"
	"testing"
	"testing/fstest"

	"partita/engine/course/lesson"
)

// TestBadLessonSpoilsNothing checks that an incomplete or failing lesson shows its errors on its own page, and
// that the other lessons are still served.
func TestBadLessonSpoilsNothing(t *testing.T) {
	first := string(lesson.First)
	half, _, _ := strings.Cut(first, "? In the same")
	s, err := New(Config{Lessons: fstest.MapFS{
		"good.md": {Data: lesson.First}, "half.md": {Data: []byte(half)}, "README.md": {Data: []byte("About these.")},
		"stuck.md": {Data: []byte(strings.Replace(first, "send orders pie", "send sales pie", 1))},
	}})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	for path, want := range map[string]struct {
		status int
		text   string
	}{
		"/learn":       {200, "half.md"},
		"/learn/good":  {200, "Who decides which partition"},
		"/learn/retry": {200, "partita-lesson"},
		"/learn/half":  {500, "that ends this block is missing"},
		"/learn/stuck": {500, "No topic is called sales"},
		"/learn/none":  {404, "This lesson does not exist"},
	} {
		response, body := request(t, s.Handler(), "GET", path)
		if response.StatusCode != want.status || !strings.Contains(body, want.text) || strings.Contains(body, "README") {
			t.Errorf("GET %s: got status %d, body contains %q: %v; want the status and text of the test case, and no mention of README", path, response.StatusCode, want.text, strings.Contains(body, want.text))
		}
	}
}

// TestOwnLessonsEndInTheirCourse checks that the last of an author's lessons does not lead into Partita's course.
func TestOwnLessonsEndInTheirCourse(t *testing.T) {
	s, err := New(Config{Lessons: fstest.MapFS{"a.md": {Data: lesson.First}, "b.md": {Data: lesson.First}}})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	for name, want := range map[string][2]bool{"a": {true, true}, "b": {true, false}, "idle-consumer": {false, true}} {
		_, body := request(t, s.Handler(), "GET", "/learn/"+name)
		if got := [2]bool{strings.Contains(body, " homework>"), strings.Contains(body, `data-part="next"`)}; got != want {
			t.Errorf("%s: is homework and has a next lesson: got %v, want %v", name, got, want)
		}
	}
}
