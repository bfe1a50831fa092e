package engine

import "partita/engine/protocol"

// A timer is a value, not a closure: the collector has nothing to walk and a
// snapshot is a copy. Owners do not cancel timers; fire checks whether one still
// means anything.
type timer struct {
	at    protocol.Time
	id    uint64
	kind  timerKind
	chain uint16 // how many timers before it have fired at its instant, each setting the next
	owner uint32 // GroupID for group timers, fetch id for fetch timers
	key   uint32 // MemberID for member timers
	epoch uint64 // what the owner counted when it set the timer; stale when it moved on
}

type timerKind uint8

const (
	timerFetch         timerKind = iota + 1 // a delayed fetch reached its max wait
	timerSession                            // owner=group, key=member: check the session's deadline
	timerJoin                               // owner=group: the join phase may end
	timerSync                               // owner=group: the sync phase has lasted too long
	timerPending                            // owner=group, key=member: a given member id was never used
	timerLogRetention                       // owner=broker: log.retention.check.interval.ms has passed
	timerSizeRetention                      // owner=broker: sizeRetentionMs has passed
	timerProducers                          // producer.id.expiration.check.interval.ms has passed
	timerDue                                // owner=group, key=member: it should have revoked, joined or synced
	timerShareLock                          // owner=group, key=topic, epoch=partition: locks of records may have ended
	timerShareFetch                         // owner=fetch: a delayed ShareFetch reached its max wait
	timerUnmute                             // owner=session: it was over a quota, and may speak again
	timerOffsets                            // offsets.retention.check.interval.ms has passed
	timerLogCleaner                         // owner=broker: log.cleaner.backoff.ms has passed
	timerTxnTimeout                         // owner=txn: its transaction has been open for transaction.timeout.ms
	timerTxnMarkers                         // owner=txn: markers can be written
	timerTxnComplete                        // owner=txn: the coordinator knows that its markers are written
	timerTxnDelayed                         // commands that wait for a transaction's record may be handled
	timerTxnExpiry                          // transaction.remove.expired.transaction.cleanup.interval.ms has passed
	timerReplica                            // owner=topic, key=partition and replica: its fetch arrives, or its answer
	timerISR                                // owner=topic, key=partition and replica: look for lagging followers
	timerProduce                            // owner=topic, key=partition and replica: an acks=all produce has waited too long
	timerAlterISR                           // owner=topic, key=partition and replica: a partition leader asks the controller
	timerMetadata                           // owner=broker: it gets the metadata log up to epoch
	timerLiveness                           // owner=broker: the controller fences it or lets it in
	timerController                         // the controller role may move
	timerHeld                               // owner=broker: a slow one handles the next command
	timerStop                               // owner=broker: the end of a controlled shutdown
	timerBalance                            // leader.imbalance.check.interval.seconds has passed
	timerShareWrite                         // owner=reply: the state of a share group was not replicated in time
	timerWrites                             // owner=topic, key=partition: the writes of its coordinator may take too long
	timerShareRewrite                       // owner=partition of ShareStateTopic: it has a new leader
	timerLetters                            // owner=dead letters: they may be written, or are
)

// timers is a binary heap ordered by (at, id): equal times fire in the order set.
type timers struct {
	heap  []timer
	next  uint64
	at    protocol.Time // of the timer that fired last
	chain uint16        // its links
	kept  int           // how many dropStale left
}

// maxChain is how many timers may follow from one another without time passing. With no
// latency a follower gets all it lacks at one instant; but nothing can hold time still.
const maxChain = 100

// set sets a timer and gives its time, which is a millisecond later than t.at at the end of
// a chain. One for Forever is never due.
func (ts *timers) set(t timer) protocol.Time {
	if t.at >= protocol.Forever {
		return t.at
	}
	if t.at <= ts.at {
		if t.chain = ts.chain + 1; t.chain > maxChain {
			t.at, t.chain = ts.at.Plus(1), 0
		}
	}
	ts.next++
	t.id = ts.next
	ts.push(t)
	return t.at
}

func (ts *timers) push(t timer) {
	ts.heap = append(ts.heap, t)
	h := ts.heap
	for i := len(h) - 1; i > 0; {
		up := (i - 1) / 2
		if !h[i].before(&h[up]) {
			break
		}
		h[i], h[up] = h[up], h[i]
		i = up
	}
}

func (ts *timers) pop() timer {
	h := ts.heap
	top, last := h[0], len(h)-1
	h[0] = h[last]
	h = h[:last]
	ts.heap, ts.at, ts.chain = h, top.at, top.chain
	for i := 0; ; {
		least := i
		for c := 2*i + 1; c <= 2*i+2 && c < last; c++ {
			if h[c].before(&h[least]) {
				least = c
			}
		}
		if least == i {
			return top
		}
		h[i], h[least] = h[least], h[i]
		i = least
	}
}

func (t *timer) before(u *timer) bool {
	if t.at != u.at {
		return t.at < u.at
	}
	return t.id < u.id
}
