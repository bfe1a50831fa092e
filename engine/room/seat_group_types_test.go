package room_test

import (
	"testing"

	"partita/engine/kafka/protocol"
)

// TestTabsOfOtherGroups checks that tabs can be KIP-848 consumers or share consumers, and that a closed tab leaves
// such a group at once.
func TestTabsOfOtherGroups(t *testing.T) {
	for _, settings := range []string{"\ngroup.protocol=consumer", "\nshare=true\nshare.acknowledgement.mode=explicit"} {
		h := newHall(t)
		var kind protocol.GroupKind
		sitters := make([]*chair, 3)
		for i := range sitters {
			sitters[i] = h.takeSeat(settings)
		}
		h.run(15_000)
		members := func() int {
			g, _ := h.r.World().Engine().Group("billing")
			kind = g.Kind
			return g.MemberCount
		}
		if n := members(); n != 3 || kind == protocol.GroupClassic {
			t.Fatalf("%q: got %d members and group kind %d, want 3 members in a group that is not classic", settings, n, kind)
		}
		sitters[2].gone = true
		h.r.Close(h.now, sitters[2].session, true)
		h.run(2_000)
		if n := members(); n != 2 {
			t.Errorf("%q: got %d members after one tab was closed, want 2", settings, n)
		}
	}
}
