package ledger

import (
	"strings"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
)

// Verdict is the outcome for a record: for example lost, duplicated or out of order.
type Verdict uint8

// The possible verdicts. Live means that nothing went wrong.
const (
	Live       Verdict = iota
	Lost               // acknowledged but no longer in the log, or committed but never processed
	Duplicated         // written twice to the log, or processed twice in a group
	Disordered         // written or processed after a later record of the same key
	Skipped            // never read, because the group started at a later offset
)

// String returns the verdict's name in scripts.
func (v Verdict) String() string {
	return [...]string{"live", "lost", "duplicated", "disordered", "skipped"}[v]
}

// Violation describes one or more consecutive records that were lost, duplicated, reordered or skipped.
type Violation struct {
	At            protocol.Time
	Verdict       Verdict
	Client        string // the client whose settings allowed the violation; may be empty
	Group         string // the affected group; empty if the violation is in the log itself
	Topic         protocol.TopicID
	Partition     protocol.Partition
	Offset        protocol.Offset // offset of the first record; -1 if unknown or never assigned
	Records       int64
	Healed        int64  // how many of these lost or skipped records the group has processed later
	Setting       string // the setting that allowed the violation, as in Kafka or a script; may be empty
	EvictedMember string // for a duplicate: the member that lost the partition while running; may be empty
	// ByEvictedMember is true if the member that lost the partition processed the duplicates itself, before it joined
	// again. The fields Client and EvictedMember are then equal.
	ByEvictedMember bool
	Harmless        bool // a new group has started behind the records; see Ledger.FirstStart

	deleted string // the name of the topic, if the topic's deletion is the violation
}

// Remaining returns the number of affected records, without the lost or skipped records that were processed later. It is
// positive for every entry of Ledger.Violations.
func (b *Violation) Remaining() int64 { return b.Records - b.Healed }

// These values of Violation.Setting name causes of a violation in a consumer group. The other possible cause is the
// consumer's commit policy.
const (
	ByHand         = "assign()"                   // a consumer reads the partition outside the group's assignment
	Seek           = "seek()"                     // the application moved its position back
	Retention      = "retention"                  // retention deleted the records before the group read them
	ShareLimit     = "share.delivery.count.limit" // a share group delivered the records again
	OffsetsReset   = "--reset-offsets"            // a tool moved the committed offset back
	OffsetsDeleted = "--delete-offsets"           // a tool deleted the committed offset
	GroupDeleted   = "--delete"                   // a tool deleted the group, with its committed offsets
	OffsetsExpired = "offsets.retention.minutes"  // the committed offset expired
)

// reportViolation records a violation and tells users about it. If b directly continues a recent violation of the same kind,
// it only extends that violation.
func (l *Ledger) reportViolation(b *Violation) {
	b.At = *l.now
	list := l.delivery.violations
	for i := max(0, len(list)-8); i < len(list); i++ {
		if o := &list[i]; o.Verdict == b.Verdict && o.Group == b.Group && o.Topic == b.Topic && o.Partition == b.Partition &&
			o.Client == b.Client && o.Setting == b.Setting && o.EvictedMember == b.EvictedMember && o.Harmless == b.Harmless && b.Offset >= 0 && b.Offset == o.Offset+protocol.Offset(o.Records) {
			o.Records += b.Records
			return
		}
	}
	if len(list) == maxViolations {
		list = append(list[:0], list[1:]...)
	}
	l.delivery.violations = append(list, *b)
	if l.OnViolation != nil {
		l.OnViolation(b)
	}
	l.listener.Violated(b)
}

// PlaceOf returns the name of a violation's partition, or of its topic if the whole topic was deleted.
func (l *Ledger) PlaceOf(b *Violation) string {
	if b.deleted != "" {
		return b.deleted
	}
	return protocol.TopicPartition{Topic: l.engine.TopicName(b.Topic), Partition: b.Partition}.String()
}

// maxViolationsPerReading limits how many violations one report of a consumer can announce, because each violation sends a
// sentence to every tab. Further records are only counted.
const maxViolationsPerReading = 4

// reportEachViolation reports each offset range in list as a separate violation. It reports at most maxViolationsPerReading
// ranges.
func (l *Ledger) reportEachViolation(list offsetRanges, b Violation) {
	for _, s := range list[:min(len(list), maxViolationsPerReading)] {
		b.Offset, b.Records = s.first, int64(s.end-s.first)
		l.reportViolation(&b)
	}
}

// Violations returns the newest cases of lost, duplicated, reordered or skipped records, at most 64. A case is
// removed once the group has processed all its missed records. The slice is valid until the world changes.
func (l *Ledger) Violations() []Violation { return l.delivery.violations }

// Cause returns a translatable phrase that says how the records came to be lost, duplicated or reordered. It
// returns "" if the field Setting alone says enough.
func (b *Violation) Cause() string {
	switch {
	case b.Verdict == Lost && b.Group == "" && b.Setting == "acks=1":
		return texts.Say("The new partition leader had not copied them yet.")
	case b.Setting == Repartitioned, b.Setting == OtherPartitioner:
		return texts.Say("The records of this key are in more than one partition.")
	case b.Verdict == Lost && b.Setting == ErrorTopic:
		return texts.Say("The records went to a topic that no consumer reads.")
	case b.Setting == TopicRecreated:
		return texts.Say("The topic was deleted and created again. The consumer went on at its offset from the old topic.")
	case b.Verdict != Duplicated || b.Group == "" || b.Setting == "" || b.Setting == ByHand:
		return ""
	case b.EvictedMember != "" && b.Setting == PollTimeout:
		return texts.Say("{0} took too long between two polls. It lost its partitions before it could commit its work.", b.EvictedMember)
	case b.EvictedMember != "":
		return texts.Say("The heartbeats of {0} did not arrive. It lost its partitions before it could commit its work.", b.EvictedMember)
	}
	switch name, _, _ := strings.Cut(b.Setting, "="); name {
	case OffsetsReset:
		return texts.Say("The group's committed offset was reset to an earlier record.")
	case OffsetsExpired:
		return texts.Say("These records had been committed, but the committed offset has expired.")
	case OffsetsDeleted, GroupDeleted:
		return texts.Say("These records had been committed, but the committed offset was deleted.")
	case "auto.offset.reset":
		return texts.Say("The consumer's offset was outside the log, so the consumer went back to an earlier record.")
	case Seek:
		return texts.Say("The application moved back to an earlier offset.")
	case ShareLimit:
		return texts.Say("The share group received no acknowledgement for these records.")
	}
	return texts.Say("These records had been processed, but not committed.")
}
