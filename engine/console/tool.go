package console

import (
	"cmp"
	"strconv"

	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/cluster"
	"partita/engine/console/shell"
	"partita/engine/console/tools"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim"
)

// runTool runs one of Kafka's tools (package tools) against the runner's world. It reports whether the world keeps the
// command in the terminal: that is a program that waits, or a command that has changed the cluster.
func runTool(r *script.Runner, c *shell.Command, terminal int) (kept bool) {
	if !r.Check(tools.InlineFile(c)) {
		return false
	}
	line, printed := c.String(), []string(nil)
	world := &toolWorld{r: r, terminal: terminal, command: shell.Join(c.Args)}
	if terminal > 0 {
		c.Tee = func(line string) { printed = append(printed, line) }
	}
	if inner, prefix := cutContainer(c.Args); prefix != "" {
		c.Warn(texts.Say("Note: no container is needed here. The command runs without {0}.", prefix))
		c.Args = inner
	}
	console := tools.Console{Cluster: world, Model: world, MaxOutput: r.MaxOutput,
		Hint: func(kind, name string) string {
			if kind == "group" {
				return r.NoGroup(name)
			}
			return r.NoTopic(name)
		},
	}
	if r.Participant {
		console.ReadOnly = script.ForPresenters
	}
	r.RunTool(line, func() script.ToolEffect {
		sent, err := console.RunCommand(c)
		switch world.did.Sent = sent; {
		case !r.Check(err):
		case world.started:
			r.World.Terminals.Print(r.World.Terminals.Foreground(max(terminal, 0)), printed...)
			world.did.Line = script.InTerminal(max(terminal, 0), line)
		case sent && terminal > 0 && c.IsAlone() && !world.did.Scripted:
			r.World.Terminals.Add(sim.Program{Terminal: terminal, Command: line}, printed...)
			world.did.Line = script.InTerminal(terminal, line)
		}
		return world.did
	})
	if world.started && terminal == noTerminal {
		waitForPipe(r, c, world.idleMs)
	}
	return world.did.Line != "" && terminal > 0
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }

// toolWorld implements tools.Cluster and tools.Model for a world. Time does not advance while a tool runs. So
// where the Java client would retry later, the tool fails with an explanation.
type toolWorld struct {
	r        *script.Runner
	did      script.ToolEffect
	terminal int    // where a program can keep running, or noTerminal
	command  string // as the terminal shows it
	started  bool   // the tool has started a program
	idleMs   int64  // the --timeout-ms of that program
}

func (w *toolWorld) Connect() (int32, error) {
	for _, b := range w.r.World.Engine().Brokers(nil) {
		if w.r.World.Ask(b.ID, &protocol.DescribeCluster{}).Code == protocol.None {
			return b.ID, nil
		}
	}
	return 0, texts.Refusal(texts.Say("No broker answers. Kafka's own tool would retry until a broker does."))
}

func (w *toolWorld) Ask(calls []tools.Call) {
	for i := range calls {
		if c := &calls[i]; c.Broker == tools.Controller {
			code := w.r.World.Call(c.Command, func(reply *protocol.Reply) { c.Reply = *reply })
			c.Reply.Code = code
		} else {
			c.Reply = w.r.World.Ask(c.Broker, c.Command)
			w.r.World.MaskReply(&c.Reply)
		}
	}
}

func (w *toolWorld) Wait() bool { return false }

func (w *toolWorld) Now() int64 { return w.r.World.Wall() }

// Address returns the host and port of a broker, numbered as a server does by default: from localhost:9092 up.
func (w *toolWorld) Address(broker int32) string {
	return "localhost:" + itoa(9092+int64(broker-protocol.FirstBroker))
}

func (w *toolWorld) TopicName(id protocol.TopicID) string { return w.r.World.Engine().TopicName(id) }

func (w *toolWorld) TopicUUID(id protocol.TopicID) [16]byte {
	return protocol.TopicUUIDIn(w.r.Cluster, id)
}

// maxParticipantRecords limits the records of a participant's command, because rate limits count only lines.
const maxParticipantRecords = 100

// endsSoon reports whether a producer is as modest as kafka-console-producer with its defaults. Such processes outlive
// their line, and all users of a room share a limited number of them.
func endsSoon(cfg *client.ProducerConfig) bool {
	usual := sim.ConsoleConfig()
	return cfg.LingerMs <= 1000 && cfg.RequestTimeoutMs >= 1500 && cfg.DeliveryTimeoutMs <= usual.DeliveryTimeoutMs &&
		cfg.RetryBackoffMs >= usual.RetryBackoffMs && cfg.MetadataMaxAgeMs >= usual.MetadataMaxAgeMs
}

// producerConfig returns the configuration of a console producer, and its settings as a text.
func (w *toolWorld) producerConfig(p *tools.Production) (cfg client.ProducerConfig, settings string) {
	r := w.r
	cfg, settings = sim.ConsoleConfig(), "topic="+texts.Quote(p.Topic)+" rate=0"
	for _, s := range p.Settings {
		r.Check(cfg.Set(s.Name, s.Value))
		settings += " " + s.Name + "=" + texts.Quote(s.Value)
	}
	if r.Check(cfg.Check()); cfg.TransactionalID != "" {
		r.Fail("Cannot perform a 'send' before completing a call to initTransactions when transactions are enabled.")
	}
	if r.Participant && !endsSoon(&cfg) {
		r.Fail(texts.Say("Participants cannot make a producer wait longer, or retry sooner, than it does by default."))
	}
	if !protocol.ValidTopicName(p.Topic) {
		r.WritableTopic(p.Topic)
	}
	return cfg, settings
}

// checkTopic fails the line unless a producer can write to its topic and partition.
func (w *toolWorld) checkTopic(p *tools.Production) {
	if t := w.r.WritableTopic(p.Topic); t != nil && p.Partition >= 0 {
		w.r.Number("partition", itoa(int64(p.Partition)), 0, int64(t.Partitions)-1)
	}
}

func (w *toolWorld) Produce(p *tools.Production, records []tools.Record) error {
	r := w.r
	cfg, _ := w.producerConfig(p)
	if r.Err() == nil && len(records) > 0 && !r.Participant {
		createTopic(r.World, p.Topic)
	}
	if w.checkTopic(p); r.Participant && len(records) > maxParticipantRecords {
		r.Fail(texts.Say("Participants can send at most {0} records with one command.", itoa(maxParticipantRecords)))
	}
	if !r.MayWrite() || len(records) == 0 {
		return r.Err()
	}
	producer, err := r.World.StartConsole(cfg)
	w.did.Produced = r.Check(err)
	for i := 0; i < len(records) && r.Err() == nil; i++ {
		if rec := &records[i]; r.Check(producer.Send(p.Topic, protocol.Partition(p.Partition), rec.Key, rec.Value, -1)) && r.Sent != nil {
			r.Sent(rec.Key, rec.Value)
		}
	}
	return r.Err()
}

func (w *toolWorld) Decompress(batches []byte) []byte { return w.r.Decompress(batches) }

func (w *toolWorld) Quorum() (tools.Quorum, error) {
	now := w.r.World.Engine().Quorum()
	q := tools.Quorum{Leader: now.Leader, Epoch: now.Epoch}
	for _, v := range now.Voters {
		q.Voters = append(q.Voters, tools.QuorumReplica{ID: v.ID, End: max(0, v.End), LastFetch: -1, LastCaughtUp: -1})
		q.HighWatermark = q.Voters[0].End
	}
	for _, v := range now.Observers {
		q.Observers = append(q.Observers, tools.QuorumReplica{ID: v.ID, End: v.End, LastFetch: -1, LastCaughtUp: -1})
	}
	return q, nil
}

func (w *toolWorld) Features() ([]protocol.Feature, int64, error) {
	return protocol.Features[:], 0, nil
}

func (w *toolWorld) Endpoints(fenced bool) (id string, list []tools.Endpoint, err error) {
	for _, b := range w.r.World.Engine().Brokers(nil) {
		if fenced || !b.Fenced {
			list = append(list, tools.Endpoint{ID: b.ID, Rack: b.Rack, Fenced: b.Fenced})
		}
	}
	return protocol.ClusterID(cmp.Or(w.r.Cluster, "script")), list, nil
}

func (w *toolWorld) APIs(broker int32) ([]tools.API, error) {
	if code := w.r.World.Ask(broker, &protocol.DescribeCluster{}).Code; code != protocol.None {
		return nil, &tools.Error{Code: code}
	}
	return tools.ServedAPIs(), nil
}

func (w *toolWorld) Segments(at protocol.TopicPartition) []int64 {
	t, _ := w.r.World.Engine().Topic(at.Topic)
	return w.r.World.Engine().Segments(t.ID, at.Partition)
}

// ReadSegment leaves out the batches below the log start offset, which Kafka's file would still hold.
func (w *toolWorld) ReadSegment(at protocol.TopicPartition, base int64, visit func(batches []byte) bool) {
	e := w.r.World.Engine()
	t, _ := e.Topic(at.Topic)
	v, _ := e.Partition(t.ID, at.Partition)
	end := int64(v.LogEnd)
	for _, later := range e.Segments(t.ID, at.Partition) {
		if later > base {
			end = min(end, later)
		}
	}
	for next := max(base, int64(v.LogStart)); next < end; {
		one := e.Peek(t.ID, at.Partition, protocol.Offset(next), 1)
		h, err := batch.Parse(one)
		if err != nil || h.BaseOffset >= end || !visit(w.r.World.Masked(one)) {
			return
		}
		next = h.NextOffset()
	}
}

func (w *toolWorld) GroupsWithSettings() ([]string, error) {
	return w.r.World.Engine().GroupsWithSettings(), nil
}

func (w *toolWorld) Whole(word string) string { return w.r.World.ResolveName(word) }

func (w *toolWorld) Explain(code protocol.Code) string {
	switch {
	case w.r.World.RefusedForMemory():
		return texts.Fill(cluster.NoMemory)
	case code == protocol.PolicyViolation:
		return w.r.TopicLimitPhrase()
	case code.Retriable() && code != protocol.UnknownTopicOrPartition:
		return script.NotNow
	}
	return ""
}
