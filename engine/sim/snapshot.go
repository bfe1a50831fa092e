package sim

import (
	"partita/engine/base/lists"
	"partita/engine/base/size"
	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/ledger"
)

// Snapshot is the complete state of a world at one instant: the cluster, the clients, packets in flight, scheduled
// actions and all counts. It is immutable and can be restored any number of times. It shares the bytes of the logs
// with the world.
type Snapshot struct {
	world World
	log   *cluster.Snapshot
}

// Capture returns a snapshot of the world. Do not call it from a callback, while the world is in a step.
func (w *World) Capture() *Snapshot {
	s := &Snapshot{log: w.engine.Snapshot()}
	w.copyTo(&s.world)
	return s
}

// Restore resets the world to a snapshot, and keeps all current callbacks. All *Consumer and *Producer pointers become
// stale: look them up again by name.
func (w *World) Restore(s *Snapshot) {
	old := *w
	s.world.copyTo(w)
	w.Hooks, w.Recorder, w.engine = old.Hooks, old.Recorder, old.engine
	w.Ledger.OnViolation, w.Terminals.OnPrint = old.Ledger.OnViolation, old.Terminals.OnPrint
	w.History.OnNote, w.History.Step, w.Goals.Missing = old.History.OnNote, old.History.Step, old.Goals.Missing
	w.engine.Restore(s.log)
	w.attachParts()
}

// copier copies each object of a world once, so that the copies point to each other as the originals do.
type copier struct {
	to        *World
	links     []*link // indexed by session minus protocol.SimulatedSessions
	consumers map[*Consumer]*Consumer
	producers map[*Producer]*Producer
	networks  map[*network]*network
}

// copyTo makes c a deep copy of w, without the engine. When you add a reference field, list it in worldFields;
// otherwise TestSnapshotCopiesEveryField fails.
func (w *World) copyTo(c *World) {
	*c = *w
	c.Hooks, c.called, c.applying, c.Recorder, c.engine, c.spare = Hooks{}, nil, nil, nil, nil, nil
	c.StartTimes.throttles, c.Unfired = append(w.StartTimes.throttles[:0:0], w.StartTimes.throttles...), append(w.Unfired[:0:0], w.Unfired...)
	c.brokers, c.Goals.Missing, c.frozenClients = nil, nil, append(w.frozenClients[:0:0], w.frozenClients...)
	c.History.Unshare()
	c.Terminals.unshare()
	k := copier{to: c, links: make([]*link, len(w.links)),
		consumers: map[*Consumer]*Consumer{}, producers: map[*Producer]*Producer{}, networks: map[*network]*network{}}
	c.underway = lists.CopyEach(w.underway, func(*packet) *packet { return &packet{} }) // filled later, because links point to packets
	c.links, c.consumers, c.producers = lists.CopyEach(w.links, k.link), lists.CopyEach(w.consumers, k.consumer), lists.CopyEach(w.producers, k.producer)
	c.closing = lists.CopyEach(w.closing, k.link)
	c.kafkaClients = append(w.kafkaClients[:0:0], w.kafkaClients...)
	for i := range c.kafkaClients {
		c.kafkaClients[i].network = k.network(w.kafkaClients[i].network)
	}
	c.console = k.producer(w.console)
	for i, p := range w.underway {
		k.packet(p, c.underway[i])
	}
	c.eventQueue.heap = append(w.eventQueue.heap[:0:0], w.eventQueue.heap...)
	for i := range c.eventQueue.heap {
		d := &c.eventQueue.heap[i]
		d.link, d.packet = k.link(d.link), k.packetOf(d.packet)
	}
	c.Ledger.Unshare(func(o *ledger.Consumer) *ledger.Consumer { return k.consumer(o.Process.(*Consumer)).record })
	c.attachParts()
}

// link copies a link and its client. A closed link's copy gets no client state machine, because it receives nothing.
func (k *copier) link(l *link) *link {
	if l == nil {
		return nil
	}
	i := l.session - protocol.SimulatedSessions
	if k.links[i] != nil {
		return k.links[i]
	}
	c := *l
	k.links[i] = &c
	c.world, c.machine, c.network = k.to, nil, k.network(l.network)
	c.consumer, c.producer = k.consumer(l.consumer), k.producer(l.producer)
	if l.open && c.consumer != nil {
		c.machine = c.consumer.machine
	} else if l.open {
		c.machine = c.producer.machine
	}
	c.wakes, c.waiting = append(l.wakes[:0:0], l.wakes...), lists.CopyEach(l.waiting, k.packetOf)
	c.serving, c.unread = append(l.serving[:0:0], l.serving...), lists.CopyEach(l.unread, k.packetOf)
	return &c
}

func (k *copier) consumer(o *Consumer) *Consumer {
	if o == nil || k.consumers[o] != nil {
		return k.consumers[o]
	}
	c := *o
	k.consumers[o] = &c
	c.world, c.machine, c.view.Partitions = k.to, o.machine.Clone(), nil
	c.record = o.record.Clone(&c.cfg, &c)
	c.link, c.network = k.link(o.link), k.network(o.network)
	return &c
}

func (k *copier) producer(o *Producer) *Producer {
	if o == nil || k.producers[o] != nil {
		return k.producers[o]
	}
	c := *o
	k.producers[o] = &c
	c.world, c.machine, c.key, c.value, c.sender = k.to, o.machine.Clone(), nil, counting{}, o.sender.Clone()
	c.link, c.network = k.link(o.link), k.network(o.network)
	return &c
}

// packetOf returns the copy of a packet. Every packet is in World.underway, even one that is buffered for a frozen
// client.
func (k *copier) packetOf(p *packet) *packet {
	if p == nil {
		return nil
	}
	return k.to.underway[p.index]
}

// packet copies a packet in flight. Requests and responses are shared, because they never change after they are
// sent. A record batch is copied, because its buffer is reused.
func (k *copier) packet(p, c *packet) {
	*c = *p
	c.link, c.produce.Batch = k.link(p.link), nil
	if p.cmd == &p.produce {
		c.produce.Batch = append(p.produce.Batch[:0:0], p.produce.Batch...)
		c.cmd = &c.produce
	}
}

func (k *copier) network(o *network) *network {
	if k.networks[o] == nil {
		c := *o
		c.routes, c.chosen, k.networks[o] = append(o.routes[:0:0], o.routes...), append(o.chosen[:0:0], o.chosen...), &c
	}
	return k.networks[o]
}

// Bytes returns the approximate memory of a snapshot without its Blocks.
func (s *Snapshot) Bytes() int64 {
	return size.World + s.log.Size() + s.world.unsharedBytes() + s.world.Ledger.CopyBytes()
}

// Blocks calls visit for each array that the snapshot can share with a world or with another snapshot.
func (s *Snapshot) Blocks(visit func(id any, bytes int64)) {
	s.log.Blocks(visit)
	s.world.History.Blocks(visit)
	s.world.Ledger.Blocks(visit)
}
