// Package wire encodes and decodes the primitive types in Kafka's messages and coordinator records: numbers,
// strings, bytes and arrays, in classic and compact form.
package wire

import (
	"errors"

	"partita/engine/kafka/batch"
)

// ErrMalformed is returned for bytes that do not have the expected format.
var ErrMalformed = errors.New("malformed bytes")

// AppendString appends a string with an int16 length prefix.
func AppendString(dst []byte, s string) []byte {
	return append(batch.AppendUint16(dst, uint16(len(s))), s...)
}

// AppendBytes appends b with an int32 length prefix. A nil slice is encoded as null.
func AppendBytes(dst, b []byte) []byte {
	if b == nil {
		return batch.AppendUint32(dst, 0xffffffff)
	}
	return append(batch.AppendUint32(dst, uint32(len(b))), b...)
}

// Reader reads big-endian fields from the slice Rest, one after another. After a truncated or invalid field, the
// flag Bad is true and later reads return zero.
type Reader struct {
	Rest []byte
	Bad  bool
}

// Next returns the next n bytes. The result aliases the input.
func (r *Reader) Next(n int) []byte {
	if r.Bad || n < 0 || n > len(r.Rest) {
		r.Bad = true
		return nil
	}
	b := r.Rest[:n:n]
	r.Rest = r.Rest[n:]
	return b
}

// Int16 reads a big-endian int16.
func (r *Reader) Int16() int16 {
	if b := r.Next(2); b != nil {
		return int16(batch.Uint16(b))
	}
	return 0
}

// Int32 reads a big-endian int32.
func (r *Reader) Int32() int32 {
	if b := r.Next(4); b != nil {
		return int32(batch.Uint32(b))
	}
	return 0
}

// Int64 reads a big-endian int64.
func (r *Reader) Int64() int64 {
	if b := r.Next(8); b != nil {
		return int64(batch.Uint64(b))
	}
	return 0
}

// Uvarint reads an unsigned varint, the encoding of compact lengths and tags.
func (r *Reader) Uvarint() int {
	v, n := batch.Uvarint(r.Rest)
	r.Next(n) // n is -1 if the varint is too long, which sets Bad
	r.Bad = r.Bad || n == 0
	return int(v)
}

// Text reads a string with an int16 length. It returns "" for null.
func (r *Reader) Text() string {
	if n := r.Int16(); n != -1 {
		return string(r.Next(int(n)))
	}
	return ""
}

// Bytes reads a nullable byte array and returns a copy.
func (r *Reader) Bytes() []byte {
	n := r.Int32()
	if n == -1 || r.Bad {
		return nil
	}
	b := r.Next(int(n))
	if r.Bad {
		return nil
	}
	return append([]byte{}, b...)
}

// Count reads the length of an array. The parameter size is the minimum size of an element in bytes. An impossible
// length sets r.Bad before the caller allocates anything. Count returns 0 for a null array.
func (r *Reader) Count(size int) int {
	n := int(r.Int32())
	if n > len(r.Rest)/size || n < -1 {
		r.Bad = true
	}
	if r.Bad || n < 0 {
		return 0
	}
	return n
}

// Compact reads a compact string. It returns "" for null.
func (r *Reader) Compact() string {
	if n := r.Uvarint(); n > 0 {
		return string(r.Next(n - 1))
	}
	return ""
}

// Elements reads the length of a compact array whose elements have at least one byte each.
func (r *Reader) Elements() int {
	n := r.Uvarint() - 1
	if n > len(r.Rest) {
		r.Bad = true
	}
	if r.Bad {
		return 0
	}
	return n
}
