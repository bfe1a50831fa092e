package broker

import (
	"fmt"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// TestShareErrorsNameTheLeader checks the CurrentLeader field of partitions that have an error. franz-go sends all
// later fetches to the broker in that field, so a wrong broker id stalls the partition permanently.
func TestShareErrorsNameTheLeader(t *testing.T) {
	p := startOf(t, 3)
	p.topic("jobs replicas=103:102")
	id, group, member := p.id("jobs"), "crew", "m"
	join := kmsg.NewPtrShareGroupHeartbeatRequest()
	join.GroupID, join.MemberID, join.SubscribedTopicNames = group, member, []string{"jobs"}
	if a, err := join.RequestWith(within(t), p.franz()); err != nil || a.ErrorCode != 0 {
		t.Fatal(err, a)
	}
	fetch := func(r *raw, topic [16]byte) string {
		q := kmsg.NewPtrShareFetchRequest()
		q.Version, q.GroupID, q.MemberID, q.MaxBytes, q.MaxRecords = 2, &group, &member, 1000, 10
		q.Topics = []kmsg.ShareFetchRequestTopic{{TopicID: topic, Partitions: []kmsg.ShareFetchRequestTopicPartition{{}}}}
		a := roundTrip(r, q, kmsg.NewPtrShareFetchResponse())
		if len(a.Topics) == 0 {
			return named(a.ErrorCode)
		}
		got := a.Topics[0].Partitions[0]
		return fmt.Sprint(protocol.Code(got.ErrorCode), " ", got.CurrentLeader.LeaderID, " ", got.CurrentLeader.LeaderEpoch, " ", len(a.NodeEndpoints))
	}
	acknowledge := func(r *raw) string {
		fetch(r, id) // the first fetch opens the share session
		q := kmsg.NewPtrShareAcknowledgeRequest()
		q.Version, q.GroupID, q.MemberID, q.ShareSessionEpoch = 2, &group, &member, 1
		q.Topics = []kmsg.ShareAcknowledgeRequestTopic{{TopicID: id, Partitions: []kmsg.ShareAcknowledgeRequestTopicPartition{{
			AcknowledgementBatches: []kmsg.ShareAcknowledgeRequestTopicPartitionAcknowledgementBatch{{AcknowledgeTypes: []int8{1}}}}}}}
		a := roundTrip(r, q, kmsg.NewPtrShareAcknowledgeResponse())
		got := a.Topics[0].Partitions[0]
		return fmt.Sprint(got.ErrorCode != 0, " ", got.CurrentLeader.LeaderID, " ", got.CurrentLeader.LeaderEpoch, " ", len(a.NodeEndpoints))
	}
	for _, c := range []struct{ name, got, want string }{
		{"a fetch from a follower", fetch(p.dialTo(102), id), "NOT_LEADER_OR_FOLLOWER 103 0 1"},
		{"a fetch of an unknown topic", fetch(p.dialTo(103), [16]byte{1}), "UNKNOWN_TOPIC_ID -1 -1 0"},
		{"an acknowledgement at a follower", acknowledge(p.dialTo(102)), "true 103 0 1"},
		{"an acknowledgement of a record that was not acquired", acknowledge(p.dialTo(103)), "true -1 -1 0"},
	} {
		if c.got != c.want {
			t.Errorf("%s: got %q, want %q (error, leader, leader epoch, endpoints)", c.name, c.got, c.want)
		}
	}
}
