package simtest

import (
	"maps"
	"slices"

	"partita/engine/base/lists"
	"partita/engine/client"
	"partita/engine/cluster"
	"partita/engine/group"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/engine/sim/ledger"
)

func (m *Monitor) handleEvent(ev *protocol.Event) {
	switch ev.Kind {
	case protocol.KindAppended:
		m.checkAppend(ev)
	case protocol.KindLeaderChanged:
		if m.world.Engine().TopicName(ev.Topic) == protocol.OffsetsTopic {
			m.forgetGroups()
			m.failedOver = true
		}
		s := m.stateOf(ev.Topic, ev.Partition)
		s.elected = ev.Epoch
		s.unclean = s.unclean || protocol.Election(ev.Aux) == protocol.ElectedUnclean
		m.unclean = m.unclean || s.unclean
	case protocol.KindHighWatermarkMoved:
		s := m.stateOf(ev.Topic, ev.Partition)
		s.highest = max(s.highest, ev.End)
		if ev.Epoch >= s.elected {
			s.elected = 0
		}
	case protocol.KindOffsetCommitted:
		m.checkCommit(ev)
	case protocol.KindGroupDeleted, protocol.KindGroupConverted: // a new group may reuse the name of an Empty group
		delete(m.groups, ev.Group)
		m.converted[ev.Group] = ev.Kind == protocol.KindGroupConverted
		name := m.world.Ledger.GroupName(ev.Group)
		if ev.Kind == protocol.KindGroupDeleted {
			name = string(ev.Bytes)
		}
		maps.DeleteFunc(m.owners, func(o ownership, _ string) bool { return o.group == name })
	case protocol.KindBrokerChanged:
		m.forgetGroups()
	case protocol.KindTruncated:
		s := m.stateOf(ev.Topic, ev.Partition)
		s.unsynced = s.unsynced || ev.Code == protocol.KafkaStorageError
	case protocol.KindGeneration:
		if was, ok := m.groups[ev.Group]; ok && ev.Epoch <= was {
			m.recordViolation(GenerationsRise, "group "+m.world.Ledger.GroupName(ev.Group), "from "+itoa(int64(was))+" to "+itoa(int64(ev.Epoch)))
		}
		m.groups[ev.Group], m.converted[ev.Group] = ev.Epoch, false
		if m.coordinatorIsMoving(m.world.Ledger.GroupName(ev.Group)) {
			delete(m.groups, ev.Group)
		}
	}
}

// checkCommit checks that an accepted commit came from a member with the current generation or epoch.
func (m *Monitor) checkCommit(ev *protocol.Event) {
	from, cmd := m.world.Applying()
	c, ok := cmd.(*protocol.OffsetCommit)
	if !ok || c.Generation < 0 {
		return
	}
	g, _ := m.world.Engine().Group(c.Group)
	if g.Kind == protocol.GroupShare || ev.Group != g.ID || ev.Session != from {
		return // the event may belong to an earlier request that the broker delayed
	}
	epoch := int32(-1)
	for _, member := range m.world.Engine().Members(g.ID, nil) {
		switch {
		case member.Name != c.Member:
		case member.Modern && c.Generation < member.Epoch && m.ownsPartition(&member, ev):
			return // an older epoch is valid for a partition that the member still owns (KIP-1251)
		case member.Modern:
			epoch = member.Epoch
		case g.Kind == protocol.GroupClassic:
			epoch = g.Generation
		default:
			return // a classic member of a KIP-848 group is not checked
		}
	}
	if c.Generation != epoch {
		m.recordViolation(CommitOfMember, "group "+c.Group, c.Member+" commits in generation "+itoa(int64(c.Generation))+" of "+itoa(int64(epoch)))
	}
}

// ownsPartition reports whether the event's partition is assigned to a member, or the member has yet to revoke it.
func (m *Monitor) ownsPartition(member *group.MemberView, ev *protocol.Event) bool {
	revokes := func(t protocol.OwnedTopic) bool {
		return t.Topic == ev.Topic && slices.Contains(t.Partitions, ev.Partition)
	}
	name := m.world.Engine().TopicName(ev.Topic)
	owns := func(t assignor.TopicPartitions) bool {
		return t.Topic == name && slices.Contains(t.Partitions, int32(ev.Partition))
	}
	return slices.ContainsFunc(member.Revoking, revokes) || slices.ContainsFunc(m.world.Ledger.Assigned(member.Assignment), owns)
}

// coordinatorIsMoving reports whether a new coordinator was elected for the group but has not taken over yet.
func (m *Monitor) coordinatorIsMoving(group string) bool {
	t, ok := m.world.Engine().Topic(protocol.OffsetsTopic)
	return ok && m.stateOf(t.ID, protocol.Partition(protocol.CoordinatorPartition(group, t.Partitions))).elected > 0
}

// forgetGroups clears the recorded generations and owners. A new coordinator may not know the newest generation,
// because a generation is stored only after its rebalance completes.
func (m *Monitor) forgetGroups() {
	clear(m.groups)
	clear(m.owners)
}

// checkAppend checks the producer epoch of an appended batch, and tracks open and aborted transactions.
func (m *Monitor) checkAppend(ev *protocol.Event) {
	s, at := m.stateOf(ev.Topic, ev.Partition), m.topicPartition(ev.Topic, ev.Partition)
	if ev.Epoch > s.leading { // any batch shows where the new leader's log ended, with or without a producer id
		s.leading = ev.Epoch
		clear(s.epochs)
		s.cut(ev.Offset)
	}
	if ev.Epoch < s.leading {
		return // ignore writes of a leader that has already been replaced
	}
	h, err := batch.Parse(ev.Bytes)
	if err != nil || h.ProducerID < 0 {
		return
	}
	if was, ok := s.epochs[h.ProducerID]; ok && h.ProducerEpoch < was {
		m.recordViolation(ZombiesFenced, at.String(), "epoch "+itoa(int64(h.ProducerEpoch))+" of producer "+itoa(h.ProducerID)+" after "+itoa(int64(was)))
	}
	s.epochs[h.ProducerID] = h.ProducerEpoch
	if !h.IsTransactional() {
		return
	}
	first, open := s.open[h.ProducerID]
	if !h.IsControl() {
		if !open {
			s.open[h.ProducerID] = ev.Offset
		}
		return
	}
	delete(s.open, h.ProducerID)
	var r batch.Record
	if it := batch.Records(ev.Bytes); open && it.Next(&r) {
		if marker, err := batch.ParseEndTxn(&r); err == nil && !marker.Commit {
			s.aborted = append(s.aborted, span{first, ev.Offset, h.ProducerID})
		}
	}
}

// cut forgets the transaction state at and above an offset. It is called when a new leader writes at that offset,
// which shows that the new leader never had the old records.
func (s *monitoredPartition) cut(from protocol.Offset) {
	maps.DeleteFunc(s.open, func(_ int64, first protocol.Offset) bool { return first >= from })
	s.aborted = lists.RemoveFunc(s.aborted, func(a span) bool {
		if a.end >= from && a.first < from { // the abort marker is lost, so the transaction is open again
			s.open[a.producer] = a.first
		}
		return a.end >= from
	})
}

func (m *Monitor) checkAck(p *sim.Producer, f *client.Fact) {
	if f.Kind != client.FactSent || p.Config().Acks != -1 || f.Offset < 0 || m.world.Engine().TopicName(f.ID) == "" {
		return
	}
	if s, at := m.checkWatermark(f.ID, f.Partition); f.End > s.highest {
		m.recordViolation(AckedReplicated, at.String(), p.Name+" was told of offset "+itoa(int64(f.End-1))+", high watermark "+itoa(int64(s.highest)))
	}
}

func (m *Monitor) handleFact(c *sim.Consumer, f *client.Fact) {
	switch f.Kind {
	case client.FactAssigned:
		if c.Config().Share || c.Config().Assigned != nil {
			break // share groups and assign() allow several readers per partition
		}
		o := ownership{c.Group, protocol.TopicPartition{Topic: f.Topic, Partition: f.Partition}, f.Epoch}
		who := c.Name
		if c.Config().GroupInstanceID != "" {
			who = c.Config().GroupInstanceID // a static member's new process inherits its partitions
		}
		if other, ok := m.owners[o]; ok && other != who {
			m.recordViolation(OneOwner, o.at.String(), "generation "+itoa(int64(f.Epoch))+" of "+c.Group+" gives it to "+other+" and "+who)
		}
		m.owners[o] = who
	case client.FactProcessed:
		for one := *f; one.Offset < f.End; one.Offset++ {
			m.checkProcessed(c, &one)
		}
	}
}

func (m *Monitor) checkProcessed(c *sim.Consumer, f *client.Fact) {
	if m.world.Engine().TopicName(f.ID) != f.Topic {
		return // the topic was deleted
	}
	s, at := m.checkWatermark(f.ID, f.Partition)
	if f.Offset >= s.highest {
		m.recordViolation(ReadReplicated, at.String(), c.Name+" has offset "+itoa(int64(f.Offset))+", high watermark "+itoa(int64(s.highest)))
	}
	if !c.Config().ReadCommitted {
		return
	}
	bytes, code := m.world.Engine().Read(f.ID, f.Partition, f.Offset, 1)
	h, err := batch.Parse(bytes)
	if code != protocol.None || err != nil || !h.IsTransactional() || h.BaseOffset > int64(f.Offset) {
		return // not transactional, or already removed by compaction
	}
	if (s.unclean || s.unsynced) && !hasRecord(bytes, f) {
		return // The consumer had fetched a record that the log has lost. Another record has its offset now.
	}
	if first, open := s.open[h.ProducerID]; open && f.Offset >= first {
		m.recordViolation(ReadCommitted, at.String(), c.Name+" has offset "+itoa(int64(f.Offset))+" of a transaction that is open")
	}
	for i := range s.aborted {
		if a := &s.aborted[i]; a.producer == h.ProducerID && f.Offset >= a.first && f.Offset < a.end {
			m.recordViolation(ReadCommitted, at.String(), c.Name+" has offset "+itoa(int64(f.Offset))+" of a transaction that was aborted")
		}
	}
}

// hasRecord reports whether a batch has the record that a consumer has processed.
func hasRecord(bytes []byte, f *client.Fact) bool {
	h, _ := batch.Parse(bytes)
	if own, err := batch.Parse(f.Batch); err == nil {
		return own.CRC == h.CRC
	}
	var r batch.Record
	for it := batch.Records(bytes); it.Next(&r); {
		if h.BaseOffset+int64(r.OffsetDelta) == int64(f.Offset) {
			return slices.Equal(r.Value, f.Value)
		}
	}
	return false
}

// Check verifies all high watermarks and all newly reported losses, duplicates and reorderings. It returns the
// first violation so far. Call it after every step, or every few steps.
func (m *Monitor) Check() error {
	m.world.Engine().Topics(func(t cluster.TopicView) bool {
		for p := range protocol.Partition(t.Partitions) {
			m.checkWatermark(t.ID, p)
		}
		return true
	})
	for i := range m.claimed {
		m.checkViolation(&m.claimed[i])
	}
	m.claimed = m.claimed[:0]
	return m.err
}

// checkViolation checks that the configuration really allows a reported loss, duplicate or reordering. If so, it
// counts the case in Monitor.Excused. Otherwise it records a violation.
func (m *Monitor) checkViolation(b *ledger.Violation) {
	rule, permitted := AckedKept, false
	acks, idempotent := int16(-1), true // defaults for the console and for removed producers
	if p := m.world.Producer(b.Client); p != nil {
		acks, idempotent = p.Config().Acks, p.Config().Idempotent()
	}
	name := m.world.Engine().TopicName(b.Topic)
	s := m.stateOf(b.Topic, b.Partition)
	setting := b.Setting
	switch {
	case m.breaksExactlyOnce(b):
		rule = ExactlyOnce
	case b.Group != "" || name == "" || b.Client == "":
		permitted = true // a consumer's settings explain it, or the topic or client is unknown
	case b.Verdict == ledger.Duplicated:
		rule, permitted = WrittenOnce, !idempotent
		if p := m.world.Producer(b.Client); p != nil && p.Failed() > 0 {
			permitted, setting = true, "delivery.timeout.ms" // the producer gave up on records and restarted its sequence
		}
		permitted = permitted || s.unclean // so it does if a leader has lost its sequence
	case b.Verdict == ledger.Disordered:
		rule, permitted = KeysInOrder, !idempotent
	case acks >= 0 && acks <= 1:
		permitted = true
	case s.unclean:
		permitted = true
	case s.unsynced:
		permitted, setting = true, flushing
	default:
		permitted = m.setting(name, "min.insync.replicas") == "1"
	}
	if permitted {
		m.Excused[setting]++
		return
	}
	m.recordViolation(rule, protocol.TopicPartition{Topic: name, Partition: b.Partition}.String(),
		b.Verdict.String()+" at offset "+itoa(int64(b.Offset))+" of "+b.Client+", as "+b.Setting+" is said to permit")
}

// breaksExactlyOnce reports whether a group's lost or duplicated records violate
// processing.guarantee=exactly_once.
func (m *Monitor) breaksExactlyOnce(b *ledger.Violation) bool {
	c := m.world.Consumer(b.Client)
	if v, _ := m.world.Engine().Partition(b.Topic, b.Partition); v.LogStart > 0 || b.Verdict == ledger.Skipped {
		return false // cannot be judged: retention may have deleted the records
	}
	return m.Promised && !m.unclean && b.Group != "" && c != nil && c.Config().App.ExactlyOnce && b.Verdict != ledger.Disordered &&
		b.Setting != "retention" && b.Setting != ledger.SkipSetting
}

func (m *Monitor) setting(topic, name string) (value string) {
	m.world.Call(&protocol.DescribeConfigs{Topic: topic}, func(r *protocol.Reply) {
		if body, ok := r.Body.(*protocol.DescribeConfigsReply); ok {
			for _, entry := range body.Entries {
				if entry.Name == name {
					value = entry.Value
				}
			}
		}
	})
	return value
}
