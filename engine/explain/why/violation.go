package why

import (
	"strings"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
	"partita/engine/sim/ledger"
)

// explainVerdict explains a recorded violation of a delivery guarantee, such as a lost or duplicated record.
func (q *query) explainVerdict(verdict string, p place, o protocol.Offset, group string) {
	if q.bad != "" {
		return
	}
	list := q.w.Ledger.Violations()
	for i := len(list) - 1; i >= 0; i-- {
		if b := &list[i]; b.Verdict.String() == verdict && b.Topic == p.id && b.Partition == p.Partition && b.Offset == o && b.Group == group {
			q.Title(texts.Say("{0}, offset {1}", p.String(), itoa(o)))
			q.explainViolation(b)
			if o >= 0 {
				q.FollowUp(texts.Say("the record at offset {0}", itoa(o)), Question("record", p.String(), itoa(o)))
			}
			return
		}
	}
	q.bad = texts.Say("the ledger has no such verdict any more")
}

// violationHeadings holds the heading for each kind of violation, such as a lost record. Row 0 is for violations in the
// log, and row 1 for violations in a consumer group.
var violationHeadings = [2][5]string{
	{ledger.Lost: "Why was it lost?", ledger.Duplicated: "Why is it in the log twice?", ledger.Disordered: "Why is it out of order?"},
	{ledger.Lost: "Why will nobody process it?", ledger.Duplicated: "Why was it read twice?", ledger.Disordered: "Why was it processed out of order?", ledger.Skipped: "Why was it skipped?"},
}

// explainViolation explains why records were lost, duplicated, reordered or skipped.
func (q *query) explainViolation(b *ledger.Violation) {
	group := 0
	if b.Group != "" {
		group = 1
	}
	q.Heading(texts.Fill(violationHeadings[group][b.Verdict]))
	q.explainViolationSetting(b)
	h := q.last(nil, func(o *history.Entry) bool {
		return o.What == history.Breached && o.Verdict == b.Verdict && o.Group == b.Group && o.Event.Topic == b.Topic && o.Event.Partition == b.Partition && o.Event.Offset == b.Offset
	})
	var steps []link
	if b.Group != "" && b.Offset >= 0 {
		name := q.e.TopicName(b.Topic)
		steps = q.polls(place{TopicPartition: protocol.TopicPartition{Topic: name, Partition: b.Partition}, id: b.Topic}, b.Offset, b.Group)
	}
	if h == nil {
		q.Sentence(texts.Say("What came before is not remembered any more: the chain begins here."))
	}
	q.chain(h, steps...)
}

// explainViolationSetting names the setting that allowed records to be lost, duplicated, reordered or skipped. It
// explains the risk of the setting.
func (q *query) explainViolationSetting(b *ledger.Violation) {
	if b.Setting == "" {
		return
	}
	if cause := b.Cause(); cause != "" {
		q.Sentence(cause)
	}
	q.Sentence(texts.Say("This can happen with {0}.", b.Setting))
	name, value, _ := strings.Cut(b.Setting, "=")
	value, _, _ = strings.Cut(value, " ")
	if c := q.w.Consumer(b.EvictedMember); c != nil {
		q.consumerSettings(c, name, "max.poll.records")
	} else if c := q.w.Consumer(b.Client); c != nil && b.Verdict == ledger.Skipped {
		q.consumerSettings(c, name, "metadata.max.age.ms")
	} else if c != nil {
		q.consumerSettings(c, name, "enable.auto.commit", "auto.commit.interval.ms")
	} else if p := q.w.Producer(b.Client); p != nil {
		q.producerSettings(p, name, "acks", "enable.idempotence")
	}
	q.topicSettings(q.e.TopicName(b.Topic), name)
	if skips, _ := q.w.Ledger.Missed(b.Group, b.Topic, b.Partition, 0); b.Harmless || b.Verdict == ledger.Skipped && skips.AtStart {
		q.Sentence(texts.Say("The group was new in this partition. By default, a new group reads only the records that come after its start."))
		return
	}
	for _, a := range risks {
		if a[0] == name || a[0] == name+"="+value {
			q.Sentence(texts.Fill(a[1]))
			break
		}
	}
}

// risks lists the settings that can cause lost or repeated records. Each sentence explains how Kafka behaves. It
// proposes no change, because only a trial can show whether a change helps.
var risks = [...][2]string{
	{"acks=0", "acks=all waits until every replica in the ISR has a record."},
	{"acks=1", "acks=all, with min.insync.replicas of at least 2, waits until another broker has a record too."},
	{"min.insync.replicas", "With min.insync.replicas=2 a record is acknowledged only when a second broker has it."},
	{"replication.factor", "With a replication factor of 3 two more brokers have a copy."},
	{"unclean.leader.election.enable", "unclean.leader.election.enable=false would have left the partition without a leader instead."},
	{"--election-type", "Somebody had a replica lead that was not in the ISR. Otherwise the partition would have waited for one that was."},
	{"enable.idempotence", "enable.idempotence=true lets brokers find out that they have a batch already."},
	{"auto.offset.reset=earliest", "The group had no committed offset that is still valid, so it began at the oldest record."},
	{"offsets.retention.minutes", "The group was away for longer than offsets.retention.minutes, and Kafka forgot its committed offset."},
	{"--delete-offsets", "Somebody has deleted the group's committed offset, so that it begins where auto.offset.reset says."},
	{"--delete", "Somebody has deleted the group, and its committed offsets with it. A new group of that name begins where auto.offset.reset says."},
	{"auto.offset.reset", "A partition has records before its consumers hear of it, which takes up to metadata.max.age.ms. With auto.offset.reset=latest the consumers start after these records."},
	{"enable.auto.commit=true", "Whatever was processed after the last commit is processed again by the next owner."},
	{"enable.auto.commit=false", "Nobody commits: the next owner starts where the last commit was, or where auto.offset.reset says."},
	{"session.timeout.ms", "A member that the coordinator does not hear of loses its partitions. What it has in hand it processes all the same, as it cannot know."},
	{"max.poll.interval.ms", "A member that does not poll in time leaves its group. What it has in hand it processes all the same, beside the next owner."},
	{ledger.Seek, "The application has moved the consumer back to an earlier offset."},
	{ledger.Repartitioned, "Kafka keeps order only within a partition. After partitions are added, a key can move to another partition."},
	{ledger.OtherPartitioner, "Kafka keeps order only within a partition. The producers of this topic chose different partitions for a key."},
	{"share.delivery.count.limit", "A share group delivers a record again when it was released, or not acknowledged in time, up to share.delivery.count.limit times. Whoever processes it must be able to do so twice."},
	{ledger.ByHand, "With assign() an application chooses partitions itself, and nothing keeps others away from them. With subscribe() the group gives each partition to one member."},
	{"--reset-offsets", "Somebody has set the group back, so that it reads these records once more."},
	{"commit", "A commit and the work that it stands for are two things, and a crash may come between them: after the work means at least once, before it means at most once."},
}
