// Package ledger keeps the account of a world's records: which were written, acknowledged and processed, and which were
// lost, skipped, duplicated or reordered, and why.
//
// The world passes it every event of the cluster (NoteEvent) and every action of a simulated client (NoteFact, NoteSent).
// The ledger only reads the cluster. delivery*.go follow each batch into a log. group.go and account.go count how often
// each group has processed each record.
//
// A room also reports which records it sends to tabs and Kafka clients (external_reads.go). Records that were sent to a
// tab wait for its report (unreported_records.go). Kafka clients report nothing (fetch_and_commit.go). Totals counts only known
// outcomes, and Uncertainty counts the rest.
package ledger

import (
	"partita/engine/client"
	"partita/engine/cluster"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
)

// World is what a Ledger asks about the wall clock and the simulated producers.
type World interface {
	Wall() int64 // in Unix milliseconds
	// IsProducing reports whether a producer has a rate of records for a topic.
	IsProducing(topic string) bool
	// SenderName returns the name of the client that has the given Sender.Number, or "".
	SenderName(number uint32) string
	// SenderOf returns a session's sender, and the batch of its request that the cluster is handling. Both can be nil.
	SenderOf(s protocol.Session) (sender *Sender, applying *Outgoing)
}

// Listener receives the findings of a Ledger that users must hear about.
type Listener interface {
	Violated(b *Violation)
	Healed(who, group string, id protocol.TopicID, p protocol.Partition)
	Moved(c *Consumer, v *client.PartitionView, end protocol.Offset)
}

// Ledger is the account of all records of one world. Call Attach before any other method.
type Ledger struct {
	OnViolation func(b *Violation) // called for each new violation; can be nil; b is valid only during the call
	// ShowsRebalance reports whether a presenter shows a rebalance with this number. It can be nil. A copy does not keep it.
	ShowsRebalance func(number int32) bool
	// Readings is true if NoteReading is called for every record that is sent to an external client.
	Readings bool
	// HasPromises is true if the run has conditions that must stay true. A copy without goals keeps this value.
	HasPromises bool
	Consumers   []*Consumer // the simulated consumers in the order of creation; read-only

	engine   *cluster.Engine
	world    World
	listener Listener
	now      *protocol.Time // the world's clock
	work     *int64         // the world's count of work, to which each processed record adds 1

	delivery   delivery
	senders    uint32       // the number of senders so far
	members    []memberName // sorted by id
	maxMembers int          // the length of members beyond which forgetMembers runs
	outside    outside
	joiningTab tabReader // the tab whose request to join the cluster is handling; no name: none
	awaited    []awaitedReply
	handsOver  bool // some failed record was written to an error topic

	groups        []*groupLedger     // indexed by GroupID
	early         []*groupLedger     // groups that do not exist yet; consumers that use assign() need them
	groupBytes    int64              // the memory of all groups
	closed        []protocol.GroupID // the most recently deleted groups
	deletedTopics []deletedTopic     // oldest first; never changed in place, because snapshots share it
	unsent        []Unsent           // oldest first; never changed in place either

	// Reusable buffers.
	brokers  []cluster.BrokerView
	offsets  []protocol.FetchedOffset
	replicas []cluster.ReplicaView
}

// Attach connects the ledger to its cluster, its world and its listener.
func (l *Ledger) Attach(engine *cluster.Engine, world World, listener Listener, now *protocol.Time, work *int64) {
	l.engine, l.world, l.listener, l.now, l.work = engine, world, listener, now, work
}

// Reset forgets all records and clients, because the world has a new cluster. Call Attach afterwards.
func (l *Ledger) Reset() {
	*l = Ledger{OnViolation: l.OnViolation, ShowsRebalance: l.ShowsRebalance, HasPromises: l.HasPromises, handsOver: l.handsOver}
}

// NoteEvent updates the ledger after an event of the cluster.
func (l *Ledger) NoteEvent(ev *protocol.Event) {
	l.noteStartTime(ev)
	switch ev.Kind {
	case protocol.KindGroupCreated:
		l.openGroup(ev.Group, string(ev.Bytes))
	case protocol.KindMemberIDGiven:
		l.nameMember(ev)
	case protocol.KindMemberJoined, protocol.KindMemberReplaced:
		if old := l.MemberConsumer(protocol.MemberID(ev.Aux)); old != nil && old.Member == protocol.MemberID(ev.Aux) {
			old.InGroup, old.MemberGone = false, ev.At
		}
		l.nameMember(ev)
		if c := l.MemberConsumer(ev.Member); c != nil {
			c.InGroup, c.MemberGone = true, 0
		}
	case protocol.KindMemberLeft, protocol.KindMemberRemoved:
		c := l.MemberConsumer(ev.Member)
		if c != nil && c.Member == ev.Member {
			c.InGroup, c.MemberGone = false, ev.At
		}
		l.noteMemberGone(ev, c)
		l.outside.noteLeft(ev.Member)
	case protocol.KindAssigned:
		if m := l.findMember(ev.Member); m != nil {
			m.sessionMs = l.engine.SessionTimeoutMs(ev.Group, ev.Member)
		}
		l.noteClientAssigned(ev)
	case protocol.KindShareStart:
		l.noteShareStart(ev)
	case protocol.KindShareAcquired:
		l.noteAcquired(ev)
	case protocol.KindOffsetPending:
		l.noteClientCommit(ev)
	case protocol.KindAppended:
		l.noteAppended(ev)
	case protocol.KindLeaderChanged:
		l.noteLeader(ev)
	case protocol.KindTruncated:
		l.noteTruncated(ev)
	case protocol.KindHighWatermarkMoved:
		l.delivery.at(ev.Topic, ev.Partition).hw = ev.End
	case protocol.KindTxnPrepareCommit, protocol.KindTxnPrepareAbort:
		l.noteTxnDecided(ev)
	case protocol.KindCommitMarker:
		l.noteMarker(ev, txnCommitted)
		l.noteTxnMarked(ev.Aux)
	case protocol.KindAbortMarker:
		l.noteMarker(ev, txnAborted)
		l.noteTxnMarked(ev.Aux)
	case protocol.KindTxnCommitted, protocol.KindTxnAborted: // a transaction without partitions has no marker
		l.noteTxnMarked(ev.Aux)
	case protocol.KindOffsetCommitted:
		l.noteCommit(ev)
	case protocol.KindOffsetExpired, protocol.KindOffsetRemoved:
		l.noteOffsetGone(ev)
	case protocol.KindDeadLetter:
		l.noteDeadLetter(ev)
	case protocol.KindGroupDeleted:
		l.closeGroup(ev.Group)
	case protocol.KindTopicCreated, protocol.KindPartitionsCreated:
		l.openNewPartitions(ev.Topic, ev.Aux)
		if ev.Kind == protocol.KindPartitionsCreated {
			l.delivery.at(ev.Topic, 0).scatteredBy = Repartitioned
		}
	case protocol.KindTopicDeleted:
		for _, g := range l.groups {
			if g != nil && int(ev.Topic) < len(g.topics) {
				l.countDeleted(g, ev)
				g.topics[ev.Topic] = nil
			}
			if g != nil {
				g.history.RemoveTopic(ev.Topic)
			}
		}
		l.delivery.removeTopic(ev.Topic)
		l.outside.cutUnreported(ev.Topic, -1, 0)
	}
	if ev.Group != 0 {
		l.noteGroupEvent(ev)
	}
}

// Totals counts what became of all records. It covers both problems in the logs (such as a lost write) and
// problems in consumer groups (such as a record processed twice).
type Totals struct {
	Sent       int64 // records that simulated producers have sent
	Acked      int64 // records acknowledged, or sent with acks=0
	Failed     int64 // records that their producers gave up on
	Appended   int64 // records appended to logs, including duplicates
	Lost       int64
	Skipped    int64
	Duplicated int64
	Disordered int64
}

// Totals returns the counts of what became of all records.
func (l *Ledger) Totals() Totals {
	t := l.delivery.totals
	for _, g := range l.groups {
		if g != nil {
			t.Lost, t.Skipped = t.Lost+g.counts.Lost, t.Skipped+g.counts.Skipped
			t.Duplicated, t.Disordered = t.Duplicated+g.counts.Duplicates, t.Disordered+g.counts.KeyDisorder
		}
	}
	return t
}

// LostWrites returns the number of acknowledged records that the logs have lost.
func (l *Ledger) LostWrites() int64 { return l.delivery.totals.Lost }

// Figure is one statistic by which two simulation runs are compared.
type Figure struct {
	Name  string // the label of the number, such as "records sent"
	Value int64
}

// Figures returns the numbers by which users compare two runs. The list always has the same entries in the same
// order.
func (l *Ledger) Figures() []Figure {
	t := l.Totals()
	var rebalances, revoked, dropped, paused, behind int64
	l.engine.Groups(func(view group.View) bool {
		rebalances += int64(view.Generation)
		if g := l.groupNamed(view.Name); g != nil {
			revoked, dropped = revoked+g.counts.Revoked, dropped+g.counts.Dropped
		}
		paused += l.UnreadMs(view.Name)
		behind += l.groupLag(&view)
		return true
	})
	return []Figure{
		{"records sent", t.Sent}, {"acknowledged", t.Acked}, {"given up by producers", t.Failed}, {"appended", t.Appended},
		{"lost", t.Lost}, {"skipped", t.Skipped}, {"duplicated", t.Duplicated}, {"out of order", t.Disordered},
		{"lag of all groups", behind}, {"rebalances", rebalances},
		{"partitions given up in good order", revoked}, {"partitions taken away", dropped},
		{"ms without a reader, over all partitions", paused},
	}
}

// UnreadMs returns how long a group's partitions have had no reader, summed over the partitions.
func (l *Ledger) UnreadMs(group string) int64 {
	g := l.groupNamed(group)
	if g == nil {
		return 0
	}
	return g.unreadMs + g.history.UnreadMs(*l.now)
}
