package sim

import (
	"math/rand/v2"
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
	"partita/engine/sim/ledger"
)

// Producer is one simulated producer.
type Producer struct {
	Name     string // the client id
	Settings string // the settings as the user typed them, for display

	world   *World
	gen     Generator
	paused  bool
	state   State
	byHand  bool  // the producer is a process of the console's producer
	typed   bool  // the producer runs in a terminal
	retired bool  // close the link as soon as all records are sent
	made    int64 // records generated
	inTxn   int64 // records generated in the current transaction
	sent    int64
	failed  int64
	machine *client.Producer
	sender  ledger.Sender
	link    *link
	network *network
	chance  rand.PCG
	// Values have their own random numbers, so that a list of values does not change the keys of a run.
	valueChance rand.PCG
	// The time at which the current rate took effect, and the number of records due since then. Both are reset
	// when the rate changes.
	began protocol.Time
	count int64
	next  protocol.Time // when the next record is scheduled; -1 if none is
	key   []byte
	value counting

	lastFailure protocol.Code
	failedTopic string        // the topic of the last failure
	rejection   protocol.Code // the error that stops the producer or makes all its writes fail
	troubled    protocol.Time // when the fatal error began or the producer was fenced; 0 if neither happened
}

// Generator returns the description of the records that the producer creates.
func (p *Producer) Generator() Generator { return p.gen }

// Config returns the producer's settings. The caller must not modify them.
func (p *Producer) Config() *client.ProducerConfig { return p.machine.Config() }

// Paused reports whether the producer is paused and creates no records.
func (p *Producer) Paused() bool { return p.paused }

// Sent returns the number of acknowledged records.
func (p *Producer) Sent() int64 { return p.sent }

// Failed returns the number of records that the producer gave up on.
func (p *Producer) Failed() int64 { return p.failed }

// Busy reports whether the producer is currently generating records.
func (p *Producer) Busy() bool { return !p.paused && p.gen.Rate > 0 && p.state == Running }

// Producers returns the simulated producers in the order of creation, without the console's producer.
func (w *World) Producers() []*Producer { return w.producers }

// Console returns the newest process of the console's producer, or nil.
func (w *World) Console() *Producer { return w.console }

// SendingProducers returns all simulated producers whose process runs. Unlike Producers, it includes those of the
// console, and removed producers that still send their last records.
func (w *World) SendingProducers() (list []*Producer) {
	for _, l := range w.links {
		if l != nil && l.open && l.producer != nil {
			list = append(list, l.producer)
		}
	}
	return list
}

// Waits returns what the producer's unacknowledged records wait for.
func (p *Producer) Waits() []client.Wait { return p.machine.Waits(p.world.now) }

// Producer returns the producer with the given name, or nil.
func (w *World) Producer(name string) *Producer {
	for _, p := range w.producers {
		if p.Name == name {
			return p
		}
	}
	return nil
}

// AddProducer starts a producer named cfg.ClientID.
func (w *World) AddProducer(cfg client.ProducerConfig, gen Generator, settings string) (*Producer, error) {
	return w.addProducer(cfg, gen, settings, nil)
}

// addProducer starts a producer. host is the network of the process that it replaces, or nil.
func (w *World) addProducer(cfg client.ProducerConfig, gen Generator, settings string, host *network) (*Producer, error) {
	if w.Producer(cfg.ClientID) != nil {
		return nil, texts.Refusal(texts.Say("A producer called {0} already exists.", cfg.ClientID))
	}
	if len(w.producers) >= MaxProducers {
		return nil, texts.Refusal(texts.Say("A run can have at most 50 producers. Remove some first."))
	}
	p := w.newProducer(cfg, host, cfg.ClientID == consoleName)
	p.Settings, p.gen, p.value = settings, gen, counting{}
	w.producers = append(w.producers, p)
	if cfg.TransactionalID != "" {
		_ = p.Do((*client.Producer).InitTransactions) // cannot fail on a new producer
	}
	p.restartPacing()
	return p, nil
}

// newProducer starts a producer. If isAdmin is true, it logs in as Admin.
func (w *World) newProducer(cfg client.ProducerConfig, host *network, isAdmin bool) *Producer {
	w.made++
	p := &Producer{Name: cfg.ClientID, world: w, next: -1}
	p.sender = w.Ledger.NewSender()
	p.chance.Seed(w.cfg.Seed, w.made)
	p.valueChance.Seed(w.made, ^w.cfg.Seed)
	p.machine = client.NewProducer(cfg, w.cfg.Seed^w.made*0x9e3779b97f4a7c15)
	if p.network = w.newNetwork(); host != nil {
		p.network.copyHost(host)
	}
	p.link = w.newLink(p.machine, p.network)
	p.link.producer = p
	if isAdmin {
		p.network.user = Admin
	}
	p.link.authenticate()
	return p
}

// SetGenerator changes the records that a producer creates from now on.
func (p *Producer) SetGenerator(gen Generator, settings string) {
	p.gen, p.Settings, p.value = gen, settings, counting{}
	p.restartPacing()
}

// Reconfigure replaces a producer with a new process that has the new settings. Records that the old
// process has sent still arrive. The new process runs on the same host, so it has the same network and principal.
func (p *Producer) Reconfigure(cfg client.ProducerConfig, gen Generator, settings string) error {
	i := slices.Index(p.world.producers, p)
	typed := p.typed
	p.typed = false // its program goes on
	p.Remove()
	q, err := p.world.addProducer(cfg, gen, settings, p.network)
	if err == nil {
		q.sent, q.failed, q.made, q.typed = p.sent, p.failed, p.made, typed
		p.world.producers = lists.InsertAt(p.world.producers[:len(p.world.producers)-1], i, q)
	}
	return err
}

// SetPaused pauses or resumes a producer's generation of records.
func (p *Producer) SetPaused(paused bool) {
	p.paused = paused
	p.restartPacing()
}

// Remove deletes a producer from the world. Records that it has already sent still arrive.
func (p *Producer) Remove() {
	p.paused, p.gen.Keys, p.gen.Values = true, nil, nil // The link can outlive the producer, and MeasureMemory no longer counts the lists.
	p.endProgram()
	p.restartPacing()
	p.retire()
	p.world.producers = lists.RemoveFunc(p.world.producers, func(o *Producer) bool { return o == p })
}

// Send writes one record with the producer. The parameters are those of World.Send.
func (p *Producer) Send(topic string, part protocol.Partition, key, value []byte, at int64) error {
	if at < 0 {
		at = int64(p.machine.Wall(p.world.now))
	}
	entry := batch.Entry{Timestamp: at, Key: key, Value: value}
	p.machine.NotesEachChoice = true
	err := p.machine.SendEntry(p.world.now, topic, int32(part), &entry)
	if err == nil {
		p.world.History.NoteSend(protocol.TopicPartition{Topic: topic, Partition: part}, &entry)
	}
	p.link.drain()
	return err
}

// View returns the current state of the producer's client.
func (p *Producer) View() client.ProducerView { return p.machine.View() }

// State returns the state of the producer's process.
func (p *Producer) State() State { return p.state }

// Do calls a function on a producer's client, as the application would.
func (p *Producer) Do(call func(m *client.Producer, now protocol.Time) error) error {
	err := call(p.machine, p.world.now)
	p.link.drain()
	return err
}

// Crash ends a producer's process abruptly. Unsent records are lost. An open transaction stays open until
// it times out, or until another producer starts with the same transactional.id.
func (p *Producer) Crash() {
	p.world.History.NoteProcess(&history.ProducerCrashes, p.Name, "")
	for _, w := range p.Waits() {
		if w.For < client.ForRetry {
			p.world.Ledger.NoteUnsent(ledger.Unsent{Producer: p.Name, Topic: w.Topic, Records: w.Records})
		}
	}
	p.endProgram()
	p.suspend(Crashed)
	if p.link.open {
		p.link.close()
	}
	p.world.producers = lists.RemoveFunc(p.world.producers, func(o *Producer) bool { return o == p })
}

// Freeze suspends a producer's process until Thaw. If another producer takes its transactional.id
// in the meantime, it resumes as a zombie.
func (p *Producer) Freeze() {
	p.world.History.NoteProcess(&history.ClientFreezes, p.Name, "")
	p.suspend(Frozen)
}

func (p *Producer) suspend(state State) {
	p.state, p.link.frozen = state, true
	p.restartPacing()
}

// Thaw resumes a frozen producer.
func (p *Producer) Thaw() {
	p.world.History.NoteProcess(&history.ClientThaws, p.Name, "")
	p.state = Running
	p.link.thaw()
	p.restartPacing()
}

// retire closes a producer as soon as it has sent its buffered records.
func (p *Producer) retire() {
	p.retired = true
	p.link.drain()
}

func (p *Producer) handleFact(f *client.Fact) {
	p.noteRejection(f)
	p.world.Ledger.NoteSent(&p.sender, f)
	switch f.Kind {
	case client.FactSent:
		p.sent += int64(f.End - f.Offset)
	case client.FactSendFailed:
		p.failed += int64(f.End)
		p.lastFailure, p.failedTopic = f.Code, f.Topic
		if program := p.world.Terminals.programOf(p.Name, true); p.typed && program != nil {
			p.world.Terminals.Print(program, "ERROR Error when sending message to topic "+p.gen.Topic+": "+f.Code.String())
		}
	}
	p.world.History.NoteProducerFact(p.Name, p.Config().TransactionalID, f)
	if p.world.OnSent != nil {
		p.world.OnSent(p, f)
	}
}

// noteRejection records the time at which all writes of a producer began to fail with a non-retriable error.
func (p *Producer) noteRejection(f *client.Fact) {
	switch {
	case f.Kind == client.FactSent, f.Kind == client.FactProducerID:
		p.troubled, p.rejection = 0, protocol.None
	case f.Kind == client.FactFatal, f.Kind == client.FactSendFailed && f.Code == protocol.TopicAuthorizationFailed:
		if p.rejection = f.Code; p.troubled == 0 {
			p.troubled = p.world.now
		}
	}
}

// Rejection returns the error that stops a producer or makes all its writes fail, or protocol.None. since is when
// the error began, or when the producer was fenced.
func (p *Producer) Rejection() (code protocol.Code, since protocol.Time) {
	return p.rejection, p.troubled
}

// IsStopped reports whether a fatal error keeps a transactional producer from creating records.
func (p *Producer) IsStopped() bool {
	return p.Config().TransactionalID != "" && p.View().State == client.FatalError
}

// IsProducing reports whether a simulated producer has a rate of records for a topic.
func (w *World) IsProducing(topic string) bool {
	return lists.Any(len(w.producers), func(i int) bool { return w.producers[i].gen.Topic == topic && w.producers[i].gen.Rate > 0 })
}

// ProducerCounts returns the results of Sent and Failed for the named producer, or zeros if it does not exist.
func (w *World) ProducerCounts(name string) (sent, failed int64) {
	if p := w.Producer(name); p != nil {
		return p.sent, p.failed
	}
	return 0, 0
}

const consoleName = "console"

// ConsoleConfig returns the default settings of the console's producer.
func ConsoleConfig() client.ProducerConfig {
	cfg := client.DefaultProducerConfig()
	cfg.ClientID = consoleName
	return cfg
}

// Send writes one record with the console's producer. A nil key or value is null. If p is -1, the partitioner
// chooses the partition. The parameter at is the timestamp, or -1 for the client's clock.
func (w *World) Send(topic string, p protocol.Partition, key, value []byte, at int64) error {
	if w.console == nil || w.consoleStale || !w.consoleSends { // a new producer has fresh metadata
		if _, err := w.StartConsole(ConsoleConfig()); err != nil {
			return err
		}
		w.consoleSends = true
	}
	return w.console.Send(topic, p, key, value, at)
}

// maxConsoleProducers limits the processes of the console's producer that still have records to send.
const maxConsoleProducers = 256

// StartConsole starts a new process of the console's producer, and lets the previous one end. Each process chooses
// its own sticky partition, as each kafka-console-producer does.
func (w *World) StartConsole(cfg client.ProducerConfig) (*Producer, error) {
	if w.consoles >= maxConsoleProducers {
		return nil, texts.Refusal(texts.Say("Too many producers are still sending their records. Let some time pass, then try again."))
	}
	if w.console != nil {
		w.console.retire()
	}
	w.console, w.consoleSends, w.consoleStale = w.newProducer(cfg, nil, true), false, false
	w.console.byHand = true
	w.consoles++
	return w.console, nil
}

// ByHand reports whether p sends the records that a user types.
func (p *Producer) ByHand() bool { return p.byHand || p.typed }
