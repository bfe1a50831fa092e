package host

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"partita/engine/base/texts"
	"partita/engine/room"
	"partita/web/limit"
)

// This file admits tabs to the seats of a room. A tab that gets no seat keeps its connection and waits. The room
// sees its hello packet only when the tab is admitted.

// ErrUnseated is the error that ends a tab's session when the tab loses its seat. The page then reconnects and
// waits for a seat.
var ErrUnseated = errors.New("this tab has lost its seat")

// The reasons why a tab waits, as translatable text.
var (
	doorClosed  = texts.Say("The presenter has closed the door. This page joins by itself when the door opens.")
	addressFull = texts.Say("All seats for your network are taken. This page joins by itself when a seat is free.")
	browserFull = texts.Say("This browser has too many tabs in this room. This page joins by itself when you close another.")
)

// spareSeats is the number of seats that a participant can have above the room's "seat limit". They are for tabs
// whose consumers have stopped, and for old connections that have not timed out yet.
const spareSeats = 7

// maxTabsPerLock is the maximum number of tabs that a room admits or removes before it releases its lock. Each admission
// and each removal visits all other tabs.
const maxTabsPerLock = 25

// seatsOfRoom holds the seats of a room, and the tabs that wait for them.
type seatsOfRoom struct {
	places *limit.Places
	// The seated tabs of each address. Budgets.AddressSeats bounds the length of a list.
	byAddress    map[seatPool][]*guest
	waiting      []*guest // in the order of arrival; can contain tabs that have left
	waitingCount int      // number of waiting tabs that are still connected
	freed        bool     // whether a waiting tab may get a seat now
}

// seatPool identifies the seats that the tabs of one address compete for. Presenters have their own seats.
type seatPool struct {
	address   string
	presenter bool
}

func (g *guest) pool() seatPool {
	sender := limit.GuestOf(&g.who)
	return seatPool{sender.Address, sender.Presenter}
}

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
		g.person = h.people.connect(id, limit.GuestOf(&g.who).Address, g.who.Standing != room.Presenter, time.Now())
	}
	if hello.Role == room.RoleTab {
		g.seat = seat
		if why := h.takeSeat(r, g); why != "" {
			g.hello = slices.Clone(packet)
			h.seats.addWaiting(g)
			g.peer.Send(room.WaitPacket(why))
			return nil
		}
	}
	return r.Receive(h.now(), s, packet)
}

// addWaiting appends a tab to the waiting list. It first drops the tabs that have left, if they are the majority.
func (s *seatsOfRoom) addWaiting(g *guest) {
	if len(s.waiting) > 2*s.waitingCount {
		s.waiting = slices.DeleteFunc(s.waiting, func(g *guest) bool { return g.hello == nil })
	}
	s.waiting, s.waitingCount = append(s.waiting, g), s.waitingCount+1
}

// takeSeat gives a tab a seat. If the tab must wait, it returns the reason as translatable text.
func (h *Host) takeSeat(r *room.Room, g *guest) (why string) {
	if h.classAdmission.keepsOut(g.person) {
		return doorClosed
	}
	if g.person.participant && g.person.seats >= r.SeatLimit()+spareSeats {
		return browserFull
	}
	release, err := h.seats.places.Acquire(limit.GuestOf(&g.who))
	if err != nil && h.reclaimSeat(r, g) {
		release, err = h.seats.places.Acquire(limit.GuestOf(&g.who))
	}
	if err != nil {
		return addressFull
	}
	g.release = release
	h.seats.byAddress[g.pool()] = append(h.seats.byAddress[g.pool()], g)
	g.person.sitDown(time.Now())
	return ""
}

// reclaimSeat frees a seat at a full address, and reports whether it did. It ends the first of these sessions:
//   - the tab's own old connection
//   - for a person without a seat, the newest session of the person with the most seats, if those are several
//   - for a person who was offline for a moment, the session of the last newcomer who sat down meanwhile. This
//     case applies only while the door is open.
func (h *Host) reclaimSeat(r *room.Room, g *guest) bool {
	p := g.person
	returns := p.isPresent(time.Now()) && !h.classAdmission.isClosed()
	var extra, newcomer room.Session
	maximum, latest := 2, p.cameAt
	for _, other := range h.seats.byAddress[g.pool()] {
		switch s, o := other.session, other.person; {
		case o == p && other.seat == g.seat:
			h.unseat(r, s, "")
			return true
		case p.seats > 0:
		case o.seats > maximum || o.seats == maximum && s > extra:
			extra, maximum = s, o.seats
		case returns && o.cameAt.After(latest) && !o.seatedAt.Before(p.leftAt):
			newcomer, latest = s, o.cameAt
		}
	}
	victim := cmp.Or(extra, newcomer)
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
			h.seats.remove(g)
		}
		if g.hello != nil {
			g.hello, h.seats.waitingCount = nil, h.seats.waitingCount-1
		}
	}
	delete(h.guests, s)
	r.Close(h.now(), s, polite)
	h.taught.stale = true
}

// remove takes a tab off the list of seated tabs.
func (s *seatsOfRoom) remove(g *guest) {
	pool := g.pool()
	if s.byAddress[pool] = slices.DeleteFunc(s.byAddress[pool], func(o *guest) bool { return o == g }); len(s.byAddress[pool]) == 0 {
		delete(s.byAddress, pool)
	}
	s.freed = true
}

// admitWaiting gives free seats to at most maxTabsPerLock waiting tabs, in the order of their arrival. It reports whether
// more tabs may fit.
func (h *Host) admitWaiting(r *room.Room) (more bool) {
	full, admitted := map[seatPool]bool{}, 0
	for _, g := range h.seats.waiting {
		if g.hello == nil || full[g.pool()] {
			continue
		}
		switch h.takeSeat(r, g) {
		case "":
			_ = r.Receive(h.now(), g.session, g.hello) // handleHello has checked the packet.
			g.hello, h.seats.waitingCount = nil, h.seats.waitingCount-1
			h.markChanged()
			if admitted++; admitted == maxTabsPerLock {
				return true
			}
		case addressFull:
			full[g.pool()] = true
		}
	}
	return false
}

// updatePeople admits waiting tabs, forgets absent people, and tells the lesson whose votes count. It reports
// whether votes can expire without any further event.
func (h *Host) updatePeople(r *room.Room) (expires bool) {
	if h.seats.freed {
		h.seats.freed = h.admitWaiting(r)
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
