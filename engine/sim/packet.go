package sim

import (
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/ledger"
)

// packet is one request or one response in flight. Packets are reused, together with their batch buffer.
type packet struct {
	requestID
	link    *link
	route   int32            // the route to the broker, as an index into link.network.routes
	broker  int32            // the broker that the client addressed; 0 means any
	cmd     protocol.Command // the request; nil for a response
	reply   protocol.Reply
	produce protocol.Produce // storage for cmd if it is a Produce request
	out     ledger.Outgoing  // identifies the batch in a Produce request
	sent    protocol.Time
	arrives protocol.Time
	index   int32 // position in World.underway

	isUnread bool // the request has arrived, and waits in link.unread
}

func (l *link) newPacket() *packet {
	w := l.world
	if len(w.spare) == 0 {
		w.spare = append(w.spare, &packet{})
	}
	p := w.spare[len(w.spare)-1]
	p.link, p.sent, p.index = l, w.now, int32(len(w.underway))
	w.spare, w.underway = w.spare[:len(w.spare)-1], append(w.underway, p)
	return p
}

func (p *packet) free() {
	w := p.link.world
	last := len(w.underway) - 1
	moved := w.underway[last]
	w.underway[p.index] = moved
	moved.index = p.index
	w.underway[last] = nil
	w.underway = w.underway[:last]
	p.link, p.cmd, p.reply, p.out = nil, nil, protocol.Reply{}, ledger.Outgoing{}
	w.spare = append(w.spare, p)
}

// dispatch applies the network's faults to a packet, and schedules its arrival unless it is dropped.
func (p *packet) dispatch(direction int) {
	w, c := p.link.world, p.link.network
	y := &c.routes[p.route]
	f := &y.faults[direction]
	k := RequestFault{}
	if !y.cut[direction] {
		k = p.applyRequestFault(direction)
	}
	if y.cut[direction] || k.Times > 0 && k.DelayMs == 0 || c.happens(f.Drop) {
		p.arrives = 0
		w.Ledger.NoteArrival(&p.out, 0)
		p.free()
		return
	}
	p.arrives = w.now.Plus(c.latency).Plus(protocol.Time(k.DelayMs))
	if f.JitterMs > 0 {
		p.arrives = p.arrives.Plus(protocol.Time(c.randomBelow(f.JitterMs + 1)))
	}
	if c.happens(f.Delay) {
		p.arrives = p.arrives.Plus(protocol.Time(f.DelayMs))
	}
	if c.happens(f.Reorder) {
		p.arrives = p.arrives.Plus(protocol.Time(c.randomBelow(int64(2*c.latency) + 10)).Plus(1))
	} else {
		y.last[direction] = max(y.last[direction], p.arrives)
		p.arrives = y.last[direction]
	}
	kind := dueRequest
	if direction == In {
		kind = dueReply
	}
	w.eventQueue.add(due{at: p.arrives, kind: kind, link: p.link, packet: p})
	if c.happens(f.Duplicate) {
		q := p.link.newPacket()
		q.route, q.broker, q.requestID, q.reply, q.arrives = p.route, p.broker, p.requestID, p.reply, p.arrives.Plus(1)
		if p.cmd != nil {
			q.storeCommand(p.cmd)
			q.out = p.out
		}
		w.eventQueue.add(due{at: q.arrives, kind: kind, link: q.link, packet: q})
	}
}

// storeCommand stores a request in the packet. It copies Produce and Metadata requests, because a producer reuses
// them after it has sent them. A consumer allocates each request, so other types need no copy.
func (p *packet) storeCommand(cmd protocol.Command) {
	p.cmd = cmd
	switch c := cmd.(type) {
	case *protocol.Produce:
		bytes := append(p.produce.Batch[:0], c.Batch...)
		p.produce = *c
		p.produce.Batch = bytes
		p.cmd = &p.produce
	case *protocol.Metadata:
		p.cmd = &protocol.Metadata{All: c.All, Names: append([]string(nil), c.Names...), Create: c.Create}
	}
}

// deliver passes a response to a client, or buffers it if the client is frozen.
func (p *packet) deliver() {
	w, l := p.link.world, p.link
	if l.frozen && l.open {
		l.waiting = append(l.waiting, p)
		return
	}
	if l.open {
		if _, asked := p.reply.Body.(*protocol.MetadataReply); asked && l.producer != nil {
			w.work += l.producer.machine.AwaitingMetadata() // the producer now chooses a partition for each of these records
		}
		l.machine.Reply(w.now, &p.reply)
		if _, fetched := p.reply.Body.(*protocol.FetchReply); !fetched && p.reply.Body != nil {
			w.stirred = true // not for fetch responses: the consumer's own events set this flag for them
		}
	}
	p.free()
	l.drain()
}

// Flight describes records in transit: a batch sent to a broker, or one partition's records in a fetch response.
type Flight struct {
	Producer  *Producer // nil for a fetch; the console's producer is named "console"
	Consumer  *Consumer // nil for a Produce request
	Topic     protocol.TopicID
	Partition protocol.Partition
	Records   int
	Offset    protocol.Offset // offset of the first record; -1 if not assigned yet
	Key       []byte          // key of the first record, valid only during visit; nil is a null key
	Value     []byte          // value of the first record, like Key
	Broker    int32           // the destination or source broker
	Sent      protocol.Time
	Arrives   protocol.Time
	IsReply   bool          // see ProduceReplies
	Code      protocol.Code // the error of a reply
}

// Flights calls visit for each set of records that is in transit now, in no particular order. f is valid only
// during the call.
func (w *World) Flights(visit func(f *Flight)) {
	f := Flight{}
	for _, p := range w.underway {
		if !p.link.open || p.isUnread || p.link.frozen && p.cmd == nil {
			continue
		}
		f.Producer, f.Consumer, f.Sent, f.Arrives = p.link.producer, p.link.consumer, p.sent, p.arrives
		f.Broker = p.link.network.routes[p.route].broker
		if c, ok := p.cmd.(*protocol.Produce); ok {
			f.Topic, f.Partition, f.Offset = c.Topic, c.Partition, -1
			if f.readBatches(c.Batch) {
				f.Offset = -1
				visit(&f)
			}
			continue
		}
		body, ok := p.reply.Body.(*protocol.FetchReply)
		if !ok || f.Consumer == nil {
			continue
		}
		for i := range body.Parts {
			part := &body.Parts[i]
			f.Topic, f.Partition = part.Topic, part.Partition
			if f.readBatches(part.Records) {
				visit(&f)
			}
		}
	}
}

// ProduceReplies is like Flights, for the replies to Produce requests.
func (w *World) ProduceReplies(visit func(f *Flight)) {
	for _, p := range w.underway {
		if p.cmd != nil || p.link.producer == nil || !p.link.open || p.link.frozen {
			continue
		}
		if topic, partition, records := p.link.producer.machine.BatchOf(p.reply.Token); records > 0 {
			visit(&Flight{Producer: p.link.producer, Topic: topic, Partition: partition, Records: int(records), Offset: p.reply.Offset,
				Broker: p.link.network.routes[p.route].broker, Sent: p.sent, Arrives: p.arrives, IsReply: true, Code: p.reply.Code})
		}
	}
}

// readBatches fills f with the number of records (at most 65,535) and with the offset and key of the first record.
// It reports whether bytes contains any record.
func (f *Flight) readBatches(bytes []byte) bool {
	f.Records, f.Key, f.Value = 0, nil, nil
	var r batch.Record
	if it := batch.Records(bytes); it.Next(&r) {
		f.Key, f.Value = r.Key, r.Value
	}
	for len(bytes) > 0 && f.Records < 1<<16-1 {
		h, err := batch.Parse(bytes)
		if err != nil {
			break
		}
		if f.Records == 0 {
			f.Offset = protocol.Offset(h.BaseOffset)
		}
		f.Records += int(h.Count)
		bytes = bytes[h.Size():]
	}
	f.Records = min(f.Records, 1<<16-1)
	return f.Records > 0
}
