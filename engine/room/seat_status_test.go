package room_test

import (
	"strings"
	"testing"

	"partita/engine/room"
)

// takeDefaultSeat opens a seat with the default timeouts, as a real page does.
func (h *hall) takeDefaultSeat(name string) *chair {
	h.t.Helper()
	seat, err := room.NewSeat("room=main\ngroup.id=billing\ntopics=orders\nprocess=100ms\nname=" + name)
	if err != nil {
		h.t.Fatal(err)
	}
	c := &chair{seat: seat, session: h.r.Open(room.Visitor{Host: "127.0.0.1"})}
	h.seats = append(h.seats, c)
	if err := seat.Order(h.now, "online"); err != nil {
		h.t.Fatal(err)
	}
	return c
}

func (c *chair) showsText(text string) bool { return strings.Contains(c.page, text) }

// TestSeatsSeeEachOtherSoon checks that seats react to changes within seconds, so that a class can connect cause
// and effect.
func TestSeatsSeeEachOtherSoon(t *testing.T) {
	h := newHall(t)
	a, b := h.takeDefaultSeat("Ada"), h.takeDefaultSeat("Ben")
	h.run(10_000)
	h.wantOwned(3, 3)
	// Produce twice as fast as the two seats can process, so that both are busy.
	h.script("producer add p1 topic=orders rate=40/s keys=truck-1..truck-40")
	h.run(5_000)

	t.Log("one is closed: the other has its partitions within a second")
	b.gone = true
	h.r.Close(h.now, b.session, true)
	h.run(1_000)
	h.wantOwned(6)
	if !a.showsText("You own \x026\x03 of ") {
		t.Errorf("got page %q, want it to say that the seat owns 6 partitions", a.page)
	}

	t.Log("new partitions are taken within five")
	h.script("topic partitions orders 8")
	h.run(5_000)
	h.wantOwned(8)
}

// TestSeatWithoutNetwork checks that a seat detects a connection that silently drops all packets, and joins again
// on a new connection.
func TestSeatWithoutNetwork(t *testing.T) {
	const unreachable, ranOut, overslept = "The room cannot be reached.", "Your session ran out", "max.poll.interval.ms"
	h := newHall(t)
	a, b := h.takeDefaultSeat("Ada"), h.takeDefaultSeat("Ben")
	h.run(10_000)
	if a.showsText(unreachable) {
		t.Fatal("an idle seat with a working connection says that the room cannot be reached")
	}
	a.cut = true
	h.run(2_000)
	if !a.showsText(unreachable) || b.showsText(unreachable) {
		t.Errorf("2 s after the cut: got page %q, want only this seat to say that the room cannot be reached", a.page)
	}
	h.run(13_000)
	h.wantOwned(6)
	if a.dead == 0 {
		t.Error("the seat did not ask for a new connection within 15 s")
	}
	t.Log("it comes back, on another connection")
	h.r.Close(h.now, a.session, false)
	if err := a.seat.Order(h.now, "offline"); err != nil {
		t.Fatal(err)
	}
	h.run(1_000)
	a.cut, a.session = false, h.r.Open(room.Visitor{Host: "127.0.0.1"})
	if err := a.seat.Order(h.now, "online"); err != nil {
		t.Fatal(err)
	}
	h.run(5_000)
	h.wantOwned(3, 3)
	if !a.showsText(ranOut) || a.showsText(overslept) || a.showsText("UNKNOWN_MEMBER_ID") || a.showsText(unreachable) || !a.showsText("You own \x023\x03 of ") {
		t.Errorf("after the reconnect: got page %q, want 3 partitions, a note about the session timeout and no other error", a.page)
	}
}

func TestTwoOfOneName(t *testing.T) {
	h := newHall(t)
	h.takeDefaultSeat("李雷")
	twin := h.takeDefaultSeat("李雷")
	h.run(5_000)
	if !twin.showsText("李雷 2") {
		t.Errorf("second seat with the same name: got page %q, want the name with a 2 appended", twin.page)
	}
	members := h.r.Picture(24, "").Groups[0].Members
	if len(members) != 2 || members[0].Name != "李雷" || members[1].Name != "李雷 2" {
		t.Errorf("got members %+v in the frame, want the name once without and once with a 2", members)
	}
	if answer, err := h.r.Ask(`why member billing "李雷 2"`); err != nil || !strings.Contains(answer, "李雷 2") {
		t.Errorf("why member: got error %v and answer %s, want an answer about the second seat", err, answer)
	}
}
