package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// FindCoordinator is served in versions 0 to 6.
//   - v1 adds the key type: 0 for a group, 1 for a transactional id.
//   - v3 uses the flexible encoding.
//   - v4 can ask for several keys.
//   - v5 and v6 are for transactions and share groups.
//
// Key type 2, the share coordinator, is rejected. That coordinator runs inside the engine, and clients do not look
// it up.
func init() { on(10, 0, 6, findCoordinator) }

func findCoordinator(c *call, q *kmsg.FindCoordinatorRequest, a *kmsg.FindCoordinatorResponse) {
	if c.version >= 4 {
		for _, key := range dedupe(q.CoordinatorKeys, itself) {
			a.Coordinators = append(a.Coordinators, c.coordinator(key, q.CoordinatorType))
		}
		return
	}
	found := c.coordinator(q.CoordinatorKey, q.CoordinatorType)
	a.ErrorCode, a.NodeID, a.Host, a.Port = found.ErrorCode, found.NodeID, found.Host, found.Port
	a.ErrorMessage = found.ErrorMessage
}

func (c *call) coordinator(key string, kind int8) kmsg.FindCoordinatorResponseCoordinator {
	a := kmsg.FindCoordinatorResponseCoordinator{Key: key, NodeID: -1, Port: -1, ErrorMessage: new(string)}
	broker, code := protocol.FirstBroker, protocol.None
	switch kind {
	case 0, 1:
		r := c.apply(&protocol.FindCoordinator{Key: key, Transactional: kind == 1})
		if body, ok := r.Body.(*protocol.FindCoordinatorReply); ok {
			broker = body.Broker
		}
		if code = r.Code; code == protocol.UnsupportedVersion { // fall back to the first broker as the coordinator
			code = protocol.None
		}
	default:
		code = protocol.InvalidRequest
	}
	if a.ErrorCode = int16(code); code != protocol.None {
		if kind != 2 { // Kafka sends no message for an invalid share key
			a.ErrorMessage = reason(code, "")
		}
		return a
	}
	a.NodeID = broker
	a.Host, a.Port = c.advertised(broker)
	return a
}
