package realkafka

import (
	"bytes"
	"encoding/binary"
	"io"
	"net"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// fakeRequest returns a fake request: the size prefix, the API key, and size filler bytes.
func fakeRequest(key kmsg.Key, size int) []byte {
	b := binary.BigEndian.AppendUint32(nil, uint32(2+size))
	b = binary.BigEndian.AppendUint16(b, uint16(key))
	return append(b, bytes.Repeat([]byte{7}, size)...)
}

// TestAllowlist checks that allowed requests arrive unchanged and that no byte of a forbidden request arrives. This
// must hold for every way of splitting the requests into writes.
func TestAllowlist(t *testing.T) {
	t.Parallel()
	allowed := append(fakeRequest(kmsg.Metadata, 40), fakeRequest(kmsg.ListOffsets, 8)...)
	all := append(append([]byte{}, allowed...), fakeRequest(kmsg.Produce, 20)...)
	for _, piece := range []int{1, 3, 7, len(all)} {
		here, there := net.Pipe()
		g := &checkedConn{Conn: here, allowed: seatRequests}
		var arrived []byte
		done := make(chan struct{})
		go func() {
			defer close(done)
			arrived, _ = io.ReadAll(there)
		}()
		var err error
		for rest := all; len(rest) > 0 && err == nil; {
			n := min(piece, len(rest))
			_, err = g.Write(rest[:n])
			rest = rest[n:]
		}
		<-done // the forbidden request has closed the connection
		if err == nil || !strings.Contains(err.Error(), "Produce") {
			t.Errorf("writes of %d bytes: got error %v, want an error that names Produce", piece, err)
		}
		if !bytes.Equal(arrived, allowed) {
			t.Errorf("writes of %d bytes: %d bytes arrived, want exactly the %d bytes of the allowed requests", piece, len(arrived), len(allowed))
		}
	}
}
