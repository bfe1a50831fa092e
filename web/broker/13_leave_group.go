package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// LeaveGroup is served in versions 0 to 5. Before v3, a request has one member, and that member's error is the
// top-level error. v4 uses the flexible encoding, and v5 adds a reason (KIP-800).
func init() { on(13, 0, 5, leaveGroup) }

func leaveGroup(c *call, q *kmsg.LeaveGroupRequest, a *kmsg.LeaveGroupResponse) {
	cmd := &protocol.LeaveGroup{Group: q.Group}
	if c.version < 3 {
		cmd.Members = []protocol.LeavingMember{{Member: q.MemberID}}
	}
	for i := range q.Members {
		m := &q.Members[i]
		cmd.Members = append(cmd.Members, protocol.LeavingMember{Member: m.MemberID, Instance: text(m.InstanceID), Reason: text(m.Reason)})
	}
	r := c.apply(cmd)
	a.ErrorCode = int16(r.Code)
	body, ok := r.Body.(*protocol.LeaveGroupReply)
	if !ok {
		return
	}
	for i := range body.Members {
		m := &body.Members[i]
		if c.version < 3 && r.Code == protocol.None {
			a.ErrorCode = int16(m.Code)
		}
		a.Members = append(a.Members, kmsg.LeaveGroupResponseMember{MemberID: m.Member, InstanceID: orNull(m.Instance), ErrorCode: int16(m.Code)})
	}
}
