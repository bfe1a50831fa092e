package client

import (
	"cmp"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/console/tools"
	"partita/engine/kafka/protocol"
)

// This file sends the group requests of Kafka's tools. Each command names one group, so that group's error code
// becomes the code of the reply.

func (t *ToolCluster) findCoordinator(to brokerOf, cmd *protocol.FindCoordinator) (protocol.Body, error) {
	q := &kmsg.FindCoordinatorRequest{CoordinatorKey: cmd.Key, CoordinatorKeys: []string{cmd.Key}}
	if cmd.Transactional {
		q.CoordinatorType = 1
	}
	a, err := q.RequestWith(t.ctx, to)
	if err != nil {
		return nil, err
	}
	found := kmsg.FindCoordinatorResponseCoordinator{NodeID: a.NodeID, Host: a.Host, Port: a.Port, ErrorCode: a.ErrorCode}
	if len(a.Coordinators) == 1 { // version 4 and later return a list
		found = a.Coordinators[0]
	}
	if found.ErrorCode == 0 {
		t.noteAddress(found.NodeID, found.Host, found.Port)
	}
	return &protocol.FindCoordinatorReply{Broker: found.NodeID}, codeError(found.ErrorCode, nil)
}

// listGroups lists a broker's groups. It filters by type on the client, because brokers before Kafka 3.8 cannot.
func (t *ToolCluster) listGroups(to brokerOf, cmd *protocol.ListGroups) (protocol.Body, error) {
	all, err := listedGroups(to.Request(t.ctx, kmsg.NewPtrListGroupsRequest()))
	body := &protocol.ListGroupsReply{}
	for _, g := range all {
		if g.State = cmp.Or(g.State, "Unknown"); cmd.Types == nil || slices.Contains(cmd.Types, g.Type) {
			body.Groups = append(body.Groups, g)
		}
	}
	return body, err
}

// onlyGroup returns the answer to a request about one group.
func onlyGroup[T any](list []groupResult[T], err error) (value T, _ error) {
	if err != nil || len(list) != 1 {
		return value, cmp.Or(err, errIncomplete)
	}
	return list[0].value, list[0].err
}

func (t *ToolCluster) describeClassic(to brokerOf, cmd *protocol.DescribeGroups) (protocol.Body, error) {
	g, err := onlyGroup(describeClassic(t.ctx, to, cmd.Groups))
	if err == nil && g.State == "Dead" { // before KIP-1043, an unknown group is reported as Dead
		err = &tools.Error{Code: protocol.GroupIDNotFound}
	}
	return &protocol.DescribeGroupsReply{Groups: []protocol.DescribedGroup{g}}, err
}

func (t *ToolCluster) describeModernGroup(to brokerOf, kind string, names []string) (protocol.Body, error) {
	g, err := onlyGroup(t.describeModern(t.ctx, to, kind, names))
	return &protocol.ConsumerGroupDescribeReply{Groups: []protocol.ConsumerGroupDescription{g}}, err
}

func (t *ToolCluster) describeStreams(to brokerOf, cmd *protocol.StreamsGroupDescribe) (protocol.Body, error) {
	g, err := onlyGroup(describeStreams(t.ctx, to, cmd.Groups))
	return &protocol.StreamsGroupDescribeReply{Groups: []protocol.StreamsGroupDescription{g}}, err
}

func (t *ToolCluster) deleteGroup(to brokerOf, cmd *protocol.DeleteGroups) error {
	a, err := (&kmsg.DeleteGroupsRequest{Groups: cmd.Groups}).RequestWith(t.ctx, to)
	if err != nil || len(a.Groups) != 1 {
		return cmp.Or(err, errIncomplete)
	}
	return codeError(a.Groups[0].ErrorCode, nil)
}

// offsetsByName is the newest version of OffsetFetch and OffsetCommit that uses topic names. Later versions use
// topic ids.
const offsetsByName = 9

// fetchOffsets returns all committed offsets of a group.
func (t *ToolCluster) fetchOffsets(to brokerOf, cmd *protocol.OffsetFetch) (protocol.Body, error) {
	list, err := onlyGroup(fetchedOffsets(to.Request(t.ctx, cappedRequest{offsetsRequest(cmd.Group), offsetsByName})))
	slices.SortFunc(list, func(a, b protocol.FetchedOffset) int {
		return cmp.Or(strings.Compare(a.Topic, b.Topic), cmp.Compare(a.Partition, b.Partition))
	})
	return &protocol.OffsetFetchReply{Offsets: list}, err
}

// partitionCodes maps each partition in a response to its error code.
type partitionCodes map[protocol.TopicPartition]int16

// of returns the error codes of the given partitions, in order. It returns an error if a partition is missing or
// has a coordinator error.
func (all partitionCodes) of(parts []protocol.TopicPartition) (codes []protocol.Code, err error) {
	for _, at := range parts {
		code, ok := all[at]
		if !ok {
			return nil, errIncomplete
		} else if tools.CoordinatorMoves(protocol.Code(code)) {
			return nil, codeError(code, nil)
		}
		codes = append(codes, protocol.Code(code))
	}
	return codes, nil
}

// commitOffsets commits offsets for a group that has no members.
func (t *ToolCluster) commitOffsets(to brokerOf, cmd *protocol.OffsetCommit) (protocol.Body, error) {
	q := kmsg.NewPtrOffsetCommitRequest()
	q.Group, q.Generation = cmd.Group, cmd.Generation
	var parts []protocol.TopicPartition
	for _, o := range cmd.Offsets {
		if n := len(q.Topics); n == 0 || q.Topics[n-1].Topic != o.Topic {
			q.Topics = append(q.Topics, kmsg.OffsetCommitRequestTopic{Topic: o.Topic})
		}
		topic, p := &q.Topics[len(q.Topics)-1], kmsg.NewOffsetCommitRequestTopicPartition()
		p.Partition, p.Offset, p.LeaderEpoch, p.Metadata = int32(o.Partition), int64(o.Offset), o.LeaderEpoch, &o.Metadata
		topic.Partitions, parts = append(topic.Partitions, p), append(parts, protocol.TopicPartition{Topic: o.Topic, Partition: o.Partition})
	}
	answer, err := to.Request(t.ctx, cappedRequest{q, offsetsByName})
	if err != nil {
		return nil, err
	}
	all := partitionCodes{}
	for _, topic := range answer.(*kmsg.OffsetCommitResponse).Topics {
		for _, p := range topic.Partitions {
			all[protocol.TopicPartition{Topic: topic.Topic, Partition: protocol.Partition(p.Partition)}] = p.ErrorCode
		}
	}
	codes, err := all.of(parts)
	return &protocol.OffsetCommitReply{Codes: codes}, err
}

func (t *ToolCluster) deleteOffsets(to brokerOf, cmd *protocol.OffsetDelete) (protocol.Body, error) {
	q := &kmsg.OffsetDeleteRequest{Group: cmd.Group}
	for _, at := range cmd.Partitions {
		if n := len(q.Topics); n == 0 || q.Topics[n-1].Topic != at.Topic {
			q.Topics = append(q.Topics, kmsg.OffsetDeleteRequestTopic{Topic: at.Topic})
		}
		topic := &q.Topics[len(q.Topics)-1]
		topic.Partitions = append(topic.Partitions, kmsg.OffsetDeleteRequestTopicPartition{Partition: int32(at.Partition)})
	}
	a, err := q.RequestWith(t.ctx, to)
	if err != nil {
		return nil, err
	} else if a.ErrorCode != 0 {
		return nil, codeError(a.ErrorCode, nil)
	}
	all := partitionCodes{}
	for _, topic := range a.Topics {
		for _, p := range topic.Partitions {
			all[protocol.TopicPartition{Topic: topic.Topic, Partition: protocol.Partition(p.Partition)}] = p.ErrorCode
		}
	}
	codes, err := all.of(cmd.Partitions)
	return &protocol.CodesReply{Codes: codes}, err
}

func (t *ToolCluster) shareOffsets(to brokerOf, cmd *protocol.DescribeShareOffsets) (protocol.Body, error) {
	of, err := onlyGroup(describeShareOffsets(t.ctx, to, cmd.Group))
	slices.SortFunc(of.list, func(a, b protocol.ShareOffset) int {
		return cmp.Or(strings.Compare(a.TopicPartition.Topic, b.TopicPartition.Topic), cmp.Compare(a.Partition, b.Partition))
	})
	return &protocol.ShareOffsetsReply{Offsets: of.list}, err
}

func (t *ToolCluster) alterShareOffsets(to brokerOf, cmd *protocol.AlterShareOffsets) (protocol.Body, error) {
	q := &kmsg.AlterShareGroupOffsetsRequest{GroupID: cmd.Group}
	var parts []protocol.TopicPartition
	for _, run := range topicRuns(cmd.Offsets, func(o protocol.CommitOffset) string { return o.Topic }) {
		topic := kmsg.AlterShareGroupOffsetsRequestTopic{Topic: run[0].Topic}
		for _, o := range run {
			topic.Partitions = append(topic.Partitions, kmsg.AlterShareGroupOffsetsRequestTopicPartition{Partition: int32(o.Partition), StartOffset: int64(o.Offset)})
			parts = append(parts, protocol.TopicPartition{Topic: o.Topic, Partition: o.Partition})
		}
		q.Topics = append(q.Topics, topic)
	}
	a, err := q.RequestWith(t.ctx, to)
	if err != nil {
		return nil, err
	}
	all := partitionCodes{}
	for _, topic := range a.Topics {
		for _, p := range topic.Partitions {
			all[protocol.TopicPartition{Topic: topic.Topic, Partition: protocol.Partition(p.Partition)}] = p.ErrorCode
		}
	}
	codes, err := all.of(parts)
	return &protocol.CodesReply{Codes: codes}, cmp.Or(codeError(a.ErrorCode, a.ErrorMessage), err)
}

func (t *ToolCluster) deleteShareOffsets(to brokerOf, cmd *protocol.DeleteShareOffsets) (protocol.Body, error) {
	q := &kmsg.DeleteShareGroupOffsetsRequest{GroupID: cmd.Group}
	var topics []protocol.TopicPartition // only the topic names are set
	for _, name := range cmd.Topics {
		q.Topics, topics = append(q.Topics, kmsg.DeleteShareGroupOffsetsRequestTopic{Topic: name}), append(topics, protocol.TopicPartition{Topic: name})
	}
	a, err := q.RequestWith(t.ctx, to)
	if err != nil {
		return nil, err
	}
	all := partitionCodes{}
	for _, topic := range a.Topics {
		all[protocol.TopicPartition{Topic: topic.Topic}] = topic.ErrorCode
	}
	codes, err := all.of(topics)
	return &protocol.CodesReply{Codes: codes}, cmp.Or(codeError(a.ErrorCode, a.ErrorMessage), err)
}
