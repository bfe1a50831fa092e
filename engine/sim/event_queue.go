package sim

import "partita/engine/kafka/protocol"

// due is one scheduled action. It is stored by value, so that scheduling does not create garbage.
type due struct {
	at     protocol.Time
	id     uint64
	link   *link
	packet *packet
	kind   dueKind
}

type dueKind uint8

const (
	dueRequest  dueKind = iota // a packet reaches the cluster
	dueReply                   // a packet reaches the client
	dueWake                    // a client's timer expires
	dueGenerate                // a producer generates its next record
	dueDeploy                  // a consumer's process is replaced
)

// eventQueue is the queue of scheduled actions: a binary min-heap ordered by (at, id).
type eventQueue struct {
	heap []due
	next uint64
}

func (a *eventQueue) add(d due) {
	a.next++
	d.id = a.next
	a.heap = append(a.heap, d)
	h := a.heap
	i := len(h) - 1
	for i > 0 {
		up := (i - 1) / 2
		if !d.before(&h[up]) {
			break
		}
		h[i] = h[up]
		i = up
	}
	h[i] = d
}

func (a *eventQueue) pop() due {
	h := a.heap
	top, last := h[0], len(h)-1
	d := h[last]
	h[last] = due{}
	h = h[:last]
	a.heap = h
	if last == 0 {
		return top
	}
	i := 0
	for {
		c := 2*i + 1
		if c >= last {
			break
		}
		if c+1 < last && h[c+1].before(&h[c]) {
			c++
		}
		if !h[c].before(&d) {
			break
		}
		h[i] = h[c]
		i = c
	}
	h[i] = d
	return top
}

func (d *due) before(o *due) bool {
	if d.at != o.at {
		return d.at < o.at
	}
	return d.id < o.id
}
