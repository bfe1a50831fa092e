package limit

import (
	"maps"
	"math"
	"slices"
	"sync"
	"time"
)

// expectedPerByte is the work that a Queue expects for each byte of a request. Small requests therefore go first,
// even if their senders are new.
const expectedPerByte = 20 * time.Nanosecond

// Queue lets a fixed number of goroutines work at the same time, and divides the working time fairly among the
// waiting goroutines.
//
// Each IP address gets an equal share, and the people at one address split that share equally. A guest that needs
// less than its share goes first. Such a guest waits for about one turn, even if other guests have queued many
// requests. The algorithm is fair queuing (Demers, Keshav and Shenker, 1989) on two levels: the turn that would
// finish first in virtual time goes first. While no goroutine waits, the queue does not track usage.
type Queue struct {
	mu      sync.Mutex
	free    int
	root    share
	waiting []*waiter
	spare   []*waiter // reusable waiters, so that waiting allocates nothing
}

// share tracks the working time that an address or a person has used in a Queue. Shares form a tree: the root
// contains the addresses, and an address contains its people.
type share struct {
	// The working time that this share has used, as a position on its parent's virtual clock.
	used time.Duration
	// The duration of the last turn. The queue expects the next turn to take as long.
	last    time.Duration
	waiters int

	// The remaining fields describe the children: the addresses of the root, or the people at an address.
	now      time.Duration // the virtual time: the work that each waiting child is entitled to so far
	latest   time.Duration // the highest value of the field used among all children
	active   int           // number of children with waiters
	children map[Guest]*share
	kept     int // number of children after the last pruning
}

// waiter is a goroutine that waits for its turn.
type waiter struct {
	address, person *share
	expected        time.Duration
	ready           chan struct{}
}

// Turn is the permission to work. It ends with Leave.
type Turn struct {
	queue *Queue
	guest Guest
	began time.Duration // time since epoch
}

// NewQueue returns a queue that allows n turns at the same time, or one turn if n is less than 1.
func NewQueue(n int) *Queue { return &Queue{free: max(1, n)} }

// Enter waits for a turn to handle a guest's request of the given size in bytes.
func (q *Queue) Enter(g Guest, bytes int) Turn {
	q.mu.Lock()
	if q.free > 0 {
		q.free--
		q.mu.Unlock()
		return Turn{q, g, time.Since(epoch)}
	}
	if len(q.spare) == 0 {
		q.spare = append(q.spare, &waiter{ready: make(chan struct{}, 1)})
	}
	w := q.spare[len(q.spare)-1]
	q.spare = q.spare[:len(q.spare)-1]
	w.address = q.root.child(g.atAddress())
	w.person, w.expected = w.address.child(g), time.Duration(bytes)*expectedPerByte
	q.root.addWaiters(w.address, 1)
	w.address.addWaiters(w.person, 1)
	q.waiting = append(q.waiting, w)
	q.mu.Unlock()

	<-w.ready
	q.mu.Lock()
	q.spare = append(q.spare, w)
	q.mu.Unlock()
	return Turn{q, g, time.Since(epoch)}
}

// EnterFor is like Enter, but the turn ends by itself after the given time. So work that is stuck cannot block the
// queue. The caller must call leave once, when its work is done.
func (q *Queue) EnterFor(g Guest, limit time.Duration) (leave func()) {
	turn := q.Enter(g, 0)
	timer := time.AfterFunc(limit, turn.Leave)
	return func() {
		if timer.Stop() {
			turn.Leave()
		}
	}
}

// Disable gives a turn to every goroutine that waits, now and later. Use it if a turn will never end.
func (q *Queue) Disable() {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, w := range q.waiting {
		w.ready <- struct{}{}
	}
	q.waiting, q.free = nil, math.MaxInt/2
}

// Leave ends the turn, and charges its duration to the guest if other goroutines wait.
func (t Turn) Leave() {
	q := t.queue
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.waiting) == 0 {
		q.free++
		return
	}
	took := time.Since(epoch) - t.began
	address := q.root.child(t.guest.atAddress())
	q.root.charge(address, took)
	address.charge(address.child(t.guest), took)

	next := 0
	for i, w := range q.waiting {
		if w.goesBefore(q.waiting[next]) {
			next = i
		}
	}
	w := q.waiting[next]
	q.waiting = slices.Delete(q.waiting, next, next+1)
	q.root.addWaiters(w.address, -1)
	w.address.addWaiters(w.person, -1)
	w.ready <- struct{}{}
}

// goesBefore reports whether w gets its turn before a waiter that came earlier.
func (w *waiter) goesBefore(earlier *waiter) bool {
	if w.address != earlier.address {
		return w.address.used+w.address.last < earlier.address.used+earlier.address.last
	}
	return w.person.used+max(w.person.last, w.expected) < earlier.person.used+max(earlier.person.last, earlier.expected)
}

// child returns the share of an address or a person, and creates it if necessary.
func (s *share) child(key Guest) *share {
	if c := s.children[key]; c != nil {
		return c
	}
	if len(s.children) >= max(minPruneSize, 2*s.kept) {
		maps.DeleteFunc(s.children, func(_ Guest, c *share) bool { return c.waiters == 0 })
		s.kept = len(s.children)
	}
	if s.children == nil {
		s.children = map[Guest]*share{}
	}
	c := &share{used: s.now}
	s.children[key] = c
	return c
}

// addWaiters adds n, which can be negative, to the number of waiters of c, a child of s. When an idle child starts to
// wait, its used time is raised to the virtual clock, so it cannot save up time while idle. If no child was waiting,
// the clock first jumps to the highest used time, so earlier heavy use no longer counts against any child.
func (s *share) addWaiters(c *share, n int) {
	if s.active == 0 {
		s.now = max(s.now, s.latest)
	}
	if c.waiters == 0 {
		c.used = max(c.used, s.now)
		s.active++
	}
	if c.waiters += n; c.waiters == 0 {
		s.active--
	}
}

// charge adds working time to the child share c. It also advances the virtual clock by that time, divided by the
// number of competing children.
func (s *share) charge(c *share, took time.Duration) {
	competitors := s.active
	if c.waiters == 0 {
		competitors++
	}
	c.used, c.last = c.used+took, took
	s.latest = max(s.latest, c.used)
	s.now += took / time.Duration(competitors)
}
