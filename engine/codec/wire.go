// Package codec writes and reads commands and replies as bytes, for tabs and for saved runs.
//
// The format is Partita's own, not Kafka's. A message is one byte for its kind, which is Kafka's
// protocol key, and then its fields in the order of its struct. Integers are zigzag varints. A text
// begins with its length. Bytes and lists begin with their length plus one, or with zero for nil:
// Kafka often tells "not given" from "given but empty".
//
// Package protocol says which messages have a form as bytes; walks.go is generated from it. The
// versions there do not follow from this file: if you change how a value is written here, raise
// room.Version and change room.RunMark.
package codec

import "partita/engine/batch"

// wire walks the fields of a command or reply, to write them or to read them: one
// walk says both. Once something does not fit it is bad, and everything reads as zero.
type wire struct {
	b    []byte // written so far, or not yet read
	most int    // the most bytes that the output can have; 0: no limit
	read bool
	bad  bool
}

// fail marks the bytes as bad.
func (w *wire) fail() { w.bad, w.b = true, nil }

// room reports whether n more bytes may be written. Once they may not, nothing is.
func (w *wire) room(n int) bool {
	w.bad = w.bad || w.most > 0 && len(w.b)+n > w.most
	return !w.bad
}

type integer interface {
	~int8 | ~int16 | ~int32 | ~int64 | ~uint32 | ~uint64
}

// num is an integer.
func num[T integer](w *wire, v *T) {
	if !w.read {
		if w.room(0) {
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

func (w *wire) take(n int) []byte {
	b := w.b[:n:n]
	w.b = w.b[n:]
	return b
}

func (w *wire) text(s *string) {
	n := int64(len(*s))
	num(w, &n)
	switch {
	case !w.read:
		if w.room(len(*s)) {
			w.b = append(w.b, *s...)
		}
	case n < 0 || n > int64(len(w.b)):
		w.fail()
	default:
		*s = string(w.take(int(n)))
	}
}

// bytes walks a nullable byte slice. A slice that was read shares the memory of the input.
func (w *wire) bytes(b *[]byte) {
	n := int64(len(*b)) + 1
	if *b == nil {
		n = 0
	}
	num(w, &n)
	switch {
	case !w.read:
		if w.room(len(*b)) {
			w.b = append(w.b, *b...)
		}
	case n < 0 || n > int64(len(w.b))+1:
		w.fail()
	case n > 0:
		*b = w.take(int(n - 1))
	}
}

// flag is true or false.
func (w *wire) flag(v *bool) {
	n := int16(0)
	if *v {
		n = 1
	}
	num(w, &n)
	*v = n == 1
	w.bad = w.bad || n>>1 != 0
}

// list walks the length of *s, and returns the elements for the caller to walk. Each element has at
// least least bytes, so a length that cannot be true is refused before memory is set aside.
func list[T any](w *wire, s *[]T, least int) []T {
	n := int64(len(*s)) + 1
	if *s == nil {
		n = 0
	}
	num(w, &n)
	switch {
	case !w.read || n == 0:
	case n < 0 || n > int64(len(w.b)/least)+1:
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

// reader starts to read b after its first byte, the kind.
func reader(b []byte) (kind byte, w wire) {
	if len(b) == 0 {
		return 0, wire{read: true, bad: true}
	}
	return b[0], wire{b: b[1:], read: true}
}

// done reports whether everything was read, and nothing is left.
func (w *wire) done() bool { return !w.bad && len(w.b) == 0 }
