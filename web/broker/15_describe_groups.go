package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
)

// DescribeGroups is served in versions 0 to 6. v3 can ask for authorized operations, v4 adds the instance id, and
// v5 uses the flexible encoding. v6 returns GROUP_ID_NOT_FOUND for an unknown group. Older versions return the
// state Dead and no error.
func init() { on(15, 0, 6, describeGroups) }

func describeGroups(c *call, q *kmsg.DescribeGroupsRequest, a *kmsg.DescribeGroupsResponse) {
	r := c.apply(&protocol.DescribeGroups{Groups: q.Groups})
	body, ok := r.Body.(*protocol.DescribeGroupsReply)
	if !ok {
		for _, name := range q.Groups {
			a.Groups = append(a.Groups, kmsg.DescribeGroupsResponseGroup{ErrorCode: int16(r.Code), Group: name, AuthorizedOperations: noOperations})
		}
		return
	}
	for i := range body.Groups {
		a.Groups = append(a.Groups, c.describedGroup(&body.Groups[i]))
		if g := &a.Groups[i]; g.ErrorCode == 0 {
			g.AuthorizedOperations = c.operations(q.IncludeAuthorizedOperations, "Group", g.Group)
		}
	}
}

func (c *call) describedGroup(g *protocol.DescribedGroup) kmsg.DescribeGroupsResponseGroup {
	out := kmsg.DescribeGroupsResponseGroup{ErrorCode: int16(g.Code), Group: g.Group, State: g.State,
		ProtocolType: g.ProtocolType, Protocol: g.Protocol, AuthorizedOperations: noOperations}
	if g.Code == protocol.GroupIDNotFound {
		if c.version < 6 {
			out.ErrorCode = 0
		} else {
			why := c.groupNotFoundMessage("Group", g.Group, "classic")
			out.ErrorMessage = &why
		}
	}
	for i := range g.Members {
		m := &g.Members[i]
		out.Members = append(out.Members, kmsg.DescribeGroupsResponseGroupMember{MemberID: m.Member, InstanceID: orNull(m.Instance),
			ClientID: m.ClientID, ClientHost: m.Host, ProtocolMetadata: m.Metadata, MemberAssignment: m.Assignment})
	}
	return out
}

// groupNotFoundMessage returns Kafka's message for GROUP_ID_NOT_FOUND. The message says that the group does not
// exist, or that it is not of the given kind. The first argument starts the message for a missing group. It
// differs between APIs, such as "Group" or "Consumer group".
func (c *call) groupNotFoundMessage(none, group, kind string) (why string) {
	why = none + " " + group + " not found."
	c.withEngine(func(e *cluster.Engine) {
		if _, ok := e.Group(group); ok {
			why = "Group " + group + " is not a " + kind + " group."
		}
	})
	return why
}
