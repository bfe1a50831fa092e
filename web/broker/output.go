package broker

import (
	"encoding/binary"
	"net"
	"sync"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// output buffers responses until they are written. Large record batches are not copied into the buffer: they are
// written directly from the log's memory.
type output struct {
	bytes         []byte
	zeroCopySlice []zeroCopySlice
	size          int // total size of the slices that are referenced instead of copied, in bytes
	buffers       net.Buffers
	pooled        *[]byte // the entry of outputPool that the field bytes came from; nil while no response is pending
}

// outputPool holds the buffers for responses. A connection borrows a buffer only until its responses are written,
// so idle connections hold none.
var outputPool = sync.Pool{New: func() any { return new([]byte) }}

// zeroCopySlice is a byte slice that is written without being copied. The field "after" is the index in output.bytes at
// which the slice is inserted.
type zeroCopySlice struct {
	after int
	bytes []byte
}

// minZeroCopyBytes is the minimum size of a slice that output references instead of copying. For smaller slices, copying
// is cheaper.
const minZeroCopyBytes = 4 << 10

func (o *output) pendingBytes() int { return len(o.bytes) + o.size }

// add appends b to the output. A large b is referenced instead of copied, so the caller must never modify b.
func (o *output) add(b []byte) {
	if len(b) < minZeroCopyBytes {
		o.bytes = append(o.bytes, b...)
		return
	}
	o.zeroCopySlice = append(o.zeroCopySlice, zeroCopySlice{len(o.bytes), b})
	o.size += len(b)
}

// writeTo writes all buffered responses with as few system calls as possible, and empties the buffer.
func (o *output) writeTo(to net.Conn) (err error) {
	if len(o.zeroCopySlice) == 0 {
		_, err = to.Write(o.bytes)
	} else {
		all, from := o.buffers[:0], 0
		for i := range o.zeroCopySlice {
			all = append(all, o.bytes[from:o.zeroCopySlice[i].after], o.zeroCopySlice[i].bytes)
			from = o.zeroCopySlice[i].after
		}
		all = append(all, o.bytes[from:])
		o.buffers = all
		_, err = all.WriteTo(to) // WriteTo empties its receiver, so the original slice is kept in o.buffers
		clear(o.buffers)
		clear(o.zeroCopySlice)
	}
	if o.pooled != nil && cap(o.bytes) <= maxKeptBufferBytes {
		*o.pooled = o.bytes[:0]
		outputPool.Put(o.pooled)
	}
	if cap(o.zeroCopySlice) > fewPartitions {
		o.zeroCopySlice, o.buffers = nil, nil
	}
	o.bytes, o.pooled, o.zeroCopySlice, o.size = nil, nil, o.zeroCopySlice[:0], 0
	return err
}

// respond appends a response with its length and header. For a Fetch response, the parameter "more" holds
// additional record batches for each partition. They are written after the partition's RecordBatches.
// If a string of the response is too long to encode, respond appends nothing and returns errLongString.
func (o *output) respond(correlation int32, a kmsg.Response, more [][][]byte) error {
	if f, ok := a.(*kmsg.FetchResponse); ok {
		o.respondFetch(correlation, f, more)
		return nil
	}
	if p, ok := a.(*kmsg.ProduceResponse); ok {
		o.respondProduce(correlation, p)
		return nil
	}
	start := o.begin(correlation, a.IsFlexible() && a.Key() != apiVersionsKey)
	encoded := a.AppendTo(o.bytes)
	if encoded == nil {
		o.bytes = o.bytes[:start]
		return errLongString
	}
	o.bytes = encoded
	o.end(start, o.size)
	return nil
}

func (o *output) begin(correlation int32, flexible bool) (start int) {
	if o.bytes == nil {
		o.pooled = outputPool.Get().(*[]byte)
		o.bytes = *o.pooled
	}
	start = len(o.bytes)
	o.bytes = append(o.bytes, 0, 0, 0, 0)
	o.bytes = binary.BigEndian.AppendUint32(o.bytes, uint32(correlation))
	if flexible {
		o.bytes = append(o.bytes, 0) // no tagged fields in the header
	}
	return start
}

// end fills in the length prefix of the response that begins at start. zeroCopyBefore is the value that o.size had
// when the response began.
func (o *output) end(start, zeroCopyBefore int) {
	binary.BigEndian.PutUint32(o.bytes[start:], uint32(len(o.bytes)-start-4+o.size-zeroCopyBefore))
}
