package room_test

import "testing"

// TestSeatTrafficDoesNotGrowWithGroup weighs the largest packet that a seat gets in a stable group.
// The seat shows how many members its group has, but must not get their list for that.
func TestSeatTrafficDoesNotGrowWithGroup(t *testing.T) {
	for _, settings := range []string{"", "group.protocol=consumer", "share=true"} {
		small, large := largestPacket(t, settings, 3), largestPacket(t, settings, 24)
		if small == 0 || large > small+8 { // a few numbers take one more byte
			t.Errorf("%q: a seat gets up to %d bytes at once among 3 seats, and %d among 24", settings, small, large)
		}
	}
}

func largestPacket(t *testing.T, settings string, seats int) int {
	h := newHall(t)
	for range seats {
		h.takeSeat(settings)
	}
	h.run(20_000)
	last := h.seats[seats-1]
	last.largest = 0
	h.run(5_000)
	return last.largest
}

// TestSeatCountsMembers: the number on a seat's page follows the group, with both protocols.
func TestSeatCountsMembers(t *testing.T) {
	for _, settings := range []string{"", "group.protocol=consumer"} {
		h := newHall(t)
		h.r.Script(h.now, "producer add p1 topic=orders rate=20/s keys=k1..k50")
		a, b, c := h.takeSeat(settings), h.takeSeat(settings), h.takeSeat(settings)
		for _, step := range []struct {
			leaves *chair
			want   string
		}{{nil, "other members share the rest"}, {c, "One other member has the rest"}, {b, "Nobody else is in the group"}} {
			if step.leaves != nil {
				step.leaves.gone = true
				h.r.Close(h.now, step.leaves.session, true)
			}
			if h.run(15_000); !a.says(step.want) {
				t.Errorf("%q: the seat does not say %q", settings, step.want)
			}
		}
	}
}

// TestShareSeatIsNotToldThatItIsAlone: members of a share group read the same partitions, so there is no "rest".
func TestShareSeatIsNotToldThatItIsAlone(t *testing.T) {
	h := newHall(t)
	h.r.Script(h.now, "producer add p1 topic=orders rate=20/s keys=k1..k50")
	a := h.takeSeat("share=true")
	h.takeSeat("share=true")
	if h.run(20_000); !a.says("You own") || a.says("Nobody else") || a.says("the rest") {
		t.Errorf("the seat says %q", a.page)
	}
}
