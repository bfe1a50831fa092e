package broker

import (
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// raw is a connection on which a test sends protocol requests directly, without a client library.
type raw struct {
	t testing.TB
	net.Conn
	correlation int32
}

func (p *testServer) dial() *raw {
	p.t.Helper()
	return p.dialTo(protocol.FirstBroker)
}

// dialTo opens a raw connection to a broker.
func (p *testServer) dialTo(broker int32) *raw {
	p.t.Helper()
	c, err := net.Dial("tcp", p.listeners[broker-protocol.FirstBroker].Addr().String())
	if err != nil {
		p.t.Fatal(err)
	}
	c.SetDeadline(time.Now().Add(testTimeout))
	p.t.Cleanup(func() { c.Close() })
	return &raw{t: p.t, Conn: c}
}

// bytesOf encodes a request with its length prefix and header.
func bytesOf(q kmsg.Request, correlation int32) []byte {
	b := []byte{0, 0, 0, 0}
	b = binary.BigEndian.AppendUint16(b, uint16(q.Key()))
	b = binary.BigEndian.AppendUint16(b, uint16(q.GetVersion()))
	b = binary.BigEndian.AppendUint32(b, uint32(correlation))
	b = append(b, 0, 3, 'r', 'a', 'w')
	if q.IsFlexible() {
		b = append(b, 0)
	}
	b = q.AppendTo(b)
	binary.BigEndian.PutUint32(b, uint32(len(b)-4))
	return b
}

func (r *raw) send(q kmsg.Request) {
	r.correlation++
	if _, err := r.Write(bytesOf(q, r.correlation)); err != nil {
		r.t.Fatal(err)
	}
}

// readResponse reads the next response into a. The response must have the given correlation id.
func (r *raw) readResponse(correlation int32, a kmsg.Response) error {
	var head [8]byte
	if _, err := io.ReadFull(r, head[:]); err != nil {
		return err
	}
	if got := int32(binary.BigEndian.Uint32(head[4:])); got != correlation {
		return fmt.Errorf("the response is to request %d, not to %d", got, correlation)
	}
	body := make([]byte, binary.BigEndian.Uint32(head[:])-4)
	if _, err := io.ReadFull(r, body); err != nil {
		return err
	}
	if a.IsFlexible() && a.Key() != apiVersionsKey {
		if len(body) == 0 || body[0] != 0 {
			return fmt.Errorf("the header has no empty tagged fields: %x", body)
		}
		body = body[1:]
	}
	if err := a.ReadFrom(body); err != nil {
		return err
	}
	if again := a.AppendTo(nil); len(again) != len(body) {
		return fmt.Errorf("%d bytes came and %d of them were read", len(body), len(again))
	}
	return nil
}

// sizeOfNext reads and discards the next response, and returns its size in bytes.
func (r *raw) sizeOfNext() (int, error) {
	var head [4]byte
	if _, err := io.ReadFull(r, head[:]); err != nil {
		return 0, err
	}
	n, err := io.CopyN(io.Discard, r, int64(binary.BigEndian.Uint32(head[:])))
	return int(n), err
}

// roundTrip sends a request and reads its response.
func roundTrip[A kmsg.Response](r *raw, q kmsg.Request, a A) A {
	r.t.Helper()
	r.send(q)
	a.SetVersion(q.GetVersion())
	if err := r.readResponse(r.correlation, a); err != nil {
		r.t.Fatalf("reading the response to %s version %d: %v", kmsg.NameForKey(q.Key()), q.GetVersion(), err)
	}
	return a
}
