package remote

import (
	"context"
	"encoding/binary"
	"fmt"
	"net"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// Requests are kinds of request that may be sent to a cluster. Each is sent to brokers as its
// number, Kafka's API key.
type Requests []kmsg.Key

// The requests of somebody who only looks, of one who also reads records, and of a consumer in a
// group.
var (
	Looking = Requests{
		kmsg.ListOffsets, kmsg.Metadata, kmsg.OffsetFetch, kmsg.FindCoordinator, kmsg.DescribeGroups, kmsg.ListGroups,
		kmsg.SASLHandshake, kmsg.ApiVersions, kmsg.SASLAuthenticate, kmsg.DescribeConfigs, kmsg.DescribeQuorum,
		kmsg.DescribeCluster, kmsg.DescribeProducers, kmsg.DescribeTransactions, kmsg.ListTransactions,
		kmsg.ConsumerGroupDescribe, kmsg.ShareGroupDescribe, kmsg.DescribeShareGroupOffsets, kmsg.ListPartitionReassignments,
		kmsg.DescribeTopicPartitions,
	}
	Reading   = append(slices.Clone(Looking), kmsg.Fetch)
	Consuming = Requests{
		kmsg.Metadata, kmsg.FindCoordinator, kmsg.SASLHandshake, kmsg.ApiVersions, kmsg.SASLAuthenticate,
		kmsg.JoinGroup, kmsg.SyncGroup, kmsg.Heartbeat, kmsg.LeaveGroup, kmsg.ConsumerGroupHeartbeat,
		kmsg.OffsetFetch, kmsg.OffsetCommit, kmsg.ListOffsets, kmsg.OffsetForLeaderEpoch, kmsg.Fetch,
	}
)

// gate is a connection that lets only some requests through, whoever made them: it reads the head
// of each as it leaves. The rule stands here, where every byte to a broker passes, and nowhere
// else. So do the rules for answers (gate_answer.go). Every connection of this package is a gate.
type gate struct {
	net.Conn
	may  Requests // nil: all
	head []byte   // of the request that begins, until its kind is known
	left int      // bytes of the request under way

	answers
}

// headSize is the size of a request, four bytes, its API key, the key's version and the request's
// correlation id, which its answer repeats.
const headSize = 4 + 2 + 2 + 4

// Write sends what is allowed. The first request that is not ends the connection.
func (g *gate) Write(p []byte) (n int, err error) {
	for n < len(p) {
		if g.left == 0 {
			take := min(headSize-len(g.head), len(p)-n)
			g.head = append(g.head, p[n:n+take]...)
			n += take
			if len(g.head) < headSize {
				return n, nil
			}
			kind := requestKind{kmsg.Key(binary.BigEndian.Uint16(g.head[4:])), int16(binary.BigEndian.Uint16(g.head[6:]))}
			if err := g.may.refuse(kind); err != nil {
				g.Close()
				return n, err
			}
			g.expect(binary.BigEndian.Uint32(g.head[8:]), kind)
			g.left = int(binary.BigEndian.Uint32(g.head)) - (headSize - 4)
			if _, err = g.Conn.Write(g.head); err != nil {
				return n, err
			}
			g.head = g.head[:0]
		}
		part := p[n:min(len(p), n+g.left)]
		sent, err := g.Conn.Write(part)
		n, g.left = n+sent, g.left-sent
		if err != nil {
			return n, err
		}
	}
	return n, nil
}

// refuse returns why a request must not be sent, or nil.
func (r Requests) refuse(kind requestKind) error {
	switch {
	case r == nil:
	case !slices.Contains(r, kind.key):
		return fmt.Errorf("a %s request was not sent: who looks at a cluster changes nothing in it", kind.key.Name())
	case kind.key == kmsg.Fetch && kind.version > fetchVersion:
		return fmt.Errorf("a Fetch request of version %d was not sent: its answer would not name the topics whose records are masked", kind.version)
	}
	return nil
}

type dialer = func(ctx context.Context, network, address string) (net.Conn, error)

// gates returns a dialer whose connections are gates.
func (o *Options) gates(dial dialer) dialer {
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := dial(ctx, network, address)
		if err != nil {
			return nil, err
		}
		g := &gate{Conn: conn, may: o.Only, answers: answers{unreadable: o.unreadable}}
		if o.Only != nil {
			g.shown, g.throttleMost = &o.Shown, int32(o.Timeout.Milliseconds())
		}
		return g, nil
	}
}
