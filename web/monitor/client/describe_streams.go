package client

import (
	"context"
	"errors"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/base/lists"
	"partita/engine/console/table"
	"partita/engine/kafka/protocol"
)

// This file reads the streams groups (KIP-1071) of a real cluster, for Kafka's tools and for the page that shows
// the cluster.

// describeStreams describes streams groups. It calls found for each group that a coordinator has answered for.
// franz-go does not route this request, so describeStreams sends one request to each coordinator.
func (c *Cluster) describeStreams(ctx context.Context, names []string, found func(g *table.Group, refused error)) (err error) {
	q := &kmsg.FindCoordinatorRequest{CoordinatorKeys: names}
	coordinators, err := q.RequestWith(ctx, c.client)
	if coordinators == nil {
		return err
	}
	namesAt := map[int32][]string{}
	for _, at := range coordinators.Coordinators {
		if err = errors.Join(err, kerr.ErrorForCode(at.ErrorCode)); at.ErrorCode == 0 {
			namesAt[at.NodeID] = append(namesAt[at.NodeID], at.Key)
		}
	}
	for broker, names := range namesAt {
		all, failed := describeStreams(ctx, c.client.Broker(int(broker)), names)
		for _, g := range all {
			found(table.StreamsGroup(&g.value), g.err)
		}
		err = errors.Join(err, failed)
	}
	return err
}

type streamsResult = groupResult[protocol.StreamsGroupDescription]

func describeStreams(ctx context.Context, to kmsg.Requestor, names []string) (list []streamsResult, err error) {
	a, err := (&kmsg.StreamsGroupDescribeRequest{Groups: names}).RequestWith(ctx, to)
	if err != nil {
		return nil, err
	}
	for _, in := range a.Groups {
		list = append(list, streamsResult{in.Group, *streamsDescription(&in), codeError(in.ErrorCode, in.ErrorMessage)})
	}
	return list, nil
}

// streamsDescription converts a described group. It omits client tags, task offsets and the settings of internal
// topics, which no tool or page shows.
func streamsDescription(in *kmsg.StreamsGroupDescribeResponseGroup) *protocol.StreamsGroupDescription {
	d := &protocol.StreamsGroupDescription{Group: in.Group, State: in.State, Epoch: in.Epoch, AssignmentEpoch: in.AssignmentEpoch, Assignor: stringOrEmpty(in.AssignorName)}
	if in.Topology != nil {
		d.Topology.Epoch = in.Topology.Epoch
		for _, s := range in.Topology.Subtopologies {
			d.Topology.Subtopologies = append(d.Topology.Subtopologies, protocol.Subtopology{ID: s.SubtopologyID, Sources: s.SourceTopics,
				RepartitionSinks: s.RepartitionSinkTopics, RepartitionSources: internalTopics(s.RepartitionSourceTopics), Changelogs: internalTopics(s.StateChangelogTopics)})
		}
	}
	for i := range in.Members {
		m := &in.Members[i]
		member := protocol.StreamsMemberDescription{Member: m.MemberID, Instance: stringOrEmpty(m.InstanceID), Rack: stringOrEmpty(m.RackID),
			ClientID: m.ClientID, Host: m.ClientHost, Epoch: m.MemberEpoch, TopologyEpoch: m.TopologyEpoch, Process: m.ProcessID,
			Tasks: taskAssignment(&m.Assignment), Target: taskAssignment(&m.TargetAssignment)}
		if m.UserEndpoint != nil {
			member.Endpoint = protocol.Endpoint{Host: m.UserEndpoint.Host, Port: int32(m.UserEndpoint.Port)}
		}
		d.Members = append(d.Members, member)
	}
	return d
}

func internalTopics(infos []kmsg.TopicInfo) (topics []protocol.InternalTopic) {
	for _, t := range infos {
		topics = append(topics, protocol.InternalTopic{Name: t.Topic, Partitions: t.NumPartitions, ReplicationFactor: t.ReplicationFactor})
	}
	return topics
}

func taskAssignment(a *kmsg.StreamsAssignment) protocol.TaskAssignment {
	convert := func(tasks []kmsg.TaskIDs) (ids []protocol.TaskIDs) {
		for _, t := range tasks {
			ids = append(ids, protocol.TaskIDs{Subtopology: t.SubtopologyID, Partitions: lists.Convert[protocol.Partition](t.Partitions)})
		}
		return ids
	}
	return protocol.TaskAssignment{Active: convert(a.ActiveTasks), Standby: convert(a.StandbyTasks), Warmup: convert(a.WarmupTasks)}
}
