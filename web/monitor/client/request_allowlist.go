package client

import (
	"context"
	"encoding/binary"
	"fmt"
	"net"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// Requests is a list of request types (Kafka API keys) that may be sent to a cluster.
type Requests []kmsg.Key

// The allowed requests for each use: Looking only inspects a cluster, Reading also fetches records, and Consuming
// is for a member of a consumer group.
var (
	Looking = Requests{
		kmsg.ListOffsets, kmsg.Metadata, kmsg.OffsetFetch, kmsg.FindCoordinator, kmsg.DescribeGroups, kmsg.ListGroups,
		kmsg.SASLHandshake, kmsg.ApiVersions, kmsg.SASLAuthenticate, kmsg.DescribeConfigs, kmsg.DescribeQuorum,
		kmsg.DescribeCluster, kmsg.DescribeProducers, kmsg.DescribeTransactions, kmsg.ListTransactions,
		kmsg.ConsumerGroupDescribe, kmsg.ShareGroupDescribe, kmsg.DescribeShareGroupOffsets, kmsg.ListPartitionReassignments,
		kmsg.DescribeTopicPartitions, kmsg.DescribeACLs, kmsg.DescribeLogDirs, kmsg.ListConfigResources, kmsg.StreamsGroupDescribe,
	}
	Reading   = append(slices.Clone(Looking), kmsg.Fetch)
	Consuming = Requests{
		kmsg.Metadata, kmsg.FindCoordinator, kmsg.SASLHandshake, kmsg.ApiVersions, kmsg.SASLAuthenticate,
		kmsg.JoinGroup, kmsg.SyncGroup, kmsg.Heartbeat, kmsg.LeaveGroup, kmsg.ConsumerGroupHeartbeat,
		kmsg.OffsetFetch, kmsg.OffsetCommit, kmsg.ListOffsets, kmsg.OffsetForLeaderEpoch, kmsg.Fetch,
	}
)

// gate is a net.Conn that parses the header of each outgoing request and blocks request types that are not
// allowed. It also validates responses (response_reader.go). Every connection of this package is a gate, so no code
// can bypass these checks, and they are needed nowhere else.
type gate struct {
	net.Conn
	may  Requests // allowed request types; nil allows all
	head []byte   // header of the next request, buffered until it is complete
	left int      // bytes of the current request that are still to be sent

	answers
}

// headSize is the length of the start of a request: size (4 bytes), API key (2), API version (2) and correlation
// id (4).
const headSize = 4 + 2 + 2 + 4

// Write forwards allowed requests. At the first forbidden request it closes the connection and returns an error.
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
			if err := g.may.checkAllowed(kind); err != nil {
				g.Close()
				return n, err
			}
			g.addPending(binary.BigEndian.Uint32(g.head[8:]), kind)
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

// checkAllowed returns an error if a request of this type and version must not be sent.
func (r Requests) checkAllowed(kind requestKind) error {
	switch {
	case r == nil:
	case !slices.Contains(r, kind.key):
		return fmt.Errorf("a %s request was not sent: this connection is read-only", kind.key.Name())
	case kind.key == kmsg.Fetch && kind.version > fetchVersion:
		return fmt.Errorf("a Fetch request of version %d was not sent: its answer would not name the topics whose records are masked", kind.version)
	}
	return nil
}

type dialer = func(ctx context.Context, network, address string) (net.Conn, error)

// gatedDialer wraps the given dialer, so that each new connection is a gate, which filters requests and validates
// responses.
func (o *Options) gatedDialer(dial dialer) dialer {
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := dial(ctx, network, address)
		if err != nil {
			return nil, err
		}
		g := &gate{Conn: conn, may: o.Only, answers: answers{unreadable: o.unreadable}}
		if o.Only != nil {
			g.shown, g.maxThrottleMs = &o.Shown, int32(o.Timeout.Milliseconds())
		}
		return g, nil
	}
}
