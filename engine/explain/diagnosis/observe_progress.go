package diagnosis

import (
	"partita/engine/base/lists"
	"partita/engine/client"
	"partita/engine/cluster"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/engine/sim/rebalance"
)

// observeProgress adds a group's position in each partition that has an owner or a committed offset. If all
// consumers of the group have stopped, it also adds their subscribed partitions. So the lag is known even before
// the first commit.
func (o *Observer) observeProgress(g *Group, id protocol.GroupID, outside []*sim.Consumer) {
	if o.places == nil {
		o.places, o.assignedAt, o.index = map[protocol.TopicPartition]int{}, map[protocol.TopicPartition]protocol.Offset{}, map[protocol.MemberID]int{}
	}
	clear(o.places)
	clear(o.assignedAt)
	clear(o.index)
	o.offsets = o.w.Engine().Offsets(id, o.offsets[:0])
	for i := range o.offsets {
		c := &o.offsets[i]
		o.progressIn(g, protocol.TopicPartition{Topic: c.Topic, Partition: c.Partition}).Committed = c.Offset
	}
	o.shares = o.w.Engine().SharePartitions(id, o.shares[:0])
	for _, s := range o.shares {
		o.progressIn(g, protocol.TopicPartition{Topic: o.w.Engine().TopicName(s.Topic), Partition: s.Partition}).Committed = s.Start
	}
	o.observeOwners(g, id)
	if len(o.members) == 0 && !g.Share {
		o.observeSubscriptions(g, outside)
	}
	for i := range g.Members {
		if i >= len(o.members) {
			o.observePositions(g, i, outside[i-len(o.members)])
		} else if c := o.w.MemberConsumer(o.members[i].ID); c != nil && g.Members[i].State != MemberReplaced {
			o.observePositions(g, i, c)
		}
	}
	for i := range g.Progress {
		o.observeLog(g, id, &g.Progress[i])
	}
	g.Progress = lists.RemoveFunc(g.Progress, func(p Progress) bool { return p.End < 0 }) // the topic was deleted
	list := g.Progress
	lists.SortBy(len(list), func(i, j int) bool { return list[i].Before(list[j].TopicPartition) }, func(i, j int) { list[i], list[j] = list[j], list[i] })
	if !o.SkipTraffic && lists.Has(g.Progress, func(p Progress) bool { return p.Growing }) {
		for i := range g.Progress {
			o.observeTraffic(&g.Progress[i])
		}
	}
}

// progressIn returns the entry of a partition, and adds it if necessary. The pointer is valid until the next call.
func (o *Observer) progressIn(g *Group, tp protocol.TopicPartition) *Progress {
	i, ok := o.places[tp]
	if !ok {
		i, o.places[tp] = len(g.Progress), len(g.Progress)
		g.Progress = append(g.Progress, Progress{TopicPartition: tp, Owner: -1, Committed: -1, Processed: -1, End: -1})
	}
	return &g.Progress[i]
}

// observeOwners sets the partition owners from the group's history. A member without partitions there, such as the
// member of a share group, has its current assignment.
func (o *Observer) observeOwners(g *Group, id protocol.GroupID) {
	var topics []rebalance.Topic
	if h := o.w.Ledger.GroupHistory(g.Name); h != nil {
		topics = h.Topics
	}
	for i := range o.members {
		o.index[o.members[i].ID] = i
	}
	busy := make([]bool, len(o.members))
	own := func(tp protocol.TopicPartition, member int) {
		// In a share group, several members can own a partition. Prefer a running member, because one is enough.
		if p := o.progressIn(g, tp); p.Owner < 0 || !g.Share || g.Members[member].State == MemberRunning {
			p.Owner = member
		}
	}
	for _, t := range topics {
		for i := range t.Partitions {
			p, tp := &t.Partitions[i], protocol.TopicPartition{Topic: t.Name, Partition: protocol.Partition(i)}
			o.assignedAt[tp] = p.AssignedAt
			if member, ok := o.index[p.Owner]; ok {
				own(tp, member)
				busy[member] = true
			}
		}
	}
	for i := range o.members {
		if busy[i] {
			continue
		}
		if m := &g.Members[i]; m.App == nil { // parsing a subscription is too slow for all members
			m.Topics = o.w.Engine().SubscribedTopics(id, m.ID)
			m.MissingTopic = o.w.MissingTopic(m.Topics)
		}
		for _, t := range o.w.Ledger.Assigned(o.members[i].Assignment) {
			for _, p := range t.Partitions {
				own(protocol.TopicPartition{Topic: t.Topic, Partition: protocol.Partition(p)}, i)
			}
		}
	}
}

// observeSubscriptions is for a group without members. It adds the partitions that the group's stopped consumers
// subscribe to.
func (o *Observer) observeSubscriptions(g *Group, consumers []*sim.Consumer) {
	for i, c := range consumers {
		if state := g.Members[i].State; state == MemberClosed || state == MemberRunning && c.Batch() == 0 {
			continue // the consumer has left on purpose, or is starting
		}
		cfg := c.Config()
		for _, t := range o.cluster.Topics {
			for p := protocol.Partition(0); int32(p) < t.Partitions && cfg.Subscribes(t.Name); p++ {
				o.progressIn(g, protocol.TopicPartition{Topic: t.Name, Partition: p})
			}
		}
	}
}

// observePositions sets how far a simulated consumer has processed its partitions. A consumer that uses assign()
// owns the partitions that no member owns.
func (o *Observer) observePositions(g *Group, member int, c *sim.Consumer) {
	m := &g.Members[member]
	if m.ID == "" && (!m.App.Assigns || m.State == MemberClosed) {
		return
	}
	for _, v := range c.View().Partitions {
		tp := protocol.TopicPartition{Topic: v.Topic, Partition: v.Partition}
		if _, known := o.places[tp]; !known && !m.App.Assigns {
			continue
		}
		p := o.progressIn(g, tp)
		if p.Owner < 0 && m.App.Assigns {
			p.Owner = member
		}
		if p.Owner == member && !g.Share {
			p.Processed, p.Paused = v.Processed, v.Paused
		}
	}
}

// observeLog adds the facts about a partition's log.
func (o *Observer) observeLog(g *Group, group protocol.GroupID, p *Progress) {
	t, _ := o.w.Engine().Topic(p.Topic)
	v, ok := o.w.Engine().Partition(t.ID, p.Partition)
	if !ok {
		return
	}
	p.Leader, p.Start, p.End, p.Unreadable = v.Leader, v.LogStart, v.HighWatermark, int64(v.LogEnd-v.HighWatermark)
	p.Skipped = v.Lag(p.Committed) - o.w.Ledger.Lag(g.Name, t.ID, p.Partition, p.Committed)
	p.Missed, p.Deleted = o.w.Ledger.Missed(g.Name, t.ID, p.Partition, p.Start)
	trend := o.w.Ledger.Trend(group, t.ID, p.Partition)
	p.Growing, p.GrowingSince = trend.Grows, trend.Since
	p.AheadSince = max(trend.Moved, o.w.Ledger.PartitionStartTimes(t.ID, p.Partition).Leader)

	// Producers can set any timestamp. So a record's waiting time starts no earlier than the last commit or
	// assignment.
	next, since := max(p.Committed, p.Processed, p.Start), max(trend.Moved, g.Since)
	if p.Committed < 0 && p.Processed < 0 {
		next = max(next, o.assignedAt[p.TopicPartition]) // auto.offset.reset may have skipped the older records
	}
	if h, ok := o.batchAt(t.ID, p.Partition, next); ok && next < p.End {
		p.Waiting, p.WaitingSince = true, max(since, o.w.Now()-protocol.Time(o.w.Wall()-h.MaxTimestamp))
	}
	if v.LastStable < v.HighWatermark {
		p.Open = o.openTransaction(t.ID, p.Partition)
	}
	for _, f := range o.w.Ledger.Failures(g.Name, t.ID, p.Partition) {
		retries := f.Remedy == client.RemedyRetry && f.Times >= 2 // a single failed attempt is not a problem
		if (retries || f.Remedy == client.RemedyCrash) && f.Offset >= max(p.Start, p.Committed, p.Processed) && p.Failure == nil {
			p.Failure = &Failure{Offset: f.Offset, Crashes: !retries, Since: f.Since}
		}
	}
}

// batchAt returns the header of the batch that contains an offset.
func (o *Observer) batchAt(id protocol.TopicID, p protocol.Partition, at protocol.Offset) (batch.Header, bool) {
	bytes := o.w.Engine().Peek(id, p, at, 1)
	if len(bytes) == 0 {
		return batch.Header{}, false
	}
	h, err := batch.Parse(bytes)
	return h, err == nil
}

// openTransaction returns the oldest open transaction of a partition, or nil.
func (o *Observer) openTransaction(id protocol.TopicID, p protocol.Partition) *Transaction {
	open := o.w.Engine().OpenTransactions(id, p)
	if len(open) == 0 {
		return nil
	}
	var txn *Transaction
	o.w.Engine().Transactions(func(v cluster.TransactionView) bool {
		if v.ProducerID == open[0].ProducerID && v.Start >= 0 {
			began := o.w.Now() - (protocol.Time(o.w.Wall()) - v.Start) // Start is on the wall clock
			txn = &Transaction{ID: v.TransactionalID, First: open[0].First, Since: began, Until: began.Plus(protocol.Time(v.TimeoutMs))}
		}
		return txn == nil
	})
	return txn
}

// The rate and the keys of a partition are estimated from its newest records.
const (
	sampleRecords = 100
	sampleBytes   = 16 << 10
)

// observeTraffic estimates the rate of a partition and, if its lag grows, the most frequent key.
func (o *Observer) observeTraffic(p *Progress) {
	t, _ := o.w.Engine().Topic(p.Topic)
	from := max(p.Start, p.End-sampleRecords)
	h, ok := o.batchAt(t.ID, p.Partition, from)
	if !ok {
		return
	}
	p.Rate = (int64(p.End) - h.BaseOffset) * 1_000_000 / max(1, o.w.Wall()-h.BaseTimestamp)
	if !p.Growing {
		return
	}
	counts, total, maximum := map[string]int64{}, int64(0), int64(0)
	for bytes := o.w.Engine().Peek(t.ID, p.Partition, from, sampleBytes); len(bytes) > 0; bytes = bytes[h.Size():] {
		var err error
		if h, err = batch.Parse(bytes); err != nil || h.Codec() != batch.None {
			break
		}
		var r batch.Record
		for it := batch.Records(bytes[:h.Size()]); !h.IsControl() && total < 2*sampleRecords && it.Next(&r); {
			total++
			if counts[string(r.Key)]++; counts[string(r.Key)] > maximum {
				maximum, p.TopKey = counts[string(r.Key)], string(r.Key)
			}
		}
	}
	if p.KeyShare = 100 * maximum / max(1, total); p.KeyShare <= 50 {
		p.TopKey = ""
	}
}
