package broker

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// SyncGroup is served in versions 0 to 5. v3 adds the instance id, and v4 uses the flexible encoding. v5 adds the
// protocol type and name to the request and the response (KIP-559).
func init() { on(14, 0, 5, syncGroup) }

func syncGroup(c *call, q *kmsg.SyncGroupRequest, a *kmsg.SyncGroupResponse) {
	if a.MemberAssignment = []byte{}; c.version >= 5 && (q.ProtocolType == nil || q.Protocol == nil) {
		a.ErrorCode = int16(protocol.InconsistentGroupProtocol)
		return
	}
	cmd := &protocol.SyncGroup{Group: q.Group, Member: q.MemberID, Instance: text(q.InstanceID), Generation: q.Generation,
		ProtocolType: text(q.ProtocolType), Protocol: text(q.Protocol)}
	for i := range q.GroupAssignment {
		m := &q.GroupAssignment[i]
		cmd.Assignments = append(cmd.Assignments, protocol.MemberAssignment{Member: m.MemberID, Bytes: slices.Clone(m.MemberAssignment)})
	}
	r := c.apply(cmd)
	a.ErrorCode = int16(r.Code)
	if body, ok := r.Body.(*protocol.SyncGroupReply); ok {
		a.ProtocolType, a.Protocol = orNull(body.ProtocolType), orNull(body.Protocol)
		a.MemberAssignment = body.Assignment
	}
}
