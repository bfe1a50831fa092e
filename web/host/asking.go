package host

import (
	"sync"
	"time"
)

// asking are the connections by which pages and JSON are asked for. Nobody knows who somebody is
// before he has asked, so a new one always gets a place: that of one from the same address, or from
// that which has the most. Those go first that ask nothing, and of these who has done so for longest.
type asking struct {
	mu   sync.Mutex
	open map[*Asker]struct{}
	from map[string]*int
}

// Asker is such a connection.
type Asker struct {
	rooms *Rooms
	home  string
	among *int // how many there are from there
	end   func()

	busy  bool // a request is being answered
	since time.Time
}

// goesBefore tells which of two has to go.
func (a *Asker) goesBefore(b *Asker) bool {
	switch {
	case *a.among != *b.among:
		return *a.among > *b.among
	case a.busy != b.busy:
		return b.busy
	}
	return a.since.Before(b.since)
}

// AdmitRequests counts a connection by which pages and JSON are asked for, from an address without
// a port, against Limits.PageConnections and Limits.AddressPageConnections. end is called, on a
// goroutine of its own, if it has to make room for another one.
func (rs *Rooms) AdmitRequests(address string, end func()) *Asker {
	a := &Asker{rooms: rs, home: addressKey(address), since: time.Now(), end: end}
	d := &rs.asking
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.from == nil {
		d.open, d.from = map[*Asker]struct{}{}, map[string]*int{}
	}
	crowd := d.from[a.home]
	switch {
	case crowd != nil && *crowd >= rs.limits.AddressPageConnections:
		rs.Refused("connections of one address")
		d.push(crowd)
	case len(d.open) >= rs.limits.PageConnections:
		rs.Refused("connections")
		d.push(nil)
	}
	if a.among = d.from[a.home]; a.among == nil {
		a.among = new(int)
		d.from[a.home] = a.among
	}
	*a.among++
	d.open[a] = struct{}{}
	return a
}

// push ends one of a crowd; nil: of the largest. The lock is held.
func (d *asking) push(crowd *int) {
	var last *Asker
	for a := range d.open {
		if (crowd == nil || a.among == crowd) && (last == nil || a.goesBefore(last)) {
			last = a
		}
	}
	if last != nil {
		d.remove(last)
		go last.end()
	}
}

func (d *asking) remove(a *Asker) {
	if _, open := d.open[a]; !open {
		return
	}
	delete(d.open, a)
	if *a.among--; *a.among == 0 {
		delete(d.from, a.home)
	}
}

// Answer notes that a request is being answered, or has been.
func (a *Asker) Answer(busy bool) {
	d := &a.rooms.asking
	d.mu.Lock()
	defer d.mu.Unlock()
	a.busy, a.since = busy, time.Now()
}

// Leave gives the place back, and tells whether it still had one: else it is about to be ended. It may
// come again.
func (a *Asker) Leave() (had bool) {
	d := &a.rooms.asking
	d.mu.Lock()
	defer d.mu.Unlock()
	_, had = d.open[a]
	d.remove(a)
	return had
}

// taken is how many are open.
func (d *asking) taken() int {
	d.mu.Lock()
	defer d.mu.Unlock()
	return len(d.open)
}
