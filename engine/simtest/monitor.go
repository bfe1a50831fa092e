package simtest

import (
	"partita/engine/client"
	"partita/engine/kafka/protocol"
	"partita/engine/kernel"
	"partita/engine/sim"
	"partita/engine/sim/ledger"
)

// The invariants that Monitor checks. They depend on history, so Engine.Check cannot verify them from the current
// state.
const (
	WatermarkRises  kernel.Invariant = "watermark-rises"     // The high watermark of a partition leader never falls, and a new leader that comes from the ISR has all that was below it.
	AckedReplicated kernel.Invariant = "acked-replicated"    // A record that was acknowledged with acks=all lies below the high watermark.
	ReadReplicated  kernel.Invariant = "read-replicated"     // A consumer gets only records below the high watermark.
	ReadCommitted   kernel.Invariant = "read-committed"      // With isolation.level=read_committed a consumer gets no record of an open or aborted transaction.
	OneOwner        kernel.Invariant = "one-owner-at-a-time" // In one generation a partition is assigned to at most one consumer.
	GenerationsRise kernel.Invariant = "generations-rise"    // The generation of a group goes up, as long as its coordinator stays.
	AckedKept       kernel.Invariant = "acked-kept"          // A record that was acknowledged with acks=all, with min.insync.replicas of at least 2 and without unclean elections, is never lost.
	WrittenOnce     kernel.Invariant = "written-once"        // A producer with enable.idempotence=true writes each record once.
	KeysInOrder     kernel.Invariant = "keys-in-order"       // A producer with enable.idempotence=true writes the records of a key in their order.
	CommitOfMember  kernel.Invariant = "commit-of-member"    // Offsets are committed by members of the group. A member with an older epoch commits only for partitions that it still has.
	ZombiesFenced   kernel.Invariant = "zombies-fenced"      // Once a partition has a record batch of a producer's epoch, it takes none of an earlier epoch.
	ExactlyOnce     kernel.Invariant = "exactly-once"        // With processing.guarantee=exactly_once each record has its effect in the output topic once.
)

// flushing is the setting that allows a broker to lose unflushed records in a power failure.
const flushing = "log.flush.interval.messages"

// Monitor observes a world and records the first invariant violation. A loss, duplicate or reordering is not a
// violation if a setting allows it. The field Excused counts these cases per setting.
type Monitor struct {
	Excused map[string]int64
	// Promised is the caller's guarantee that committed offsets are never changed manually, and that no record is
	// deleted before it is read. If it is true, the monitor enforces processing.guarantee=exactly_once.
	Promised bool

	world   *sim.World
	err     error
	unclean bool               // an unclean election has happened in some partition
	claimed []ledger.Violation // reported losses, duplicates and reorderings that checkViolation has yet to verify
	parts   map[topicPart]*monitoredPartition
	owners  map[ownership]string
	groups  map[protocol.GroupID]int32 // the current generation of each group

	failedOver bool                      // a partition of the offsets topic has changed its leader
	converted  map[protocol.GroupID]bool // the groups that have had no generation since they changed their protocol
}

// monitoredPartition is the monitor's state for one partition.
type monitoredPartition struct {
	elected  int32           // epoch of a new leader whose high watermark has not moved yet
	hw       protocol.Offset // the current high watermark
	highest  protocol.Offset // the highest high watermark so far
	unclean  bool            // a leader was once elected from outside the ISR
	unsynced bool            // a broker has lost records that it had not flushed
	leading  int32           // epoch of the newest leader that has written
	epochs   map[int64]int16 // latest epoch of each producer id, in the current leader's writes
	open     map[int64]protocol.Offset
	aborted  []span
}

type topicPart struct {
	id    protocol.TopicID
	index protocol.Partition
}

type span struct {
	first, end protocol.Offset
	producer   int64
}

type ownership struct {
	group      string
	at         protocol.TopicPartition
	generation int32
}

// NewMonitor returns a monitor that observes w from now on. The existing callbacks OnEvent and OnFact still run.
// It replaces OnSent and OnViolation.
func NewMonitor(w *sim.World) *Monitor {
	m := &Monitor{world: w, Excused: map[string]int64{}, parts: map[topicPart]*monitoredPartition{},
		owners: map[ownership]string{}, groups: map[protocol.GroupID]int32{}, converted: map[protocol.GroupID]bool{}}
	onEvent, onFact := w.OnEvent, w.OnFact
	w.OnEvent = func(ev *protocol.Event) {
		if onEvent != nil {
			onEvent(ev)
		}
		m.handleEvent(ev)
	}
	w.OnFact = func(c *sim.Consumer, f *client.Fact) {
		if onFact != nil {
			onFact(c, f)
		}
		m.handleFact(c, f)
	}
	w.OnSent = m.checkAck
	w.Ledger.OnViolation = func(b *ledger.Violation) { m.claimed = append(m.claimed, *b) }
	return m
}

func (m *Monitor) recordViolation(rule kernel.Invariant, where, what string) {
	if m.err == nil {
		m.err = &kernel.Broken{Invariant: rule, Where: where, What: what + " at " + itoa(int64(m.world.Now())) + " ms"}
	}
}

func (m *Monitor) stateOf(id protocol.TopicID, p protocol.Partition) *monitoredPartition {
	at := topicPart{id, p}
	s := m.parts[at]
	if s == nil {
		s = &monitoredPartition{open: map[int64]protocol.Offset{}, epochs: map[int64]int16{}}
		m.parts[at] = s
	}
	return s
}

func (m *Monitor) topicPartition(id protocol.TopicID, p protocol.Partition) protocol.TopicPartition {
	return protocol.TopicPartition{Topic: m.world.Engine().TopicName(id), Partition: p}
}

// checkWatermark checks that a partition's high watermark has not fallen, and returns the updated state. Do not
// call it from OnEvent: at that time, the cluster's state already includes events that the monitor has not seen.
func (m *Monitor) checkWatermark(id protocol.TopicID, p protocol.Partition) (*monitoredPartition, protocol.TopicPartition) {
	s, at := m.stateOf(id, p), m.topicPartition(id, p)
	v, ok := m.world.Engine().Partition(id, p)
	if !ok {
		return s, at
	}
	if v.HighWatermark < s.hw && v.Leader >= 0 {
		switch {
		case s.elected > 0 && v.LogEnd >= s.highest:
			// The new leader has all records. Its high watermark catches up when its followers fetch (KIP-207).
		case s.unclean:
			m.Excused["unclean.leader.election.enable=true"]++
		case s.unsynced:
			m.Excused[flushing]++
		default:
			m.recordViolation(WatermarkRises, at.String(), "from "+itoa(int64(s.hw))+" to "+itoa(int64(v.HighWatermark)))
		}
	}
	s.hw = v.HighWatermark
	s.highest = max(s.highest, s.hw)
	return s, at
}

// Unclean reports whether any partition has had a leader from outside the ISR.
func (m *Monitor) Unclean() bool { return m.unclean }
