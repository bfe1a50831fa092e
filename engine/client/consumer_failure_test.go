package client_test

import (
	"fmt"
	"strings"
	"testing"

	"partita/engine/client"
)

// TestNothingIsLostWhereAConsumerFails checks that every record is processed or written to the dead-letter topic.
// Every third record fails, and the test crashes the application at each possible step.
func TestNothingIsLostWhereAConsumerFails(t *testing.T) {
	for _, guarantee := range []string{"at_least_once", "exactly_once"} {
		for _, remedy := range []string{"on.error.topic=done", "fail.times=2"} {
			for _, step := range steps {
				name := fmt.Sprint(guarantee, ", ", remedy, ", ", step)
				p := newPipeline(t, "output=done", "processing.guarantee="+guarantee, "fail.every=3", "on.error.backoff.ms=20", remedy)
				p.start(step)
				p.run(p.now + 3_000)
				if p.worker.c.Crashed() {
					p.crash(p.worker)
					p.start("never")
				}
				p.run(p.now + 40_000)
				never, once, again := times(p.results(), 40)
				if never > 0 || guarantee == "exactly_once" && once != 40 {
					t.Errorf("%s: %d records have no result, %d have one, %d have several; want none lost, and no duplicates with exactly_once", name, never, once, again)
				}
				if at := p.committedAt("orders", 0) + p.committedAt("orders", 1); at != 40 {
					t.Errorf("%s: the committed offsets add up to %d, want 40", name, at)
				}
			}
		}
	}
}

// TestFailingKeepsThePollLoopAlive checks that a consumer stays in its group while it retries a record for longer
// than max.poll.interval.ms, because it polls between retries.
func TestFailingKeepsThePollLoopAlive(t *testing.T) {
	p := newPipeline(t, "commit=after", "fail.every=1", "max.poll.interval.ms=5000")
	p.start("never")
	p.run(p.now + 30_000)
	if s := p.worker.see(); s.State != client.Stable {
		t.Errorf("got consumer state %d, want Stable", s.State)
	}
	if facts := strings.Join(p.worker.facts, "\n"); len(p.worker.values) > 0 || strings.Contains(facts, "poll timeout") {
		t.Errorf("got processed records %v, want none and no poll timeout; facts:\n%s", p.worker.values, facts)
	}
}
