package engine

import (
	"partita/engine/protocol"
	"partita/engine/setting"
)

// Engine is one cluster. The zero value is not usable; see New. Its state is plain data in
// parts, and Snapshot copies all of it. Each part has a file part_*.go, which says what it
// owns and what copies may share; TestParts says which files may touch it.
type Engine struct {
	kernel                   // time, chance, timers, and what goes out
	settings setting.Brokers // of the brokers
	writer   recordWriter    // builds what coordinators store

	cluster cluster
	topics  topics
	fetches fetches
	groups  groups
	txns    txns
	shares  shares
	access  access
}

// New makes an empty cluster.
func New(cfg Config) *Engine {
	e := &Engine{
		kernel:   newKernel(&cfg),
		settings: setting.NewBrokers(cfg.Defaults),
		cluster:  newCluster(&cfg),
		topics:   newTopics(&cfg),
		groups:   newGroups(),
		txns:     newTxns(&cfg),
	}
	e.reguard()
	return e
}

// Ready is what the caller has to handle now. It is lent until Advance.
type Ready struct {
	Events  []protocol.Event
	Replies []protocol.Reply
}

// Apply fires the timers due by at, in (deadline, id) order, then applies cmd. It
// never blocks and never fails: a refusal is a Reply that carries a Kafka error code.
// A time before the last one counts as the last one.
func (e *Engine) Apply(at protocol.Time, from protocol.Session, tok protocol.Token, cmd protocol.Command) {
	e.Tick(at)
	e.receive(protocol.Request{Token: tok, From: from}, cmd)
}

// ApplyTo is Apply for a client that has chosen a broker, as Kafka's clients do: a
// partition's leader, or a group's coordinator. The wrong one answers
// NotLeaderOrFollower or NotCoordinator, one that is down NetworkException. One that is
// paused or slow keeps the command until it gets to it: the caller must leave it alone
// until it is answered, except for the bytes of a Produce, which are copied; without memory to
// keep it, it is as if the broker were down. Broker 0 stands for whichever is right.
func (e *Engine) ApplyTo(at protocol.Time, to int32, from protocol.Session, tok protocol.Token, cmd protocol.Command) {
	e.Tick(at)
	req := protocol.Request{Token: tok, From: from, Broker: to}
	if to == 0 {
		e.receive(req, cmd)
		return
	}
	b := e.brokerAt(to)
	switch {
	case b == nil || !b.up():
		e.refuseDown(req, cmd)
	case b.state == BrokerSuspended || b.slow > 0 || len(b.queued) > 0:
		if _, bye := cmd.(*protocol.Disconnect); !bye && e.waits(cmd) {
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

// Tick fires the timers due by at.
func (e *Engine) Tick(at protocol.Time) {
	e.dropStale()
	for len(e.timers.heap) > 0 && e.timers.heap[0].at <= at {
		t := e.timers.pop()
		e.now = max(e.now, t.at)
		e.fire(t)
	}
	e.now = max(e.now, at)
}

// Deadline is the time of the next timer; false when there is none.
func (e *Engine) Deadline() (protocol.Time, bool) {
	if len(e.timers.heap) == 0 {
		return 0, false
	}
	return e.timers.heap[0].at, true
}

// Now is the time of the last Apply or Tick.
func (e *Engine) Now() protocol.Time { return e.now }

// Ready gives the events and replies since the last Advance.
func (e *Engine) Ready() Ready { return e.ready }

// Advance takes back what Ready lent. The rows are written over, not cleared: what
// they point to lives a little longer, and nothing is spent on it.
func (e *Engine) Advance() {
	e.ready.Events = e.ready.Events[:0]
	e.ready.Replies = e.ready.Replies[:0]
}
