package sim

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
	"partita/engine/sim/ledger"
	"partita/engine/sim/rebalance"
)

// State is the state of a simulated process.
type State uint8

// The states of a Consumer.
const (
	Running State = iota
	Frozen        // not running for now, so its session times out
	Crashed       // ended without leaving its group
	Left          // closed, or stopped permanently by an error
)

// The maximum numbers of simulated clients in a world.
const (
	MaxConsumers = 200
	MaxProducers = 50
)

// goneShownMs is how long a consumer is still drawn after its member has been removed from the group.
const goneShownMs = 10_000

// Consumer is one simulated consumer.
type Consumer struct {
	Name     string // the client id
	Group    string
	Settings string // the settings as the user typed them, for display
	// ClassicSettings holds the typed settings that KIP-848 does not allow, until the consumer uses the classic
	// protocol again.
	ClassicSettings string

	world    *World
	cfg      client.ConsumerConfig
	machine  *client.Consumer
	view     client.ConsumerView
	link     *link
	network  *network
	record   *ledger.Consumer
	state    State
	since    protocol.Time
	batch    int64 // number of records in the last non-empty poll
	overruns Overruns
	removing bool // remove the consumer as soon as it has left its group
	prints   bool // the consumer is the client of a running Program
	freezes  bool // freeze the consumer as soon as a poll returns records
	again    bool // restart the consumer as soon as it has left its group
}

// State returns the state of the consumer's process.
func (c *Consumer) State() State { return c.state }

// IsRunning reports whether the consumer's process runs and is not frozen.
func (c *Consumer) IsRunning() bool { return c.state == Running }

// HasEnded reports whether the consumer's process has crashed or left.
func (c *Consumer) HasEnded() bool { return c.state == Crashed || c.state == Left }

// Since returns when the consumer entered its current state.
func (c *Consumer) Since() protocol.Time { return c.since }

// View returns the current state of the consumer's client, or its last state if the consumer has crashed. The list
// of partitions is valid only until the next call.
func (c *Consumer) View() client.ConsumerView {
	c.machine.View(&c.view)
	return c.view
}

// Processed returns how many records the consumer has processed in total. A record that was processed twice counts
// twice.
func (c *Consumer) Processed() int64 { return c.record.Processed }

// User returns the principal as which the consumer logs in.
func (c *Consumer) User() string { return c.network.principal() }

// Config returns the consumer's current configuration.
func (c *Consumer) Config() client.ConsumerConfig { return c.cfg }

// ProcessConfig returns the configuration with which the consumer's newest process runs. It differs from Config if
// the settings were changed and the consumer has not restarted yet.
func (c *Consumer) ProcessConfig() client.ConsumerConfig { return *c.machine.Config() }

// Sink returns the kind of side effect that the consumer's application has for each record.
func (c *Consumer) Sink() ledger.Sink { return c.record.Sink }

// Processing returns the record that the application is processing. ok is false if the application is idle or the
// consumer is not running.
func (c *Consumer) Processing() (id protocol.TopicID, p protocol.Partition, o protocol.Offset, ok bool) {
	if c.state != Running {
		return 0, 0, -1, false
	}
	return c.machine.Processing()
}

// Member returns the consumer's latest member id, or 0 if it has never joined. in reports whether the coordinator
// currently has that member in the group.
func (c *Consumer) Member() (id protocol.MemberID, in bool) { return c.record.Member, c.record.InGroup }

// Hidden reports whether a consumer has been gone for at least 10 s: its process has ended and its member was
// removed from the group. A hidden consumer can still be restarted.
func (c *Consumer) Hidden() bool {
	return c.HasEnded() && !c.record.InGroup && c.world.now >= max(c.record.MemberGone, c.since).Plus(goneShownMs)
}

// hasFailed reports whether the consumer crashed, or was stopped permanently by an error.
func (c *Consumer) hasFailed() bool {
	if c.state != Left {
		return c.state == Crashed
	}
	state := c.View().State
	return state == client.Failed || state == client.Fenced
}

// Shown reports whether a consumer is drawn. Hidden consumers are normally not drawn. Each group has two
// exceptions, so that the user can restart them: the last consumer that failed, and the group's very last
// consumer.
func (c *Consumer) Shown() bool {
	if !c.Hidden() {
		return true
	}
	newer := false // true if o was created after c; this breaks the tie if both ended at once
	for _, o := range c.world.consumers {
		newer = newer || o == c
		switch later := o.since > c.since || o.since == c.since && newer; {
		case o == c || o.Group != c.Group:
		case c.hasFailed() && o.hasFailed() && later:
			return false
		case !c.hasFailed() && (later || !o.HasEnded()):
			return false
		}
	}
	return true
}

// Consumers returns all simulated consumers, including hidden ones, in the order of creation.
func (w *World) Consumers() []*Consumer { return w.consumers }

// Consumer returns the consumer with the given name, or nil.
func (w *World) Consumer(name string) *Consumer {
	for _, c := range w.consumers {
		if c.Name == name {
			return c
		}
	}
	return nil
}

// MemberConsumer returns the simulated consumer of a member, or nil for an external client.
func (w *World) MemberConsumer(id protocol.MemberID) *Consumer {
	if c := w.Ledger.MemberConsumer(id); c != nil {
		return c.Process.(*Consumer)
	}
	return nil
}

// AddConsumer starts a consumer named cfg.ClientID. It replaces a hidden consumer of the same name.
func (w *World) AddConsumer(cfg client.ConsumerConfig, settings string) (*Consumer, error) {
	return w.addConsumer(cfg, settings, false)
}

// addConsumer starts a consumer. A local consumer logs in as Admin, and has a short latency.
func (w *World) addConsumer(cfg client.ConsumerConfig, settings string, isLocal bool) (*Consumer, error) {
	if slices.Contains(w.Ledger.ClientNames(), cfg.ClientID) {
		return nil, texts.Refusal(texts.Say("A consumer called {0} already exists.", cfg.ClientID))
	}
	if old := w.Consumer(cfg.ClientID); old != nil {
		if !old.Hidden() {
			return nil, texts.Refusal(texts.Say("A consumer called {0} already exists.", cfg.ClientID))
		}
		old.drop()
	}
	if len(w.consumers) >= MaxConsumers {
		i := lists.Index(len(w.consumers), func(i int) bool { return w.consumers[i].Hidden() })
		if i < 0 {
			return nil, texts.Refusal(texts.Say("A run can have at most 200 consumers. Remove some first."))
		}
		w.consumers[i].drop()
	}
	c := &Consumer{Name: cfg.ClientID, Group: cfg.GroupID, Settings: settings, world: w, cfg: cfg, network: w.newNetwork()}
	c.record = &ledger.Consumer{Name: c.Name, Group: c.Group, Config: &c.cfg, Process: c}
	c.record.WantsOnlyNew = strings.HasPrefix(c.Group, ConsoleGroup)
	if w.Ledger.AddConsumer(c.record); isLocal {
		c.network.user, c.network.local = Admin, true
	}
	w.consumers = append(w.consumers, c)
	c.start()
	return c, nil
}

func (c *Consumer) start() {
	cfg := c.cfg
	cfg.Runs, cfg.Process = true, uint64(len(c.world.links))+1
	if p := c.world.Terminals.programOf(c.Name, false); p != nil && cfg.App.MaxRecords > 0 {
		cfg.App.MaxRecords = max(1, cfg.App.MaxRecords-p.Records)
	}
	c.machine = client.NewConsumer(cfg)
	c.link = c.world.newLink(c.machine, c.network)
	c.link.consumer, c.record.Session = c, c.link.session
	c.link.authenticate()
	c.state, c.since, c.removing, c.record.Moving = Running, c.world.now, false, 0
	c.batch, c.overruns, c.freezes = 0, Overruns{}, false
	c.machine.Tick(c.world.now)
	c.link.drain()
	if every := c.cfg.App.DeployMs; every > 0 {
		c.world.eventQueue.add(due{at: c.world.now.Plus(protocol.Time(every)), link: c.link, kind: dueDeploy})
	}
}

// Close shuts a consumer down cleanly: the consumer commits, leaves its group and ends. A crashed or frozen
// consumer cannot be closed.
func (c *Consumer) Close() {
	c.again = false // cancel a pending restart with new settings
	c.leave()
}

func (c *Consumer) leave() {
	c.machine.Close(c.world.now)
	c.world.Ledger.NoteStop(c.Group, c.Name, rebalance.Closing)
	c.link.drain()
}

// Crash ends a consumer's process abruptly, without leaving the group.
func (c *Consumer) Crash() {
	change := &history.MemberCrashes
	if c.cfg.Assigned != nil {
		change = &history.AssignedCrashes
	}
	c.world.History.NoteProcess(change, c.Name, c.Group)
	c.end(Crashed)
}

func (c *Consumer) end(state State) {
	c.state, c.since, c.link.frozen, c.world.stirred = state, c.world.now, false, true
	if state == Crashed {
		c.world.Ledger.NoteEnd(c.record, rebalance.Crashed)
	} else {
		c.world.Ledger.NoteEnd(c.record, rebalance.Closed)
	}
	c.link.close()
	again := c.again && state == Left && !c.removing
	if c.again = false; c.prints && !again {
		c.endProgram(state)
		c.removing = c.removing || state == Left
	}
	switch {
	case c.removing:
		c.drop()
	case again:
		c.start()
	}
}

// Reconfigure changes a consumer's settings. A running consumer leaves its group and restarts with the new
// settings. If an error has stopped the consumer, it also restarts, as an operator would restart it after a fix.
// A consumer that has stopped polling cannot close, so its process is killed first. Any other consumer uses the new
// settings at its next start.
func (c *Consumer) Reconfigure(cfg client.ConsumerConfig, settings string) {
	if settings != c.Settings {
		c.machine.BypassJoin() // A learner who changes a setting must see its effect, and not the member of the old process.
	}
	cfg.App.MaxRecords, cfg.App.IdleMs = c.cfg.App.MaxRecords, c.cfg.App.IdleMs // no setting has them
	c.cfg, c.Settings = cfg, settings
	switch {
	case c.state == Running && c.View().Polling:
		c.again = true
		c.leave()
	case c.state == Running, c.state == Left && c.hasFailed():
		c.Restart()
	}
}

// Restart starts a new process with the same settings. If the old process still exists, it crashes first.
func (c *Consumer) Restart() {
	if prints := c.prints; c.link.open {
		c.prints = false // its program goes on
		c.Crash()
		c.prints = prints
	}
	c.start()
	c.world.History.NoteProcess(&history.ConsumerRestarts, c.Name, c.Group)
}

// Freeze suspends a consumer's process, as a long pause of its host would.
func (c *Consumer) Freeze() {
	c.state, c.since, c.link.frozen, c.freezes = Frozen, c.world.now, true, false
	c.world.Ledger.NoteStop(c.Group, c.Name, rebalance.Frozen)
	change := &history.MemberFreezes
	if c.cfg.Assigned != nil {
		change = &history.AssignedFreezes
	}
	c.world.History.NoteProcess(change, c.Name, c.Group)
}

// FreezeAtNextRecords freezes the consumer as soon as a poll has returned records, so that it holds them while it is frozen.
func (c *Consumer) FreezeAtNextRecords() { c.freezes = true }

// Thaw resumes a frozen consumer. The consumer then receives the responses that arrived while it was frozen.
func (c *Consumer) Thaw() {
	c.state, c.since = Running, c.world.now
	c.world.Ledger.NoteStop(c.Group, c.Name, rebalance.Running)
	c.world.History.NoteProcess(&history.ClientThaws, c.Name, c.Group)
	c.link.thaw()
}

// Remove deletes a consumer from the world. A running consumer leaves its group first.
func (c *Consumer) Remove() {
	if c.state == Running {
		c.removing = true
		c.Close()
		return
	} else if c.link.open {
		c.Crash()
	}
	c.drop()
}

func (c *Consumer) drop() {
	c.world.Ledger.RemoveConsumer(c.record)
	c.world.consumers = lists.RemoveFunc(c.world.consumers, func(o *Consumer) bool { return o == c })
}

// Do calls a function on a consumer's client, as the application would. It then handles the requests and facts that the call
// produced.
func (c *Consumer) Do(call func(m *client.Consumer, now protocol.Time)) {
	before, polled := append([]client.PartitionView(nil), c.View().Partitions...), c.view.Polling
	call(c.machine, c.world.now)
	if polls := c.View().Polling; polls && !polled {
		c.world.Ledger.NoteStop(c.Group, c.Name, rebalance.Running)
	} else if polled && !polls {
		c.world.Ledger.NoteStop(c.Group, c.Name, rebalance.Busy)
	}
	c.record.NoteSeeks(before)
	c.link.drain()
}

// endIfStopped ends a consumer's process if its client was closed, has crashed, or was stopped permanently
// by an error. In the last case, Consumer.View shows the error.
func (c *Consumer) endIfStopped() {
	if c.record.Moving > 0 {
		c.world.Ledger.NoteMoves(c.record)
	}
	switch {
	case !c.link.open || !c.machine.Ended():
	// The client has crashed at the point set by crash.at. The next process must not crash again.
	case c.machine.Crashed():
		c.cfg.App.CrashAt = client.CrashNever
		c.Crash()
	default:
		c.end(Left)
	}
}

// SetSink sets the side effect that a consumer's application has outside the cluster.
func (c *Consumer) SetSink(s ledger.Sink) { c.record.Sink = s }

// SetProcess changes how long a record takes to process, from the next record on.
func (c *Consumer) SetProcess(ms int64, settings string) {
	c.cfg.App.ProcessMs, c.Settings = ms, settings // keep the value for the next restart
	c.machine.SetProcess(ms)
	c.link.drain()
}

func (c *Consumer) handleFacts(facts []client.Fact) {
	for i := 0; i < len(facts); {
		end := i
		for ; end < len(facts) && facts[end].Kind == facts[i].Kind; end++ {
			f := &facts[end]
			if c.world.Ledger.NoteFact(c.record, f); c.prints && f.Kind == client.FactProcessed {
				c.printRecords(f)
			}
			if c.world.OnFact != nil {
				c.world.OnFact(c, f)
			}
		}
		c.noteBatch(facts[i:end])
		c.world.History.NoteConsumerFacts(c.record, facts[i:end])
		i = end
	}
	if c.freezes && lists.Has(facts, func(f client.Fact) bool { return f.Kind == client.FactPolled }) {
		c.Freeze()
	}
}
