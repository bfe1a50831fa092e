package grader

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"partita/engine/base/texts"
)

// backlog is a task in which one consumer falls behind its producer.
var backlog = Task{
	Start: []string{"topic create orders", "producer add p1 topic=orders rate=4/s", "consumer add c1 group=billing topics=orders process=500ms commit=after max.poll.records=1", "advance 20s"},
	Goals: []string{`goal "Nothing waits" lag billing <=1`},
	Ways:  [][]string{{"consumer set c1 process=50ms"}},
}

func TestTaskSurvivesItsText(t *testing.T) {
	want := backlog
	want.Trial, want.Fixed, want.Ways = []string{"advance 1s"}, []string{"threads"}, [][]string{{"way 1", "do 2"}, {"goal 3"}}
	if got, ok := ParseTask(want.String()); !ok || !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

// TestStepsAreSmall checks that an attempt can be played in many small steps, with the same verdict as in one step.
func TestStepsAreSmall(t *testing.T) {
	for _, lines := range [][]string{{"consumer set c1 process=100ms"}, {"consumer seek c1 orders-0 70", "consumer set c1 process=50ms"}} {
		a, steps := New(backlog).Try(lines, Limits{}), 1
		for ; !a.Step(100); steps++ {
		}
		if got, want := a.Verdict(), New(backlog).Try(lines, Limits{}).Verdict(); got != want || steps < 20 {
			t.Errorf("%q: got %+v after %d steps, want %+v after at least 20 steps", lines, got, steps, want)
		}
	}
}

func TestLimitsEndAReplay(t *testing.T) {
	lines := []string{"consumer set c1 process=50ms", "advance 2h"}
	for _, l := range []Limits{{Work: 5000}, {Bytes: 100_000}} {
		if v := New(backlog).Try(lines, l).Verdict(); !strings.Contains(texts.Plain(v.Why), "too long or too busy") {
			t.Errorf("%+v: got %+v, want a run that is too long", l, v)
		}
	}
}

// TestPlayerLines checks that the judge finds the player's lines between the task's start and its last trial.
func TestPlayerLines(t *testing.T) {
	j := New(Task{Start: []string{"advance 1s", "link heal"}, Trial: []string{"advance 2s", "broker crash 101", "advance 3s"}})
	run := "advance 1000ms\nlink heal\nadvance 1ms\nbroker crash 101\ngoal \"Mine\" lag billing 0\nadvance 500ms\nlink heal\n" +
		"advance 2001ms\nbroker crash 101\nadvance 3000ms\ntopic delete orders"
	want := []string{"advance 1ms", "broker crash 101", "advance 500ms", "link heal", "advance 1ms"}
	if got := j.playerLines(run, 1000); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
