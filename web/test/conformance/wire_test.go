package conformance

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"
)

// versions holds the default version of each request: the newest that Apache Kafka 4.4 supports. Produce, Fetch,
// OffsetCommit and OffsetFetch use the last version that identifies topics by name.
var versions = func() *kversion.Versions {
	v := kversion.V4_4_0()
	v.SetMaxKeyVersion(kmsg.Produce.Int16(), 12)
	v.SetMaxKeyVersion(kmsg.Fetch.Int16(), 12)
	v.SetMaxKeyVersion(kmsg.OffsetCommit.Int16(), 9)
	v.SetMaxKeyVersion(kmsg.OffsetFetch.Int16(), 9)
	return v
}()

// anyVersion means that a request is sent with its default version from the versions table.
const anyVersion = -1

// wire is a raw connection to a broker. It sends one request and reads one response, without retries or other
// client logic.
type wire struct {
	net.Conn
	correlation int32
}

func dial(addr string) (*wire, error) {
	c, err := net.Dial("tcp", addr)
	return &wire{Conn: c}, err
}

// bytesOf encodes a request, including its length prefix and header.
func bytesOf(q kmsg.Request, correlation int32, client string) []byte {
	b := []byte{0, 0, 0, 0}
	b = binary.BigEndian.AppendUint16(b, uint16(q.Key()))
	b = binary.BigEndian.AppendUint16(b, uint16(q.GetVersion()))
	b = binary.BigEndian.AppendUint32(b, uint32(correlation))
	b = binary.BigEndian.AppendUint16(b, uint16(len(client)))
	b = append(b, client...)
	if q.IsFlexible() {
		b = append(b, 0)
	}
	b = q.AppendTo(b)
	binary.BigEndian.PutUint32(b, uint32(len(b)-4))
	return b
}

// request sends a request and returns the response, or the error that ended the connection.
func (w *wire) request(q kmsg.Request, client string) (kmsg.Response, error) {
	w.correlation++
	w.SetDeadline(time.Now().Add(testTimeout / 4))
	if _, err := w.Write(bytesOf(q, w.correlation, client)); err != nil {
		return nil, err
	}
	var head [8]byte
	if _, err := io.ReadFull(w, head[:]); err != nil {
		return nil, err
	}
	if got := int32(binary.BigEndian.Uint32(head[4:])); got != w.correlation {
		return nil, fmt.Errorf("the response is to request %d, not to %d", got, w.correlation)
	}
	body := make([]byte, binary.BigEndian.Uint32(head[:])-4)
	if _, err := io.ReadFull(w, body); err != nil {
		return nil, err
	}
	a := q.ResponseKind()
	a.SetVersion(q.GetVersion())
	if a.IsFlexible() && a.Key() != kmsg.ApiVersions.Int16() {
		if len(body) == 0 || body[0] != 0 {
			return nil, errors.New("the response's header has no empty tagged fields")
		}
		body = body[1:]
	}
	return a, a.ReadFrom(body)
}
