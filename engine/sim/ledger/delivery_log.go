package ledger

import (
	"strings"

	"partita/engine/client"
	"partita/engine/cluster"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// NoteProduce records that a producer sends a batch, for the first time or as a retry.
func (l *Ledger) NoteProduce(p *Sender, c *protocol.Produce) Outgoing {
	o := Outgoing{topic: c.Topic, part: c.Partition, acks: int8(c.Acks)}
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
	o.serial = serial{p.Number, p.serials}
	for i := range p.out { // the parts of a split batch keep its serial number
		if q := &p.out[i]; o.pid >= 0 && q.pid == o.pid && q.epoch == o.epoch && q.part == o.part && q.count > o.count &&
			o.seq >= q.seq && o.seq < q.seq+q.count {
			o.n = q.n
		}
	}
	l.delivery.totals.Sent += int64(o.count)
	if c.Acks == 0 {
		l.delivery.totals.Acked += int64(o.count)
		for len(p.out) > maxOutgoing { // acks=0 has no response, so drop the oldest entries
			p.out = append(p.out[:0], p.out[1:]...)
		}
	}
	p.out = append(p.out, o)
	return o
}

// NoteSent records that a batch was acknowledged, or that its producer has given up on it. It ignores other facts.
func (l *Ledger) NoteSent(p *Sender, f *client.Fact) {
	if f.Kind == client.FactSent && f.Offset >= 0 {
		l.noteAcked(p, f)
	} else if f.Kind == client.FactSendFailed {
		if l.delivery.totals.Failed += int64(f.End); f.CRC != 0 { // a batch that was never sent has no CRC
			p.removeAnswered(f, f.CRC, int32(f.End))
		}
	}
}

// NoteArrival records that a request has reached a broker, or was dropped if broker is 0. A batch with acks=0 counts as
// lost if it did not reach the log, because no response reports that failure.
func (l *Ledger) NoteArrival(o *Outgoing, broker int32) {
	if o.producer > 0 && o.acks == 0 && !o.arrived && !l.delaysRequests(broker) {
		l.delivery.totals.Lost += int64(o.count)
		l.reportViolation(&Violation{Verdict: Lost, Client: l.world.SenderName(o.producer), Topic: o.topic, Partition: o.part,
			Offset: -1, Records: int64(o.count), Setting: "acks=0"})
	}
}

// noteAppended tracks a batch that was appended to a log, and detects duplicates and reordering.
func (l *Ledger) noteAppended(ev *protocol.Event) {
	if strings.HasPrefix(l.engine.TopicName(ev.Topic), "__") {
		return // internal topics are not tracked
	}
	h, _ := batch.Parse(ev.Bytes)
	k := l.delivery.at(ev.Topic, ev.Partition)
	if ev.Epoch >= k.epoch {
		k.epoch = ev.Epoch
		l.truncateDelivery(ev.Topic, ev.Partition, l.divergence(ev, k))
	}
	if h.IsControl() {
		return
	}
	l.delivery.totals.Appended += int64(h.Count)
	l.notePlacement(ev, &h)
	if ev.Session >= protocol.WireSessions && h.ProducerID < 0 {
		l.outside.uncertain.Unnumbered += int64(h.Count)
	}
	n := trackedBatch{base: ev.Offset, end: ev.End, pid: h.ProducerID, crc: h.CRC, epoch: ev.Epoch, acks: 1, acked: true}
	if h.IsTransactional() {
		n.txn = txnOpen
	}
	if o := l.findOutgoing(ev, &h); o != nil {
		n.serial, n.crc, n.acks = o.serial, o.crc, o.acks
		n.acked = n.acks == 0
	}
	if ev.Epoch < k.epoch { // written by a leader that has already been replaced
		k.doomed = append(k.doomed, n)
		return
	}
	if k.advanceSerial(n.serial) || n.producer == 0 {
		l.trackBatch(k, n)
		return
	}
	for i := k.held.n - 1; i >= 0; i-- {
		if o := k.held.at(i); o.producer == n.producer && o.n == n.n && o.crc == n.crc {
			n.again = true
			l.trackBatch(k, n)
			l.delivery.totals.Duplicated += int64(n.end - n.base)
			setting := "enable.idempotence=false"
			if n.pid >= 0 && k.unclean { // A leader had lost the producer's sequence, so the producer began a new epoch.
				setting = l.uncleanSetting(ev.Topic)
			}
			l.reportViolation(&Violation{Verdict: Duplicated, Client: l.world.SenderName(n.producer), Topic: ev.Topic, Partition: ev.Partition,
				Offset: n.base, Records: int64(n.end - n.base), Setting: setting})
			return
		}
	}
	if late := l.countLateRecords(ev, k, &n); late > 0 {
		n.late = true
		l.delivery.totals.Disordered += late
		l.reportViolation(&Violation{Verdict: Disordered, Client: l.world.SenderName(n.producer), Topic: ev.Topic, Partition: ev.Partition,
			Offset: n.base, Records: late, Setting: "enable.idempotence=false with max.in.flight.requests.per.connection>1"})
	}
	l.trackBatch(k, n)
}

// divergence takes an append, and returns the offset up to which the leader's log has the tracked batches. That is
// usually the offset of the append. But a leader from an unclean election can have other batches below it, which it
// wrote in an earlier term. The leader epoch tells them apart, as in KIP-101.
func (l *Ledger) divergence(ev *protocol.Event, k *partitionDelivery) protocol.Offset {
	end := ev.Offset
	for i := k.held.n - 1; i >= 0 && k.held.at(i).epoch != ev.Epoch; i-- {
		if o := k.held.at(i); o.base < end {
			h, err := batch.Parse(l.engine.Peek(ev.Topic, ev.Partition, o.base, 1))
			if err != nil || h.BaseOffset > int64(o.base) || h.LeaderEpoch == o.epoch {
				break
			}
			end = o.base
		}
	}
	return end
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

func (l *Ledger) trackBatch(k *partitionDelivery, n trackedBatch) {
	if l.delivery.held >= maxTrackedBatches && k.held.n > 0 {
		gone := 1 + k.held.n/4 // drop the oldest quarter of the partition's batches
		k.held.dropOldest(gone)
		l.delivery.held -= gone
	}
	k.held.insert(k.held.n, n)
	l.delivery.held++
}

// countLateRecords counts the records of a batch that were appended after a later record of the same key.
func (l *Ledger) countLateRecords(ev *protocol.Event, k *partitionDelivery, n *trackedBatch) (count int64) {
	later := map[string]bool{}
	var r batch.Record
	for i := range k.held.n {
		// A late request of a crashed process has another producer id. Kafka promises no order between two ids.
		if o := k.held.at(i); o.producer == n.producer && o.pid == n.pid && o.n > n.n {
			bytes := l.engine.Peek(ev.Topic, ev.Partition, o.base, 1)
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
func (l *Ledger) findOutgoing(ev *protocol.Event, h *batch.Header) *Outgoing {
	// The batch may not belong to the current request: a broker can first handle a delayed request of the same
	// client.
	p, o := l.world.SenderOf(ev.Session)
	if o != nil && o.producer > 0 && o.topic == ev.Topic && o.part == ev.Partition && o.matches(h) {
		o.arrived = true
		return o
	}
	for i := 0; p != nil && i < len(p.out); i++ {
		if o := &p.out[i]; o.topic == ev.Topic && o.part == ev.Partition && o.matches(h) {
			return o
		}
	}
	return nil
}

// noteMarker marks the batches of a transaction in one partition as committed or aborted.
func (l *Ledger) noteMarker(ev *protocol.Event, txn uint8) {
	k := l.delivery.at(ev.Topic, ev.Partition)
	for i := k.held.n - 1; i >= 0; i-- {
		if o := k.held.at(i); o.pid == ev.Aux {
			if o.txn != txnOpen {
				return
			}
			k.held.edit(i).txn = txn
		}
	}
}

// delaysRequests reports whether a broker delays new requests because it is paused or slow.
func (l *Ledger) delaysRequests(broker int32) bool {
	l.brokers = l.engine.Brokers(l.brokers[:0])
	for _, b := range l.brokers {
		if b.ID == broker {
			return b.State == cluster.BrokerSuspended || b.SlowMs > 0
		}
	}
	return false
}

// noteAcked records that a producer has received the acknowledgement of a batch.
func (l *Ledger) noteAcked(p *Sender, f *client.Fact) {
	id, part, base, count := f.ID, f.Partition, f.Offset, int64(f.End-f.Offset)
	l.delivery.totals.Acked += count
	crc, k := uint32(0), l.delivery.at(id, part)
	for i := k.held.n - 1; i >= 0; i-- {
		if o := k.held.at(i); o.base == base && o.producer == p.Number {
			crc = o.crc
			k.held.edit(i).acked = true
			break
		}
	}
	for i := range k.doomed {
		if o := k.doomed[i]; crc == 0 && o.base == base && o.producer == p.Number {
			crc = o.crc
			k.doomed = append(k.doomed[:i], k.doomed[i+1:]...)
			if !l.restoreIfInLog(id, part, k, o) {
				l.delivery.totals.Lost += count
				l.reportViolation(&Violation{Verdict: Lost, Client: l.world.SenderName(p.Number), Topic: id, Partition: part,
					Offset: base, Records: count, Setting: l.settingBehindLoss(id, part, k, &o)})
			}
			break
		}
	}
	p.removeAnswered(f, crc, int32(count))
}

// removeAnswered removes the batch with this CRC from the list of unanswered batches. A crc of 0 means that the
// CRC is no longer known. It then removes the first batch that has the given number of records.
func (p *Sender) removeAnswered(f *client.Fact, crc uint32, count int32) {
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
func (l *Ledger) restoreIfInLog(id protocol.TopicID, part protocol.Partition, k *partitionDelivery, o trackedBatch) bool {
	h, err := batch.Parse(l.engine.Peek(id, part, o.base, 1))
	same := h.CRC == o.crc || h.IsLogAppendTime() && h.ProducerID == o.pid && h.NextOffset() == int64(o.end) // LogAppendTime changes the CRC
	if err != nil || h.BaseOffset != int64(o.base) || !same {
		return false
	}
	i := k.held.n
	for i > 0 && k.held.at(i-1).base > o.base {
		i--
	}
	o.acked, o.epoch = true, h.LeaderEpoch // The producer can have sent the batch to several leaders.
	k.held.insert(i, o)
	l.delivery.held++
	return true
}

// truncateDelivery stops tracking the batches at or above the given offset, because the leader's log no longer has
// them. Acknowledged records among them count as lost.
func (l *Ledger) truncateDelivery(id protocol.TopicID, part protocol.Partition, end protocol.Offset) {
	k := l.delivery.at(id, part)
	n := k.held.n
	for n > 0 && k.held.at(n-1).end > end {
		n--
	}
	if n == k.held.n { // the usual case: no batch is affected
		k.hw = min(k.hw, end)
		return
	}
	for _, g := range l.groups {
		if a := g.find(id, part); a != nil {
			a.truncate(end)
			g.history.Truncated(rebalance.Key{Topic: id, Partition: part}, end)
		}
	}
	k.fetched = k.fetched.within(0, end)
	l.outside.cutUnreported(id, part, end)
	b := Violation{} // adjacent lost batches are reported as one loss
	for i := n; i < k.held.n; i++ {
		o := k.held.at(i)
		if !o.acked || o.txn == txnAborted {
			continue
		}
		from := max(o.base, end)
		next := Violation{Verdict: Lost, Client: l.world.SenderName(o.producer), Topic: id, Partition: part,
			Offset: from, Records: int64(o.end - from), Setting: l.settingBehindLoss(id, part, k, o)}
		l.delivery.totals.Lost += next.Records
		if b.Client == next.Client && b.Setting == next.Setting {
			b.Records += next.Records
			continue
		}
		if b.Verdict == Lost {
			l.reportViolation(&b)
		}
		b = next
	}
	if b.Verdict == Lost {
		l.reportViolation(&b)
	}
	l.delivery.held -= k.held.n - n
	k.held.truncate(n)
	k.hw = min(k.hw, end)
}

// noteLeader handles a leader change. If the old leader is down or fenced, the record tracking switches to the new
// leader's log at once. Otherwise it follows the old leader's log until the new leader writes.
func (l *Ledger) noteLeader(ev *protocol.Event) {
	k := l.delivery.at(ev.Topic, ev.Partition)
	if ev.End < 0 {
		return
	}
	k.unclean = protocol.Election(ev.Aux) == protocol.ElectedUnclean
	l.brokers = l.engine.Brokers(l.brokers[:0])
	for i := range l.brokers {
		if b := &l.brokers[i]; b.ID == int32(ev.Offset) && b.State != cluster.BrokerDown && !b.Fenced {
			return
		}
	}
	k.epoch = ev.Epoch
	l.replicas = l.engine.Replicas(ev.Topic, ev.Partition, l.replicas[:0])
	for i := range l.replicas {
		if r := &l.replicas[i]; r.Broker == int32(ev.End) {
			l.truncateDelivery(ev.Topic, ev.Partition, r.LEO)
			return
		}
	}
}

// noteTruncated stops tracking the batches that a replica has truncated, unless the leader still has them.
func (l *Ledger) noteTruncated(ev *protocol.Event) {
	end, led := ev.Offset, false
	l.replicas = l.engine.Replicas(ev.Topic, ev.Partition, l.replicas[:0])
	for i := range l.replicas {
		if r := &l.replicas[i]; r.Leader && r.Online {
			end, led = max(ev.Offset, r.LEO), true
		} else if (r.InSync || r.Awaited) && !led { // without a leader, one of these replicas will be elected
			end = max(end, r.LEO)
		}
	}
	l.truncateDelivery(ev.Topic, ev.Partition, end)
}

// settingBehindLoss returns the setting that allowed an acknowledged batch to be lost.
func (l *Ledger) settingBehindLoss(id protocol.TopicID, part protocol.Partition, k *partitionDelivery, o *trackedBatch) string {
	l.replicas = l.engine.Replicas(id, part, l.replicas[:0])
	switch {
	case o.acks == 0:
		return "acks=0"
	case len(l.replicas) == 1:
		return "replication.factor=1"
	case k.unclean && o.base < k.hw:
		return l.uncleanSetting(id)
	case o.acks == 1:
		return "acks=1"
	}
	return "min.insync.replicas=1"
}

// uncleanSetting returns what has allowed an unclean election in a topic.
func (l *Ledger) uncleanSetting(id protocol.TopicID) string {
	const setting = "unclean.leader.election.enable"
	for _, c := range l.engine.TopicConfigs(l.engine.TopicName(id)) {
		if c.Name == setting && c.Value != "true" {
			return "--election-type=unclean" // an operator requested the unclean election
		}
	}
	return setting + "=true"
}
