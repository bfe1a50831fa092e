package realkafka

import (
	"context"
	"encoding/binary"
	"fmt"
	"net"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// allowlist lists the request types (API keys) that a client may send.
type allowlist []kmsg.Key

// The requests of every client, of the room, of a tab's seat, and of Import.
var (
	commonRequests = allowlist{kmsg.ApiVersions, kmsg.SASLHandshake, kmsg.SASLAuthenticate, kmsg.Metadata, kmsg.FindCoordinator,
		kmsg.ListOffsets, kmsg.OffsetFetch}
	roomRequests = slices.Concat(commonRequests, allowlist{kmsg.CreateTopics, kmsg.InitProducerID, kmsg.Produce, kmsg.Fetch,
		kmsg.OffsetForLeaderEpoch, kmsg.DescribeGroups, kmsg.ConsumerGroupDescribe})
	seatRequests = slices.Concat(commonRequests, allowlist{kmsg.JoinGroup, kmsg.SyncGroup, kmsg.Heartbeat, kmsg.LeaveGroup,
		kmsg.ConsumerGroupHeartbeat, kmsg.OffsetCommit, kmsg.Fetch, kmsg.OffsetForLeaderEpoch})
	importRequests = slices.Concat(commonRequests, allowlist{kmsg.DescribeConfigs, kmsg.ListGroups, kmsg.DescribeGroups,
		kmsg.ConsumerGroupDescribe, kmsg.ShareGroupDescribe})
)

// wrap returns a dialer whose connections send only the requests of the list.
func (a allowlist) wrap(dial dialer) dialer {
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := dial(ctx, network, address)
		if err != nil {
			return nil, err
		}
		return &checkedConn{Conn: conn, allowed: a}, nil
	}
}

// checkedConn is a connection that checks the type of each request before it sends the first byte of that request.
type checkedConn struct {
	net.Conn
	allowed allowlist
	head    []byte // the start of the next request, until it has headSize bytes
	left    int    // the bytes of the current request that are still to be sent
}

// headSize is the length of a request's size (4 bytes) and API key (2 bytes).
const headSize = 4 + 2

// Write forwards allowed requests. At the first other request it closes the connection and returns an error.
func (c *checkedConn) Write(p []byte) (n int, err error) {
	for n < len(p) && err == nil {
		if c.left > 0 {
			var sent int
			sent, err = c.Conn.Write(p[n:min(len(p), n+c.left)])
			n += sent
			c.left -= sent
			continue
		}
		taken := min(headSize-len(c.head), len(p)-n)
		c.head = append(c.head, p[n:n+taken]...)
		n += taken
		if len(c.head) == headSize {
			err = c.sendHead()
		}
	}
	return n, err
}

func (c *checkedConn) sendHead() error {
	key := kmsg.Key(binary.BigEndian.Uint16(c.head[4:]))
	if !slices.Contains(c.allowed, key) {
		c.Close()
		return fmt.Errorf("this connection is not allowed to send a %s request", key.Name())
	}
	c.left = int(binary.BigEndian.Uint32(c.head)) - 2 // the size includes the API key
	_, err := c.Conn.Write(c.head)
	c.head = c.head[:0]
	return err
}
