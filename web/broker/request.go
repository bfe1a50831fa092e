package broker

import (
	"bufio"
	"encoding/binary"
	"fmt"
	"io"
	"sync"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/web/limit"
	"partita/web/limit/lengths"
	"partita/web/live/host"
)

// request is one request received from a client.
type request struct {
	key, version int16
	correlation  int32
	clientID     string
	frame        []byte // the raw bytes of the request; body points into them
	api          *api   // nil for an ApiVersions request of an unsupported version
	body         kmsg.Request
	rest         []byte     // the undecoded body within frame; nil after decoding
	weight       int        // estimated memory for the decoded body and its response, in bytes
	checked      []produced // a Produce's validated batches, by topic and partition
	bare         bool       // the frame is a SASL token without a request header
	kept         bool       // the engine may still reference part of frame
	size         int        // the announced size in bytes
	// The bytes charged to the connection's memory account: the request size, or the capacity of a reused buffer.
	claimed int

	// Reusable structs for a decoded Produce or Fetch request and its response.
	produce         kmsg.ProduceRequest
	produceResponse kmsg.ProduceResponse
	fetch           kmsg.FetchRequest
	fetchResponse   kmsg.FetchResponse
	response        kmsg.Response // &produceResponse or &fetchResponse; nil if a new response must be allocated
	txn             string        // storage for a Produce's transactional id
}

// requestPools holds reusable request structs, for small and for large requests. With one pool, a small Fetch could
// hold the buffer of a large Produce during its long poll.
var requestPools = [2]sync.Pool{{New: newRequest}, {New: newRequest}}

func newRequest() any { return new(request) }

// requestPool returns the pool for requests of size bytes.
func requestPool(size int) *sync.Pool {
	if size <= 4*minFrameBytes {
		return &requestPools[0]
	}
	return &requestPools[1]
}

// maxElements is the maximum number of topics and partitions in an ordinary Produce or Fetch. A request struct
// that held more is not returned to the pool.
const maxElements = 1000

// recycle returns q to the pool. The caller must not keep any reference to it.
func (q *request) recycle() {
	parts := len(q.checked) + len(q.fetch.ForgottenTopics)
	for i := range q.fetch.Topics {
		parts += len(q.fetch.Topics[i].Partitions)
	}
	if parts > maxElements {
		return
	}
	for i := range q.fetchResponse.Topics { // drop references to records, so that deleted log data can be freed
		clear(q.fetchResponse.Topics[i].Partitions)
	}
	for i := range q.produce.Topics {
		clear(q.produce.Topics[i].Partitions)
	}
	clear(q.checked)
	q.produceResponse.Topics, q.fetchResponse.Topics = q.produceResponse.Topics[:0], q.fetchResponse.Topics[:0]
	q.produceResponse.ThrottleMillis, q.fetchResponse.ThrottleMillis = 0, 0
	q.fetchResponse.ErrorCode, q.fetchResponse.SessionID = 0, 0
	// Do not reuse a frame that the engine may still reference, or a very large frame.
	if q.kept || q.key > 1 || q.response == nil || cap(q.frame) > maxPooledBytes {
		q.frame = nil
	}
	q.api, q.body, q.response, q.checked = nil, nil, nil, q.checked[:0]
	q.rest, q.weight, q.clientID, q.bare, q.kept = nil, 0, "", false, false
	requestPool(q.size).Put(q)
}

const apiVersionsKey = 18

// read reads the q.size bytes that follow a request's length prefix. The parameter room is the approximate initial
// buffer size. The buffer grows as data arrives, because the client may never send the announced size. The memory
// is charged to account before it is allocated.
func (q *request) read(r *bufio.Reader, room int, account *limit.Account, gone <-chan struct{}) error {
	size, minimum, dst := q.size, 0, []byte(nil)
	if key, err := r.Peek(min(2, size)); err == nil && size > 2 && key[0] == 0 && key[1] <= 1 {
		minimum, dst = minFrameBytes, q.frame[:0] // Produce and Fetch requests reuse the previous buffer
	}
	q.frame, q.claimed = nil, 0
	if account.Claim(max(size, cap(dst)), gone) != nil {
		return errGone
	}
	if q.claimed = max(size, cap(dst)); cap(dst) < size {
		dst = host.Memory(max(minimum, min(size, room)))
	}
	for len(dst) < size {
		if len(dst) == cap(dst) {
			grown := make([]byte, len(dst), min(size, 4*cap(dst)))
			copy(grown, dst)
			dst = grown
		}
		end := min(size, cap(dst), len(dst)+maxChunkBytes)
		n, err := io.ReadFull(r, dst[len(dst):end])
		dst = dst[:len(dst)+n]
		if err != nil {
			return err
		}
		account.Received(n)
	}
	q.frame = dst
	return nil
}

// parse parses the request header, and decodes the body of an ordinary Produce or Fetch. Other bodies can need
// much more memory when decoded, so decodeBody decodes them later. An error closes the connection.
func (q *request) parse(names *names) error {
	frame := q.frame
	if len(frame) < 8 {
		return errShort
	}
	q.key, q.version = int16(binary.BigEndian.Uint16(frame)), int16(binary.BigEndian.Uint16(frame[2:]))
	q.correlation = int32(binary.BigEndian.Uint32(frame[4:]))
	if q.api = findAPI(q.key, q.version); q.api == nil {
		if q.key == apiVersionsKey {
			return nil // the response will list the supported versions (KIP-511)
		}
		return fmt.Errorf("%w: %s (%d) version %d", errUnknown, kmsg.NameForKey(q.key), q.key, q.version)
	}
	if len(frame) > maxNonProduceBytes && q.key != 0 {
		return errLarge
	}
	rest, err := q.parseHeader(frame[8:], names)
	if err != nil || q.decode(rest, names) {
		return err
	}
	q.body = kmsg.RequestForKey(q.key)
	q.body.SetVersion(q.version)
	if q.body.IsFlexible() {
		var ok bool
		// Skip the header's tagged fields. Kafka has not defined any yet (KIP-482).
		if rest, ok = lengths.SkipTags(rest); !ok {
			return errShort
		}
	}
	_, size, ok := lengths.OfRequest(q.key, q.version).Walk(rest)
	if q.weight += size.Bytes + size.Elements*answerEach; !ok {
		return fmt.Errorf("%w: %s version %d", errLength, kmsg.NameForKey(q.key), q.version)
	}
	q.rest = rest
	return nil
}

// decodeBody decodes the request body with kmsg.
func (q *request) decodeBody() error {
	rest := q.rest
	q.rest = nil
	if err := q.body.ReadFrom(rest); err != nil {
		return fmt.Errorf("%s version %d: %w", kmsg.NameForKey(q.key), q.version, err)
	}
	if p, ok := q.body.(*kmsg.ProduceRequest); ok {
		q.checked = checkProduce(p, q.checked[:0])
	}
	return nil
}

// decode decodes an ordinary Produce or Fetch without allocating. It returns false if kmsg must decode the request
// instead.
func (q *request) decode(rest []byte, names *names) bool {
	switch q.key {
	case 0:
		q.produce.Version, q.produceResponse.Version = q.version, q.version
		if q.version >= 9 {
			if len(rest) == 0 || rest[0] != 0 {
				return false // the header has tagged fields
			}
			rest = rest[1:]
		}
		if !decodeProduce(rest, &q.produce, &q.txn, names) {
			return false
		}
		q.body, q.response = &q.produce, &q.produceResponse
		q.checked = checkProduce(&q.produce, q.checked[:0])
		return true
	case 1:
		q.fetch.Version, q.fetchResponse.Version = q.version, q.version
		if q.version >= 12 {
			if len(rest) == 0 || rest[0] != 0 {
				return false
			}
			rest = rest[1:]
		}
		if !decodeFetch(rest, &q.fetch, names) {
			return false
		}
		q.body, q.response = &q.fetch, &q.fetchResponse
		return true
	}
	return false
}

// parseHeader reads the client id and returns the bytes after it. The client id is a nullable string in every
// header version.
func (q *request) parseHeader(b []byte, names *names) (rest []byte, err error) {
	if len(b) < 2 {
		return nil, errShort
	}
	n := int(int16(binary.BigEndian.Uint16(b)))
	b = b[2:]
	if n < 0 {
		return b, nil
	}
	if n > len(b) {
		return nil, errShort
	}
	q.clientID = names.intern(b[:n])
	return b[n:], nil
}
