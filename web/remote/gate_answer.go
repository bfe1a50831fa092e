package remote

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

	"partita/engine/batch"
	"partita/web/shape"
)

// fetchVersion is the newest version of Fetch whose answers name topics, by which masks go. Later ones
// have ids (KIP-516).
const fetchVersion = 12

const (
	// answerMost is the largest answer in bytes; franz-go takes no larger one.
	answerMost = 100 << 20
	// decodedMost is how many bytes of memory the arrays of a decoded answer, or the records of a batch, can take.
	decodedMost = 256 << 20
	// pendingMost is how many requests of a connection are remembered. A Produce with acks=0 is never answered.
	pendingMost = 1 << 14
)

// ErrUnreadable is wrapped by the error for an answer that is malformed or cannot be true.
var ErrUnreadable = errors.New("a broker sent an invalid answer")

// answers are what comes back through a gate. Each answer is read whole and checked (gate_check.go), and a
// false one ends the connection. Records are stripped of their hidden parts before other code reads them, so no
// picture, packet or line of the log can show it.
type answers struct {
	shown      *Shown       // nil: records pass as they are
	unreadable chan<- error // gets the error for a false answer, unless it is full
	// throttleMost shortens longer throttles, in milliseconds; 0: none. During a throttle the client library holds back
	// all requests to a broker, some without regard to their deadline. That would stop a room.
	throttleMost int32

	mu      sync.Mutex
	pending map[uint32]requestKind // requests under way, by correlation id

	ready []byte // the rest of a checked answer
}

type requestKind struct {
	key     kmsg.Key
	version int16
}

// versions are those that a client behind a gate may use.
func versions() *kversion.Versions {
	v := kversion.Stable()
	v.SetMaxKeyVersion(int16(kmsg.Fetch), fetchVersion)
	return v
}

// expect notes a request, so that its answer can be decoded.
func (a *answers) expect(id uint32, kind requestKind) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.pending == nil {
		a.pending = map[uint32]requestKind{}
	}
	a.pending[id] = kind
	delete(a.pending, id-pendingMost)
}

// answered returns the request with a correlation id, and forgets it.
func (a *answers) answered(id uint32) (kind requestKind, ok bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	kind, ok = a.pending[id]
	delete(a.pending, id)
	return kind, ok
}

// Read returns the bytes of answers that have passed the checks.
func (g *gate) Read(p []byte) (n int, err error) {
	if len(g.ready) == 0 {
		// The caller is a goroutine of franz-go's, where nothing else could recover a panic.
		if panicked := Try(func() { g.ready, err = g.next() }); panicked != nil {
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
		g.ready = nil // an idle connection must not hold its last answer
	}
	return n, err
}

// next reads and checks one answer, and returns it with its size in front.
func (g *gate) next() (frame []byte, err error) {
	frame = make([]byte, 4)
	if _, err := io.ReadFull(g.Conn, frame); err != nil {
		return nil, err
	}
	size := int(int32(binary.BigEndian.Uint32(frame)))
	if size < 4 || size > answerMost {
		return nil, fmt.Errorf("%w: it claims %d bytes. Is this a Kafka port, and does it want TLS?", ErrUnreadable, size)
	}
	for len(frame) < 4+size { // memory grows with the bytes that come, not with the claim
		have, more := len(frame), min(4+size-len(frame), max(2<<20, 3*len(frame)))
		frame = append(frame, make([]byte, more)...)
		if _, err := io.ReadFull(g.Conn, frame[have:]); err != nil {
			return nil, err
		}
	}
	kind, ok := g.answered(binary.BigEndian.Uint32(frame[4:]))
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
	if g.edit(a) {
		frame = a.AppendTo(bytes.Clone(frame[:len(frame)-len(body)]))
		binary.BigEndian.PutUint32(frame, uint32(len(frame)-4))
	}
	return frame, nil
}

// edit strips an answer's records and shortens its throttle. It reports whether it did either.
func (g *gate) edit(a kmsg.Response) (changed bool) {
	if fetch, ok := a.(*kmsg.FetchResponse); ok && g.shown != nil {
		g.shown.strip(fetch)
		changed = true
	}
	if throttled, ok := a.(kmsg.ThrottleResponse); ok && g.throttleMost > 0 {
		if ms, _ := throttled.Throttle(); ms > g.throttleMost {
			a.(kmsg.SetThrottleResponse).SetThrottle(g.throttleMost)
			changed = true
		}
	}
	return changed
}

// decodeAnswer decodes the bytes behind a correlation id. body is these bytes without the rest of the header.
func decodeAnswer(kind requestKind, b []byte) (a kmsg.Response, body []byte, err error) {
	a, body = kind.key.Response(), b
	a.SetVersion(kind.version)
	ok := true
	switch {
	case kind.key == kmsg.ApiVersions && len(b) >= 2 && int16(binary.BigEndian.Uint16(b)) == kerr.UnsupportedVersion.Code:
		a.SetVersion(0) // KIP-511
	case kind.key != kmsg.ApiVersions && a.IsFlexible():
		body, ok = shape.SkipTags(b)
	}
	_, size, whole := shape.OfResponse(a.Key(), a.GetVersion()).Walk(body)
	switch {
	case !ok || !whole:
		return nil, nil, errors.New("its lengths do not fit its bytes")
	case size.Bytes > decodedMost:
		return nil, nil, fmt.Errorf("its lists have %d entries", size.Elements)
	}
	return a, body, a.ReadFrom(body)
}

// strip removes the hidden parts of the records in an answer to Fetch.
func (s *Shown) strip(a *kmsg.FetchResponse) {
	left := shownMost
	for i := range a.Topics {
		t := &a.Topics[i]
		for j := range t.Partitions {
			p := &t.Partitions[j]
			var err error
			if p.RecordBatches, err = s.records(t.Topic, p.RecordBatches, &left); err != nil && p.ErrorCode == 0 {
				p.ErrorCode = wrongRecords(err)
			}
		}
	}
}

// wrongRecords is the code for records that cannot be read.
func wrongRecords(err error) int16 {
	var code *kerr.Error
	switch {
	case errors.As(err, &code):
		return code.Code
	case errors.Is(err, batch.ErrMagic):
		return kerr.UnsupportedForMessageFormat.Code
	}
	return kerr.CorruptMessage.Code
}
