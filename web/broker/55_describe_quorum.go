package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
)

// DescribeQuorum is served in versions 0 to 2. v1 adds timestamps, which Partita does not track. v2 adds error
// messages and the controllers' addresses. The addresses are left out, because no controller has a
// listener.
//
// The offsets count the controller's changes to brokers and to replicated partitions. A single-broker cluster
// reports 0, because clients treat -1 as a broken quorum.
func init() { on(55, 0, 2, describeQuorum) }

// metadataTopic is the name of the topic that holds the KRaft metadata log.
const metadataTopic = "__cluster_metadata"

func describeQuorum(c *call, q *kmsg.DescribeQuorumRequest, a *kmsg.DescribeQuorumResponse) {
	if !c.mayDoOnCluster(describeOperation) {
		a.ErrorCode = int16(protocol.ClusterAuthorizationFailed)
		return
	}
	var quorum cluster.Quorum
	c.withEngine(func(e *cluster.Engine) { quorum = e.Quorum() })
	if quorum.Leader < 0 {
		a.ErrorCode = int16(protocol.RequestTimedOut) // without an active controller, the request times out
		return
	}
	if len(q.Topics) != 1 || q.Topics[0].Topic != metadataTopic || len(q.Topics[0].Partitions) != 1 || q.Topics[0].Partitions[0].Partition != 0 {
		for i := range q.Topics {
			t := kmsg.DescribeQuorumResponseTopic{Topic: q.Topics[i].Topic}
			for _, p := range q.Topics[i].Partitions {
				t.Partitions = append(t.Partitions, kmsg.DescribeQuorumResponseTopicPartition{Partition: p.Partition, ErrorCode: int16(protocol.UnknownTopicOrPartition)})
			}
			a.Topics = append(a.Topics, t)
		}
		return
	}
	p := kmsg.DescribeQuorumResponseTopicPartition{LeaderID: quorum.Leader, LeaderEpoch: quorum.Epoch, HighWatermark: max(0, quorum.Voters[0].End)}
	p.CurrentVoters, p.Observers = replicaStates(quorum.Voters), replicaStates(quorum.Observers)
	a.Topics = append(a.Topics, kmsg.DescribeQuorumResponseTopic{Topic: metadataTopic, Partitions: []kmsg.DescribeQuorumResponseTopicPartition{p}})
}

func replicaStates(replicas []cluster.Voter) (states []kmsg.DescribeQuorumResponseTopicPartitionReplicaState) {
	for _, v := range replicas {
		state := kmsg.NewDescribeQuorumResponseTopicPartitionReplicaState()
		state.ReplicaID, state.LogEndOffset = v.ID, max(0, v.End)
		states = append(states, state)
	}
	return states
}
