package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// GetTelemetrySubscriptions is served in version 0 (KIP-714). Partita does not collect client metrics, so it
// always returns UNSUPPORTED_VERSION, and clients stop asking. PushTelemetry is not served.
func init() { on(71, 0, 0, getTelemetrySubscriptions) }

func getTelemetrySubscriptions(_ *call, q *kmsg.GetTelemetrySubscriptionsRequest, a *kmsg.GetTelemetrySubscriptionsResponse) {
	a.ErrorCode, a.ClientInstanceID = int16(protocol.UnsupportedVersion), q.ClientInstanceID
}
