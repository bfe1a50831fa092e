package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// StreamsGroupDescribe is served in versions 0 and 1 (KIP-1071). A request for the description of the topology gets
// the status NOT_STORED, as from a broker without a plugin that stores such descriptions.
func init() { on(89, 0, 1, streamsGroupDescribe) }

const descriptionNotStored = 1

func streamsGroupDescribe(c *call, q *kmsg.StreamsGroupDescribeRequest, a *kmsg.StreamsGroupDescribeResponse) {
	r := c.apply(&protocol.StreamsGroupDescribe{Groups: q.Groups})
	body, ok := r.Body.(*protocol.StreamsGroupDescribeReply)
	if !ok {
		for _, name := range q.Groups {
			a.Groups = append(a.Groups, kmsg.StreamsGroupDescribeResponseGroup{ErrorCode: int16(r.Code), Group: name, AuthorizedOperations: noOperations})
		}
		return
	}
	for i := range body.Groups {
		g := &body.Groups[i]
		out := kmsg.StreamsGroupDescribeResponseGroup{ErrorCode: int16(g.Code), Group: g.Group, State: g.State, Epoch: g.Epoch,
			AssignmentEpoch: g.AssignmentEpoch, AssignorName: orNull(g.Assignor), AuthorizedOperations: noOperations}
		for j := range g.Members {
			out.Members = append(out.Members, wireStreamsMember(&g.Members[j]))
		}
		switch g.Code {
		case protocol.GroupIDNotFound:
			out.ErrorMessage = orNull(c.groupNotFoundMessage("Group", g.Group, "streams"))
		case protocol.TopicAuthorizationFailed:
			out.ErrorMessage = orNull("The described group uses topics that the client is not authorized to describe.")
		case protocol.None:
			out.Topology, out.AuthorizedOperations = wireTopology(&g.Topology), c.operations(q.IncludeAuthorizedOperations, "Group", g.Group)
			if q.IncludeTopologyDescription {
				out.TopologyDescriptionStatus = descriptionNotStored
			}
		}
		a.Groups = append(a.Groups, out)
	}
}

func wireStreamsMember(m *protocol.StreamsMemberDescription) kmsg.StreamsGroupDescribeResponseGroupMember {
	out := kmsg.StreamsGroupDescribeResponseGroupMember{MemberID: m.Member, MemberEpoch: m.Epoch, InstanceID: orNull(m.Instance),
		RackID: orNull(m.Rack), ClientID: m.ClientID, ClientHost: m.Host, TopologyEpoch: m.TopologyEpoch, ProcessID: m.Process,
		TaskOffsets: wireTaskOffsets(m.Offsets), TaskEndOffsets: wireTaskOffsets(m.EndOffsets),
		Assignment: wireAssignment(&m.Tasks), TargetAssignment: wireAssignment(&m.Target)}
	if m.Endpoint != (protocol.Endpoint{}) {
		out.UserEndpoint = &kmsg.StreamsGroupDescribeResponseGroupMemberUserEndpoint{Host: m.Endpoint.Host, Port: uint16(m.Endpoint.Port)}
	}
	for _, tag := range m.Tags {
		out.ClientTags = append(out.ClientTags, kmsg.StreamsGroupDescribeResponseGroupMemberClientTag{Key: tag.Key, Value: tag.Value})
	}
	return out
}

func wireTaskOffsets(offsets []protocol.TaskOffset) (list []kmsg.TaskOffset) {
	for _, o := range offsets {
		list = append(list, kmsg.TaskOffset{SubtopologyID: o.Subtopology, Partition: int32(o.Partition), Offset: int64(o.Offset)})
	}
	return list
}

func wireTopology(t *protocol.Topology) *kmsg.StreamsGroupDescribeResponseGroupTopology {
	out := &kmsg.StreamsGroupDescribeResponseGroupTopology{Epoch: t.Epoch, Subtopologies: []kmsg.StreamsGroupDescribeResponseGroupTopologySubtopology{}}
	for i := range t.Subtopologies {
		s := &t.Subtopologies[i]
		out.Subtopologies = append(out.Subtopologies, kmsg.StreamsGroupDescribeResponseGroupTopologySubtopology{SubtopologyID: s.ID,
			SourceTopics: s.Sources, RepartitionSinkTopics: s.RepartitionSinks,
			StateChangelogTopics: wireInternalTopics(s.Changelogs), RepartitionSourceTopics: wireInternalTopics(s.RepartitionSources)})
	}
	return out
}

func wireInternalTopics(topics []protocol.InternalTopic) (list []kmsg.TopicInfo) {
	for _, t := range topics {
		info := kmsg.TopicInfo{Topic: t.Name, NumPartitions: t.Partitions, ReplicationFactor: t.ReplicationFactor}
		for _, entry := range t.Config {
			info.Configs = append(info.Configs, kmsg.TopicInfoConfig{Key: entry.Key, Value: entry.Value})
		}
		list = append(list, info)
	}
	return list
}
