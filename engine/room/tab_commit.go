package room

import (
	"cmp"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/ledger"
	"partita/engine/sim/rebalance"
)

// Kafka lets a member commit any offset for any partition. A tab could then make another member repeat or skip records,
// and the receipt would blame that member. So a tab commits only its own partitions, up to what it was sent.

// progress says how far a tab's current member has come in one partition.
type progress struct {
	topic     protocol.TopicID
	partition protocol.Partition
	sent      protocol.Offset // the offset after the last record that the room has sent to the tab
	processed protocol.Offset // the offset after the last record that the tab has reported as processed; at most sent
	isReset   bool            // true if the tab has asked for an offset to start at, as auto.offset.reset does
}

// findProgress returns the index of a partition in t.progress, which is sorted by topic and partition.
func (t *tab) findProgress(of *ledger.Offsets) (index int, found bool) {
	return lists.Search(len(t.progress), func(i int) int {
		if p := &t.progress[i]; p.topic != of.Topic {
			return int(p.topic) - int(of.Topic)
		}
		return int(t.progress[i].partition - of.Partition)
	})
}

// progressOf returns the entry of a partition in t.progress, and adds it if necessary.
func (t *tab) progressOf(of *ledger.Offsets) *progress {
	i, found := t.findProgress(of)
	if !found {
		t.progress = lists.InsertAt(t.progress, i, progress{topic: of.Topic, partition: of.Partition})
	}
	return &t.progress[i]
}

func (t *tab) noteSent(span *ledger.Offsets) {
	p := t.progressOf(span)
	p.sent = max(p.sent, span.End)
}

// noteReset records the partitions for which a tab asks where to start.
func (r *Room) noteReset(t *tab, c *protocol.ListOffsets) {
	note := func(topic protocol.TopicID, partition protocol.Partition) {
		if _, exists := r.world.Engine().Partition(topic, partition); exists {
			t.progressOf(&ledger.Offsets{Topic: topic, Partition: partition}).isReset = true
		}
	}
	if len(c.Parts) == 0 {
		note(c.Topic, c.Partition)
	}
	for _, p := range c.Parts {
		note(p.Topic, p.Partition)
	}
}

func (t *tab) noteProcessed(span *ledger.Offsets) {
	if i, found := t.findProgress(span); found && span.End <= t.progress[i].sent {
		t.progress[i].processed = span.End
	}
}

// commitRefusal returns the error code for a commit that a tab must not make, or None. A stale member gets the code
// that the coordinator would give it, so that its consumer reacts as it does in Kafka. The coordinator itself refuses
// the commit of an expelled member, so that the group's history sees it.
func (r *Room) commitRefusal(t *tab, c *protocol.OffsetCommit) protocol.Code {
	if !lists.Any(len(c.Offsets), func(i int) bool { return !r.canCommit(t, c, &c.Offsets[i]) }) {
		return protocol.None
	}
	code := r.world.Engine().CheckCommit(c)
	if h := r.world.Ledger.GroupHistory(c.Group); code == protocol.UnknownMemberID && h != nil && h.ExpelledID(c.Member) != "" {
		return protocol.None
	}
	return cmp.Or(code, protocol.PolicyViolation)
}

// canCommit reports whether a tab can commit one offset of a request.
func (r *Room) canCommit(t *tab, c *protocol.OffsetCommit, o *protocol.CommitOffset) bool {
	e := r.world.Engine()
	topic, _ := e.Topic(o.Topic)
	part, exists := e.Partition(topic.ID, o.Partition)
	if !exists {
		return true // The coordinator refuses this offset.
	}
	h := r.world.Ledger.GroupHistory(c.Group)
	if h == nil || !h.Holds(c.Member, rebalance.Key{Topic: topic.ID, Partition: o.Partition}) {
		return false
	}
	g, _ := e.Group(c.Group)
	old, isCommitted := e.Committed(g.ID, o.Topic, o.Partition)
	highest := protocol.Offset(-1)
	if isCommitted {
		highest = old.Offset
	}
	if i, found := t.findProgress(&ledger.Offsets{Topic: topic.ID, Partition: o.Partition}); found {
		if t.progress[i].isReset && (highest < part.LogStart || highest > part.HighWatermark) {
			highest = part.HighWatermark
		}
		highest = max(highest, t.progress[i].sent)
	}
	// After a leader epoch from the future, a Java consumer would ignore the partition's metadata.
	return o.Offset >= 0 && o.Offset <= highest && o.LeaderEpoch <= part.LeaderEpoch
}

// closeConsumer commits and leaves the group, as KafkaConsumer.close does. A browser can end a closed tab before its
// consumer has done either. closeConsumer does nothing if the tab is frozen. It also does nothing if the tab has
// already reconnected, so that s is only its old connection.
func (r *Room) closeConsumer(s *session) {
	if s.tab == nil || s.tab.freeze.member != "" || len(s.tab.open) != 1 {
		return
	}
	if n := len(s.tab.members); n > 0 {
		r.closeMember(s, s.tab.members[n-1])
	}
	s.tab.progress = nil
	r.leave(s, "the tab was closed", false)
	if s.tab.state != rebalance.Crashed {
		r.noteProcessState(s, rebalance.Closed) // A static member stays, and the brokers see nothing.
	}
}

// closeMember commits the processed offsets of a tab's newest member. A static member of a KIP-848 group then says
// that it will return, because no new process could use its group.instance.id otherwise.
func (r *Room) closeMember(s *session, m membership) {
	e := r.world.Engine()
	g, _ := e.Group(m.group)
	view := e.Member(g.ID, m.id)
	commit := &protocol.OffsetCommit{Group: m.group, Member: m.member, Instance: m.instance, Generation: g.Generation}
	if g.Kind == protocol.GroupConsumer {
		commit.Generation = view.Epoch
	}
	for _, p := range s.tab.progress {
		o := protocol.CommitOffset{Topic: e.TopicName(p.topic), Partition: p.partition, Offset: p.processed, LeaderEpoch: -1}
		// A commit never moves back: another member may have had the partition in between.
		if old, _ := e.Committed(g.ID, o.Topic, o.Partition); o.Offset > max(0, old.Offset) && r.canCommit(s.tab, commit, &o) {
			commit.Offsets = append(commit.Offsets, o)
		}
	}
	if s.tab.commitsAtClose && len(commit.Offsets) > 0 {
		r.submit(0, s.id, 0, commit)
	}
	if view.Modern && m.instance != "" && view.Epoch >= 0 {
		r.submit(0, s.id, 0, &protocol.ConsumerGroupHeartbeat{Group: m.group, Member: m.member, Instance: m.instance, Epoch: -2, RebalanceTimeoutMs: -1})
	}
}
