package kafka

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine"
	"partita/engine/protocol"
)

// Parts of requests and responses that the APIs of share groups (KIP-932) have in common.

// shareParts collects the partitions of a ShareFetch or a ShareAcknowledge.
type shareParts struct {
	c     *call
	parts []protocol.SharePart
}

func (s *shareParts) add(topic [16]byte, partition int32, acks []protocol.ShareAck) {
	s.parts = append(s.parts, protocol.SharePart{Topic: topicOf(s.c.cluster, topic), Partition: protocol.Partition(partition), Acks: acks})
}

// recordLimit is the ShareAcquireMode that never takes more than the most records.
const recordLimit = 1

// shareAck is an acknowledgement in the engine's words. Only a request that says so renews:
// otherwise there is no such type.
func shareAck(first, last int64, types []int8, renews bool) protocol.ShareAck {
	ack := protocol.ShareAck{First: protocol.Offset(first), Last: protocol.Offset(last)}
	for _, t := range types {
		if protocol.AckType(t) == protocol.AckRenew && !renews {
			t = -1
		}
		ack.Types = append(ack.Types, protocol.AckType(t))
	}
	return ack
}

// shareCode says UNKNOWN_TOPIC_ID of a topic that is named by an id and not there.
func shareCode(code protocol.Code) int16 {
	if code == protocol.UnknownTopicOrPartition {
		code = protocol.UnknownTopicID
	}
	return int16(code)
}

// leaderHints fills the CurrentLeader fields of one ShareFetch or ShareAcknowledge response (KIP-951).
type leaderHints struct {
	c       *call
	brokers []int32 // the leaders that were named, each once
}

// of returns the leader and leader epoch for a partition that is answered with an error code. Both are -1
// unless the code is NOT_LEADER_OR_FOLLOWER and the partition has a leader. Apache Kafka leaves 0 in the
// fields for other errors, but franz-go then fetches from broker 0 until the partition's leader changes.
func (h *leaderHints) of(topic protocol.TopicID, partition protocol.Partition, code protocol.Code) (leader, epoch int32) {
	leader, epoch = -1, -1
	if code != protocol.NotLeaderOrFollower {
		return leader, epoch
	}
	h.c.look(func(e *engine.Engine) {
		if v, ok := e.Partition(topic, partition); ok && v.Leader >= 0 {
			leader, epoch = v.Leader, v.LeaderEpoch
		}
	})
	if leader >= 0 && !slices.Contains(h.brokers, leader) {
		h.brokers = append(h.brokers, leader)
	}
	return leader, epoch
}

// endpoints returns the addresses of the leaders that were named.
func (h *leaderHints) endpoints() (list []kmsg.ShareFetchResponseNodeEndpoint) {
	if len(h.brokers) == 0 {
		return nil
	}
	var all []engine.BrokerView
	h.c.look(func(e *engine.Engine) { all = e.Brokers(nil) })
	for _, b := range all {
		if slices.Contains(h.brokers, b.ID) {
			host, port := h.c.advertised(b.ID)
			list = append(list, kmsg.ShareFetchResponseNodeEndpoint{NodeID: b.ID, Host: host, Port: port, Rack: orNull(b.Rack)})
		}
	}
	return list
}

// shareAssignment is a member's partitions as ShareGroupDescribe has them.
func (c *call) shareAssignment(e *engine.Engine, owned []protocol.OwnedTopic) (a kmsg.ShareGroupDescribeResponseGroupMemberAssignment) {
	for i := range owned {
		t := &owned[i]
		a.TopicPartitions = append(a.TopicPartitions, kmsg.ShareGroupDescribeResponseGroupMemberAssignmentTopicPartition{
			TopicID: topicUUID(c.cluster, t.Topic), Topic: e.TopicName(t.Topic), Partitions: numbers(t.Partitions)})
	}
	return a
}
