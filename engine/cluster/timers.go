package cluster

import "partita/engine/kafka/protocol"

// A timer is a value, not a closure, so the garbage collector has no pointers to scan and a snapshot can simply
// copy it. Timers are never cancelled. Instead, fire skips stale timers.
type timer struct {
	at    protocol.Time
	id    uint64
	kind  timerKind
	chain uint16 // number of timers that triggered each other at this instant before this one
	owner uint32 // the owner's id, such as a GroupID or a fetch id; see timerKind
	key   uint32 // a second id, such as a MemberID; see timerKind
	epoch uint64 // the owner's counter when the timer was set; the timer is stale if it differs
}

// timerKind says why a timer fires. In the comments below, "owner=group" means that the field timer.owner holds
// the id of a group. "key=" and "epoch=" describe the fields timer.key and timer.epoch in the same way.
type timerKind uint8

const (
	timerFetch         timerKind = iota + 1 // a delayed fetch reached its max wait
	timerSession                            // owner=group, key=member: check the session's deadline
	timerJoin                               // owner=group: the join phase or the initial delay may end
	timerSync                               // owner=group: the sync phase has lasted too long
	timerPending                            // owner=group, key=member: a new member id was not used to join in time
	timerLogRetention                       // owner=broker: log.retention.check.interval.ms has passed
	timerSizeRetention                      // owner=broker: sizeRetentionMs has passed
	timerProducers                          // producer.id.expiration.check.interval.ms has passed
	timerDue                                // owner=group, key=member: the member's deadline to revoke, join or sync
	timerShareLock                          // owner=group, key=topic, epoch=partition: record locks may have expired
	timerShareFetch                         // owner=fetch: a delayed ShareFetch reached its max wait
	timerUnmute                             // owner=session: the throttle time of a muted connection has passed
	timerOffsets                            // offsets.retention.check.interval.ms has passed
	timerLogCleaner                         // owner=broker: log.cleaner.backoff.ms has passed
	timerTxnTimeout                         // owner=txn: the transaction has been open for transaction.timeout.ms
	timerTxnMarkers                         // owner=txn, key=broker: write the markers on that broker; key 0: check progress
	timerTxnComplete                        // owner=txn: all markers are replicated, so the transaction completes
	timerTxnDelayed                         // retry the commands that wait for a write to TransactionsTopic
	timerTxnExpiry                          // transaction.remove.expired.transaction.cleanup.interval.ms has passed
	timerReplica                            // owner=topic, key=replica: the next stage of a follower's fetch is due
	timerISR                                // owner=topic, key=replica: the leader checks for lagging followers
	timerProduce                            // owner=topic, key=replica: an acks=all produce has timed out
	timerAlterISR                           // owner=topic, key=replica: an AlterPartition request reaches the controller
	timerMetadata                           // owner=broker, epoch=time: the broker applies the metadata log up to that time
	timerLiveness                           // owner=broker: the controller decides whether to fence or unfence the broker
	timerController                         // a controller election is due
	timerHeld                               // owner=broker: a slow broker handles its next queued command
	timerStop                               // owner=broker: a controlled shutdown completes
	timerBalance                            // leader.imbalance.check.interval.seconds has passed
	timerShareWrite                         // owner=delayed reply: a write of share state was not replicated in time
	timerWrites                             // owner=topic, key=partition: a coordinator write may have timed out
	timerShareRewrite                       // owner=partition of ShareStateTopic: rewrite the share state in that partition
	timerDLQ                                // owner=dead letters: write the letters, or check whether they are replicated
)

// timers is a binary heap ordered by (at, id). Timers with the same time fire in the order in which they were set.
type timers struct {
	heap  []timer
	next  uint64
	at    protocol.Time // time of the timer that fired last
	chain uint16        // chain length of the timer that fired last
	kept  int           // number of timers that remained after the last dropStale
}

// maxChain is the maximum number of timers that can trigger each other at one instant. With zero latency, such a
// chain lets a follower catch up at once. The limit guarantees that time still advances.
const maxChain = 100

// set schedules a timer and returns the time at which it fires. If more than maxChain timers would trigger each
// other at one instant, the timer fires one millisecond later. A timer at Forever is not scheduled.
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
		minimum := i
		for c := 2*i + 1; c <= 2*i+2 && c < last; c++ {
			if h[c].before(&h[minimum]) {
				minimum = c
			}
		}
		if minimum == i {
			return top
		}
		h[i], h[minimum] = h[minimum], h[i]
		i = minimum
	}
}

func (t *timer) before(u *timer) bool {
	if t.at != u.at {
		return t.at < u.at
	}
	return t.id < u.id
}
