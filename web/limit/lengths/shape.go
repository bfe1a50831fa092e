// Package lengths validates the lengths in a Kafka request before kmsg decodes it. kmsg trusts its
// input: it allocates as many elements as an array claims, and loops over as many tagged fields as a count claims.
// So an untrusted message is first checked against its expected layout (its shape), which allocates nothing.
package lengths

import "encoding/binary"

// Shape is the wire layout of a message body.
type Shape struct {
	fields   []field
	flexible bool // lengths are compact, and structs end with tagged fields (KIP-482)
}

type field struct {
	kind kind
	size int // kindFixed: bytes on the wire; kindArray: bytes of one element in memory
	// the fields of a struct or array element; for kindTags, the tagged fields that kmsg decodes
	fields []field
	tag    uint64 // the number of a tagged field
}

type kind uint8

const (
	kindFixed    kind = iota // a fixed number of bytes, given by field.size
	kindString               // a string with a 2-byte or compact length
	kindBytes                // bytes with a 4-byte or compact length
	kindArray                // an array; field.fields describes one element
	kindStruct               // a struct; field.fields lists its fields
	kindNullable             // a nullable struct, preceded by a byte that marks null
	kindTags                 // the tagged fields at the end of a struct
)

// MaxStringBytes is the maximum length of a string in a request or a response. A compact length can express more, but
// Kafka's generated readers and writers refuse such a string (MessageDataGenerator), and kmsg does not encode it.
const MaxStringBytes = 1<<15 - 1

// Size measures all arrays of a decoded message: the total number of elements, and their bytes in memory.
type Size struct{ Elements, Bytes int }

// Walk checks body against the shape. It returns the bytes after the body and the size of its arrays. ok is false
// if the body is truncated, a length exceeds the available bytes, or a string is longer than MaxStringBytes.
func (s Shape) Walk(body []byte) (rest []byte, size Size, ok bool) {
	w := walker{flexible: s.flexible}
	rest, ok = w.walk(s.fields, body)
	return rest, w.size, ok
}

// SkipTags returns the bytes after the tagged fields of a header. ok is false if the fields are truncated.
func SkipTags(b []byte) (rest []byte, ok bool) {
	var w walker
	return w.tags(nil, b)
}

type walker struct {
	flexible bool
	size     Size
}

func (w *walker) walk(fields []field, b []byte) (rest []byte, ok bool) {
	for i := range fields {
		f, skip := &fields[i], 0
		switch ok = true; f.kind {
		case kindFixed:
			skip = f.size
		case kindString:
			skip, b, ok = w.length(b, 2)
			ok = ok && skip <= MaxStringBytes
		case kindBytes:
			skip, b, ok = w.length(b, 4)
		case kindArray:
			b, ok = w.array(f, b)
		case kindStruct:
			b, ok = w.walk(f.fields, b)
		case kindNullable:
			if skip = 1; len(b) > 0 && int8(b[0]) != -1 { // kmsg treats only -1 as null
				b, ok = w.walk(f.fields, b[1:])
				skip = 0
			}
		case kindTags:
			b, ok = w.tags(f.fields, b)
		}
		if !ok || skip > len(b) {
			return nil, false
		}
		b = b[max(skip, 0):]
	}
	return b, true
}

func (w *walker) array(f *field, b []byte) (rest []byte, ok bool) {
	n, b, ok := w.length(b, 4)
	if !ok || n > len(b) { // every element takes at least one byte
		return nil, false
	}
	for range n {
		if b, ok = w.walk(f.fields, b); !ok {
			return nil, false
		}
		w.size.Elements, w.size.Bytes = w.size.Elements+1, w.size.Bytes+f.size
	}
	return b, true
}

// tags skips a list of tagged fields, and validates the contents of the known fields.
func (w *walker) tags(known []field, b []byte) (rest []byte, ok bool) {
	count, b, ok := uvarint(b)
	for ; ok && count > 0; count-- {
		var tag, size uint64
		if tag, b, ok = uvarint(b); ok {
			size, b, ok = uvarint(b)
		}
		if !ok || size > uint64(len(b)) {
			return nil, false
		}
		for i := range known {
			if ok && known[i].tag == tag {
				_, ok = w.walk(known[i:i+1], b[:size])
			}
		}
		b = b[size:]
	}
	return b, ok
}

// length reads the length prefix of a string, bytes or array; -1 means null. The parameter wide is the prefix's
// size in bytes in non-flexible versions.
func (w *walker) length(b []byte, wide int) (n int, rest []byte, ok bool) {
	switch {
	case w.flexible:
		v, rest, ok := uvarint(b)
		return int(v) - 1, rest, ok && v <= 1<<31
	case len(b) < wide:
		return 0, nil, false
	case wide == 2:
		return int(int16(binary.BigEndian.Uint16(b))), b[2:], true
	}
	return int(int32(binary.BigEndian.Uint32(b))), b[4:], true
}

func uvarint(b []byte) (v uint64, rest []byte, ok bool) {
	v, n := binary.Uvarint(b)
	if n <= 0 {
		return 0, nil, false
	}
	return v, b[n:], true
}
