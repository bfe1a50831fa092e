package room_test

import (
	"testing"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
)

// TestPresenterChoosesTheProtocol checks that all tabs join again with the group.protocol that a presenter sets.
// Tabs that open later use it too, and the presenter can switch back.
func TestPresenterChoosesTheProtocol(t *testing.T) {
	h := newHall(t)
	h.seatVisitor(student, "a", "Tom")
	other := h.seatVisitor(room.Visitor{Standing: room.Participant, Browser: "theirs"}, "b", "Ann")
	h.wantOwned(3, 3)
	modern := func() (n int) {
		g, _ := h.r.World().Engine().Group("billing")
		for _, m := range h.r.World().Engine().Members(g.ID, nil) {
			if m.Modern {
				n++
			}
		}
		return n
	}
	if n := modern(); n != 0 {
		t.Errorf("at the start, %d tabs use the consumer protocol, want 0", n)
	}
	if wrong := h.runAs(student, "group protocol billing consumer"); wrong == "" {
		t.Error("a participant could change the protocol, want a refusal")
	}
	if wrong := h.runAs(teacher, "group protocol billing classic"); wrong != "The protocol must be eager, cooperative or consumer (KIP-848)." {
		t.Error(wrong)
	}
	if wrong := h.runAs(teacher, "group protocol billing consumer"); wrong != "" {
		t.Fatal(wrong)
	}
	h.run(1000)
	h.run(4000)
	h.wantOwned(3, 3)
	if g, _ := h.r.World().Engine().Group("billing"); modern() != 2 || g.Kind != protocol.GroupConsumer || g.MemberCount != 2 {
		t.Errorf("%d of %d tabs use the consumer protocol, want 2 of 2 in a consumer group", modern(), g.MemberCount)
	}

	t.Log("somebody comes later; another crashes, and is missed after 10 s and not after 45")
	h.seatVisitor(room.Visitor{Standing: room.Participant, Browser: "late"}, "c", "Eve")
	h.run(3000)
	h.wantOwned(2, 2, 2)
	if modern() != 3 {
		t.Errorf("%d tabs use the consumer protocol, want 3", modern())
	}
	if err := other.seat.Order(h.now, "crash"); err != nil {
		t.Fatal(err)
	}
	h.run(14_000)
	h.wantOwned(3, 3)

	t.Log("and back")
	if wrong := h.runAs(teacher, "group protocol billing eager"); wrong != "" {
		t.Fatal(wrong)
	}
	h.run(6000)
	if modern() != 0 {
		t.Errorf("after the switch to classic, %d tabs use the consumer protocol, want 0", modern())
	}
	h.wantOwned(3, 3)
}
