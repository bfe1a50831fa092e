package client

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"sync"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"

	"partita/engine/kafka/batch"
	"partita/web/limit/lengths"
)

// fetchVersion is the newest Fetch version whose responses contain topic names. Later versions have only topic ids
// (KIP-516). The rules that hide record fields (masks) need the topic name.
const fetchVersion = 12

const (
	// maxResponseBytes is the maximum size of a response in bytes. franz-go rejects larger responses.
	maxResponseBytes = 100 << 20
	// maxDecodedBytes limits the memory, in bytes, for the arrays of a decoded response or the decompressed records of
	// a batch.
	maxDecodedBytes = 256 << 20
	// maxPending limits the pending requests that a connection tracks, because a Produce with acks=0 never gets a
	// response.
	maxPending = 1 << 14
)

// ErrUnreadable is wrapped by the error for a response that is malformed or has impossible values.
var ErrUnreadable = errors.New("a broker sent an invalid answer")

// answers is the receiving side of a gate (a checked broker connection). Each response is read completely and
// validated (response_validation.go). An invalid response ends the connection. The hidden parts of records are removed
// before other code reads them, so they cannot leak to a browser or into the server's log.
type answers struct {
	shown      *Shown       // which parts of records are visible; nil means all
	unreadable chan<- error // receives errors about invalid responses, unless it is full
	// maxThrottleMs caps the throttle time in responses, in milliseconds; 0 means no cap. While throttled, the
	// client library delays all requests to the broker, some past their deadline. That would freeze a room.
	maxThrottleMs int32

	mu      sync.Mutex
	pending map[uint32]requestKind // requests awaiting a response, by correlation id

	ready []byte // validated response bytes that Read has not returned yet
}

type requestKind struct {
	key     kmsg.Key
	version int16
}

// versions returns the API versions that a client with restricted requests may use.
func versions() *kversion.Versions {
	v := kversion.Stable()
	v.SetMaxKeyVersion(int16(kmsg.Fetch), fetchVersion)
	return v
}

// addPending records the type of a sent request, so that its response can be decoded.
func (a *answers) addPending(id uint32, kind requestKind) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.pending == nil {
		a.pending = map[uint32]requestKind{}
	}
	a.pending[id] = kind
	delete(a.pending, id-maxPending)
}

// removePending removes and returns the pending request with the given correlation id.
func (a *answers) removePending(id uint32) (kind requestKind, ok bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	kind, ok = a.pending[id]
	delete(a.pending, id)
	return kind, ok
}

// Read returns only bytes of responses that have passed validation.
func (g *gate) Read(p []byte) (n int, err error) {
	if len(g.ready) == 0 {
		// Read runs on a franz-go goroutine, where no other code could recover from a panic.
		if panicked := Try(func() { g.ready, err = g.readResponse() }); panicked != nil {
			err = fmt.Errorf("%w: %w", ErrUnreadable, panicked)
		}
	}
	if errors.Is(err, ErrUnreadable) {
		select {
		case g.unreadable <- err:
		default:
		}
	}
	n = copy(p, g.ready)
	if g.ready = g.ready[n:]; len(g.ready) == 0 {
		g.ready = nil // free the buffer, so an idle connection does not retain it
	}
	return n, err
}

// readResponse reads and validates one response, and returns it including the size prefix.
func (g *gate) readResponse() (frame []byte, err error) {
	frame = make([]byte, 4)
	if _, err := io.ReadFull(g.Conn, frame); err != nil {
		return nil, err
	}
	size := int(int32(binary.BigEndian.Uint32(frame)))
	if size < 4 || size > maxResponseBytes {
		return nil, fmt.Errorf("%w: it claims %d bytes. Is this a Kafka port, and does it want TLS?", ErrUnreadable, size)
	}
	for len(frame) < 4+size { // grow the buffer as bytes arrive: the size may be a lie
		have, more := len(frame), min(4+size-len(frame), max(2<<20, 3*len(frame)))
		frame = append(frame, make([]byte, more)...)
		if _, err := io.ReadFull(g.Conn, frame[have:]); err != nil {
			return nil, err
		}
	}
	kind, ok := g.removePending(binary.BigEndian.Uint32(frame[4:]))
	if !ok {
		return nil, fmt.Errorf("%w: it belongs to no request", ErrUnreadable)
	}
	a, body, err := decodeAnswer(kind, frame[8:])
	if err == nil {
		err = checkAnswer(a)
	}
	if err != nil {
		return nil, fmt.Errorf("%w: %s: %w", ErrUnreadable, kind.key.Name(), err)
	}
	if g.rewriteResponse(a) {
		frame = a.AppendTo(bytes.Clone(frame[:len(frame)-len(body)]))
		binary.BigEndian.PutUint32(frame, uint32(len(frame)-4))
	}
	return frame, nil
}

// rewriteResponse removes the hidden parts of records and caps the throttle time. It reports whether the response
// must be encoded again.
func (g *gate) rewriteResponse(a kmsg.Response) (changed bool) {
	if fetch, ok := a.(*kmsg.FetchResponse); ok && g.shown != nil {
		g.shown.strip(fetch)
		changed = true
	}
	if dirs, ok := a.(*kmsg.DescribeLogDirsResponse); ok && g.shown != nil {
		g.shown.hideSizes(dirs)
		changed = true
	}
	if throttled, ok := a.(kmsg.ThrottleResponse); ok && g.maxThrottleMs > 0 {
		if ms, _ := throttled.Throttle(); ms > g.maxThrottleMs {
			a.(kmsg.SetThrottleResponse).SetThrottle(g.maxThrottleMs)
			changed = true
		}
	}
	return changed
}

// decodeAnswer decodes a response. b holds the bytes after the correlation id. The result body is the part of b
// after the response header.
func decodeAnswer(kind requestKind, b []byte) (a kmsg.Response, body []byte, err error) {
	a, body = kind.key.Response(), b
	a.SetVersion(kind.version)
	ok := true
	switch {
	case kind.key == kmsg.ApiVersions && len(b) >= 2 && int16(binary.BigEndian.Uint16(b)) == kerr.UnsupportedVersion.Code:
		a.SetVersion(0) // the broker sends this error as version 0 (KIP-511)
	case kind.key != kmsg.ApiVersions && a.IsFlexible():
		body, ok = lengths.SkipTags(b)
	}
	_, size, whole := lengths.OfResponse(a.Key(), a.GetVersion()).Walk(body)
	switch {
	case !ok || !whole:
		return nil, nil, errors.New("its lengths do not fit its bytes")
	case size.Bytes > maxDecodedBytes:
		return nil, nil, fmt.Errorf("its lists have %d entries", size.Elements)
	}
	return a, body, a.ReadFrom(body)
}

// strip removes the hidden parts of the records in a Fetch response.
func (s *Shown) strip(a *kmsg.FetchResponse) {
	left := maxShownBytes
	for i := range a.Topics {
		t := &a.Topics[i]
		for j := range t.Partitions {
			p := &t.Partitions[j]
			var err error
			if p.RecordBatches, err = s.filterBatches(t.Topic, p.RecordBatches, &left); err != nil && p.ErrorCode == 0 {
				p.ErrorCode = recordsErrorCode(err)
			}
		}
	}
}

// hideSizes sets the log sizes of topics with hidden data to -1. The growth of a log would reveal the length of a
// hidden record.
func (s *Shown) hideSizes(a *kmsg.DescribeLogDirsResponse) {
	for _, dir := range a.Dirs {
		for _, t := range dir.Topics {
			for i := 0; i < len(t.Partitions) && !s.ShowsAll(t.Topic); i++ {
				t.Partitions[i].Size = Unknown
			}
		}
	}
}

// recordsErrorCode returns the Kafka error code to report for records that cannot be read.
func recordsErrorCode(err error) int16 {
	var code *kerr.Error
	switch {
	case errors.As(err, &code):
		return code.Code
	case errors.Is(err, batch.ErrMagic):
		return kerr.UnsupportedForMessageFormat.Code
	}
	return kerr.CorruptMessage.Code
}
