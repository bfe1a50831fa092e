package kafka

import (
	"encoding/binary"

	"partita/engine"
	"partita/engine/protocol"
)

// topicUUID is a topic's id on the wire.
func topicUUID(cluster string, id protocol.TopicID) [16]byte {
	return protocol.TopicUUIDIn(cluster, id)
}

// topicOf is the opposite; 0 for an id that is of no topic of the cluster.
func topicOf(cluster string, uuid [16]byte) protocol.TopicID {
	id := protocol.TopicID(binary.BigEndian.Uint32(uuid[12:]))
	if uuid != topicUUID(cluster, id) {
		return 0
	}
	return id
}

// named are the names of the topics of a request, which has them or, byID, the topics' ids; empty:
// there is no such topic.
func (c *call) named(byID bool, count int, topic func(i int) (name string, id [16]byte)) []string {
	names := make([]string, count)
	for i := range names {
		names[i], _ = topic(i)
	}
	if byID {
		c.look(func(e *engine.Engine) {
			for i := range names {
				_, id := topic(i)
				names[i] = e.TopicName(topicOf(c.cluster, id))
			}
		})
	}
	return names
}

// clusterID is the cluster's name on the wire.
func clusterID(cluster string) string { return "partita-" + cluster }
