package host

import (
	"time"

	"partita/engine/room"
	"partita/engine/sim"
	"partita/web/class"
	"partita/web/door"
)

// This file implements the presenter's commands against unwanted participants: "class door close", "class door
// open" and "class remove". They work with or without a running lesson.

// newcomerTime is how far back "class remove" looks for newcomers by default.
const newcomerTime = time.Minute

// settleTime is how long a browser must be connected before it gets its own rate limit for script lines. An
// exhausted limit refills in the same time, so an attacker gains nothing by changing cookies.
const settleTime = door.GuestBurst * time.Second

var (
	errDoor   error = sim.Refusal(sim.Say("The door can be closed or opened. Use: class door close, or class door open"))
	errPeriod error = sim.Refusal(sim.Say("This is not a period. Use: class remove 5m, or class remove for the last minute"))
)

// classDoor says whether a room admits new participants.
type classDoor struct {
	closedAt time.Time // zero while the door is open
}

func (d *classDoor) isClosed() bool { return !d.closedAt.IsZero() }

// keepsOut reports whether the closed door prevents p from taking a seat and sending records. p is nil for an
// unknown participant.
func (d *classDoor) keepsOut(p *person) bool {
	return d.isClosed() && (p == nil || p.participant && !p.admitted)
}

// lastEntry returns the last moment at which newcomers could enter. That is now, unless the door is closed or
// different people hold all seats of an IP address. A person's extra seats do not count, because newcomers can take
// them. "class remove" counts back from this moment, so it still removes a flood if the presenter reacts late.
func (h *Host) lastEntry() (at time.Time, isPast bool) {
	at = time.Now()
	if h.classDoor.isClosed() {
		at, isPast = h.classDoor.closedAt, true
	}
	seated, newest := map[string]int{}, map[string]time.Time{}
	for _, p := range h.people {
		if p.participant && p.seats > 0 {
			if seated[p.address]++; p.cameAt.After(newest[p.address]) {
				newest[p.address] = p.cameAt
			}
		}
	}
	for address, n := range seated {
		if n >= h.rooms.limits.AddressSeats && newest[address].Before(at) {
			at, isPast = newest[address], true
		}
	}
	return at, isPast
}

// moveDoor runs "class door close" or "class door open".
func (h *Host) moveDoor(r *room.Room, how string) error {
	switch {
	case how != "close" && how != "open":
		return errDoor
	case how == "close" && !h.classDoor.isClosed():
		h.classDoor.closedAt = time.Now()
		h.admitPresent()
		r.Announce(sim.Say("The door is closed. Only people who have a seat can take part."))
	case how == "open" && h.classDoor.isClosed():
		h.classDoor.closedAt, h.seatFreed = time.Time{}, true
		for _, p := range h.people {
			p.admitted = false
		}
		r.Announce(sim.Say("The door is open again."))
	}
	return nil
}

// admitPresent lets the people whose votes count pass the closed door. Their number fits the seats of each address.
func (h *Host) admitPresent() {
	ids, _ := h.people.present(time.Now(), h.rooms.limits.AddressSeats)
	for _, id := range ids {
		h.people[id].admitted = true
	}
}

// removeNewcomers runs "class remove". It removes the participants who came in the given period, with their votes,
// and masks their records. It also closes the room to newcomers, because an attacker's script would reconnect at
// once.
func (h *Host) removeNewcomers(r *room.Room, periodText string) error {
	period, err := newcomerTime, error(nil)
	if periodText != "" {
		period, err = time.ParseDuration(periodText)
	}
	if err != nil || period <= 0 {
		return errPeriod
	}
	if !h.classDoor.isClosed() {
		h.classDoor.closedAt = time.Now()
	}
	end, _ := h.lastEntry()
	since := end.Add(-period)
	removed, ids := map[string]bool{}, []string(nil)
	for id, p := range h.people {
		if p.isNewcomer(since) {
			removed[id], ids = true, append(ids, id)
		}
	}
	r.Expel(func(person string) bool { return removed[person] })
	for s, g := range h.guests {
		if g.release != nil && removed[g.person.id] {
			h.unseat(r, s, sim.Say("The presenter has removed everybody who came last. This page joins by itself when the door opens."))
		}
	}
	for _, id := range ids {
		p := h.people[id]
		p.admitted, p.sat, p.grace, p.cameAt = false, 0, 0, time.Time{}
	}
	h.admitPresent()
	if c := h.taught.class; c != nil {
		c.Remove(ids)
	}
	if n := h.taught.notice; n != nil && n.Kind == class.Pick {
		h.taught.notice = nil // The notice may show the name of a removed person.
	}
	h.masks.hideSince(since)
	r.Mask(h.masks.apply)
	r.Announce(sim.Say("The presenter has removed the newcomers and closed the door."))
	return nil
}

// isNewcomer reports whether the person is a participant who came at or after the given time.
func (p *person) isNewcomer(since time.Time) bool { return p.participant && !p.cameAt.Before(since) }

// doorView returns the state of the door as presenters see it.
func (h *Host) doorView() (view class.Door) {
	end, isPast := h.lastEntry()
	view.Closed, view.Earlier = h.classDoor.isClosed(), isPast
	for _, p := range h.people {
		if p.seats > 0 && p.isNewcomer(end.Add(-newcomerTime)) {
			view.Newcomers++
		}
	}
	for _, g := range h.guests {
		if g.hello != nil {
			view.Waiting++
		}
	}
	return view
}

// prepareSender applies the room's rules to a participant's script. It mutes a sender who is locked out, and
// remembers the sent records for "class remove". It returns the guest to charge in the rate limiter.
func (h *Host) prepareSender(who *room.Visitor, s *room.Script) (payer door.Guest, err error) {
	if payer = door.GuestOf(who); who.Standing != room.Participant {
		return payer, nil
	}
	err = h.doInTurn(payer, 0, func(*room.Room) {
		p, cameAt := h.people[who.Browser], time.Now()
		if h.classDoor.keepsOut(p) {
			who.Muted = sim.Say("The presenter has closed the door. Only people who have a seat can send records")
		}
		if p == nil || p.pages == 0 || time.Since(p.openSince) < settleTime {
			payer.Person = "" // All such senders of one address share one rate limit.
		}
		if p != nil && p.belongs(time.Now()) {
			cameAt = p.cameAt
		} else if p != nil && p.pages > 0 {
			cameAt = p.openSince
		}
		s.Sent = func(key, value []byte) { h.masks.note(key, value, cameAt) }
	})
	return payer, err
}
