package broker

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// SaslHandshake is served in versions 0 and 1. After a v0 handshake, client and broker exchange bare SASL tokens:
// each token has a length prefix but no Kafka header.
func init() { on(17, 0, 1, saslHandshake) }

func saslHandshake(c *call, q *kmsg.SASLHandshakeRequest, a *kmsg.SASLHandshakeResponse) {
	a.SupportedMechanisms = mechanisms
	switch {
	case c.server.users == nil:
		a.ErrorCode = codeIllegalSASLState
	case !slices.Contains(mechanisms, q.Mechanism):
		a.ErrorCode = codeUnsupportedSASLMechanism
	default:
		c.sasl = c.server.users.begin(q.Mechanism)
		c.bare.Store(c.version == 0)
	}
}
