package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// Heartbeat is served in versions 0 to 4. v1 adds the throttle time, v3 adds the instance id, and v4 uses the
// flexible encoding.
func init() { on(12, 0, 4, heartbeat) }

func heartbeat(c *call, q *kmsg.HeartbeatRequest, a *kmsg.HeartbeatResponse) {
	r := c.apply(&protocol.Heartbeat{Group: q.Group, Member: q.MemberID, Instance: text(q.InstanceID), Generation: q.Generation})
	a.ErrorCode = int16(r.Code)
}
