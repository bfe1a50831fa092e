package cluster

import (
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// Engine is a simulated Kafka cluster. The zero value is not usable; use New. The state is plain data, and
// Snapshot copies all of it. The state is divided into parts. Each part has a file state_*.go that documents its
// data and what copies can share.
type Engine struct {
	kernel   // clock, random numbers, timers, and outgoing events and replies
	settings config.Brokers
	writer   recordWriter // builds the record batches that coordinators write

	cluster cluster
	topics  topics
	fetches fetches
	groups  groups
	txns    txns
	shares  shares
	access  access
}

// New returns an empty cluster.
func New(cfg Config) *Engine {
	e := &Engine{
		kernel:   newKernel(&cfg),
		settings: config.NewBrokers(cfg.Defaults),
		cluster:  newCluster(&cfg),
		topics:   newTopics(&cfg),
		groups:   newGroups(),
		txns:     newTxns(&cfg),
	}
	e.updateAccessFlags()
	return e
}

// Ready holds the events and replies that the caller must handle now. Its slices are valid only until Advance.
type Ready struct {
	Events  []protocol.Event
	Replies []protocol.Reply
}

// Apply fires all timers that are due by the given time, in (deadline, id) order, and then applies cmd. It never
// blocks and never fails: a rejected command gets a Reply with a Kafka error code. If the given time is earlier
// than e.Now(), Apply uses e.Now().
func (e *Engine) Apply(at protocol.Time, from protocol.Session, tok protocol.Token, cmd protocol.Command) {
	e.Tick(at)
	e.receive(protocol.Request{Token: tok, From: from}, cmd)
}

// ApplyTo is like Apply, but sends the command to one broker, as Kafka's clients do. If the broker id is 0, the
// engine chooses the right broker. A broker that is not the partition's leader or the group's coordinator answers
// NotLeaderOrFollower or NotCoordinator. A broker that is down answers NetworkException.
//
// A paused or slow broker queues the command. The caller must not modify cmd until it is answered, except for the
// batch of a Produce, which is copied. If the broker has no memory to queue the command, it answers as if it were
// down.
func (e *Engine) ApplyTo(at protocol.Time, to int32, from protocol.Session, tok protocol.Token, cmd protocol.Command) {
	e.Tick(at)
	req := protocol.Request{Token: tok, From: from, Broker: to}
	if to == 0 {
		e.receive(req, cmd)
		return
	}
	b := e.brokerAt(to)
	switch {
	case b == nil || !b.isUp():
		e.refuseDown(req, cmd)
	case b.state == BrokerSuspended || b.slow > 0 || len(b.queued) > 0:
		if _, bye := cmd.(*protocol.Disconnect); !bye && e.lacksMemoryToWait(cmd) {
			e.refuseDown(req, cmd)
			return
		}
		if p, ok := cmd.(*protocol.Produce); ok {
			c := *p
			c.Batch = append([]byte(nil), p.Batch...)
			cmd = &c
		}
		b.queued = append(b.queued, queuedCommand{e.now.Plus(b.slow), req, cmd})
		e.timers.set(timer{at: e.now.Plus(b.slow), kind: timerHeld, owner: uint32(b.id)})
	default:
		e.receive(req, cmd)
	}
}

// Tick fires all timers that are due by the given time, and moves the clock to that time.
func (e *Engine) Tick(at protocol.Time) {
	e.dropStale()
	for len(e.timers.heap) > 0 && e.timers.heap[0].at <= at {
		t := e.timers.pop()
		e.now = max(e.now, t.at)
		e.fire(t)
	}
	e.now = max(e.now, at)
}

// Deadline returns the time of the next timer, or false if no timer is set.
func (e *Engine) Deadline() (protocol.Time, bool) {
	if len(e.timers.heap) == 0 {
		return 0, false
	}
	return e.timers.heap[0].at, true
}

// Now returns the time of the last Apply or Tick.
func (e *Engine) Now() protocol.Time { return e.now }

// Ready returns the events and replies since the last Advance.
func (e *Engine) Ready() Ready { return e.ready }

// Advance discards the events and replies that Ready returned, and reuses their buffers. To save time it does not
// zero the entries. Their data therefore cannot be garbage collected until they are overwritten.
func (e *Engine) Advance() {
	e.ready.Events = e.ready.Events[:0]
	e.ready.Replies = e.ready.Replies[:0]
}
