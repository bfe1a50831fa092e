package tools

import (
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/explain/wait"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim"
)

// This file starts the simulated clients behind the console producer and the console consumers. The world keeps the
// output of a client that outlives its command; see sim.Program.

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
func (r *runner) producerConfig(p *production) (cfg client.ProducerConfig, settings string) {
	cfg, settings = sim.ConsoleConfig(), "topic="+texts.Quote(p.Topic)+" rate=0"
	for _, s := range p.Settings {
		r.script.Check(cfg.Set(s.Name, s.Value))
		settings += " " + s.Name + "=" + texts.Quote(s.Value)
	}
	if r.script.Check(cfg.Check()); cfg.TransactionalID != "" {
		r.script.Fail("Cannot perform a 'send' before completing a call to initTransactions when transactions are enabled.")
	}
	if r.script.Participant && !endsSoon(&cfg) {
		r.script.Fail(texts.Say("Participants cannot make a producer wait longer, or retry sooner, than it does by default."))
	}
	if !protocol.ValidTopicName(p.Topic) {
		r.script.WritableTopic(p.Topic)
	}
	return cfg, settings
}

// checkTopic fails the line unless a producer can write to its topic and partition.
func (r *runner) checkTopic(p *production) {
	if t := r.script.WritableTopic(p.Topic); t != nil && p.Partition >= 0 {
		r.script.Number("partition", itoa(int64(p.Partition)), 0, int64(t.Partitions)-1)
	}
}

// sendRecords sends records from a new process of the console's producer.
func (r *runner) sendRecords(p *production, records []record) error {
	cfg, _ := r.producerConfig(p)
	if r.script.Err() == nil && len(records) > 0 && !r.script.Participant {
		autoCreateTopic(r.world, p.Topic)
	}
	if r.checkTopic(p); r.script.Participant && len(records) > maxParticipantRecords {
		r.script.Fail(texts.Say("Participants can send at most {0} records with one command.", itoa(maxParticipantRecords)))
	}
	if !r.script.MayWrite() || len(records) == 0 {
		return r.script.Err()
	}
	producer, err := r.world.StartConsole(cfg)
	r.did.Produced = r.script.Check(err)
	for i := 0; i < len(records) && r.script.Err() == nil; i++ {
		if rec := &records[i]; r.script.Check(producer.Send(p.Topic, protocol.Partition(p.Partition), rec.Key, rec.Value, -1)) && r.script.Sent != nil {
			r.script.Sent(rec.Key, rec.Value)
		}
	}
	if r.did.Produced {
		producer.EndTool()
		r.did.Producer, r.did.Topic = producer, p.Topic
	}
	return r.script.Err()
}

// autoCreateTopic lets the cluster create a missing topic, as a client's Metadata request does. The broker's setting
// auto.create.topics.enable decides.
func autoCreateTopic(w *sim.World, name string) {
	if _, ok := w.Engine().Topic(name); !ok {
		w.Call(&protocol.Metadata{Names: []string{name}, Create: true}, nil)
	}
}

// readKeyboard starts a producer that sends the lines that the user types, if the command can keep running.
func (r *runner) readKeyboard(p *production) error {
	cfg, settings := r.producerConfig(p)
	if _, exists := r.world.Engine().Topic(p.Topic); exists {
		r.checkTopic(p)
	}
	if r.script.Err() != nil || r.terminal < 1 || !r.script.MayWrite() {
		return r.script.Err()
	}
	read := func(w *sim.World, producer *sim.Producer, line string, n int) error {
		key, value, err := p.Split(line, n)
		if err != nil {
			return err
		}
		autoCreateTopic(w, p.Topic)
		return producer.Send(p.Topic, protocol.Partition(p.Partition), key, value, -1)
	}
	r.did.Started = r.script.Check(r.world.RunProducer(sim.Program{Terminal: r.terminal, Command: r.title, Topic: p.Topic, Read: read}, cfg, settings))
	return r.script.Err()
}

// follow starts a consumer that waits for records. The settings are those of Kafka's ConsoleConsumerOptions.
func (r *runner) follow(s *consumption) error {
	terminal := max(r.terminal, 0)
	if s.Pattern == "" && !protocol.ValidTopicName(s.Topics[0]) {
		r.script.Fail(r.script.NoTopic(s.Topics[0]))
	}
	cfg, text := r.script.ConsumerConfig(consumerSettings(s, r.world))
	if r.script.Err() != nil {
		return r.script.Err()
	}
	offset, _ := s.Start()
	cfg.App.MaxRecords, cfg.App.IdleMs, cfg.App.SeekTo = int64(s.MaxOutput), s.IdleMs, protocol.Offset(max(0, offset))
	cfg.App.Seeks = s.Partition >= 0
	format := func(w *sim.World, f *client.Fact, limit int) []string {
		first, deliveries := max(f.Offset, f.End-protocol.Offset(limit)), int32(0)
		if s.Ack != 0 {
			deliveries = f.Epoch
		}
		return s.Lines(protocol.TopicPartition{Topic: f.Topic, Partition: f.Partition}, w.BatchOf(f), int64(first), int64(f.End), deliveries)
	}
	r.did.Started = r.script.Check(r.world.RunConsumer(sim.Program{Terminal: terminal, Command: r.title, Topic: s.Topics[0], Format: format, Explain: wait.LastLine}, cfg, text))
	r.did.IdleMs = s.IdleMs
	return r.script.Err()
}

// consumerSettings returns the client id, or "", and the settings of "consumer add" for a console consumer. Without a
// group it gets a group of its own, and commits nothing.
func consumerSettings(s *consumption, w *sim.World) (name string, list []script.Setting) {
	add := func(name, value string) { list = append(list, script.Setting{Name: name, Value: value}) }
	if add("group", s.Group); s.Group == "" {
		list[0].Value = sim.ConsoleGroup + itoa(10_000+(w.Terminals.Started+1)*7919%90_000)
		add("enable.auto.commit", "false")
	}
	switch {
	case s.Partition >= 0:
		add("assign", s.Topics[0]+"-"+itoa(int64(s.Partition)))
	case s.Pattern != "":
		add("topics", "("+s.Pattern+")")
	default:
		add("topics", s.Topics[0])
	}
	offset, timestamp := s.Start()
	if s.Ack != 0 {
		add("share", "true")
		add("share.acknowledgement.mode", "explicit")
		add("acknowledge", [...]string{protocol.AckAccept: "accept", protocol.AckRelease: "release", protocol.AckReject: "reject"}[s.Ack])
	} else if offset >= 0 || timestamp == protocol.TimestampEarliest {
		add("auto.offset.reset", "earliest")
	}
	if s.Committed {
		add("isolation.level", "read_committed")
	}
	add("process", "0ms")
	for _, one := range s.Settings {
		if one.Name == "client.id" {
			name = one.Value
		} else {
			add(one.Name, one.Value)
		}
	}
	return name, list
}
