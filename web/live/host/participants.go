package host

import (
	"cmp"
	"partita/web/limit"
	"slices"
	"time"
)

// This file tracks the people in a room. A person is a participant's browser, or a single tab (see room.Identify).
// A Kafka client is a person too, and each of its connections counts as a seat.
//
// A browser id costs nothing, so a script can invent any number of people. Time in a seat cannot be invented,
// because an address has a limited number of seats. So a person's privileges grow with that time.

// maxGracePeriod is the longest time for which a person counts as present after losing the connection. Time in a seat
// earns this grace period and absence uses it up, so short visits do not keep a person present.
const maxGracePeriod = time.Minute

// maxAbsentPeople limits how many absent people a room remembers. People with the least time in a seat are forgotten
// first.
const maxAbsentPeople = 1000

// person is a visitor with at least one page or seat in the room, now or earlier.
type person struct {
	id      string
	address string // the IP address of the newest connection, as package limit counts it
	// Whether the door applies to the person. Only a signed-in presenter is exempt. On a local-only server, seats
	// count as participants, so that a teacher can try the door on one machine.
	participant bool
	// Whether the room is closed to newcomers, and the person can still take a seat and send records.
	admitted bool

	recorded *limit.Limiter // see recordingQuota; nil until the first request

	pages     int       // number of open connections, including seats
	reserved  int       // number of connections from limit.Door.Reserve
	openSince time.Time // when the field pages last rose from 0

	seats    int           // number of connected seats
	cameAt   time.Time     // when the person last came as a newcomer; zero if never
	seatedAt time.Time     // when the field seats last rose from 0
	leftAt   time.Time     // when the field seats last became 0
	sat      time.Duration // total time with a seat before seatedAt
	grace    time.Duration // how long the person counts as present after leftAt
}

// isPresent reports whether the person has a seat, or has lost it only a moment ago.
func (p *person) isPresent(now time.Time) bool {
	return p.seats > 0 || now.Sub(p.leftAt) < p.grace
}

// belongs reports whether the person is part of the class. The person must be present, or admitted to a closed
// room. Any other person is a newcomer, even after a long time in a seat.
func (p *person) belongs(now time.Time) bool { return p.isPresent(now) || p.admitted }

func (p *person) sitDown(now time.Time) {
	if !p.belongs(now) {
		p.cameAt = now
	}
	if p.seats++; p.seats == 1 {
		p.seatedAt, p.grace = now, max(0, p.grace-now.Sub(p.leftAt))
	}
}

func (p *person) standUp(now time.Time) {
	if p.seats--; p.seats == 0 {
		seated := now.Sub(p.seatedAt)
		p.sat, p.grace, p.leftAt = p.sat+seated, min(p.grace+seated, maxGracePeriod), now
	}
}

// people holds the people of one room by their ids.
type people map[string]*person

// connect counts a new connection of a person, and returns the person.
func (all people) connect(id, address string, participant bool, now time.Time) *person {
	p := all[id]
	if p == nil {
		p = &person{id: id}
		all[id] = p
	}
	if p.pages++; p.pages == 1 {
		p.openSince = now
	}
	p.address, p.participant = address, participant
	return p
}

// present returns the ids of the people whose votes count. Recently disconnected people are included, up to
// maxSeats people per address. People with the most time in a seat come first. The result waiting is true if
// any person has recently disconnected.
func (all people) present(now time.Time, maxSeats int) (ids []string, waiting bool) {
	var away []*person
	seats := map[string]int{}
	for id, p := range all {
		if p.seats > 0 {
			ids = append(ids, id)
			seats[p.address]++
		} else if p.isPresent(now) {
			away = append(away, p)
		}
	}
	slices.SortFunc(away, byTimeSeated)
	for _, p := range away {
		if seats[p.address]++; seats[p.address] <= maxSeats {
			ids = append(ids, p.id)
		}
	}
	return ids, len(away) > 0
}

// byTimeSeated orders absent people by their time with a seat, the longest first.
func byTimeSeated(a, b *person) int {
	return cmp.Or(cmp.Compare(b.sat, a.sat), cmp.Compare(a.id, b.id))
}

// forgetAbsent removes half of the absent people if the room has more than maxAbsentPeople, and returns them.
func (all people) forgetAbsent() []*person {
	var absent []*person
	for _, p := range all {
		if p.pages == 0 {
			absent = append(absent, p)
		}
	}
	if len(absent) <= maxAbsentPeople {
		return nil
	}
	slices.SortFunc(absent, byTimeSeated)
	for _, p := range absent[maxAbsentPeople/2:] {
		delete(all, p.id)
	}
	return absent[maxAbsentPeople/2:]
}
