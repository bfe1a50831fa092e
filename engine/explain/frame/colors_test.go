package frame_test

import (
	"fmt"
	"testing"

	"partita/engine/explain/frame"
)

// TestGroupsKeepTheirColours checks that a group keeps its colour when another group is deleted, and that groups
// in one frame get different colours.
func TestGroupsKeepTheirColours(t *testing.T) {
	hue := func(f *frame.Frame, name string) (hue uint8) {
		for i := range f.Groups {
			if f.Groups[i].Name == name {
				hue = f.Groups[i].Hue
			}
		}
		return hue
	}
	s := newStage(t, "topic create orders partitions=1\nconsumer add a1 group=audit topics=orders\nadvance 5s\nconsumer add c1 group=billing topics=orders\nadvance 5s")
	both := hue(&s.f, "billing")
	s.run("consumer leave a1\nadvance 1s\ngroup delete audit\nadvance 10s")
	if alone := hue(&s.f, "billing"); alone != both || alone == 0 || s.f.Groups[0].Name != "billing" {
		t.Errorf("the colour of billing changed from %d to %d when audit was deleted, want no change", both, alone)
	}
	f := frame.Frame{Groups: make([]frame.Group, 9)}
	seen := map[uint8]bool{}
	for i := range f.Groups {
		f.Groups[i].Name = fmt.Sprint("group-", i%2) // Repeat two names to force collisions.
	}
	f.AddHues()
	for i := range f.Groups {
		seen[f.Groups[i].Hue] = true
	}
	if len(seen) != 6 || seen[0] {
		t.Errorf("nine groups got the colours %v, want all six", seen)
	}
}
