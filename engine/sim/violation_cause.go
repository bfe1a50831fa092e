package sim

import (
	"strings"

	"partita/engine/base/texts"
)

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
