package kafka

import (
	"encoding/binary"
	"net"
	"sync"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// output buffers responses until they are written. Large record batches are not copied into the buffer: they are
// written directly from the log's memory.
type output struct {
	bytes   []byte
	lent    []lent
	size    int // total size of the slices that are referenced instead of copied, in bytes
	buffers net.Buffers
	pooled  *[]byte // the entry of outputPool that the field bytes came from; nil while no response is pending
}

// outputPool holds the buffers for responses. A connection borrows a buffer only until its responses are written,
// so idle connections hold none.
var outputPool = sync.Pool{New: func() any { return new([]byte) }}

// lent is a byte slice that is written without being copied. The field "after" is the index in output.bytes at
// which the slice is inserted.
type lent struct {
	after int
	bytes []byte
}

// lentLeast is the minimum size of a slice that output references instead of copying. For smaller slices, copying
// is cheaper.
const lentLeast = 4 << 10

func (o *output) pendingBytes() int { return len(o.bytes) + o.size }

// add appends b to the output. A large b is referenced instead of copied, so the caller must never modify b.
func (o *output) add(b []byte) {
	if len(b) < lentLeast {
		o.bytes = append(o.bytes, b...)
		return
	}
	o.lent = append(o.lent, lent{len(o.bytes), b})
	o.size += len(b)
}

// writeTo writes all buffered responses with as few system calls as possible, and empties the buffer.
func (o *output) writeTo(to net.Conn) (err error) {
	if len(o.lent) == 0 {
		_, err = to.Write(o.bytes)
	} else {
		all, from := o.buffers[:0], 0
		for i := range o.lent {
			all = append(all, o.bytes[from:o.lent[i].after], o.lent[i].bytes)
			from = o.lent[i].after
		}
		all = append(all, o.bytes[from:])
		o.buffers = all
		_, err = all.WriteTo(to) // WriteTo empties its receiver, so the original slice is kept in o.buffers
		clear(o.buffers)
		clear(o.lent)
	}
	if o.pooled != nil && cap(o.bytes) <= keptMost {
		*o.pooled = o.bytes[:0]
		outputPool.Put(o.pooled)
	}
	if cap(o.lent) > fewPartitions {
		o.lent, o.buffers = nil, nil
	}
	o.bytes, o.pooled, o.lent, o.size = nil, nil, o.lent[:0], 0
	return err
}

// respond appends a response with its length and header. For a Fetch response, the parameter "more" holds
// additional record batches for each partition. They are written after the partition's RecordBatches.
func (o *output) respond(correlation int32, a kmsg.Response, more [][][]byte) {
	if f, ok := a.(*kmsg.FetchResponse); ok {
		o.respondFetch(correlation, f, more)
		return
	}
	if p, ok := a.(*kmsg.ProduceResponse); ok {
		o.respondProduce(correlation, p)
		return
	}
	start := o.begin(correlation, a.IsFlexible() && a.Key() != apiVersionsKey)
	o.bytes = a.AppendTo(o.bytes)
	o.end(start, o.size)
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

// end fills in the length prefix of the response that begins at start. lentBefore is the value that o.size had
// when the response began.
func (o *output) end(start, lentBefore int) {
	binary.BigEndian.PutUint32(o.bytes[start:], uint32(len(o.bytes)-start-4+o.size-lentBefore))
}
