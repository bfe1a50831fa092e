package client

import (
	"math/rand/v2"

	"partita/engine/kafka/protocol"
)

// Kafka's defaults for reconnect.backoff.ms, reconnect.backoff.max.ms and retry.backoff.max.ms.
const (
	reconnectMs    = 50
	reconnectMaxMs = 1_000
	retryMaxMs     = 1_000
)

// connections tracks a client's broker connections, including the backoff after a connection breaks.
type connections struct {
	chance rand.PCG
	conns  []conn
}

// conn is the connection to one broker. Like the Java client, a consumer has a separate connection to its
// coordinator, so pending group requests do not delay fetches. For that connection, the field "to" holds the
// negated broker id.
type conn struct {
	to       int32
	at       protocol.Time // earliest time to use the connection again
	failures int
	closes   uint32         // how often the client has closed the connection, or has seen it break
	open     bool           // whether the connection is established; tracked only for acks=0
	opening  protocol.Token // token of the pending request that establishes the connection
}

func (all *connections) conn(to int32) *conn {
	for i := range all.conns {
		if all.conns[i].to == to {
			return &all.conns[i]
		}
	}
	all.conns = append(all.conns, conn{to: to})
	return &all.conns[len(all.conns)-1]
}

// Connection identifies one TCP connection of a client. A client that reconnects gets a new Connection.
type Connection struct {
	to       int32 // see conn.to
	closes   uint32
	isOutput bool // the connection belongs to the producer of a consumer's application
}

// ConnectionOf returns the connection on which a request travels to a broker. A producer has one for each broker.
func (p *Producer) ConnectionOf(_ *Request, broker int32) Connection {
	return Connection{to: broker, closes: p.conn(broker).closes}
}

// ConnectionOf returns the connection on which a request travels to a broker.
func (c *Consumer) ConnectionOf(r *Request, broker int32) Connection {
	if r.Token&outTokens != 0 {
		return Connection{to: broker, closes: c.out.conn(broker).closes, isOutput: true}
	}
	if protocol.About(r.Command).Coordinated {
		broker = -broker
	}
	return Connection{to: broker, closes: c.conn(broker).closes}
}

// usableAt returns the earliest time at which a connection may be used again.
func (all *connections) usableAt(to int32) protocol.Time { return all.conn(to).at }

// markBroken records that a connection broke, and starts its reconnect backoff.
func (all *connections) markBroken(to int32, now protocol.Time) {
	c := all.conn(to)
	c.closes++
	c.at = now.Plus(all.backoff(reconnectMs, reconnectMaxMs, &c.failures))
}

// markWorking records that a reply arrived on a connection. If the reply has a throttle time, the client sends
// nothing on that connection for that long (KIP-219). A request sent earlier would time out, because the broker
// would not read it.
func (all *connections) markWorking(to int32, now protocol.Time, r *protocol.Reply) {
	c := all.conn(to)
	c.failures = 0
	if r.ThrottleMs > 0 {
		c.at = max(c.at, now.Plus(protocol.Time(r.ThrottleMs)))
	}
}

// backoff counts one more consecutive failure and returns the delay before the next attempt. The delay starts at
// the parameter ms and doubles per failure, up to the parameter most. It has a random jitter of 20% (KIP-580).
func (all *connections) backoff(ms, maximum int64, failures *int) protocol.Time {
	maximum = max(ms, maximum)
	for i := 0; i < *failures && ms < maximum; i++ {
		ms = min(2*ms, maximum)
	}
	*failures++
	return protocol.Time(max(1, min(maximum, ms*int64(800+randomBelow(&all.chance, 401))/1_000)))
}

// leader is the client's cached information about a partition's leader.
type leader struct {
	broker int32 // -1 if the leader is missing or unknown
	epoch  int32 // leader epoch; -1 if unknown
}

// unknownLeader is the leader of a partition before any metadata has arrived.
var unknownLeader = leader{-1, -1}

// applyMetadata updates the leader from metadata, unless the metadata has an older leader epoch (KIP-320).
func (l *leader) applyMetadata(m *protocol.PartitionMetadata) {
	if m.LeaderEpoch >= l.epoch {
		l.broker, l.epoch = m.Leader, m.LeaderEpoch
		if m.Code == protocol.LeaderNotAvailable {
			l.broker = -1
		}
	}
}

// applyHint updates the leader from the hint in a former leader's response (KIP-951). It reports whether the hint
// was newer than the cached leader.
func (l *leader) applyHint(broker, epoch int32) bool {
	if broker <= 0 || epoch <= l.epoch {
		return false
	}
	l.broker, l.epoch = broker, epoch
	return true
}

// requestDeadline returns the time at which a request sent now times out. The timeout is at least 1 ms. With 0,
// the client would retry forever while the simulated time never advances.
func requestDeadline[T int32 | int64](now protocol.Time, timeoutMs T) protocol.Time {
	return now.Plus(protocol.Time(max(1, timeoutMs)))
}
