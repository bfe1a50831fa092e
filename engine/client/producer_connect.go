package client

import "partita/engine/kafka/protocol"

// With acks=0, a producer gets no replies that would show whether a broker is alive. Kafka's client uses the
// connection state instead: records wait while the producer is disconnected, and only records in flight are lost when it
// breaks. Here a connection is open once its first request is answered, like Kafka's ApiVersions handshake. It
// closes when a request to that broker fails with NetworkException.

// connectMs is socket.connection.setup.timeout.ms.
const connectMs = 10_000

// brokerBits is the bit position at which a request token stores the id of the destination broker. The token must
// carry this id, because the producer keeps no other state for a Produce with acks=0.
const brokerBits = 40

func tokenFor(broker int32, tok protocol.Token) protocol.Token {
	return protocol.Token(broker)<<brokerBits | tok
}

func brokerIn(tok protocol.Token) int32 { return int32(tok >> brokerBits) }

// canReach reports whether records can be sent to a broker now. With acks=0, it starts to open the connection if
// necessary.
func (p *Producer) canReach(broker int32, now protocol.Time) bool {
	c := p.conn(broker)
	if c.at > now || c.open || p.cfg.Acks != 0 {
		return c.at <= now
	}
	if c.opening != 0 { // The connection setup has timed out.
		c.opening = 0
		p.handleDisconnect(broker, now)
		return false
	}
	p.token++
	c.opening, c.at = tokenFor(broker, p.token), now.Plus(connectMs)
	p.requests = append(p.requests, Request{Token: c.opening, Broker: broker, Command: &protocol.Metadata{}})
	return false
}

// updateConnection marks a broker's connection as open or broken, depending on the reply.
func (p *Producer) updateConnection(now protocol.Time, r *protocol.Reply) {
	c := p.conn(brokerIn(r.Token))
	switch {
	case !c.open && r.Token != c.opening: // Ignore late replies from a connection that already broke.
	case r.Code == protocol.NetworkException:
		c.open, c.opening = false, 0
		p.handleDisconnect(c.to, now)
	default:
		c.open, c.opening, c.at, c.failures = true, 0, now, 0
	}
}
