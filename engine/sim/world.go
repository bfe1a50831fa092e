package sim

import (
	"partita/engine"
	"partita/engine/client"
	"partita/engine/protocol"
)

// Sessions of a world: people's own requests (AdminSession), then simulated clients,
// and from ExternalBase clients from outside.
const (
	AdminSession protocol.Session = 1
	firstSession protocol.Session = 2
	ExternalBase protocol.Session = 1 << 24
)

// Admin is who AdminSession and the console are; super.users may name it, and must where Config.Super
// is not set.
const Admin = "User:admin"

// Config is what a World is made from.
type Config struct {
	Seed      uint64
	Start     protocol.Time          // where virtual time begins
	LatencyMs int64                  // of every link, one way
	Broker    []protocol.ConfigEntry // engine.Config.Defaults
	Cluster   Cluster                // until SetCluster
	Buffer    int64                  // memory that one simulated producer may take, in bytes, whatever its buffer.memory; 0: no bound

	// LiveID tells the cluster of a live room from every earlier cluster at the same address; 0 for other
	// worlds. Member ids and producer ids depend on LiveID, because clients of an earlier cluster
	// still hold theirs. Any value but 0 also sets engine.Config.Live.
	LiveID uint32

	// Super lets AdminSession do everything. Where Kafka clients come in from outside, a right must not
	// hang on a name, which one of them could have too.
	Super bool

	// Readings says that the owner calls NoteReading for every record that goes to a client from outside.
	// Without that, the fate of all records that such a client commits past is unknown.
	Readings bool

	Topics, Partitions int // engine.Config has them, and the next two

	Open   func(bytes []byte) []byte
	Memory func(size int) []byte
}

// Cluster is the shape of a cluster.
type Cluster struct {
	Brokers   int                    // 0 stands for 1
	Racks     []string               // broker.rack of each
	LatencyMs int64                  // one way, between brokers
	Date      protocol.Time          // engine.Config.Date: what all wall clocks show at the beginning
	Settings  []protocol.ConfigEntry // of every broker from the start: server.properties
}

// Hooks are functions that a World calls while it works; each may be nil.
type Hooks struct {
	OnEvent  func(ev *protocol.Event)             // every fact of the cluster; lent
	OnReply  func(r *protocol.Reply)              // replies to sessions from ExternalBase on; lent
	OnFact   func(c *Consumer, fact *client.Fact) // what simulated consumers do, records in runs (ConsumerConfig.Runs); lent
	OnSent   func(p *Producer, fact *client.Fact) // what simulated producers do; lent
	OnClear  func()                               // Clear has replaced the cluster
	OnFrozen func()                               // Disturbed may say something else
	OnBegin  func()                               // the past is forgotten
	// Permit tells whether Call and Ask may ask the cluster for something; without it, it may.
	Permit func(cmd protocol.Command) bool
	// OnNote gets one plain sentence for each fact that people may want to read, of the
	// cluster (Sentence) and of consumers (FactSentence).
	OnNote func(at protocol.Time, tone Tone, text string)
	// Halt is asked now and then while time passes: true ends that early, as when the budget
	// is used up.
	Halt func() bool
	// OnBreach hears of each verdict that turns bad: a record lost, duplicated or out of
	// order. Lent.
	OnBreach func(b *Breach)
	// Called is what people call a client from outside; empty: as it calls itself.
	Called func(s protocol.Session) string
	// Missing says what keeps the condition of a goal from holding, as a phrase; empty: it holds.
	Missing func(condition string) string
}

// World is a cluster with the clients around it. It is not safe for concurrent use.
type World struct {
	Hooks

	cfg      Config
	engine   *engine.Engine
	now      protocol.Time
	latency  protocol.Time // of new links
	date     protocol.Time // Cluster.Date
	agenda   agenda
	links    []*link // by session from firstSession; nil when closed
	underway []*packet
	spare    []*packet

	consumers    []*Consumer
	producers    []*Producer
	console      *Producer
	consoleStale bool // topics have changed since it started
	senders      uint32
	networks     uint64       // so far: each has random numbers of its own
	made         uint64       // clients so far: each has random numbers of its own
	members      []memberName // by id; see forgetMembers
	membersMost  int          // then some are forgotten
	ledgers      []*ledger    // by GroupID
	early        []*ledger    // of groups that do not exist yet: consumers read by hand in their name
	outsiders    []Outsider
	wires        []wire // of clients from elsewhere that were frozen, or whose network was disturbed
	outside      outside
	custody      custody
	chronicle    chronicle
	exchanges    []Exchange          // newest last
	brokers      []engine.BrokerView // scratch
	offsets      []protocol.FetchedOffset
	replicas     []engine.ReplicaView // likewise
	working      bool                 // on an event: what follows from it is said after it
	after        []Happening          // that
	applying     *packet              // whose command the cluster works on
	work         int64                // records made and processed, for Advance's budget
	handsOver    bool                 // a record that could not be processed went to another topic
	haltedAt     int64                // what was Worked when Halt was asked last
	stirred      bool                 // something happened that Settled must look at
	called       func(r *protocol.Reply)
	reason       string             // of the last refusal of Call or Ask
	steps        uint64             // things done so far: the place in time, finer than now
	moments      uint64             // those of them that people could see
	changed      bool               // the step at hand is one
	full         bool               // see Weigh
	most         int64              // likewise
	books        int64              // what ledgers take, in bytes
	closed       []protocol.GroupID // deleted, the last ones
	goals        goals              // that people are to reach
	metrics      []Metric           // that are followed
	watched      protocol.Time      // the newest second at which promises and metrics were looked at
	tape         *Timeline          // nil: nobody goes back
}

// New makes a world with an empty cluster.
func New(cfg Config) *World {
	w := &World{cfg: cfg}
	w.reset(cfg.Start, cfg.Cluster)
	return w
}

func (w *World) reset(now protocol.Time, c Cluster) {
	w.engine = engine.New(engine.Config{Seed: w.cfg.Seed ^ uint64(w.cfg.LiveID), Defaults: append(w.cfg.Broker[:len(w.cfg.Broker):len(w.cfg.Broker)], c.Settings...),
		Brokers: c.Brokers, Racks: c.Racks, LatencyMs: c.LatencyMs, Date: c.Date, Topics: w.cfg.Topics, Partitions: w.cfg.Partitions, Open: w.cfg.Open, Memory: w.cfg.Memory,
		Live: w.cfg.LiveID != 0, FirstProducerID: int64(w.cfg.LiveID%100_000) * 1000})
	w.now, w.latency, w.date = now, protocol.Time(w.cfg.LatencyMs), c.Date
	w.engine.Tick(now)
	w.engine.Apply(now, AdminSession, 0, &protocol.Authenticate{Principal: Admin, Host: "127.0.0.1", Super: w.cfg.Super})
	w.engine.Advance()
	w.agenda = agenda{}
	w.links, w.underway, w.spare = nil, nil, nil
	w.consumers, w.producers, w.console = nil, nil, nil
	w.custody, w.applying, w.exchanges = custody{}, nil, nil
	w.outsiders, w.wires, w.outside = nil, nil, outside{}
	w.chronicle.forget()
	w.senders, w.networks, w.made, w.members, w.membersMost, w.ledgers, w.early, w.stirred = 0, 0, 0, nil, 0, nil, nil, true
	w.books, w.closed = 0, nil
	w.Weigh(w.most)
}

// Config is what the world was made from.
func (w *World) Config() Config { return w.cfg }

// Clear starts again from nothing at the time it is: a new cluster and no clients.
// Clients from outside find that nobody knows them any more.
func (w *World) Clear() {
	w.reset(w.now, w.cfg.Cluster)
	w.goals, w.metrics, w.watched = goals{}, nil, 0
	w.frozenChanged()
	if w.OnClear != nil {
		w.OnClear()
	}
}

// SetCluster gives the cluster its shape. It reports false, and does nothing, once
// there is a topic, a group or a client.
func (w *World) SetCluster(c Cluster) bool {
	empty := len(w.consumers)+len(w.producers) == 0
	w.engine.Topics(func(engine.TopicView) bool {
		empty = false
		return false
	})
	w.engine.Groups(func(engine.GroupView) bool {
		empty = false
		return false
	})
	if empty {
		w.reset(w.now, c)
		if w.OnClear != nil {
			w.OnClear()
		}
	}
	return empty
}

// Engine is the cluster. Look at it as you like; change it only through the world.
func (w *World) Engine() *engine.Engine { return w.engine }

// Steps counts the things done so far.
func (w *World) Steps() int64 { return int64(w.steps) }

// Now is the virtual time.
func (w *World) Now() protocol.Time { return w.now }

// Wall is what a wall clock shows that is right, in Unix milliseconds: timestamps are by it.
func (w *World) Wall() int64 { return int64(w.now.Plus(w.date)) }

// Latency is the one-way latency of new links, in milliseconds.
func (w *World) Latency() int64 { return int64(w.latency) }

// SetLatency changes the one-way latency of every simulated client.
func (w *World) SetLatency(ms int64) {
	w.latency = protocol.Time(ms)
	for _, l := range w.links {
		if l != nil {
			l.network.latency = w.latency
		}
	}
}

// Next is when something is due next; false when nothing ever is.
func (w *World) Next() (protocol.Time, bool) {
	if at, ok := w.tape.next(); ok {
		return at, true
	}
	return w.due()
}

// due is Next without lines that are to be done again.
func (w *World) due() (protocol.Time, bool) {
	at, ok := w.engine.Deadline()
	if len(w.agenda.heap) > 0 && (!ok || w.agenda.heap[0].at < at) {
		return w.agenda.heap[0].at, true
	}
	return at, ok
}

// Advance does everything due up to a time, in order, but stops after about budget
// pieces of work (steps, records made, records processed) so that a frame is never
// late; 0 is without bound. It returns the time reached: to, or earlier when work is
// left. Call it again with the same to and it goes on.
func (w *World) Advance(to protocol.Time, budget int) protocol.Time {
	left := int64(budget)
	for {
		at, ok := w.Next()
		if !ok || at > to {
			break
		}
		if budget > 0 && left <= 0 || w.halted() {
			return w.now
		}
		before := w.work
		w.step(at)
		left -= 1 + w.work - before
	}
	if to >= w.now {
		w.judgeGoalsIfDue()
		w.watch(to)
		w.now = to
	}
	return w.now
}

// haltWork is how much work may pass before Halt is asked again: some milliseconds.
const haltWork = 20_000

func (w *World) halted() bool {
	if since := w.Worked() - w.haltedAt; w.Halt == nil || since >= 0 && since < haltWork { // below 0 the world went back
		return false
	}
	w.haltedAt = w.Worked()
	return w.Halt()
}

// step does the one thing that is due next. That may be to see that a goal is reached, before
// time goes on.
func (w *World) step(at protocol.Time) {
	if at > w.now && w.judgeGoalsIfDue() {
		return
	}
	w.watch(at)
	w.now = max(w.now, at)
	w.stir()
	if w.tape.again() {
		return
	}
	w.tape.due()
	w.steps++
	w.changed = false
	if deadline, ok := w.engine.Deadline(); ok && deadline <= at {
		w.engine.Tick(at)
		w.handleReady()
	} else {
		w.do(w.agenda.pop())
	}
	if w.changed {
		w.moments++
	}
}

func (w *World) do(d due) {
	switch d.kind {
	case dueRequest:
		w.applying = d.packet
		w.engine.ApplyTo(w.now, d.packet.broker, d.link.session, d.packet.token, d.packet.cmd)
		w.handleReady()
		w.applying = nil
		w.noteArrival(d.packet, true)
		w.free(d.packet)
	case dueReply:
		w.deliver(d.packet)
	case dueWake:
		w.wake(d.link)
	case dueGenerate:
		w.generate(d.link.producer, d.at)
	case dueDeploy:
		w.deploy(d.link)
	}
}

// Submit applies a command of a client from outside, at once.
func (w *World) Submit(from protocol.Session, tok protocol.Token, cmd protocol.Command) {
	w.SubmitTo(0, from, tok, cmd)
}

// SubmitTo is Submit for a client that has chosen a broker; 0 is whichever is right.
func (w *World) SubmitTo(broker int32, from protocol.Session, tok protocol.Token, cmd protocol.Command) {
	if _, bye := cmd.(*protocol.Disconnect); !bye && w.tape != nil && !w.tape.replaying {
		w.tape.outside = true
	}
	w.engine.ApplyTo(w.now, broker, from, tok, cmd)
	w.handleReady()
	w.stir()
}

// Call applies a command that people give themselves, at once and without a link, and
// returns its code. Commands that wait are not for Call. The reply is lent to look.
func (w *World) Call(cmd protocol.Command, look func(r *protocol.Reply)) protocol.Code {
	if w.Permit != nil && !w.Permit(cmd) {
		return protocol.ClusterAuthorizationFailed
	}
	code := protocol.None
	w.reason = ""
	w.called = func(r *protocol.Reply) {
		code, w.reason = r.Code, r.Reason
		if look != nil {
			look(r)
		}
	}
	w.engine.Apply(w.now, AdminSession, 0, cmd)
	w.handleReady()
	w.called = nil
	return code
}

// Ask is Call at one broker, which answers by what it knows now: see engine.Ask. Nothing in
// the reply may be written to, and records in it are lent.
func (w *World) Ask(broker int32, cmd protocol.Command) (reply protocol.Reply) {
	if w.Permit != nil && !w.Permit(cmd) {
		return protocol.Reply{Code: protocol.ClusterAuthorizationFailed}
	}
	w.reason = ""
	w.called = func(r *protocol.Reply) { reply, w.reason = *r, r.Reason }
	w.engine.Ask(w.now, broker, AdminSession, 0, cmd)
	w.handleReady()
	w.called = nil
	return reply
}

// handleReady does an owner's duties: it passes on what the cluster has to say.
func (w *World) handleReady() {
	ready := w.engine.Ready()
	w.changed = w.changed || len(ready.Events) > 0
	for i := range ready.Events {
		ev := &ready.Events[i]
		w.working = true
		w.noteEvent(ev)
		w.working = false
		if w.OnEvent != nil {
			w.OnEvent(ev)
		}
		h := w.chronicleEvent(ev)
		if w.OnNote != nil {
			if text, tone := Sentence(w, ev); text != "" {
				w.addNote(h, ev.At, tone, text)
			}
		}
		for i := range w.after {
			w.spoke(&w.after[i])
		}
		w.after = w.after[:0]
	}
	for i := range ready.Replies {
		r := &ready.Replies[i]
		switch {
		case r.To >= ExternalBase:
			if w.OnReply != nil {
				w.OnReply(r)
			}
		case r.To == AdminSession:
			if w.called != nil {
				w.called(r)
			}
		default:
			if l := w.linkOf(r.To); l != nil && r.Token != 0 {
				w.carry(l, r)
			}
		}
	}
	w.engine.Advance()
}
