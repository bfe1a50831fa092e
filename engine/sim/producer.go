package sim

import (
	"math/rand/v2"
	"slices"

	"partita/engine/batch"
	"partita/engine/client"
	"partita/engine/lists"
	"partita/engine/protocol"
)

// MaxRate bounds a producer: thousandths of a record a second.
const MaxRate = 100_000_000

// Generator says what records a producer makes.
type Generator struct {
	Topic  string
	Rate   int64    // thousandths of a record a second; 0 makes none
	Keys   []string // each record takes one of these by chance (seeded); empty: null keys
	Stem   string   // not empty: it begins keys for each partition, however many there are, and they take turns
	PerTxn int64    // a transactional producer makes transactions of so many records; 0: somebody else does
	Value  string   // "{n}" in it counts the producer's records from 1
}

// Producer is one simulated producer.
type Producer struct {
	Name     string // its client id
	Settings string // as people gave them, for people

	gen     Generator
	paused  bool
	state   State
	retired bool  // goes as soon as nothing is under way
	made    int64 // records generated
	inTxn   int64 // of them in the transaction at hand
	sent    int64
	failed  int64
	machine *client.Producer
	sender
	link    *link
	network *network
	chance  rand.PCG
	// Each change of pace starts a new count of records.
	began protocol.Time
	count int64
	next  protocol.Time // on the agenda; -1 none
	key   []byte
	value counting
}

// Generator is what the producer makes.
func (p *Producer) Generator() Generator { return p.gen }

// Config is its settings, to look at.
func (p *Producer) Config() *client.ProducerConfig { return p.machine.Config() }

// Paused reports whether it makes nothing for now.
func (p *Producer) Paused() bool { return p.paused }

// Sent and Failed count the records acknowledged and given up.
func (p *Producer) Sent() int64 { return p.sent }

// Failed counts the records given up.
func (p *Producer) Failed() int64 { return p.failed }

// Busy reports whether it goes on making records.
func (p *Producer) Busy() bool { return !p.paused && p.gen.Rate > 0 && p.state == Running }

// Producers gives the simulated producers in the order of creation, without the console.
func (w *World) Producers() []*Producer { return w.producers }

// Producer finds one by name, nil when there is none.
func (w *World) Producer(name string) *Producer {
	for _, p := range w.producers {
		if p.Name == name {
			return p
		}
	}
	return nil
}

// AddProducer starts a producer. cfg.ClientID is its name.
func (w *World) AddProducer(cfg client.ProducerConfig, gen Generator, settings string) (*Producer, error) {
	if w.Producer(cfg.ClientID) != nil {
		return nil, Refusal(Say("there is already a producer called {0}", cfg.ClientID))
	}
	if len(w.producers) >= MaxProducers {
		return nil, Refusal(Say("there can be at most 50 producers: remove some first"))
	}
	p := w.newProducer(cfg)
	p.Settings, p.gen, p.value = settings, gen, counting{}
	w.producers = append(w.producers, p)
	if cfg.TransactionalID != "" {
		_ = w.DoProducer(p, (*client.Producer).InitTransactions) // the first call of all cannot be wrong
	}
	w.pace(p)
	return p, nil
}

func (w *World) newProducer(cfg client.ProducerConfig) *Producer {
	w.made++
	p := &Producer{Name: cfg.ClientID, next: -1}
	p.sender = w.newSender()
	p.chance.Seed(w.cfg.Seed, w.made)
	p.machine = client.NewProducer(cfg, w.cfg.Seed^w.made*0x9e3779b97f4a7c15)
	p.network = w.newNetwork()
	p.link = w.newLink(p.machine, p.network)
	p.link.producer = p
	if cfg.ClientID == consoleName {
		p.network.user = Admin
	}
	w.authenticate(p.link)
	return p
}

// SetGenerator changes what a producer makes, from now on.
func (w *World) SetGenerator(p *Producer, gen Generator, settings string) {
	p.gen, p.Settings, p.value = gen, settings, counting{}
	w.pace(p)
}

// ReconfigureProducer gives a producer other settings: a new process with them takes its
// place. What the old one has sent still arrives.
func (w *World) ReconfigureProducer(p *Producer, cfg client.ProducerConfig, gen Generator, settings string) error {
	i := slices.Index(w.producers, p)
	w.RemoveProducer(p)
	q, err := w.AddProducer(cfg, gen, settings)
	if err == nil {
		q.sent, q.failed, q.made = p.sent, p.failed, p.made
		w.producers = lists.InsertAt(w.producers[:len(w.producers)-1], i, q)
	}
	return err
}

// SetPaused stops a producer from making records, or lets it go on.
func (w *World) SetPaused(p *Producer, paused bool) {
	p.paused = paused
	w.pace(p)
}

// RemoveProducer takes a producer out of the picture. What it has sent still arrives.
func (w *World) RemoveProducer(p *Producer) {
	p.paused = true
	w.pace(p)
	w.retire(p)
	w.producers = lists.RemoveFunc(w.producers, func(o *Producer) bool { return o == p })
}

// Send writes one record from the console, with nil for a null key or value and -1
// for the partitioner's choice; at is its timestamp, and the client's clock says it for -1.
// When topics have changed it is a new console, which knows of that.
func (w *World) Send(topic string, p protocol.Partition, key, value []byte, at int64) error {
	if w.console != nil && w.consoleStale {
		w.retire(w.console)
		w.console = nil
	}
	if w.console == nil {
		w.console, w.consoleStale = w.newProducer(consoleConfig()), false
	}
	return w.SendBy(w.console, topic, p, key, value, at)
}

// ByHand tells whether a producer is the console's, behind which a person sits.
func (w *World) ByHand(p *Producer) bool { return p.Name == consoleName && p == w.console }

// SendBy writes one record with a producer, as Send does with the console's.
func (w *World) SendBy(p *Producer, topic string, part protocol.Partition, key, value []byte, at int64) error {
	if at < 0 {
		at = int64(p.machine.Wall(w.now))
	}
	err := p.machine.SendEntry(w.now, topic, int32(part), &batch.Entry{Timestamp: at, Key: key, Value: value})
	w.settleUp(p.link)
	return err
}

// View is what its client says of a producer.
func (p *Producer) View() client.ProducerView { return p.machine.View() }

// State is what the process is doing.
func (p *Producer) State() State { return p.state }

// DoProducer calls a producer's machine, as its application would.
func (w *World) DoProducer(p *Producer, call func(m *client.Producer, now protocol.Time) error) error {
	err := call(p.machine, w.now)
	w.settleUp(p.link)
	return err
}

// CrashProducer ends a producer's process: what it has not sent is gone, and an open
// transaction stays open until its timeout or until a producer of the same
// transactional.id comes.
func (w *World) CrashProducer(p *Producer) {
	w.say(Happening{What: Crash}, "!$W crashes: what it had not sent is gone.", &words{who: p.Name})
	w.freezeProducer(p, Crashed)
	if p.link.open {
		w.closeLink(p.link)
	}
	w.producers = lists.RemoveFunc(w.producers, func(o *Producer) bool { return o == p })
}

// FreezeProducer stops a producer from running; ThawProducer lets it go on, as if
// nothing had happened: a zombie, if another took its place.
func (w *World) FreezeProducer(p *Producer) {
	w.say(Happening{What: Freeze}, "~$W freezes: it sends nothing.", &words{who: p.Name})
	w.freezeProducer(p, Frozen)
}

func (w *World) freezeProducer(p *Producer, state State) {
	p.state, p.link.frozen = state, true
	w.pace(p)
}

// ThawProducer lets a frozen producer run again.
func (w *World) ThawProducer(p *Producer) {
	w.say(Happening{What: Thaw}, ".$W runs again.", &words{who: p.Name})
	p.state = Running
	w.thaw(p.link)
	w.pace(p)
}

// retire lets a producer go as soon as it has sent what it has.
func (w *World) retire(p *Producer) {
	p.retired = true
	w.settleUp(p.link)
}

// pace starts the count of a producer's records anew.
func (w *World) pace(p *Producer) {
	p.began, p.count, p.next = w.now, 0, -1
	w.stirred = true
	w.planNext(p)
}

func (w *World) planNext(p *Producer) {
	if p.Busy() {
		p.next = p.dueAt(p.count + 1)
		w.agenda.add(due{at: p.next, kind: dueGenerate, link: p.link})
	}
}

// dueAt is when the n-th record of the count is due, rounded up to the millisecond.
func (p *Producer) dueAt(n int64) protocol.Time {
	return p.began.Plus(protocol.Time((n*1_000_000 + p.gen.Rate - 1) / p.gen.Rate))
}

// dueBy is how many records of the count are due at a time, the last n for which dueAt
// is not later.
func (p *Producer) dueBy(now protocol.Time) int64 {
	return int64(now-p.began) * p.gen.Rate / 1_000_000
}

// generate makes the records that are due, however many fall into one millisecond.
func (w *World) generate(p *Producer, at protocol.Time) {
	if p.next != at {
		return // planned before the pace changed
	}
	if p.next = -1; w.full {
		return // until SetFull
	}
	due := p.dueBy(w.now)
	if w.cfg.Buffer > 0 && p.machine.Size() > w.cfg.Buffer {
		p.count = due // send() waits for memory, and the time is gone
	}
	for transactional := p.Config().TransactionalID != ""; p.count < due; p.count++ {
		if !transactional || p.inTransaction(w.now) {
			w.makeRecord(p)
			w.work++
		}
	}
	w.settleUp(p.link)
	w.planNext(p)
}

func (w *World) makeRecord(p *Producer) {
	now := w.now
	p.made++
	if !p.value.up(p.made) {
		p.value.write(p.gen.Value, p.made)
	}
	e := batch.Entry{Timestamp: int64(p.machine.Wall(now)), Value: p.value.bytes}
	if p.gen.Stem != "" {
		p.key = append(p.key[:0], w.keyInTurn(&p.gen, p.made)...)
		e.Key = p.key
	} else if n := len(p.gen.Keys); n > 0 {
		p.key = append(p.key[:0], p.gen.Keys[p.chance.Uint64()%uint64(n)]...)
		e.Key = p.key
	}
	if p.machine.SendEntry(now, p.gen.Topic, -1, &e) != nil {
		p.failed++
	}
	if p.inTxn++; p.gen.PerTxn > 0 && p.inTxn >= p.gen.PerTxn {
		_ = p.machine.Commit(now) // or it is in an error, and the next record sees to that
	}
}

// inTransaction sees to it that a producer which makes its own transactions is in one,
// once it may; after an error it aborts first.
func (p *Producer) inTransaction(now protocol.Time) bool {
	switch state := p.machine.View().State; {
	case state == client.InTransaction:
		return true
	case p.gen.PerTxn == 0:
	case state == client.AbortableError:
		_ = p.machine.Abort(now)
	case state == client.Ready:
		p.inTxn = 0
		return p.machine.Begin(now) == nil
	}
	return false
}

func (w *World) noteSent(p *Producer, f *client.Fact) {
	switch f.Kind {
	case client.FactSent:
		p.sent += int64(f.End - f.Offset)
		if f.Offset >= 0 {
			w.noteAcked(&p.sender, f)
		}
	case client.FactSendFailed:
		p.failed += int64(f.End)
		w.noteGivenUp(&p.sender, f)
		h := Happening{What: SendError, Event: protocol.Event{At: w.now, Code: f.Code, Topic: f.ID, Partition: f.Partition, Aux: int64(f.End)}}
		w.say(h, sendFailedSentence, &words{who: p.Name, n: int64(f.End), code: f.Code})
	case client.FactTxnError:
		w.say(Happening{What: SendError}, txnErrorSentence, &words{who: p.Name, code: f.Code})
	case client.FactFatal:
		id := p.Config().TransactionalID
		w.say(Happening{What: SendError}, w.endSentence(id), &words{who: p.Name, code: f.Code, text: id})
	}
	if w.OnSent != nil {
		w.OnSent(p, f)
	}
}

const consoleName = "console"

// consoleConfig is the producer behind Send.
func consoleConfig() client.ProducerConfig {
	cfg := client.DefaultProducerConfig()
	cfg.ClientID = consoleName
	return cfg
}
