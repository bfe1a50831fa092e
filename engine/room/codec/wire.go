// Package codec encodes and decodes commands and replies, for tabs and for saved runs.
//
// The format is Partita's own, not Kafka's. A message is one byte with Kafka's protocol key, followed by its
// fields in struct order. Integers are zigzag varints. A string begins with its length. Byte slices and lists
// begin with their length plus one, or with zero for nil, because Kafka often distinguishes null from empty.
//
// The //wire: lines in package protocol mark the messages that can be encoded, and walks.go is generated from
// them. The versions in walks.go do not depend on this file. If you change how a value is encoded here, raise
// room.Version and change room.RunMark.
package codec

import "partita/engine/kafka/batch"

// wire encodes or decodes the fields of a command or reply. The same code visits the fields in both directions.
// After the first error, the field bad is true and every read returns zero.
type wire struct {
	b     []byte // the output so far, or the remaining input
	limit int    // size limit of the output in bytes; 0 means no limit
	read  bool
	bad   bool
}

// fail marks the input as malformed.
func (w *wire) fail() { w.bad, w.b = true, nil }

// hasRoom reports whether n more bytes fit within the size limit. After it returns false, nothing more is written.
func (w *wire) hasRoom(n int) bool {
	w.bad = w.bad || w.limit > 0 && len(w.b)+n > w.limit
	return !w.bad
}

type integer interface {
	~int8 | ~int16 | ~int32 | ~int64 | ~uint32 | ~uint64
}

// num encodes or decodes an integer.
func num[T integer](w *wire, v *T) {
	if !w.read {
		if w.hasRoom(0) {
			w.b = batch.AppendVarint(w.b, int64(*v))
		}
		return
	}
	wide, n := batch.Varlong(w.b)
	if n <= 0 || int64(T(wide)) != wide {
		w.fail()
		n, wide = 0, 0
	}
	*v, w.b = T(wide), w.b[n:]
}

func (w *wire) readBytes(n int) []byte {
	b := w.b[:n:n]
	w.b = w.b[n:]
	return b
}

func (w *wire) text(s *string) {
	n := int64(len(*s))
	num(w, &n)
	switch {
	case !w.read:
		if w.hasRoom(len(*s)) {
			w.b = append(w.b, *s...)
		}
	case n < 0 || n > int64(len(w.b)):
		w.fail()
	default:
		*s = string(w.readBytes(int(n)))
	}
}

// bytes encodes or decodes a nullable byte slice. A decoded slice aliases the input.
func (w *wire) bytes(b *[]byte) {
	n := int64(len(*b)) + 1
	if *b == nil {
		n = 0
	}
	num(w, &n)
	switch {
	case !w.read:
		if w.hasRoom(len(*b)) {
			w.b = append(w.b, *b...)
		}
	case n < 0 || n > int64(len(w.b))+1:
		w.fail()
	case n > 0:
		*b = w.readBytes(int(n - 1))
	}
}

// flag encodes or decodes a boolean.
func (w *wire) flag(v *bool) {
	n := int16(0)
	if *v {
		n = 1
	}
	num(w, &n)
	*v = n == 1
	w.bad = w.bad || n>>1 != 0
}

// list encodes or decodes the length of *s, and returns the elements for the caller to encode or decode. The
// parameter least is the minimum size of an element in bytes. It allows list to reject an impossible length before
// allocating.
func list[T any](w *wire, s *[]T, minimum int) []T {
	n := int64(len(*s)) + 1
	if *s == nil {
		n = 0
	}
	num(w, &n)
	switch {
	case !w.read || n == 0:
	case n < 0 || n > int64(len(w.b)/minimum)+1:
		w.fail()
	default:
		*s = make([]T, n-1)
	}
	return *s
}

func (w *wire) texts(s *[]string) {
	l := list(w, s, 1)
	for i := range l {
		w.text(&l[i])
	}
}

func nums[T integer](w *wire, s *[]T) {
	l := list(w, s, 1)
	for i := range l {
		num(w, &l[i])
	}
}

// reader returns the message kind, which is the first byte of b, and a decoder for the remaining bytes.
func reader(b []byte) (kind byte, w wire) {
	if len(b) == 0 {
		return 0, wire{read: true, bad: true}
	}
	return b[0], wire{b: b[1:], read: true}
}

// done reports whether the whole input was decoded without an error.
func (w *wire) done() bool { return !w.bad && len(w.b) == 0 }
