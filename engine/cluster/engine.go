package cluster

import (
	"partita/engine/group"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
	"partita/engine/kernel"
)

// Engine is a simulated Kafka cluster. The zero value is not usable; use New. The state is plain data, and
// Snapshot copies all of it. The state is divided into parts. The method unshare of each part shows what
// copies can share.
type Engine struct {
	*group.Store // its methods read the groups and their offsets

	k        kernel.Kernel // clock, random numbers, timers, and outgoing events and replies
	live     bool          // Config.Live
	settings config.Brokers

	cluster cluster
	topics  topics
	fetches fetches
	groups  *group.Coordinator
	txns    txns
	access  access
}

// New returns an empty cluster.
func New(cfg Config) *Engine {
	e := &Engine{
		k:        kernel.New(cfg.Seed, cfg.Date),
		live:     cfg.Live,
		settings: config.NewBrokers(cfg.Defaults),
		cluster:  newCluster(&cfg),
		topics:   newTopics(&cfg),
		txns:     newTxns(&cfg),
	}
	e.groups = group.New(group.Config{Live: cfg.Live, Open: cfg.Open, Regex: cfg.Regex}, &e.k, &e.settings, &groupCluster{e})
	e.Store = &e.groups.Store
	e.updateAccessFlags()
	return e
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
		if _, bye := cmd.(*protocol.Disconnect); !bye && e.k.Memory.LacksToWait(cmd) {
			e.refuseDown(req, cmd)
			return
		}
		if p, ok := cmd.(*protocol.Produce); ok {
			c := *p
			c.Batch = append([]byte(nil), p.Batch...)
			cmd = &c
		}
		b.queued = append(b.queued, queuedCommand{e.k.Now.Plus(b.slow), req, cmd})
		e.k.Timers.Set(kernel.Timer{At: e.k.Now.Plus(b.slow), Kind: timerHeld, Owner: uint32(b.id)})
	default:
		e.receive(req, cmd)
	}
}

// Tick fires all timers that are due by the given time, and moves the clock to that time.
func (e *Engine) Tick(at protocol.Time) {
	if e.k.Timers.IsCrowded() {
		e.k.Timers.DropStale(e.isStale)
	}
	for next, ok := e.Deadline(); ok && next <= at; next, ok = e.Deadline() {
		t := e.k.Timers.Pop()
		e.k.Now = max(e.k.Now, t.At)
		e.fire(t)
	}
	e.k.Now = max(e.k.Now, at)
}

// Deadline returns the time of the next timer, or false if no timer is set.
func (e *Engine) Deadline() (protocol.Time, bool) {
	if len(e.k.Timers.All()) == 0 {
		return 0, false
	}
	return e.k.Timers.All()[0].At, true
}

// Now returns the time of the last Apply or Tick.
func (e *Engine) Now() protocol.Time { return e.k.Now }

// Digest returns a running hash of all events so far. Two runs with equal digests had the same events.
func (e *Engine) Digest() uint64 { return e.k.Digest() }

// Ready returns the events and replies since the last Advance. Its slices are valid only until Advance.
func (e *Engine) Ready() kernel.Ready { return e.k.Ready }

// Advance discards the events and replies that Ready returned, and reuses their buffers. To save time it does not
// zero the entries. Their data therefore cannot be garbage collected until they are overwritten.
func (e *Engine) Advance() {
	e.k.Ready.Events = e.k.Ready.Events[:0]
	e.k.Ready.Replies = e.k.Ready.Replies[:0]
}

// Ask is a synchronous variant of ApplyTo, for callers that cannot wait in simulated time, such as the console's
// tools. A slow broker handles the command without delay. A paused broker drops the command, and the reply is
// RequestTimedOut.
func (e *Engine) Ask(at protocol.Time, to int32, from protocol.Session, tok protocol.Token, cmd protocol.Command) {
	e.Tick(at)
	req := protocol.Request{Token: tok, From: from, Broker: to}
	switch b := e.brokerAt(to); {
	case b == nil || !b.isUp():
		e.refuseDown(req, cmd)
	case b.state == BrokerSuspended:
		e.k.Reply(req, protocol.RequestTimedOut, nil)
	default:
		e.receive(req, cmd)
	}
}

// CheckCommit returns the error code with which a group would reject a member's commit now, or None.
func (e *Engine) CheckCommit(c *protocol.OffsetCommit) protocol.Code { return e.groups.CheckCommit(c) }

// HasUnseenCommit reports whether a committed offset will change as soon as its record is replicated.
func (e *Engine) HasUnseenCommit() bool { return e.groups.HasUnseenCommit() }

// SetDate replaces Config.Date. Timers are not affected.
func (e *Engine) SetDate(date protocol.Time) { e.k.Date = date }
