package sim

import (
	"partita/engine/client"
	"partita/engine/lists"
	"partita/engine/protocol"
)

// State is what a simulated process is doing.
type State uint8

// The states of a Consumer.
const (
	Running State = iota
	Frozen        // stopped running; its session runs out
	Crashed       // gone without a goodbye
	Left          // ended by itself: closed, or stopped for good by an error
)

// Bounds of a world.
const (
	MaxConsumers = 200
	MaxProducers = 50
)

// goneShownMs is how long a consumer stays in the picture after its member is gone.
const goneShownMs = 10_000

// Consumer is one simulated consumer.
type Consumer struct {
	Name     string // its client id
	Group    string
	Settings string // as people gave them, for people

	cfg        client.ConsumerConfig
	machine    *client.Consumer
	view       client.ConsumerView
	link       *link
	network    *network
	ledger     *ledger
	state      State
	since      protocol.Time
	member     protocol.MemberID
	inGroup    bool          // the coordinator counts member as a member
	memberGone protocol.Time // when it stopped to
	moving     int           // partitions that came from another and have no position yet
	sink       Sink
	processed  int64         // records, by all of its processes
	sender                   // of what it writes to its output topic
	inTxn      []processed   // in the transaction at hand
	ending     protocol.Kind // how that is to end, KindTxnPrepareCommit or KindTxnPrepareAbort; 0: not decided
	producerID int64         // of the newest decision
	epoch      int32         // of the newest decision
	removing   bool          // out of the picture as soon as it has left
	again      bool          // a new process starts as soon as it has left
}

// State is what the process is doing.
func (c *Consumer) State() State { return c.state }

// Since is when State began.
func (c *Consumer) Since() protocol.Time { return c.since }

// View is the machine as it is now; a crashed one as it was when it crashed.
// Its partitions are lent until the next call.
func (c *Consumer) View() client.ConsumerView {
	c.machine.View(&c.view)
	return c.view
}

// Processed is how many records it has processed, in all; one that came again counts again.
func (c *Consumer) Processed() int64 { return c.processed }

// Config is what the consumer was made from, and changed to since.
func (c *Consumer) Config() client.ConsumerConfig { return c.cfg }

// MissingTopic is a topic to which c subscribes and which is not there, when there is none that it could
// read; else empty.
func (w *World) MissingTopic(c *Consumer) string {
	for _, name := range c.cfg.Topics {
		if _, there := w.engine.Topic(name); there {
			return ""
		}
	}
	if len(c.cfg.Topics) == 0 {
		return ""
	}
	return c.cfg.Topics[0]
}

// Sink is where what it does for a record goes.
func (c *Consumer) Sink() Sink { return c.sink }

// InHand calls visit for the records of a partition that the application holds and
// has not processed, until it returns false.
func (c *Consumer) InHand(id protocol.TopicID, p protocol.Partition, visit func(o protocol.Offset, key, value []byte) bool) {
	c.machine.InHand(id, p, visit)
}

// Processing names the record that the application works on; false when it has none,
// or does not run.
func (c *Consumer) Processing() (id protocol.TopicID, p protocol.Partition, o protocol.Offset, ok bool) {
	if c.state != Running {
		return 0, 0, -1, false
	}
	return c.machine.Processing()
}

// Member is its newest member of the group, 0 before the first; in says whether the
// coordinator counts it as a member now.
func (c *Consumer) Member() (id protocol.MemberID, in bool) { return c.member, c.inGroup }

// Hidden reports whether its time in the picture is over: 10 s after its member is gone. It
// can still be restarted.
func (w *World) Hidden(c *Consumer) bool {
	return (c.state == Crashed || c.state == Left) && !c.inGroup &&
		w.now >= max(c.memberGone, c.since).Plus(goneShownMs)
}

// broke reports whether it crashed, or was stopped for good by an error.
func (c *Consumer) broke() bool {
	if c.state != Left {
		return c.state == Crashed
	}
	state := c.View().State
	return state == client.Failed || state == client.Fenced
}

// Shown reports whether it is in the picture. Who broke last in a group stays there, and so does the
// last one of all: somebody may want to start it again.
func (w *World) Shown(c *Consumer) bool {
	if !w.Hidden(c) {
		return true
	}
	for _, o := range w.consumers {
		switch {
		case o == c || o.Group != c.Group:
		case c.broke() && o.broke() && o.since >= c.since:
			return false
		case !c.broke() && (o.since >= c.since || o.state != Crashed && o.state != Left):
			return false
		}
	}
	return true
}

// Consumers gives the simulated consumers in the order of creation, hidden ones too.
func (w *World) Consumers() []*Consumer { return w.consumers }

// Consumer finds one by name, nil when there is none.
func (w *World) Consumer(name string) *Consumer {
	for _, c := range w.consumers {
		if c.Name == name {
			return c
		}
	}
	return nil
}

// AddConsumer starts a consumer. cfg.ClientID is its name. A hidden consumer of that
// name makes way.
func (w *World) AddConsumer(cfg client.ConsumerConfig, settings string) (*Consumer, error) {
	if old := w.Consumer(cfg.ClientID); old != nil {
		if !w.Hidden(old) {
			return nil, Refusal(Say("there is already a consumer called {0}", cfg.ClientID))
		}
		w.dropConsumer(old)
	}
	if len(w.consumers) >= MaxConsumers {
		i := lists.Index(len(w.consumers), func(i int) bool { return w.Hidden(w.consumers[i]) })
		if i < 0 {
			return nil, Refusal(Say("there can be at most 200 consumers: remove some first"))
		}
		w.dropConsumer(w.consumers[i])
	}
	c := &Consumer{Name: cfg.ClientID, Group: cfg.GroupID, Settings: settings, cfg: cfg, network: w.newNetwork(), sender: w.newSender()}
	w.consumers = append(w.consumers, c)
	w.start(c)
	return c, nil
}

func (w *World) start(c *Consumer) {
	cfg := c.cfg
	cfg.Runs = true
	c.machine = client.NewConsumer(cfg)
	c.link = w.newLink(c.machine, c.network)
	c.link.consumer = c
	w.authenticate(c.link)
	c.state, c.since, c.removing, c.moving = Running, w.now, false, 0
	c.machine.Tick(w.now)
	w.settleUp(c.link)
	if every := c.cfg.App.DeployMs; every > 0 {
		w.agenda.add(due{at: w.now.Plus(protocol.Time(every)), link: c.link, kind: dueDeploy})
	}
}

// deploy replaces a consumer's process, if it still runs.
func (w *World) deploy(l *link) {
	switch c := l.consumer; {
	case !l.open || c.state != Running:
	case c.cfg.App.DeployCloses:
		c.again = true
		w.leave(c)
	default:
		w.Restart(c)
	}
}

// Close makes a consumer leave: it commits, says goodbye and ends. Crashed and frozen
// ones cannot.
func (w *World) Close(c *Consumer) {
	c.again = false // it was leaving to start with other settings
	w.leave(c)
}

func (w *World) leave(c *Consumer) {
	c.machine.Close(w.now)
	w.settleUp(c.link)
}

// Crash ends a consumer's process without a goodbye.
func (w *World) Crash(c *Consumer) {
	text := "!$W crashes without leaving: $G only finds out when its session times out."
	if c.cfg.Assigned != nil {
		text = "!$W crashes, and nobody takes over: it had picked its partitions itself, with assign()."
	}
	w.sayOf(c, Crash, text)
	w.end(c, Crashed)
}

func (w *World) end(c *Consumer, state State) {
	c.state, c.since = state, w.now
	c.link.frozen = false
	w.stirred = true
	view := c.View()
	for i := range view.Partitions {
		w.noteLoss(c, view.Partitions[i].ID, view.Partitions[i].Partition)
	}
	w.pauseAll(c, true)
	w.closeLink(c.link)
	again := c.again && state == Left && !c.removing
	c.again = false
	switch {
	case c.removing:
		w.dropConsumer(c)
	case again:
		w.start(c)
	}
}

// Reconfigure gives a consumer other settings. One that runs leaves its group, and a new
// process starts with them; so does one that an error has stopped, for that is what people do
// with an application that would not run. Any other has them when it starts again.
func (w *World) Reconfigure(c *Consumer, cfg client.ConsumerConfig, settings string) {
	c.cfg, c.Settings = cfg, settings
	switch {
	case c.state == Running:
		c.again = true
		w.leave(c)
	case c.state == Left && c.broke():
		w.Restart(c)
	}
}

// Restart starts a new process with the same settings; one that still runs crashes.
func (w *World) Restart(c *Consumer) {
	if c.link.open {
		w.Crash(c)
	}
	w.start(c)
	w.sayOf(c, Restart, ".A new process of $W starts.")
}

// Freeze stops a consumer from running, as a long pause of its machine would.
func (w *World) Freeze(c *Consumer) {
	c.state, c.since, c.link.frozen = Frozen, w.now, true
	w.pauseAll(c, true)
	text := "~$W freezes: no heartbeats, no polls. Its session runs out."
	if c.cfg.Assigned != nil {
		text = "~$W freezes, and nobody takes over: it had picked its partitions itself, with assign()."
	}
	w.sayOf(c, Freeze, text)
}

// Thaw lets a frozen consumer run again: first it finds what came in the meantime.
func (w *World) Thaw(c *Consumer) {
	c.state, c.since = Running, w.now
	w.pauseAll(c, false)
	w.sayOf(c, Thaw, ".$W runs again.")
	w.thaw(c.link)
}

// Remove takes a consumer out of the picture; one that runs leaves its group first.
func (w *World) Remove(c *Consumer) {
	switch {
	case c.state == Running:
		c.removing = true
		w.Close(c)
	case c.link.open:
		w.Crash(c)
		w.dropConsumer(c)
	default:
		w.dropConsumer(c)
	}
}

func (w *World) dropConsumer(c *Consumer) {
	w.endTxn(c, c.ending == protocol.KindTxnPrepareCommit) // nobody follows it any more
	w.consumers = lists.RemoveFunc(w.consumers, func(o *Consumer) bool { return o == c })
}

// Do calls a consumer's machine, as its application would, and handles what comes of it.
func (w *World) Do(c *Consumer, call func(m *client.Consumer, now protocol.Time)) {
	call(c.machine, w.now)
	w.settleUp(c.link)
}

// afterConsumer ends a process whose machine has ended: closed, or stopped for good by
// an error, which its view tells.
func (w *World) afterConsumer(c *Consumer) {
	if c.moving > 0 {
		w.noteMoves(c)
	}
	switch {
	case !c.link.open || !c.machine.Ended():
	case c.machine.Crashed(): // where crash.at says; the next process does not
		c.cfg.App.CrashAt = client.CrashNever
		w.Crash(c)
	default:
		w.end(c, Left)
	}
}

// SetSink says what a consumer's application does outside the cluster.
func (w *World) SetSink(c *Consumer, s Sink) { c.sink = s }

// SetProcess changes how long a record takes to process, from the next record on.
func (w *World) SetProcess(c *Consumer, ms int64, settings string) {
	c.cfg.App.ProcessMs, c.Settings = ms, settings // for a restart
	c.machine.SetProcess(ms)
	w.settleUp(c.link)
}
