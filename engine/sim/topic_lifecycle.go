package sim

import (
	"math"
	"slices"

	"partita/engine/kafka/protocol"
)

// This file follows the creation and the deletion of topics.

// These values of Violation.Setting name the deletion of a topic as the cause of a loss.
const (
	TopicDeleted   = "kafka-topics --delete"     // the topic was deleted before the group had read the records
	TopicRecreated = "auto.create.topics.enable" // the group went on in a new topic at its offset from the deleted topic
)

// TopicStartTimes holds the times of the last changes of a topic. A time is 0 if that change has never happened.
type TopicStartTimes struct {
	Created    protocol.Time
	Configured protocol.Time // when a setting of the topic last changed
	Trimmed    protocol.Time // when retention last deleted records
	// Replaced is the number of partitions of a deleted topic with the same name. It is 0 unless the cluster has
	// created this topic automatically.
	Replaced   int32
	partitions int32
}

// deletedTopic describes a topic that a client may bring back by asking for its name.
type deletedTopic struct {
	name       string
	partitions int32
}

// maxDeletedTopics is how many deleted topics a world remembers. The newest are kept.
const maxDeletedTopics = 16

// TopicStartTimes returns the times of a topic's last changes.
func (w *World) TopicStartTimes(id protocol.TopicID) TopicStartTimes {
	if topics := w.delivery.topics; int(id) < len(topics) && len(topics[id]) > 0 {
		return topics[id][0].topic
	}
	return TopicStartTimes{}
}

// noteTopicStartTime stores the time of an event that changes a topic.
func (w *World) noteTopicStartTime(ev *protocol.Event) {
	switch t := &w.delivery.at(ev.Topic, 0).topic; ev.Kind {
	case protocol.KindTopicCreated:
		t.Created, t.partitions = ev.At, int32(ev.Aux)
		for _, old := range w.startTimes.deleted {
			if old.name == string(ev.Bytes) && ev.Epoch == 1 {
				t.Replaced = old.partitions
			}
		}
	case protocol.KindPartitionsCreated:
		t.partitions = int32(ev.Aux)
	case protocol.KindConfigAltered:
		t.Configured = ev.At
	case protocol.KindLogStartMoved:
		t.Trimmed = ev.At
	case protocol.KindTopicDeleted:
		list := w.startTimes.deleted
		w.startTimes.deleted = append(slices.Clone(list[max(0, len(list)+1-maxDeletedTopics):]), deletedTopic{string(ev.Bytes), t.partitions})
	}
}

// countDeleted is called when a topic is deleted. The records that a group still had to read count as lost.
func (w *World) countDeleted(l *ledger, ev *protocol.Event) {
	var lost int64
	for p := range l.topics[ev.Topic] {
		a, k := &l.topics[ev.Topic][p], w.delivery.at(ev.Topic, protocol.Partition(p))
		if !a.opened && a.committed < 0 || k.held.n == 0 {
			continue
		}
		// A consumer still processes the records that it has polled.
		unread := a.withoutCounted(offsetRanges{}.add(max(a.end, a.committed, a.resumed, a.polled), k.held.at(k.held.n-1).end)).minus(a.unknown)
		lost += k.countRecords(w.withoutUnreported(unread, l.group, ev.Topic, protocol.Partition(p)))
	}
	if lost > 0 {
		l.counts.Lost += lost
		w.reportViolation(&Violation{Verdict: Lost, Group: l.group, Topic: ev.Topic, Offset: -1, Records: lost, Setting: TopicDeleted, deleted: string(ev.Bytes)})
	}
}

// countRecords returns how many of the listed offsets hold a record that consumers can get. It needs no log. Every
// offset before the oldest tracked batch counts as a record.
func (k *partitionDelivery) countRecords(list offsetRanges) (n int64) {
	oldest := protocol.Offset(math.MaxInt64)
	for i := k.held.n - 1; i >= 0 && len(list) > 0 && oldest > list[0].first; i-- {
		b := k.held.at(i)
		if oldest = b.base; b.txn != txnAborted {
			n += list.within(b.base, b.end).count()
		}
	}
	return n + list.within(0, oldest).count()
}

// isStartOfReplacement reports whether missed offsets begin at the very start of a topic that has replaced a deleted
// topic. A consumer keeps its position when the topic behind a name changes, so its commit policy is not the cause.
func (w *World) isStartOfReplacement(id protocol.TopicID, missed offsetRanges) bool {
	return missed.has(0) && w.TopicStartTimes(id).Replaced > 0
}
