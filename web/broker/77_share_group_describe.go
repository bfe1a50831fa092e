package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
)

// ShareGroupDescribe is served in version 1 (KIP-932). v0 was an early-access version in Kafka 4.0.
func init() { on(77, 1, 1, shareGroupDescribe) }

func shareGroupDescribe(c *call, q *kmsg.ShareGroupDescribeRequest, a *kmsg.ShareGroupDescribeResponse) {
	r := c.apply(&protocol.ShareGroupDescribe{Groups: q.GroupIDs})
	body, ok := r.Body.(*protocol.ConsumerGroupDescribeReply)
	if !ok {
		for _, name := range q.GroupIDs {
			a.Groups = append(a.Groups, kmsg.ShareGroupDescribeResponseGroup{ErrorCode: int16(r.Code), GroupID: name, AuthorizedOperations: noOperations})
		}
		return
	}
	for i := range body.Groups {
		g := &body.Groups[i]
		out := kmsg.ShareGroupDescribeResponseGroup{ErrorCode: int16(g.Code), GroupID: g.Group, GroupState: g.State,
			GroupEpoch: g.Epoch, AssignmentEpoch: g.AssignmentEpoch, Assignor: g.Assignor, AuthorizedOperations: noOperations}
		for j := range g.Members {
			m := &g.Members[j]
			member := kmsg.ShareGroupDescribeResponseGroupMember{MemberID: m.Member, RackID: orNull(m.Rack), MemberEpoch: m.Epoch,
				ClientID: m.ClientID, ClientHost: m.Host, SubscribedTopicNames: m.Topics}
			c.withEngine(func(e *cluster.Engine) { member.Assignment = c.shareAssignment(e, m.Assignment) })
			out.Members = append(out.Members, member)
		}
		if g.Code == protocol.GroupIDNotFound {
			why := c.groupNotFoundMessage("Group", g.Group, "share")
			out.ErrorMessage = &why
		}
		if g.Code == protocol.None {
			out.AuthorizedOperations = c.operations(q.IncludeAuthorizedOperations, "Group", g.Group)
		}
		a.Groups = append(a.Groups, out)
	}
}
