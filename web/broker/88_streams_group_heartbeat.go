package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// StreamsGroupHeartbeat is served in versions 0 and 1 (KIP-1071). The response never asks for a description of the
// topology, as in a broker without a plugin that stores such descriptions.
func init() { on(88, 0, 1, streamsGroupHeartbeat) }

// Kafka's defaults of streams.task.offset.interval.ms and streams.acceptable.recovery.lag. Both settings are
// internal in Kafka 4.4, so Partita does not offer them.
const (
	taskOffsetIntervalMs  = 60_000
	acceptableRecoveryLag = 10_000
)

func streamsGroupHeartbeat(c *call, q *kmsg.StreamsGroupHeartbeatRequest, a *kmsg.StreamsGroupHeartbeatResponse) {
	a.Status = []kmsg.StreamsGroupHeartbeatResponseStatus{}
	if why := invalidStreamsHeartbeatMessage(q); why != "" {
		a.ErrorCode, a.ErrorMessage = int16(protocol.InvalidRequest), &why
		return
	}
	r := c.apply(streamsHeartbeatCommand(c, q))
	body, ok := r.Body.(*protocol.StreamsGroupHeartbeatReply)
	if !ok || r.Code != protocol.None {
		if a.ErrorCode, a.ErrorMessage = int16(r.Code), orNull(r.Reason); r.Reason == "" {
			a.ErrorMessage = orNull(c.memberErrorMessage("streams", q.Group, q.MemberID, text(q.InstanceID), q.MemberEpoch, r.Code))
		}
		return
	}
	if a.MemberID, a.MemberEpoch = body.Member, body.Epoch; q.MemberEpoch < 0 {
		return
	}
	a.HeartbeatIntervalMillis, a.TaskOffsetIntervalMillis, a.AcceptableRecoveryLag = body.HeartbeatIntervalMs, taskOffsetIntervalMs, acceptableRecoveryLag
	for _, s := range body.Statuses {
		if s.Code != protocol.MissingClientTags || c.version >= 1 {
			a.Status = append(a.Status, kmsg.StreamsGroupHeartbeatResponseStatus{StatusCode: int8(s.Code), StatusDetail: s.Detail})
		}
	}
	if body.Assigned {
		tasks := wireAssignment(&body.Tasks)
		a.ActiveTasks, a.StandbyTasks, a.WarmupTasks = tasks.ActiveTasks, tasks.StandbyTasks, tasks.WarmupTasks
	}
	if a.EndpointInformationEpoch = body.EndpointEpoch; body.HasEndpoints {
		a.PartitionsByUserEndpoint = wireEndpoints(body.Endpoints)
	}
}

// invalidStreamsHeartbeatMessage returns Kafka's message for the invalid fields that the engine's command cannot
// express, or "". The engine checks all other fields.
func invalidStreamsHeartbeatMessage(q *kmsg.StreamsGroupHeartbeatRequest) string {
	for i := 0; q.Topology != nil && i < len(q.Topology.Subtopologies); i++ {
		if len(q.Topology.Subtopologies[i].SourceTopicRegex) > 0 {
			return "Regular expressions for source topics are not supported yet."
		}
	}
	switch {
	case q.InstanceID != nil && *q.InstanceID == "":
		return "InstanceId can't be empty."
	case q.RackID != nil && *q.RackID == "":
		return "RackId can't be empty."
	case (q.ActiveTasks == nil) == (q.StandbyTasks == nil) && (q.ActiveTasks == nil) == (q.WarmupTasks == nil):
		return ""
	case q.MemberEpoch != 0:
		return "If one task-type is non-null, all must be non-null."
	case q.ActiveTasks == nil:
		return "ActiveTasks must be empty when (re-)joining."
	case q.StandbyTasks == nil:
		return "StandbyTasks must be empty when (re-)joining."
	}
	return "WarmupTasks must be empty when (re-)joining."
}

func streamsHeartbeatCommand(c *call, q *kmsg.StreamsGroupHeartbeatRequest) *protocol.StreamsGroupHeartbeat {
	cmd := &protocol.StreamsGroupHeartbeat{Group: q.Group, Member: q.MemberID, Epoch: q.MemberEpoch, Instance: text(q.InstanceID),
		Rack: text(q.RackID), ClientID: c.clientID, Host: c.from, RebalanceTimeoutMs: q.RebalanceTimeoutMillis, Process: text(q.ProcessID),
		Owns:          q.ActiveTasks != nil,
		Owned:         protocol.TaskAssignment{Active: taskIDs(q.ActiveTasks), Standby: taskIDs(q.StandbyTasks), Warmup: taskIDs(q.WarmupTasks)},
		EndpointEpoch: q.EndpointInformationEpoch, HasTags: q.ClientTags != nil, Shutdown: q.ShutdownApplication,
		HasOffsets: q.TaskOffsets != nil, Offsets: taskOffsets(q.TaskOffsets),
		HasEndOffsets: q.TaskEndOffsets != nil, EndOffsets: taskOffsets(q.TaskEndOffsets)}
	if q.Topology != nil {
		cmd.HasTopology, cmd.Topology = true, topologyOf(q.Topology)
	}
	if q.UserEndpoint != nil {
		cmd.Endpoint = protocol.Endpoint{Host: q.UserEndpoint.Host, Port: int32(q.UserEndpoint.Port)}
	}
	for _, tag := range q.ClientTags {
		cmd.Tags = append(cmd.Tags, protocol.KeyValue{Key: tag.Key, Value: tag.Value})
	}
	return cmd
}

func topologyOf(q *kmsg.StreamsGroupHeartbeatRequestTopology) protocol.Topology {
	t := protocol.Topology{Epoch: q.Epoch}
	for i := range q.Subtopologies {
		given := &q.Subtopologies[i]
		s := protocol.Subtopology{ID: given.SubtopologyID, Sources: given.SourceTopics, RepartitionSinks: given.RepartitionSinkTopics,
			RepartitionSources: internalTopics(given.RepartitionSourceTopics), Changelogs: internalTopics(given.StateChangelogTopics)}
		for _, group := range given.CopartitionGroups {
			s.Copartitions = append(s.Copartitions, protocol.Copartition{Sources: group.SourceTopics, RepartitionSources: group.RepartitionSourceTopics})
		}
		t.Subtopologies = append(t.Subtopologies, s)
	}
	return t
}

func internalTopics(given []kmsg.TopicInfo) (topics []protocol.InternalTopic) {
	for _, info := range given {
		topic := protocol.InternalTopic{Name: info.Topic, Partitions: info.NumPartitions, ReplicationFactor: info.ReplicationFactor}
		for _, entry := range info.Configs {
			topic.Config = append(topic.Config, protocol.KeyValue{Key: entry.Key, Value: entry.Value})
		}
		topics = append(topics, topic)
	}
	return topics
}

func taskIDs(given []kmsg.TaskIDs) (ids []protocol.TaskIDs) {
	for _, id := range given {
		ids = append(ids, protocol.TaskIDs{Subtopology: id.SubtopologyID, Partitions: lists.Convert[protocol.Partition](id.Partitions)})
	}
	return ids
}

func taskOffsets(given []kmsg.TaskOffset) (offsets []protocol.TaskOffset) {
	for _, o := range given {
		offsets = append(offsets, protocol.TaskOffset{Subtopology: o.SubtopologyID, Partition: protocol.Partition(o.Partition), Offset: protocol.Offset(o.Offset)})
	}
	return offsets
}

// wireAssignment converts tasks for a response. No list is nil, because a null list means "unchanged".
func wireAssignment(a *protocol.TaskAssignment) kmsg.StreamsAssignment {
	convert := func(ids []protocol.TaskIDs) []kmsg.TaskIDs {
		list := make([]kmsg.TaskIDs, len(ids))
		for i, id := range ids {
			list[i] = kmsg.TaskIDs{SubtopologyID: id.Subtopology, Partitions: lists.Convert[int32](id.Partitions)}
		}
		return list
	}
	return kmsg.StreamsAssignment{ActiveTasks: convert(a.Active), StandbyTasks: convert(a.Standby), WarmupTasks: convert(a.Warmup)}
}

func wireEndpoints(endpoints []protocol.EndpointPartitions) []kmsg.StreamsGroupHeartbeatResponsePartitionsByUserEndpoint {
	list := make([]kmsg.StreamsGroupHeartbeatResponsePartitionsByUserEndpoint, len(endpoints))
	for i, e := range endpoints {
		out := &list[i]
		out.UserEndpoint = kmsg.Endpoint{Host: e.Endpoint.Host, Port: uint16(e.Endpoint.Port)}
		for _, t := range e.Active {
			out.ActivePartitions = append(out.ActivePartitions,
				kmsg.StreamsGroupHeartbeatResponsePartitionsByUserEndpointActivePartition{Topic: t.Topic, Partitions: lists.Convert[int32](t.Partitions)})
		}
		for _, t := range e.Standby {
			out.StandbyPartitions = append(out.StandbyPartitions,
				kmsg.StreamsGroupHeartbeatResponsePartitionsByUserEndpointStandbyPartition{Topic: t.Topic, Partitions: lists.Convert[int32](t.Partitions)})
		}
	}
	return list
}
