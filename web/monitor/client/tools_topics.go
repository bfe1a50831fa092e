package client

import (
	"cmp"
	"maps"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/console/tools"
	"partita/engine/kafka/protocol"
)

// This file sends the requests of Kafka's tools about topics.

func (t *ToolCluster) askMetadata(to brokerOf, cmd *protocol.Metadata) (*kmsg.MetadataResponse, error) {
	var names []string
	if !cmd.All {
		names = append([]string{}, cmd.Names...)
	}
	a, err := askMetadata(t.ctx, to, names)
	if err == nil {
		for _, b := range a.Brokers {
			t.noteAddress(b.NodeID, b.Host, b.Port)
		}
	}
	return a, err
}

func (t *ToolCluster) describeTopics(to brokerOf, cmd *protocol.Metadata, withELR bool) (protocol.Body, error) {
	a, err := t.askMetadata(to, cmd)
	if err != nil {
		return nil, err
	}
	found := map[string]protocol.TopicMetadata{}
	for _, in := range a.Topics {
		name := stringOrEmpty(in.Topic)
		topic := protocol.TopicMetadata{Code: protocol.Code(in.ErrorCode), Name: name, Topic: t.number(name, in.TopicID), Internal: in.IsInternal,
			Partitions: make([]protocol.PartitionMetadata, len(in.Partitions))}
		for _, p := range in.Partitions {
			topic.Partitions[p.Partition] = protocol.PartitionMetadata{Code: protocol.Code(p.ErrorCode), Leader: p.Leader, LeaderEpoch: p.LeaderEpoch,
				Replicas: p.Replicas, ISR: p.ISR, UnknownELR: true}
		}
		found[name] = topic
	}
	if withELR {
		t.addELR(to, found)
	}
	body, names := &protocol.MetadataReply{Controller: a.ControllerID}, cmd.Names
	if cmd.All {
		names = slices.Sorted(maps.Keys(found))
	}
	for _, name := range names {
		topic, ok := found[name]
		if !ok {
			return nil, errIncomplete
		}
		body.Topics = append(body.Topics, topic)
	}
	return body, nil
}

// addELR adds the eligible leader replicas (KIP-966) to topics, using paginated requests. They stay unknown if the
// broker does not provide them.
func (t *ToolCluster) addELR(to brokerOf, topics map[string]protocol.TopicMetadata) {
	q := kmsg.NewPtrDescribeTopicPartitionsRequest()
	for _, name := range slices.Sorted(maps.Keys(topics)) {
		q.Topics = append(q.Topics, kmsg.DescribeTopicPartitionsRequestTopic{Topic: name})
	}
	for {
		a, err := q.RequestWith(t.ctx, to)
		if err != nil {
			return
		}
		learnt := false
		for _, in := range a.Topics {
			parts := topics[stringOrEmpty(in.Topic)].Partitions
			for _, p := range in.Partitions {
				if int(p.Partition) < len(parts) && parts[p.Partition].UnknownELR {
					part := &parts[p.Partition]
					// Overwrite these fields too, so that all data about one partition comes from the same
					// response.
					part.Leader, part.Replicas, part.ISR = p.LeaderID, p.Replicas, p.ISR
					part.ELR, part.LastELR, part.UnknownELR, learnt = p.EligibleLeaderReplicas, p.LastKnownELR, false, true
				}
			}
		}
		if a.NextCursor == nil || !learnt {
			return
		}
		q.Cursor = &kmsg.DescribeTopicPartitionsRequestCursor{Topic: a.NextCursor.Topic, Partition: a.NextCursor.Partition}
	}
}

// sendToController sends a request to the bootstrap broker, which forwards it to the controller (KIP-590). The
// function send does the sending. On NOT_CONTROLLER, it retries and lets the client library find the controller.
func (t *ToolCluster) sendToController(send func(to kmsg.Requestor) error) error {
	err := send(brokerOf{t, t.first})
	if tools.Code(err) == protocol.NotController {
		return send(t.c.client)
	}
	return err
}

func (t *ToolCluster) timeoutMillis() int32 { return int32(t.c.opts.Timeout.Milliseconds()) }

func (t *ToolCluster) createTopic(cmd *protocol.CreateTopic) error {
	topic := kmsg.CreateTopicsRequestTopic{Topic: cmd.Name, NumPartitions: cmd.Partitions, ReplicationFactor: cmd.ReplicationFactor}
	for p, replicas := range cmd.Replicas {
		topic.ReplicaAssignment = append(topic.ReplicaAssignment, kmsg.CreateTopicsRequestTopicReplicaAssignment{Partition: int32(p), Replicas: replicas})
	}
	for _, e := range cmd.Config {
		topic.Configs = append(topic.Configs, kmsg.CreateTopicsRequestTopicConfig{Name: e.Name, Value: &e.Value})
	}
	q := &kmsg.CreateTopicsRequest{Topics: []kmsg.CreateTopicsRequestTopic{topic}, TimeoutMillis: t.timeoutMillis(), ValidateOnly: t.ValidateOnly}
	return t.sendToController(func(to kmsg.Requestor) error {
		a, err := q.RequestWith(t.ctx, to)
		if err != nil || len(a.Topics) != 1 {
			return cmp.Or(err, errIncomplete)
		}
		return codeError(a.Topics[0].ErrorCode, a.Topics[0].ErrorMessage)
	})
}

func (t *ToolCluster) deleteTopic(cmd *protocol.DeleteTopic) error {
	if t.ValidateOnly { // DeleteTopics has no validate-only mode
		return nil
	}
	q := &kmsg.DeleteTopicsRequest{TopicNames: []string{cmd.Name}, Topics: []kmsg.DeleteTopicsRequestTopic{{Topic: &cmd.Name}}, TimeoutMillis: t.timeoutMillis()}
	return t.sendToController(func(to kmsg.Requestor) error {
		a, err := q.RequestWith(t.ctx, to)
		if err != nil || len(a.Topics) != 1 {
			return cmp.Or(err, errIncomplete)
		}
		return codeError(a.Topics[0].ErrorCode, a.Topics[0].ErrorMessage)
	})
}

func (t *ToolCluster) createPartitions(cmd *protocol.CreatePartitions) error {
	topic := kmsg.CreatePartitionsRequestTopic{Topic: cmd.Name, Count: cmd.Count}
	// Send an assignment only if the command has one. Kafka rejects an empty list, and chooses the replicas itself
	// for null.
	if cmd.Replicas != nil {
		topic.Assignment = []kmsg.CreatePartitionsRequestTopicAssignment{}
	}
	for _, replicas := range cmd.Replicas {
		topic.Assignment = append(topic.Assignment, kmsg.CreatePartitionsRequestTopicAssignment{Replicas: replicas})
	}
	q := &kmsg.CreatePartitionsRequest{Topics: []kmsg.CreatePartitionsRequestTopic{topic}, TimeoutMillis: t.timeoutMillis(), ValidateOnly: t.ValidateOnly}
	return t.sendToController(func(to kmsg.Requestor) error {
		a, err := q.RequestWith(t.ctx, to)
		if err != nil || len(a.Topics) != 1 {
			return cmp.Or(err, errIncomplete)
		}
		return codeError(a.Topics[0].ErrorCode, a.Topics[0].ErrorMessage)
	})
}
