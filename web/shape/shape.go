// Package shape checks the lengths in a Kafka request or response before kmsg decodes it. kmsg believes a
// message: it allocates as many elements as an array claims, and counts through as many tagged fields. So a
// stranger's message is first walked along the shape that it must have, which allocates nothing.
package shape

import "encoding/binary"

// Shape is how the body of a message lies on the wire.
type Shape struct {
	fields   []field
	flexible bool // lengths are compact, and structs end with tagged fields (KIP-482)
}

type field struct {
	kind   kind
	size   int     // kindFixed: bytes on the wire; kindArray: bytes of one element in memory
	fields []field // the fields of a struct or of an array's element; kindTags: the tagged fields that kmsg decodes
	tag    uint64  // the number of a tagged field
}

type kind uint8

const (
	kindFixed    kind = iota // size bytes
	kindString               // has a length of two bytes, or a compact length
	kindBytes                // has a length of four bytes, or a compact length
	kindArray                // elements with these fields; an array of single values has one field
	kindStruct               // these fields
	kindNullable             // a struct behind a byte that says whether the struct is there
	kindTags                 // the tagged fields at the end of a struct
)

// Size is what the arrays of a decoded message hold.
type Size struct{ Elements, Bytes int }

// Walk moves along a body, and returns the bytes behind it and the size of its arrays. ok is false if the
// body is cut off, or claims more than it has.
func (s Shape) Walk(body []byte) (rest []byte, size Size, ok bool) {
	w := walker{flexible: s.flexible}
	rest, ok = w.walk(s.fields, body)
	return rest, w.size, ok
}

// SkipTags returns the bytes behind the tagged fields of a header. ok is false if these are cut off.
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
		case kindBytes:
			skip, b, ok = w.length(b, 4)
		case kindArray:
			b, ok = w.array(f, b)
		case kindStruct:
			b, ok = w.walk(f.fields, b)
		case kindNullable:
			if skip = 1; len(b) > 0 && int8(b[0]) != -1 { // kmsg takes only -1 for null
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
	if !ok || n > len(b) { // the smallest element has one byte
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

// tags moves past tagged fields, and walks through the known fields.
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

// length reads the length of a string, of bytes or of an array; -1 is null. wide is its size in bytes where it
// is not compact.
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
