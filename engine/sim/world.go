package sim

import (
	"partita/engine/client"
	"partita/engine/cluster"
	"partita/engine/group"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/goal"
	"partita/engine/sim/history"
	"partita/engine/sim/ledger"
	"partita/engine/sim/metric"
	"partita/engine/sim/picture"
)

// Admin is the principal of protocol.AdminSession and of the console. If an authorizer is enabled, the setting super.users
// must contain this principal, or Config.Super must be set.
const Admin = "User:admin"

// Config configures a World.
type Config struct {
	Seed      uint64
	Start     protocol.Time          // the initial virtual time
	LatencyMs int64                  // one-way latency between every client and the brokers
	Broker    []protocol.ConfigEntry // broker settings, passed as cluster.Config.Defaults
	Cluster   Cluster                // the initial cluster; SetCluster can replace it
	Buffer    int64                  // bytes that each simulated producer may use, regardless of buffer.memory; 0: no limit

	// LiveID distinguishes the cluster of a live room from earlier clusters at the same address. It is 0 for other
	// worlds. New member ids and producer ids are derived from LiveID, so they differ from the ids that clients of
	// an earlier cluster still use. A nonzero value also sets cluster.Config.Live.
	LiveID uint32

	// Super gives protocol.AdminSession all permissions. Set it if real Kafka clients can connect: permissions must then
	// not depend on a principal name, because a client could use the same name.
	Super bool

	// AnyClient lets a network fault name a real Kafka client that has not connected yet. A test can then set up
	// its faults before it starts its clients.
	AnyClient bool

	// Readings is true if the caller promises to call NoteReading for every record sent to an external client.
	// Without these calls, the world cannot tell whether such a client has read the records that it commits.
	Readings bool

	// Topics, Partitions, Open, Regex and Memory are passed on to the fields of cluster.Config with the same names.
	Topics, Partitions int

	Open   func(bytes []byte) []byte
	Regex  func(expression string) (matches func(topic string) bool)
	Memory func(size int) []byte
}

// Cluster describes the brokers of a cluster.
type Cluster struct {
	Brokers     int                    // number of brokers; 0 means 1
	Controllers int                    // number of dedicated controllers; 0 if the brokers are the controllers
	Racks       []string               // broker.rack of each broker
	LatencyMs   int64                  // one-way latency between brokers
	Date        protocol.Time          // wall clock time at virtual time 0, in Unix ms
	Settings    []protocol.ConfigEntry // initial settings of every broker, as in server.properties
}

// Hooks holds the callbacks and the budget of a World, which are no part of a snapshot. Each may be nil. Pointer
// arguments are valid only during the call.
type Hooks struct {
	OnEvent func(ev *protocol.Event) // receives every event of the cluster
	OnReply func(r *protocol.Reply)  // receives the responses to external clients
	// OnFact receives the actions of simulated consumers. One reported action can cover several processed records
	// (see ConsumerConfig.Runs).
	OnFact   func(c *Consumer, fact *client.Fact)
	OnSent   func(p *Producer, fact *client.Fact) // receives the actions of simulated producers
	OnClear  func()                               // called after the cluster was replaced
	OnFrozen func()                               // called when HasOutsideFaults may have changed
	OnBegin  func()                               // called after the timeline has discarded its past
	// Permit reports whether Call and Ask may send a command. If Permit is nil, all commands are allowed.
	Permit func(cmd protocol.Command) bool
	// Mask returns the record batches with confidential content hidden. It must not modify its argument. If Mask
	// is nil, nothing is hidden.
	Mask func(batches []byte) []byte
	// Halt is polled while time advances. If it returns true, the world stops early, as if the work budget were
	// used up.
	Halt func() bool
	// Budget limits the memory and the work of a world that comes from a file. It is nil in other worlds.
	Budget *Budget
	// Beside is the world whose memory counts together with this world's, or nil. See NewBeside.
	Beside *World
	// Called returns the display name of an external client, or "" to use its client id.
	Called func(s protocol.Session) string
}

// Recorder is a timeline, as its world sees it.
type Recorder interface {
	// NextLine returns the time of a recorded script line that must run before the next step.
	NextLine() (protocol.Time, bool)
	// BeforeStep reports whether it has replayed a script line, which then takes the place of the step.
	BeforeStep() (replayed bool)
	// NoteExternal is called for each request of an external client.
	NoteExternal()
}

// World is a cluster with the clients around it. It is not safe for concurrent use.
type World struct {
	Hooks
	Ledger     ledger.Ledger // the account of all records
	History    history.Log   // the recent events, and their sentences
	Goals      goal.Tracker
	Metrics    metric.Sampler
	Picture    picture.Choice // stays when the cluster is cleared
	StartTimes StartTimes
	Terminals  Terminals
	Unfired    UnfiredFaults // read-only
	Recorder   Recorder      // nil if the world is not recorded

	cfg        Config
	engine     *cluster.Engine
	now        protocol.Time
	latency    protocol.Time // one-way latency of new links
	date       protocol.Time // the value of Cluster.Date
	burstMs    protocol.Time // the interval at which producers create records; 0: each record when it is due
	eventQueue eventQueue
	links      []*link // indexed by session minus protocol.SimulatedSessions; nil when closed
	closing    []*link // closed links whose end the brokers have not noticed yet
	underway   []*packet
	spare      []*packet

	consumers    []*Consumer
	producers    []*Producer
	console      *Producer
	consoleSends bool   // console is the producer of Send
	consoles     int    // the open links of console producers
	consoleStale bool   // topics have changed since the console's producer started
	networks     uint64 // the number of networks so far, which seeds each new network
	made         uint64 // the number of producers so far, which seeds each new producer

	ending        endingTool
	frozenClients []FrozenClient
	kafkaClients  []kafkaClient        // real Kafka clients that were frozen or had network faults
	brokers       []cluster.BrokerView // reusable buffer
	applying      *packet              // the request that the cluster is handling
	work          int64                // records created and processed, for Advance's budget
	haltedAt      int64                // the value of Worked at the last call of Halt
	stirred       bool                 // the world has changed, so Settle must check it again
	called        func(r *protocol.Reply)
	reason        string        // why the last Call or Ask was refused
	steps         uint64        // steps done so far: a finer position in time than now
	changed       bool          // the current step has a visible effect
	full          bool          // the world is out of memory; see MeasureMemory
	maximum       int64         // memory limit in bytes; see MeasureMemory
	watched       protocol.Time // the last second at which metrics and promises were checked
}

// New returns a world with an empty cluster.
func New(cfg Config) *World {
	w := &World{cfg: cfg}
	w.reset(cfg.Start, cfg.Cluster)
	return w
}

func (w *World) reset(now protocol.Time, c Cluster) {
	w.engine = cluster.New(cluster.Config{Seed: w.cfg.Seed ^ uint64(w.cfg.LiveID), Defaults: w.brokerSettings(&c),
		Brokers: c.Brokers, Controllers: c.Controllers, Racks: c.Racks, LatencyMs: c.LatencyMs, Date: c.Date,
		Topics: w.cfg.Topics, Partitions: w.cfg.Partitions, Open: w.cfg.Open, Regex: w.cfg.Regex, Memory: w.cfg.Memory,
		Live: w.cfg.LiveID != 0, FirstProducerID: int64(w.cfg.LiveID%100_000) * 1000})
	w.now, w.latency, w.date = now, protocol.Time(w.cfg.LatencyMs), c.Date
	w.engine.Tick(now)
	w.engine.Apply(now, protocol.AdminSession, 0, &protocol.Authenticate{Principal: Admin, Host: "127.0.0.1", Super: w.cfg.Super})
	w.engine.Advance()
	w.eventQueue = eventQueue{}
	w.links, w.closing, w.underway, w.spare = nil, nil, nil, nil
	w.consumers, w.producers, w.console, w.consoles = nil, nil, nil, 0
	w.Terminals.Programs, w.Terminals.Started, w.ending = nil, 0, endingTool{}
	w.frozenClients, w.kafkaClients, w.Unfired, w.applying = nil, nil, nil, nil
	w.History.Reset()
	w.networks, w.made, w.StartTimes, w.stirred = 0, 0, StartTimes{}, true
	w.Ledger.Reset()
	w.attachParts()
	w.MeasureMemory(w.maximum)
}

// attachParts connects the parts of the world to each other. A copy of a world must call it too.
func (w *World) attachParts() {
	w.Ledger.Readings = w.cfg.Readings
	w.Ledger.Attach(w.engine, w, &w.History, &w.now, &w.work)
	w.History.Attach(w.engine, &w.Ledger, w, &w.now)
	w.Goals.Attach(&w.History, &w.Ledger, &w.now, &w.work)
	w.Metrics.Attach(w.engine, &w.Ledger, w, &w.now)
}

// Config returns the configuration that was passed to New.
func (w *World) Config() Config { return w.cfg }

// Clear replaces the cluster with an empty one and removes all simulated clients. The time does not change.
// External clients are unknown to the new cluster.
func (w *World) Clear() { w.ClearAt(w.now) }

// ClearAt is like Clear, but the new cluster begins at the given time, which can be in the past.
func (w *World) ClearAt(start protocol.Time) {
	w.Goals, w.Metrics.List, w.watched = goal.Tracker{Missing: w.Goals.Missing}, nil, 0
	w.reset(start, w.cfg.Cluster)
	w.notifyFaultsChanged()
	if w.OnClear != nil {
		w.OnClear()
	}
}

// SetCluster replaces the cluster with a new one as described by c. It returns false and does nothing if a topic,
// a group or a client already exists.
func (w *World) SetCluster(c Cluster) bool {
	empty := len(w.consumers)+len(w.producers) == 0
	w.engine.Topics(func(cluster.TopicView) bool {
		empty = false
		return false
	})
	w.engine.Groups(func(group.View) bool {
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

// CheckCluster returns an error text if the settings of c are invalid, alone or together with Config.Broker.
func (w *World) CheckCluster(c *Cluster) string { return config.CheckDefaults(w.brokerSettings(c)) }

// brokerSettings returns the startup settings of the brokers of cluster c.
func (w *World) brokerSettings(c *Cluster) []protocol.ConfigEntry {
	return append(w.cfg.Broker[:len(w.cfg.Broker):len(w.cfg.Broker)], c.Settings...)
}

// Engine returns the cluster, for reading only. Make all changes through the world.
func (w *World) Engine() *cluster.Engine { return w.engine }

// Latency returns the one-way latency of new links, in milliseconds.
func (w *World) Latency() int64 { return int64(w.latency) }

// SetLatency changes the one-way latency of every simulated client. That of a console consumer stays short.
func (w *World) SetLatency(ms int64) {
	w.latency = protocol.Time(ms)
	for _, l := range w.links {
		if l != nil {
			l.network.setLatency(w.latency)
		}
	}
}

// Submit applies a command of an external client immediately.
func (w *World) Submit(from protocol.Session, tok protocol.Token, cmd protocol.Command) {
	w.SubmitTo(0, from, tok, cmd)
}

// SubmitTo is like Submit, but addresses one broker. Broker 0 means the broker that is responsible for the
// command.
func (w *World) SubmitTo(broker int32, from protocol.Session, tok protocol.Token, cmd protocol.Command) {
	if _, bye := cmd.(*protocol.Disconnect); !bye && w.Recorder != nil {
		w.Recorder.NoteExternal()
	}
	w.apply(broker, from, tok, cmd)
	w.Goals.MarkStale()
}

// Call applies a command of the user immediately, without a network, and returns its error code. Do not use it for
// commands whose response is delayed. The optional callback look receives the response. The response is valid only
// during that callback.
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
	w.engine.Apply(w.now, protocol.AdminSession, 0, cmd)
	w.handleReady()
	w.called = nil
	return code
}

// Ask is like Call, but addresses one broker, which answers from its own current state (see cluster.Ask). The
// caller must not modify the response, or keep the records in it.
func (w *World) Ask(broker int32, cmd protocol.Command) (reply protocol.Reply) {
	if w.Permit != nil && !w.Permit(cmd) {
		return protocol.Reply{Code: protocol.ClusterAuthorizationFailed}
	}
	w.reason = ""
	w.called = func(r *protocol.Reply) { reply, w.reason = *r, r.Reason }
	w.engine.Ask(w.now, broker, protocol.AdminSession, 0, cmd)
	w.handleReady()
	w.called = nil
	return reply
}

// handleReady processes the engine's pending events and responses, and passes them to the callbacks and clients.
func (w *World) handleReady() {
	ready := w.engine.Ready()
	w.changed = w.changed || len(ready.Events) > 0
	if w.History.Step != nil {
		w.History.DescribeStep(ready.Events, "", nil)
	}
	for i := range ready.Events {
		ev := &ready.Events[i]
		w.stirred, w.History.Deferring = true, true
		switch ev.Kind {
		case protocol.KindTopicCreated, protocol.KindPartitionsCreated, protocol.KindTopicDeleted:
			w.consoleStale = true
		case protocol.KindTxnFenced, protocol.KindProducerID:
			for _, p := range w.producers {
				if v := p.View(); p.troubled == 0 && v.ProducerID == ev.Aux && int32(v.Epoch) < ev.Epoch {
					p.troubled = ev.At
				}
			}
		}
		w.StartTimes.note(ev)
		w.Ledger.NoteEvent(ev)
		w.History.Deferring = false
		if w.OnEvent != nil {
			w.OnEvent(ev)
		}
		w.History.NoteEvent(ev)
	}
	for i := range ready.Replies {
		r := &ready.Replies[i]
		w.Ledger.NoteReply(r)
		switch {
		case r.To >= protocol.ExternalSessions:
			if w.OnReply != nil {
				w.OnReply(r)
			}
		case r.To == protocol.AdminSession:
			if w.called != nil {
				w.called(r)
			}
		case r.Token != 0:
			w.routeReply(r)
		}
	}
	w.engine.Advance()
}

// apply lets a broker handle a client's request, and passes on the events and the replies.
func (w *World) apply(broker int32, from protocol.Session, token protocol.Token, cmd protocol.Command) {
	if w.Budget != nil {
		w.Spend(protocol.SizeOfCommand(cmd) / bytesPerWork)
	}
	w.Ledger.BeginRequest(from, token, cmd)
	w.engine.ApplyTo(w.now, broker, from, token, cmd)
	w.handleReady()
	w.Ledger.EndRequest()
}

// Applying returns the request of a simulated client that the cluster is handling. cmd is nil at other times.
func (w *World) Applying() (from protocol.Session, cmd protocol.Command) {
	if w.applying == nil {
		return 0, nil
	}
	return w.applying.link.session, w.applying.cmd
}
