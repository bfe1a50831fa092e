package sim

import (
	"strings"

	"partita/engine/client"
	"partita/engine/cluster"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// noteProduce records that a producer sends a batch, for the first time or as a retry.
func (w *World) noteProduce(p *sender, c *protocol.Produce) outgoing {
	o := outgoing{topic: c.Topic, part: c.Partition, acks: int8(c.Acks)}
	h, err := batch.Parse(c.Batch)
	if err != nil {
		return o
	}
	o.crc, o.count, o.pid, o.epoch, o.seq = h.CRC, h.Count, h.ProducerID, h.ProducerEpoch, h.BaseSequence
	for i := range p.out {
		if q := &p.out[i]; q.part == o.part && q.crc == o.crc {
			q.topic = o.topic // the topic may have been recreated with a new id
			return *q
		}
	}
	p.serials++
	o.serial = serial{p.number, p.serials}
	for i := range p.out { // the parts of a split batch keep its serial number
		if q := &p.out[i]; o.pid >= 0 && q.pid == o.pid && q.epoch == o.epoch && q.part == o.part && q.count > o.count &&
			o.seq >= q.seq && o.seq < q.seq+q.count {
			o.n = q.n
		}
	}
	w.delivery.totals.Sent += int64(o.count)
	if c.Acks == 0 {
		w.delivery.totals.Acked += int64(o.count)
		for len(p.out) > maxOutgoing { // acks=0 has no response, so drop the oldest entries
			p.out = append(p.out[:0], p.out[1:]...)
		}
	}
	p.out = append(p.out, o)
	return o
}

// noteAppended tracks a batch that was appended to a log, and detects duplicates and reordering.
func (w *World) noteAppended(ev *protocol.Event) {
	if strings.HasPrefix(w.engine.TopicName(ev.Topic), "__") {
		return // internal topics are not tracked
	}
	h, _ := batch.Parse(ev.Bytes)
	k := w.delivery.at(ev.Topic, ev.Partition)
	if ev.Epoch >= k.epoch {
		k.epoch = ev.Epoch
		w.truncateDelivery(ev.Topic, ev.Partition, ev.Offset)
	}
	if h.IsControl() {
		return
	}
	w.delivery.totals.Appended += int64(h.Count)
	w.notePlacement(ev, &h)
	if ev.Session >= WireBase && h.ProducerID < 0 {
		w.outside.uncertain.Unnumbered += int64(h.Count)
	}
	n := trackedBatch{base: ev.Offset, end: ev.End, pid: h.ProducerID, crc: h.CRC, acks: 1, acked: true}
	if h.IsTransactional() {
		n.txn = txnOpen
	}
	if o := w.findOutgoing(ev, &h); o != nil {
		n.serial, n.crc, n.acks = o.serial, o.crc, o.acks
		n.acked = n.acks == 0
	}
	if ev.Epoch < k.epoch { // written by a leader that has already been replaced
		k.doomed = append(k.doomed, n)
		return
	}
	if k.advanceSerial(n.serial) || n.producer == 0 {
		w.trackBatch(k, n)
		return
	}
	for i := k.held.n - 1; i >= 0; i-- {
		if o := k.held.at(i); o.producer == n.producer && o.n == n.n && o.crc == n.crc {
			n.again = true
			w.trackBatch(k, n)
			w.delivery.totals.Duplicated += int64(n.end - n.base)
			w.reportViolation(&Violation{Verdict: Duplicated, Client: w.producerName(n.producer), Topic: ev.Topic, Partition: ev.Partition,
				Offset: n.base, Records: int64(n.end - n.base), Setting: "enable.idempotence=false"})
			return
		}
	}
	if late := w.countLateRecords(ev, k, &n); late > 0 {
		n.late = true
		w.delivery.totals.Disordered += late
		w.reportViolation(&Violation{Verdict: Disordered, Client: w.producerName(n.producer), Topic: ev.Topic, Partition: ev.Partition,
			Offset: n.base, Records: late, Setting: "enable.idempotence=false with max.in.flight.requests.per.connection>1"})
	}
	w.trackBatch(k, n)
}

// advanceSerial reports whether a batch is newer than all other batches of its producer. If so, it stores the
// batch's serial number as the newest.
func (k *partitionDelivery) advanceSerial(s serial) bool {
	if s.producer == 0 {
		return true
	}
	for i := range k.newest {
		if o := &k.newest[i]; o.producer == s.producer {
			if s.n <= o.n {
				return false
			}
			o.n = s.n
			return true
		}
	}
	k.newest = append(k.newest, s)
	return true
}

func (w *World) trackBatch(k *partitionDelivery, n trackedBatch) {
	if w.delivery.held >= maxTrackedBatches && k.held.n > 0 {
		gone := 1 + k.held.n/4 // drop the oldest quarter of the partition's batches
		k.held.dropOldest(gone)
		w.delivery.held -= gone
	}
	k.held.insert(k.held.n, n)
	w.delivery.held++
}

// countLateRecords counts the records of a batch that were appended after a later record of the same key.
func (w *World) countLateRecords(ev *protocol.Event, k *partitionDelivery, n *trackedBatch) (count int64) {
	later := map[string]bool{}
	var r batch.Record
	for i := range k.held.n {
		if o := k.held.at(i); o.producer == n.producer && o.n > n.n {
			bytes := w.engine.Peek(ev.Topic, ev.Partition, o.base, 1)
			for it := batch.Records(bytes); it.Next(&r); {
				if r.Key != nil {
					later[string(r.Key)] = true
				}
			}
		}
	}
	for it := batch.Records(ev.Bytes); it.Next(&r); {
		if r.Key != nil && later[string(r.Key)] {
			count++
		}
	}
	return count
}

// findOutgoing takes a newly appended batch and returns the sender's entry for it. It returns nil if no simulated
// client sent the batch.
func (w *World) findOutgoing(ev *protocol.Event, h *batch.Header) *outgoing {
	// The batch may not belong to the current request: a broker can first handle a delayed request of the same
	// client.
	if p := w.applying; p != nil && p.out.producer > 0 && p.link.session == ev.Session &&
		p.out.topic == ev.Topic && p.out.part == ev.Partition && p.out.matches(h) {
		p.arrived = true
		return &p.out
	}
	l := w.linkOf(ev.Session)
	if l == nil {
		return nil
	}
	p := l.sender()
	for i := range p.out {
		o := &p.out[i]
		if o.topic == ev.Topic && o.part == ev.Partition && o.matches(h) {
			return o
		}
	}
	return nil
}

// noteMarker marks the batches of a transaction in one partition as committed or aborted.
func (w *World) noteMarker(ev *protocol.Event, txn uint8) {
	k := w.delivery.at(ev.Topic, ev.Partition)
	for i := k.held.n - 1; i >= 0; i-- {
		if o := k.held.at(i); o.pid == ev.Aux {
			if o.txn != txnOpen {
				return
			}
			k.held.edit(i).txn = txn
		}
	}
}

// noteArrival counts a batch with acks=0 as lost if its request did not reach the log. With acks=0, no response
// would report that failure.
func (w *World) noteArrival(p *packet, came bool) {
	if c, ok := p.cmd.(*protocol.Produce); ok && c.Acks == 0 && !p.arrived && p.out.producer > 0 {
		if came && w.delaysRequests(p.link.network.ways[p.way].broker) {
			return // the broker handles the request later
		}
		w.delivery.totals.Lost += int64(p.out.count)
		w.reportViolation(&Violation{Verdict: Lost, Client: w.producerName(p.out.producer), Topic: c.Topic, Partition: c.Partition,
			Offset: -1, Records: int64(p.out.count), Setting: "acks=0"})
	}
}

// delaysRequests reports whether a broker delays new requests because it is paused or slow.
func (w *World) delaysRequests(broker int32) bool {
	w.brokers = w.engine.Brokers(w.brokers[:0])
	for _, b := range w.brokers {
		if b.ID == broker {
			return b.State == cluster.BrokerSuspended || b.SlowMs > 0
		}
	}
	return false
}

// noteAcked records that a producer has received the acknowledgement of a batch.
func (w *World) noteAcked(p *sender, f *client.Fact) {
	id, part, base, count := f.ID, f.Partition, f.Offset, int64(f.End-f.Offset)
	w.delivery.totals.Acked += count
	crc, k := uint32(0), w.delivery.at(id, part)
	for i := k.held.n - 1; i >= 0; i-- {
		if o := k.held.at(i); o.base == base && o.producer == p.number {
			crc = o.crc
			k.held.edit(i).acked = true
			break
		}
	}
	for i := range k.doomed {
		if o := k.doomed[i]; crc == 0 && o.base == base && o.producer == p.number {
			crc = o.crc
			k.doomed = append(k.doomed[:i], k.doomed[i+1:]...)
			if !w.restoreIfInLog(id, part, k, o) {
				w.delivery.totals.Lost += count
				w.reportViolation(&Violation{Verdict: Lost, Client: w.producerName(p.number), Topic: id, Partition: part,
					Offset: base, Records: count, Setting: w.settingBehindLoss(id, part, k, &o)})
			}
			break
		}
	}
	p.removeAnswered(f, crc, int32(count))
}

// noteGivenUp records that a producer has given up on a batch. The batch may never have been sent.
func (w *World) noteGivenUp(p *sender, f *client.Fact) {
	w.delivery.totals.Failed += int64(f.End)
	if f.CRC != 0 {
		p.removeAnswered(f, f.CRC, int32(f.End))
	}
}

// removeAnswered removes the batch with this CRC from the list of unanswered batches. A crc of 0 means that the
// CRC is no longer known. It then removes the first batch that has the given number of records.
func (p *sender) removeAnswered(f *client.Fact, crc uint32, count int32) {
	for i := range p.out {
		if o := &p.out[i]; o.topic == f.ID && o.part == f.Partition && (o.crc == crc || crc == 0 && o.count == count) {
			p.out = append(p.out[:i], p.out[i+1:]...)
			return
		}
	}
}

// restoreIfInLog handles a batch that a replaced leader wrote. If the partition's log still contains the batch, it
// resumes tracking the batch and returns true. This happens when the new leader copied the batch before it learned
// of its election.
func (w *World) restoreIfInLog(id protocol.TopicID, part protocol.Partition, k *partitionDelivery, o trackedBatch) bool {
	h, err := batch.Parse(w.engine.Peek(id, part, o.base, 1))
	same := h.CRC == o.crc || h.IsLogAppendTime() && h.ProducerID == o.pid && h.NextOffset() == int64(o.end) // LogAppendTime changes the CRC
	if err != nil || h.BaseOffset != int64(o.base) || !same {
		return false
	}
	i := k.held.n
	for i > 0 && k.held.at(i-1).base > o.base {
		i--
	}
	o.acked = true
	k.held.insert(i, o)
	w.delivery.held++
	return true
}

// truncateDelivery stops tracking the batches at or above the given offset, because the leader's log no longer has
// them. Acknowledged records among them count as lost.
func (w *World) truncateDelivery(id protocol.TopicID, part protocol.Partition, end protocol.Offset) {
	k := w.delivery.at(id, part)
	n := k.held.n
	for n > 0 && k.held.at(n-1).end > end {
		n--
	}
	if n == k.held.n { // the usual case: no batch is affected
		k.hw = min(k.hw, end)
		return
	}
	for _, l := range w.ledgers {
		if a := l.find(id, part); a != nil {
			a.truncate(end)
			l.history.Truncated(rebalance.Key{Topic: id, Partition: part}, end)
		}
	}
	k.fetched = k.fetched.within(0, end)
	w.outside.cutUnreported(id, part, end)
	b := Violation{} // adjacent lost batches are reported as one loss
	for i := n; i < k.held.n; i++ {
		o := k.held.at(i)
		if !o.acked || o.txn == txnAborted {
			continue
		}
		from := max(o.base, end)
		next := Violation{Verdict: Lost, Client: w.producerName(o.producer), Topic: id, Partition: part,
			Offset: from, Records: int64(o.end - from), Setting: w.settingBehindLoss(id, part, k, o)}
		w.delivery.totals.Lost += next.Records
		if b.Client == next.Client && b.Setting == next.Setting {
			b.Records += next.Records
			continue
		}
		if b.Verdict == Lost {
			w.reportViolation(&b)
		}
		b = next
	}
	if b.Verdict == Lost {
		w.reportViolation(&b)
	}
	w.delivery.held -= k.held.n - n
	k.held.truncate(n)
	k.hw = min(k.hw, end)
}

// noteLeader handles a leader change. If the old leader is down or fenced, the record tracking switches to the new
// leader's log at once. Otherwise it follows the old leader's log until the new leader writes.
func (w *World) noteLeader(ev *protocol.Event) {
	k := w.delivery.at(ev.Topic, ev.Partition)
	if ev.End < 0 {
		return
	}
	k.unclean = protocol.Election(ev.Aux) == protocol.ElectedUnclean
	w.brokers = w.engine.Brokers(w.brokers[:0])
	for i := range w.brokers {
		if b := &w.brokers[i]; b.ID == int32(ev.Offset) && b.State != cluster.BrokerDown && !b.Fenced {
			return
		}
	}
	k.epoch = ev.Epoch
	w.replicas = w.engine.Replicas(ev.Topic, ev.Partition, w.replicas[:0])
	for i := range w.replicas {
		if r := &w.replicas[i]; r.Broker == int32(ev.End) {
			w.truncateDelivery(ev.Topic, ev.Partition, r.LEO)
			return
		}
	}
}

// noteTruncated stops tracking the batches that a replica has truncated, unless the leader still has them.
func (w *World) noteTruncated(ev *protocol.Event) {
	end, led := ev.Offset, false
	w.replicas = w.engine.Replicas(ev.Topic, ev.Partition, w.replicas[:0])
	for i := range w.replicas {
		if r := &w.replicas[i]; r.Leader && r.Online {
			end, led = max(ev.Offset, r.LEO), true
		} else if (r.InSync || r.Awaited) && !led { // without a leader, one of these replicas will be elected
			end = max(end, r.LEO)
		}
	}
	w.truncateDelivery(ev.Topic, ev.Partition, end)
}

// settingBehindLoss returns the setting that allowed an acknowledged batch to be lost.
func (w *World) settingBehindLoss(id protocol.TopicID, part protocol.Partition, k *partitionDelivery, o *trackedBatch) string {
	w.replicas = w.engine.Replicas(id, part, w.replicas[:0])
	switch {
	case o.acks == 0:
		return "acks=0"
	case len(w.replicas) == 1:
		return "replication.factor=1"
	case k.unclean && o.base < k.hw:
		const setting = "unclean.leader.election.enable"
		for _, c := range w.engine.TopicConfigs(w.engine.TopicName(id)) {
			if c.Name == setting && c.Value != "true" {
				return "--election-type=unclean" // an operator requested the unclean election
			}
		}
		return setting + "=true"
	case o.acks == 1:
		return "acks=1"
	}
	return "min.insync.replicas=1"
}
