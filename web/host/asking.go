package host

import (
	"sync"
	"time"
)

// httpConns limits the HTTP connections for pages and the JSON API. A new connection is always accepted, because
// the server cannot know the user before the first request.
//
// At a limit, an existing connection is closed instead. It is chosen from the same address if that address is at
// its limit, and otherwise from the address with the most connections. Idle connections are closed first, starting
// with the connection that has been idle the longest.
type httpConns struct {
	mu   sync.Mutex
	open map[*HTTPConn]struct{}
	from map[string]*int
}

// HTTPConn is an HTTP connection that counts against the server's connection limits.
type HTTPConn struct {
	rooms *Rooms
	home  string
	among *int // shared count of the open connections from this address
	end   func()

	busy  bool // whether a request is being handled
	since time.Time
}

// evictedBefore reports whether a should be closed before b when a connection limit is reached.
func (a *HTTPConn) evictedBefore(b *HTTPConn) bool {
	switch {
	case *a.among != *b.among:
		return *a.among > *b.among
	case a.busy != b.busy:
		return b.busy
	}
	return a.since.Before(b.since)
}

// AdmitRequests counts a new HTTP connection against Limits.PageConnections and Limits.AddressPageConnections. The
// address must have no port. If the connection is later evicted for a newer connection, end is called in a new
// goroutine.
func (rs *Rooms) AdmitRequests(address string, end func()) *HTTPConn {
	a := &HTTPConn{rooms: rs, home: addressKey(address), since: time.Now(), end: end}
	d := &rs.asking
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.from == nil {
		d.open, d.from = map[*HTTPConn]struct{}{}, map[string]*int{}
	}
	crowd := d.from[a.home]
	switch {
	case crowd != nil && *crowd >= rs.limits.AddressPageConnections:
		rs.CountRefusal("connections of one address")
		d.evictOne(crowd)
	case len(d.open) >= rs.limits.PageConnections:
		rs.CountRefusal("connections")
		d.evictOne(nil)
	}
	if a.among = d.from[a.home]; a.among == nil {
		a.among = new(int)
		d.from[a.home] = a.among
	}
	*a.among++
	d.open[a] = struct{}{}
	return a
}

// evictOne closes one connection of the address whose counter is crowd. If crowd is nil, it uses the address with
// the most connections. The caller must hold d.mu.
func (d *httpConns) evictOne(crowd *int) {
	var last *HTTPConn
	for a := range d.open {
		if (crowd == nil || a.among == crowd) && (last == nil || a.evictedBefore(last)) {
			last = a
		}
	}
	if last != nil {
		d.remove(last)
		go last.end()
	}
}

func (d *httpConns) remove(a *HTTPConn) {
	if _, open := d.open[a]; !open {
		return
	}
	delete(d.open, a)
	if *a.among--; *a.among == 0 {
		delete(d.from, a.home)
	}
}

// SetBusy records that the connection has started (true) or finished (false) a request.
func (a *HTTPConn) SetBusy(busy bool) {
	d := &a.rooms.asking
	d.mu.Lock()
	defer d.mu.Unlock()
	a.busy, a.since = busy, time.Now()
}

// Leave stops counting the connection. It returns false if the connection was already removed, for example by
// eviction. It is safe to call more than once.
func (a *HTTPConn) Leave() (had bool) {
	d := &a.rooms.asking
	d.mu.Lock()
	defer d.mu.Unlock()
	_, had = d.open[a]
	d.remove(a)
	return had
}

// count returns the number of open connections.
func (d *httpConns) count() int {
	d.mu.Lock()
	defer d.mu.Unlock()
	return len(d.open)
}
