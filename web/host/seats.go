package host

import (
	"errors"
	"maps"
	"slices"
	"time"

	"partita/engine/room"
	"partita/engine/sim"
	"partita/web/door"
)

// This file admits tabs to the seats of a room. A tab that gets no seat keeps its connection and waits. The room
// sees its hello packet only when the tab is admitted.

// ErrUnseated is the error that ends a tab's session when the tab loses its seat. The page then reconnects and
// waits for a seat.
var ErrUnseated = errors.New("this tab has lost its seat")

// The reasons why a tab waits, as translatable text.
var (
	doorClosed  = sim.Say("The presenter has closed the door. This page joins by itself when the door opens.")
	addressFull = sim.Say("All seats for your network are taken. This page joins by itself when a seat is free.")
)

// seating holds the host's state for the seat of one session.
type seating struct {
	who     room.Visitor
	person  *person // nil before the hello packet, and for a page that the room cannot recognize
	seat    string  // room.Guest.Seat; empty for a page without a seat
	release func()  // frees the seat; nil while the session has none
	hello   []byte  // the hello packet of a waiting tab; nil otherwise
}

// handleHello passes a hello packet to the room, unless it comes from a tab that must wait. An error means that the
// packet is malformed.
func (h *Host) handleHello(r *room.Room, s room.Session, packet []byte) error {
	g := h.guests[s]
	hello, err := room.ReadHello(packet[1:])
	if _, greeted := r.Guest(s); g == nil || greeted || err != nil {
		return r.Receive(h.now(), s, packet) // The room reports the error.
	}
	if g.hello != nil {
		return nil
	}
	seat, id := room.Identify(&g.who, hello.Key, s)
	if hello.Role == room.RoleTab || id == g.who.Browser {
		g.person = h.people.connect(id, door.GuestOf(&g.who).Address, g.who.Standing == room.Participant, time.Now())
	}
	if hello.Role == room.RoleTab {
		g.seat = seat
		if why := h.takeSeat(r, g); why != "" {
			g.hello = slices.Clone(packet)
			g.peer.Send(room.WaitPacket(why))
			return nil
		}
	}
	return r.Receive(h.now(), s, packet)
}

// takeSeat gives a tab a seat. If the tab must wait, it returns the reason as translatable text.
func (h *Host) takeSeat(r *room.Room, g *guest) (why string) {
	if h.classDoor.keepsOut(g.person) {
		return doorClosed
	}
	release, err := h.seats.Acquire(door.GuestOf(&g.who))
	if err != nil && h.reclaimSeat(r, g) {
		release, err = h.seats.Acquire(door.GuestOf(&g.who))
	}
	if err != nil {
		return addressFull
	}
	g.release = release
	g.person.sitDown(time.Now())
	return ""
}

// reclaimSeat frees a seat for a returning person whose address has reached its seat limit, and reports whether it
// did. It closes the same tab's old connection if one exists. Otherwise it disconnects the newest person at that
// address, if that person is newer than the returning one.
func (h *Host) reclaimSeat(r *room.Room, g *guest) bool {
	p := g.person
	if !p.belongs(time.Now()) {
		return false
	}
	victim, latest := room.Session(0), p.cameAt
	for s, other := range h.guests {
		switch {
		case other.release == nil || other.person.address != p.address || other.person.participant != p.participant:
		case other.person == p && other.seat == g.seat:
			h.unseat(r, s, "")
			return true
		case p.seats == 0 && other.person.cameAt.After(latest):
			victim, latest = s, other.person.cameAt
		}
	}
	if victim != 0 {
		h.unseat(r, victim, addressFull)
	}
	return victim != 0
}

// unseat ends the session of a tab. If why is not empty, the tab's consumer stops and its page shows that text.
func (h *Host) unseat(r *room.Room, s room.Session, why string) {
	peer := h.guests[s].peer
	h.closeSession(r, s, why != "")
	if why != "" {
		peer.Send(room.WaitPacket(why))
	}
	peer.End(ErrUnseated)
}

// closeSession removes a session from the room, and frees its seat.
func (h *Host) closeSession(r *room.Room, s room.Session, polite bool) {
	if g := h.guests[s]; g != nil && g.person != nil {
		g.person.pages--
		if g.release != nil {
			g.release()
			g.person.standUp(time.Now())
			h.seatFreed = true
		}
	}
	delete(h.guests, s)
	r.Close(h.now(), s, polite)
	h.taught.stale = true
}

// admitWaiting gives free seats to waiting tabs, in the order of their arrival.
func (h *Host) admitWaiting(r *room.Room) {
	full := map[string]bool{}
	for _, s := range slices.Sorted(maps.Keys(h.guests)) {
		g := h.guests[s]
		if g == nil || g.hello == nil || full[g.person.address] {
			continue
		}
		switch h.takeSeat(r, g) {
		case "":
			_ = r.Receive(h.now(), s, g.hello) // handleHello has checked the packet.
			g.hello = nil
			h.markChanged()
		case addressFull:
			full[g.person.address] = true
		}
	}
}

// updatePeople admits waiting tabs, forgets absent people, and tells the lesson whose votes count. It reports
// whether votes can expire without any further event.
func (h *Host) updatePeople(r *room.Room) (expires bool) {
	if h.seatFreed {
		h.admitWaiting(r)
		h.seatFreed = false
	}
	forgotten, c := h.people.forgetAbsent(), h.taught.class
	if c == nil {
		return false
	}
	present, expires := h.people.present(time.Now(), h.rooms.limits.AddressSeats)
	c.SetPresent(h.now(), present)
	for _, p := range forgotten {
		c.Forget(p.id)
	}
	return expires || c.AwaitsVoters()
}
