package client

import (
	"math/rand/v2"

	"partita/engine/protocol"
)

// reconnectMs and reconnectMaxMs are reconnect.backoff.ms and its maximum;
// retryMaxMs is retry.backoff.max.ms.
const (
	reconnectMs    = 50
	reconnectMaxMs = 1_000
	retryMaxMs     = 1_000
)

// connections are what a client knows of its own: which brokers it leaves alone for a while
// because the last connection broke.
type connections struct {
	chance rand.PCG
	conns  []conn
}

// conn is the connection to a broker. A consumer has a second one to its coordinator,
// as Java does, so that what waits there for the group holds up no records: its number
// is negative.
type conn struct {
	to       int32
	at       protocol.Time // not before
	failures int
	open     bool           // with acks=0: see Producer.reaches
	opening  protocol.Token // of the request that is to prove it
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

// usableAt is when a connection may be tried again.
func (all *connections) usableAt(to int32) protocol.Time { return all.conn(to).at }

// broken notes that a connection broke.
func (all *connections) broken(to int32, now protocol.Time) {
	c := all.conn(to)
	c.at = now.Plus(all.backoff(reconnectMs, reconnectMaxMs, &c.failures))
}

// works notes that a reply came. A client over its quota sends nothing on that connection for the
// reply's throttle time (KIP-219): the broker would not read it, and the request would time out.
func (all *connections) works(to int32, now protocol.Time, r *protocol.Reply) {
	c := all.conn(to)
	c.failures = 0
	if r.ThrottleMs > 0 {
		c.at = max(c.at, now.Plus(protocol.Time(r.ThrottleMs)))
	}
}

// backoff is how long to wait after so many failures in a row: doubled each time up to
// a maximum, and up to a fifth longer or shorter by chance (KIP-580).
func (all *connections) backoff(ms, most int64, failures *int) protocol.Time {
	most = max(ms, most)
	for i := 0; i < *failures && ms < most; i++ {
		ms = min(2*ms, most)
	}
	*failures++
	return protocol.Time(max(1, min(most, ms*int64(800+draw(&all.chance, 401))/1_000)))
}

// leader is a partition's leader as the client knows it.
type leader struct {
	broker int32 // -1: none, or not known
	epoch  int32 // -1: not known
}

// unknownLeader is before any metadata.
var unknownLeader = leader{-1, -1}

// learn takes what metadata says, unless it is older than what is known (KIP-320).
func (l *leader) learn(m *protocol.PartitionMetadata) {
	if m.LeaderEpoch >= l.epoch {
		l.broker, l.epoch = m.Leader, m.LeaderEpoch
		if m.Code == protocol.LeaderNotAvailable {
			l.broker = -1
		}
	}
}

// hint takes what a broker says that is not the leader any more (KIP-951). It reports
// whether that was news.
func (l *leader) hint(broker, epoch int32) bool {
	if broker <= 0 || epoch <= l.epoch {
		return false
	}
	l.broker, l.epoch = broker, epoch
	return true
}

// requestEnds is when a request that is sent now has waited for its timeout. It takes time,
// even where a setting says none: else it would be sent again and again at one instant.
func requestEnds[T int32 | int64](now protocol.Time, timeoutMs T) protocol.Time {
	return now.Plus(protocol.Time(max(1, timeoutMs)))
}
