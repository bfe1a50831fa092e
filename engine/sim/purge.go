package sim

import (
	"strings"

	"partita/engine/kafka/protocol"
)

// isPurge reports whether a KindRecordsDeleted event is routine work of Kafka Streams. An application deletes the
// records of its repartition topics as soon as it has committed them (repartition.purge.interval.ms). The name of
// such a topic begins with the application's group id.
func (w *World) isPurge(ev *protocol.Event) bool {
	topic := w.engine.TopicName(ev.Topic)
	if !strings.HasSuffix(topic, "-repartition") && !strings.HasSuffix(topic, "-topic") { // a foreign-key join uses "-topic"
		return false
	}
	for i := range len(topic) {
		if topic[i] != '-' {
			continue
		}
		if g, exists := w.engine.Group(topic[:i]); exists {
			if commit, ok := w.engine.Committed(g.ID, topic, ev.Partition); ok && commit.Offset >= ev.End {
				return true
			}
		}
	}
	return false
}
