package room_test

import "testing"

// TestSeatTrafficDoesNotGrowWithGroup checks that the largest packet to a seat in a stable group does not grow
// with the group. The seat shows the number of members, but must not fetch the member list for that.
func TestSeatTrafficDoesNotGrowWithGroup(t *testing.T) {
	for _, settings := range []string{"", "group.protocol=consumer", "share=true"} {
		small, large := largestPacket(t, settings, 3), largestPacket(t, settings, 24)
		if small == 0 || large > small+8 { // Allow 8 bytes, because a few encoded numbers are longer in the larger group.
			t.Errorf("%q: the largest packet has %d bytes with 3 seats and %d with 24, want at most 8 more", settings, small, large)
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

// TestSeatCountsMembers checks that a seat's page shows the current number of members, with both group protocols.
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
			if h.run(15_000); !a.showsText(step.want) {
				t.Errorf("settings %q: the seat's page does not contain %q", settings, step.want)
			}
		}
	}
}

// TestShareSeatIsNotToldThatItIsAlone checks that a share consumer's page says nothing about other members. All
// members read the same partitions, so it would be wrong to say that the others own the remaining partitions.
func TestShareSeatIsNotToldThatItIsAlone(t *testing.T) {
	h := newHall(t)
	h.r.Script(h.now, "producer add p1 topic=orders rate=20/s keys=k1..k50")
	a := h.takeSeat("share=true")
	h.takeSeat("share=true")
	if h.run(20_000); !a.showsText("You own") || a.showsText("Nobody else") || a.showsText("the rest") {
		t.Errorf("got page %q, want \"You own\" and nothing about other members", a.page)
	}
}
