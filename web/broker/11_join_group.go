package broker

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// JoinGroup is served in versions 0 to 9. Kafka 4.0 dropped versions 0 and 1, and Kafka 4.1 restored them.
//   - v0 has no rebalance timeout, so the session timeout is used instead.
//   - v4 first returns a member id to a new member, which then joins again (KIP-394).
//   - v5 adds the instance id.
//   - v6 uses the flexible encoding.
//   - v7 returns the protocol type.
//   - v8 adds a reason.
//   - v9 lets a restarted static group leader skip the assignment (KIP-814).
func init() { on(11, 0, 9, joinGroup) }

func joinGroup(c *call, q *kmsg.JoinGroupRequest, a *kmsg.JoinGroupResponse) {
	cmd := &protocol.JoinGroup{
		Group: q.Group, Member: q.MemberID, Instance: text(q.InstanceID), ClientID: c.clientID, Host: c.from,
		ProtocolType: q.ProtocolType, SessionTimeoutMs: q.SessionTimeoutMillis,
		RebalanceTimeoutMs: q.RebalanceTimeoutMillis, Version: max(1, c.version),
	}
	if c.version == 0 {
		cmd.RebalanceTimeoutMs = q.SessionTimeoutMillis
	}
	for i := range q.Protocols {
		// Copy the metadata, so that the engine does not keep the whole request buffer in memory.
		cmd.Protocols = append(cmd.Protocols, protocol.JoinProtocol{Name: q.Protocols[i].Name, Metadata: slices.Clone(q.Protocols[i].Metadata)})
	}
	r := c.apply(cmd)
	a.ErrorCode, a.Generation = int16(r.Code), -1
	body, ok := r.Body.(*protocol.JoinGroupReply)
	if !ok {
		a.MemberID, a.Protocol = q.MemberID, new(string)
		return
	}
	a.Generation, a.LeaderID, a.MemberID, a.SkipAssignment = body.Generation, body.Leader, body.Member, body.SkipAssignment
	a.ProtocolType = orNull(body.ProtocolType)
	if a.Protocol = &body.Protocol; c.version >= 7 {
		a.Protocol = orNull(body.Protocol)
	}
	for i := range body.Members {
		m := &body.Members[i]
		a.Members = append(a.Members, kmsg.JoinGroupResponseMember{MemberID: m.Member, InstanceID: orNull(m.Instance), ProtocolMetadata: m.Metadata})
	}
}
