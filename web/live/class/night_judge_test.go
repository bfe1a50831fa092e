package class

import (
	"strings"
	"testing"

	"partita/engine/base/texts"
)

// TestNightRefusesHarm checks that a room cannot end a night by harm, reads the reason, and can still win.
func TestNightRefusesHarm(t *testing.T) {
	t.Parallel()
	c := openNight(t, "nobody-can-order")
	typeLines := func(lines ...string) {
		for _, line := range lines {
			if err := c.Type("Ines", line); err != nil || c.night.Typed[len(c.night.Typed)-1].Failed {
				t.Fatalf("%q failed: %v", line, err)
			}
		}
		c.say("wait")
	}
	typeLines("broker disk-free 101", "broker start 101", "producer set shop acks=1")
	for end := c.now + 60_000; c.night.Refused == "" && c.now < end; {
		c.now += 20
		c.Advance(c.now, 1000)
	}
	c.wantPhase(Call)
	if why := texts.Plain(c.View(viewer).Night.Refused); !strings.Contains(why, "acks=1") {
		t.Fatalf("viewers read the refusal %q, want a sentence about acks=1", why)
	}
	refusedAfter := c.World().Now() - c.night.Since
	typeLines("producer set shop acks=all")
	c.untilRecovered(60_000)
	if c.night.Took < refusedAfter {
		t.Errorf("the repair took %d ms, but the first repair was still refused after %d ms", c.night.Took, refusedAfter)
	}
	if c.night.Refused != "" {
		t.Errorf("the refusal %q is still shown after the win", c.night.Refused)
	}
}
