package host

import (
	"slices"
	"strings"
	"time"

	"partita/engine/base/texts"
	"partita/engine/room"
	"partita/web/live/class"
)

// This file implements "class remove". The server cannot tell a script from the pupils at the same address, but the
// presenter knows when the class came. So the command splits the participants by their time of arrival, and removes
// either the newcomers or the people who came early.

// newcomerTime is how far back "class remove" looks for newcomers by default.
const newcomerTime = time.Minute

var errPeriod error = texts.Refusal(texts.Say("This is not a period. Use: class remove 5m, or class remove for the last minute"))

// removal selects participants by their time of arrival.
type removal struct {
	split time.Time // newcomers came at or after this time
	early bool      // true: select the early arrivals instead of the newcomers
}

func (rm removal) covers(cameAt time.Time) bool {
	return !cameAt.IsZero() && cameAt.Before(rm.split) == rm.early
}

func (rm removal) selects(p *person) bool { return p.participant && rm.covers(p.cameAt) }

// selectFrom returns the selected people, and takes away their right to pass the closed door.
func (rm removal) selectFrom(all people) (list []*person) {
	for _, p := range all {
		if rm.selects(p) {
			list, p.admitted = append(list, p), false
		}
	}
	return list
}

// lastEntry returns the last moment at which newcomers could enter. That is now, unless the door is closed or
// different people hold all seats of an IP address. A person's extra seats do not count, because newcomers can take
// them. "class remove" counts back from this moment, so it still removes a flood if the presenter reacts late.
func (h *Host) lastEntry() (at time.Time, isPast bool) {
	at = time.Now()
	if h.classAdmission.isClosed() {
		at, isPast = h.classAdmission.closedAt, true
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

// removeParticipants runs "class remove [early] [PERIOD]". It removes the selected participants with their group
// members and votes, and masks their records. It also closes the door, because an attacker's script would
// reconnect at once. The room must not be locked.
func (h *Host) removeParticipants(arguments string) (err error) {
	period := newcomerTime
	periodText, early := strings.CutPrefix(strings.TrimSpace(arguments), "early")
	if periodText != "" {
		period, err = time.ParseDuration(strings.TrimSpace(periodText))
	}
	if err != nil || period <= 0 {
		return errPeriod
	}
	var rm removal
	var removed, clients []*person
	h.do(func(*room.Room) {
		if !h.classAdmission.isClosed() {
			h.closeDoor()
		}
		end, _ := h.lastEntry()
		rm = removal{end.Add(-period), early}
		removed, clients = rm.selectFrom(h.people), rm.selectFrom(h.clients)
	})
	for batch := range slices.Chunk(removed, maxTabsPerLock) {
		h.do(func(r *room.Room) { h.expelPeople(r, batch) })
	}
	h.expelClients(clients)
	return h.do(func(r *room.Room) { h.finishRemoval(r, rm, removed, clients) })
}

// expelPeople removes the group members of the given people, and ends the sessions of their seats.
func (h *Host) expelPeople(r *room.Room, list []*person) {
	ids := map[string]bool{}
	for _, p := range list {
		ids[p.id] = true
	}
	r.Expel(func(person string) bool { return ids[person] })
	for s, g := range h.guests {
		if g.release != nil && ids[g.person.id] {
			h.unseat(r, s, texts.Say("The presenter has removed this seat. This page joins by itself when the door opens."))
		}
	}
}

// revokeAdmission handles "seat remove" at a closed door. That command only asks a tab to stop, and a script would
// join the group again. So the person also loses the right to pass the door.
func (h *Host) revokeAdmission(id string) {
	if p := h.people[id]; p != nil && p.participant && h.classAdmission.isClosed() {
		p.admitted, h.classAdmission.revoked = false, append(h.classAdmission.revoked, p)
	}
}

// expelRevoked ends the seats of the people from revokeAdmission, and deletes their votes.
func (h *Host) expelRevoked(r *room.Room) {
	if list := h.classAdmission.revoked; list != nil {
		h.classAdmission.revoked = nil
		h.expelPeople(r, list)
		h.deleteVotes(list)
	}
}

// deleteVotes deletes the votes of people who have lost their seats, and ends their time of grace.
func (h *Host) deleteVotes(list []*person) {
	var ids []string
	for _, p := range list {
		ids = append(ids, p.id)
		p.sat, p.grace = 0, 0
	}
	if c := h.taught.class; c != nil {
		c.Remove(ids)
	}
}

// finishRemoval deletes the votes of the removed people, masks their records, and gives their seats to other people.
func (h *Host) finishRemoval(r *room.Room, rm removal, removed, clients []*person) {
	if rm.early { // The early seats have kept the class waiting.
		for _, g := range h.seats.waiting {
			if g.hello != nil && !g.person.admitted {
				g.person.admitted, g.person.cameAt = true, time.Now()
			}
		}
	}
	h.deleteVotes(removed)
	h.admitPresent(h.people)
	for _, p := range slices.Concat(removed, clients) {
		p.admitted, p.cameAt = false, time.Time{}
	}
	if n := h.taught.notice; n != nil && n.Kind == class.Pick {
		h.taught.notice = nil // The notice may show the name of a removed person.
	}
	h.masks.hide(rm.covers)
	r.Mask(h.masks.apply)
	if rm.early {
		r.Announce(texts.Say("The presenter has removed the seats that came early, and closed the door."))
	} else {
		r.Announce(texts.Say("The presenter has removed the newcomers and closed the door."))
	}
	h.seats.freed, h.taught.stale, h.taught.at = true, true, time.Time{}
	h.markChanged()
}

// admissionView returns the state of the door as presenters see it.
func (h *Host) admissionView() class.Door {
	end, isPast := h.lastEntry()
	view := class.Door{Closed: h.classAdmission.isClosed(), Earlier: isPast, Waiting: h.seats.waitingCount}
	newcomers, early := removal{split: end.Add(-newcomerTime)}, 0
	for _, p := range h.everybody() {
		switch {
		case p.seats == 0 || !p.participant || h.classAdmission.keepsOut(p):
		case newcomers.selects(p):
			view.Newcomers++
		default:
			early++
		}
	}
	// Offer to remove the early seats only if they are the majority, and leave too few seats for the waiting tabs.
	if later := view.Newcomers + view.Waiting; view.Waiting > 0 && early > later && early+later > h.rooms.limits.AddressSeats {
		view.Early = early
	}
	return view
}
