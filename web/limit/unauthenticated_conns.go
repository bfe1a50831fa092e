package limit

import (
	"sync"
	"time"
)

// PendingConns limits connections whose sender is not known yet: HTTP connections, and Kafka connections before their
// login. It accepts every new connection, because the connection may be a presenter's.
//
// At a limit, the lobby closes an existing connection. It chooses from the same address if that address is at its
// limit, and otherwise from the address with the most connections. Idle connections are closed first, starting
// with the connection that has been idle the longest.
type PendingConns struct {
	door                *Door
	limit, addressLimit int
	full, crowd         Limit // the total limit and the limit per address, for the metrics and the log

	mu        sync.Mutex
	open      map[*PendingConn]struct{}
	byAddress map[string]*int
}

// NewPendingConns returns a lobby with two connection limits: one in total, and one for each address.
func (d *Door) NewPendingConns(limit, addressLimit int) *PendingConns {
	return &PendingConns{door: d, limit: limit, addressLimit: addressLimit, open: map[*PendingConn]struct{}{}, byAddress: map[string]*int{},
		full: Limit{Kind: ConnectionsLimit.Kind}, crowd: Limit{Kind: AddressConnectionsLimit.Kind}}
}

// PendingConn is a connection in PendingConns.
type PendingConn struct {
	pendingConns *PendingConns
	address      string
	among        *int // shared count of the open connections from this address
	end          func()

	busy  bool // whether a request is being handled
	since time.Time
}

// evictedBefore reports whether a should be closed before b when a limit is reached.
func (a *PendingConn) evictedBefore(b *PendingConn) bool {
	switch {
	case *a.among != *b.among:
		return *a.among > *b.among
	case a.busy != b.busy:
		return b.busy
	}
	return a.since.Before(b.since)
}

// Enter counts a new connection from an IP address. If the connection is later evicted for a newer connection, the
// callback end is called in a new goroutine.
func (l *PendingConns) Enter(address string, end func()) *PendingConn {
	c := &PendingConn{pendingConns: l, address: addressKey(address), since: time.Now(), end: end}
	l.mu.Lock()
	defer l.mu.Unlock()
	switch crowd := l.byAddress[c.address]; {
	case crowd != nil && *crowd >= l.addressLimit:
		l.door.RefuseAt(l.crowd)
		l.evictOne(crowd)
	case len(l.open) >= l.limit:
		l.door.RefuseAt(l.full)
		l.evictOne(nil)
	}
	if c.among = l.byAddress[c.address]; c.among == nil {
		c.among = new(int)
		l.byAddress[c.address] = c.among
	}
	*c.among++
	l.open[c] = struct{}{}
	return c
}

// evictOne closes one connection of an address. The argument identifies the address by its connection counter. If
// it is nil, evictOne uses the address with the most connections. The caller must hold l.mu.
func (l *PendingConns) evictOne(crowd *int) {
	var first *PendingConn
	for c := range l.open {
		if (crowd == nil || c.among == crowd) && (first == nil || c.evictedBefore(first)) {
			first = c
		}
	}
	if first != nil {
		l.remove(first)
		go first.end()
	}
}

func (l *PendingConns) remove(c *PendingConn) (wasOpen bool) {
	if _, wasOpen = l.open[c]; wasOpen {
		delete(l.open, c)
		if *c.among--; *c.among == 0 {
			delete(l.byAddress, c.address)
		}
	}
	return wasOpen
}

// Count returns the number of connections in the lobby.
func (l *PendingConns) Count() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.open)
}

// setBusy records that the connection has started (true) or finished (false) a request.
func (c *PendingConn) setBusy(busy bool) {
	c.pendingConns.mu.Lock()
	defer c.pendingConns.mu.Unlock()
	c.busy, c.since = busy, time.Now()
}

// Leave stops counting the connection. It returns false if the connection has already left or was evicted.
func (c *PendingConn) Leave() bool {
	c.pendingConns.mu.Lock()
	defer c.pendingConns.mu.Unlock()
	return c.pendingConns.remove(c)
}
