package broker

import (
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/sim"
	"partita/web/live/host"
)

// Disturbed is called when the frozen clients or the network faults in the room change. The parameter "any" is
// true if some client is still affected.
func (c *conn) Disturbed(any bool) {
	c.disturbed.Store(any)
	select {
	case c.changed <- struct{}{}:
	default:
	}
}

// applyNetworkFaults applies the client's simulated network faults to the request. If the parameter answer is
// true, it applies them to the response. It blocks while the client is frozen or its link is cut, and later
// requests wait behind this one. A lost request or response closes the connection, like a TCP timeout. The client
// then reconnects and can retry.
func (c *call) applyNetworkFaults(answer bool) {
	for c.disturbed.Load() && !c.gone {
		fault := sim.PacketFault{}
		err := c.host.At(c.session, func(d host.Commands) {
			fault = d.DecideFault(memberOf(c.request.body), c.broker, nameOf(c.request.key), answer)
		})
		// Flush before a fault takes effect, because the fault does not apply to earlier responses.
		if (fault != sim.PacketFault{}) && c.flush() != nil || err != nil || fault.Lost {
			c.gone = true
			return
		}
		if !fault.Held {
			c.gone = fault.DelayMs > 0 && !c.sleep(time.Duration(fault.DelayMs)*time.Millisecond)
			return
		}
		c.handOverReading()
		select {
		case <-c.changed:
		case <-c.conn.gone:
			c.gone = true
		}
	}
}

// nameOf returns Kafka's name for the API with the given key.
func nameOf(key int16) string {
	if key == 22 {
		return "InitProducerId"
	}
	return kmsg.NameForKey(key)
}

// memberOf returns the member id in a request, or "" if it has none. It ignores LeaveGroup, so that a frozen
// member can still leave its group.
func memberOf(q kmsg.Request) string {
	switch q := q.(type) {
	case *kmsg.JoinGroupRequest:
		return q.MemberID
	case *kmsg.SyncGroupRequest:
		return q.MemberID
	case *kmsg.HeartbeatRequest:
		return q.MemberID
	case *kmsg.OffsetCommitRequest:
		return q.MemberID
	case *kmsg.TxnOffsetCommitRequest:
		return q.MemberID
	case *kmsg.ConsumerGroupHeartbeatRequest:
		return q.MemberID
	case *kmsg.ShareGroupHeartbeatRequest:
		return q.MemberID
	case *kmsg.ShareFetchRequest:
		return text(q.MemberID)
	case *kmsg.ShareAcknowledgeRequest:
		return text(q.MemberID)
	}
	return ""
}
