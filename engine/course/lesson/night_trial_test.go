package lesson_test

import (
	"strings"
	"testing"

	"partita/engine/console"
	"partita/engine/course/lesson"
	"partita/engine/explain/remedy"
)

// TestNightsCanBeTried checks that a trial accepts each repair and each trap of every night at the time of the
// alert. The page shows these trials after the night is solved.
func TestNightsCanBeTried(t *testing.T) {
	course, err := lesson.Load(lesson.Built(), "")
	if err != nil {
		t.Fatal(err)
	}
	for _, night := range course.Nights() {
		r := console.NewRunner(1)
		for _, line := range night.Start {
			if _, err := r.Run(line.Text); err != nil {
				t.Fatalf("%s: %v", night.Name, err)
			}
		}
		set := console.Trials(r, remedy.Options{Promises: true})
		if set == nil {
			t.Fatalf("%s: no trial can begin. Break a promise in the start part", night.Name)
		}
		for _, way := range append(night.Ways[:len(night.Ways):len(night.Ways)], night.Traps...) {
			var lines []string
			for _, line := range way.Lines {
				lines = append(lines, line.Text)
			}
			if err := set.Add(strings.Join(lines, "\n")); err != nil {
				t.Errorf("%s: a trial refuses %q: %v", night.Name, way.Says(), err)
			}
		}
	}
}
