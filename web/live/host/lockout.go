package host

import (
	"maps"
	"slices"
	"time"

	"partita/engine/base/texts"
	"partita/engine/room"
	"partita/web/limit"
)

// This file implements the presenter's commands against unwanted participants: "class door close" and
// "class door open". They work with or without a running lesson. See remove_participant.go for "class remove".

// settleTime is how long a browser must be connected before it gets its own rate limit for script lines. An
// exhausted limit refills in the same time, so an attacker gains nothing by changing cookies.
const settleTime = limit.GuestBurst * time.Second

var errDoor error = texts.Refusal(texts.Say("The door can be closed or opened. Use: class door close, or class door open"))

// classAdmission says whether a room admits new participants.
type classAdmission struct {
	closedAt time.Time // zero while the door is open
	revoked  []*person // people that "seat remove" has named during the current turn
}

func (d *classAdmission) isClosed() bool { return !d.closedAt.IsZero() }

// keepsOut reports whether the closed door prevents p from taking a seat and sending records. p is nil for an
// unknown participant.
func (d *classAdmission) keepsOut(p *person) bool {
	return d.isClosed() && (p == nil || p.participant && !p.admitted)
}

// runDoorCommand runs "class door close" or "class door open".
func (h *Host) runDoorCommand(r *room.Room, how string) error {
	switch {
	case how != "close" && how != "open":
		return errDoor
	case how == "close" && !h.classAdmission.isClosed():
		h.closeDoor()
		r.Announce(texts.Say("The door is closed. Only people who have a seat can take part."))
	case how == "open" && h.classAdmission.isClosed():
		h.classAdmission.closedAt, h.seats.freed = time.Time{}, true
		for _, p := range h.everybody() {
			if p.seats > 0 && !p.admitted && p.participant { // a Kafka client that waited at the door
				p.cameAt = time.Now()
			}
			p.admitted = false
		}
		r.Announce(texts.Say("The door is open again."))
	}
	return nil
}

// everybody returns the people of pages and tabs, and the Kafka clients.
func (h *Host) everybody() []*person {
	return slices.AppendSeq(slices.Collect(maps.Values(h.people)), maps.Values(h.clients))
}

// admitPresent lets the present people pass the closed door. Their number fits the seats of each address.
func (h *Host) admitPresent(all people) {
	ids, _ := all.present(time.Now(), h.rooms.limits.AddressSeats)
	for _, id := range ids {
		all[id].admitted = true
	}
}

// closeDoor closes the door behind the people and Kafka clients that are present.
func (h *Host) closeDoor() {
	h.classAdmission.closedAt = time.Now()
	h.admitPresent(h.people)
	h.admitPresent(h.clients)
}

// maxReservedConns is the number of reserved connections for one person. The second is for a reconnect, while the server
// still holds the old connection.
const maxReservedConns = 2

// AcquireConnection counts a page's connection to the room with the given code. The caller must call the returned
// function exactly once when the connection ends.
//
// A script can use up the connections of a school's address. So people who can pass a closed door get a connection
// from a reserve. The reserve is safe, because only a presenter can close a door.
func (rs *Rooms) AcquireConnection(who *room.Visitor, code string) (leave func(), err error) {
	sender := limit.GuestOf(who)
	if leave, err = rs.door.Connections.Acquire(sender); err == nil {
		return leave, nil
	}
	h, open := rs.Find(code)
	if !open {
		return nil, err
	}
	h.doInTurn(sender, 0, func(*room.Room) {
		p := h.people[who.Browser]
		if p == nil || !p.admitted || p.reserved == maxReservedConns {
			return
		}
		var release func()
		if release, err = rs.door.Reserve.Acquire(sender); err == nil {
			p.reserved++
			leave = func() {
				release()
				h.do(func(*room.Room) { p.reserved-- })
			}
		}
	})
	return leave, err
}

// prepareSender applies the room's rules to a participant's script. It mutes a sender who is locked out, and
// remembers the sent records for "class remove". It returns the guest to charge in the rate limiter.
func (h *Host) prepareSender(who *room.Visitor, s *room.Script) (payer limit.Guest, err error) {
	if payer = limit.GuestOf(who); who.Standing == room.Presenter || who.Host == "" {
		return payer, nil
	}
	err = h.doInTurn(payer, 0, func(*room.Room) {
		p, cameAt := h.people[who.Browser], time.Now()
		if who.Standing == room.Owner && p == nil {
			return // The console of a local-only server is the presenter's.
		}
		if h.classAdmission.keepsOut(p) {
			who.Muted = texts.Say("The presenter has closed the door. Only people who have a seat can send records")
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
