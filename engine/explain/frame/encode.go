package frame

import (
	"hash/maphash"
	"math"

	"partita/engine/base/texts"
)

// AppendFrame appends the encoded frame to dst. The package comment describes the format. Slices are truncated to
// 65,535 elements, and long strings are shortened (see encoder.text). AppendFrame does not allocate if dst has
// enough capacity and the frame has at most 768 distinct strings.
func AppendFrame(dst []byte, f *Frame) []byte {
	e := encoder{out: appendU32(dst, FrameVersion), start: len(dst)}
	e.openTable()
	e.putFrame(f)
	e.closeTable()
	e.putFrame(f)
	return e.out
}

// AppendSeat appends the encoded seat to dst, like AppendFrame.
func AppendSeat(dst []byte, s *Seat) []byte {
	e := encoder{out: appendU32(dst, SeatVersion), start: len(dst)}
	e.openTable()
	e.putSeat(s)
	e.closeTable()
	e.putSeat(s)
	return e.out
}

// encoder walks a frame twice. The first pass writes the string table and the second pass writes the fields, so
// the field order is defined only once.
type encoder struct {
	out     []byte
	start   int // index in out at which the frame begins
	writing bool
	count   int   // number of strings in the table
	time    int64 // the frame's time; 0 when encoding a seat
	table   int   // index in out of the string table's count
	few     [slotsFew]slot
	many    []slot // the hash table after it has become too large for the field few
}

// slot is an entry of an open-addressing hash table. It refers to a string in encoder.out.
type slot struct {
	at   int32 // offset of the string from encoder.start; 0: the slot is free
	rank uint16
	size uint16
}

const (
	slotsFew = 1024 // small enough for the stack
	maximum  = 1<<16 - 1
)

// maxStringTableBytes is a size of the string table, in bytes. Once the table is larger, new strings are shortened with
// texts.Short.
const maxStringTableBytes = 128 << 10

func (e *encoder) openTable() {
	e.table = len(e.out)
	e.out = append(e.out, 0, 0)
}

func (e *encoder) closeTable() {
	e.out[e.table] = byte(e.count)
	e.out[e.table+1] = byte(e.count >> 8)
	e.writing = true
}

// text adds a string to the table in the first pass, and writes its index in the second pass. Long strings are
// truncated with texts.Text. Once the table exceeds maxStringTableBytes, new strings are cut even shorter.
func (e *encoder) text(s string) {
	if len(s) > texts.MaxTextBytes {
		s = texts.Text(s)
	}
	place := e.find(s)
	if place.at == 0 {
		place = e.add(s, place)
	}
	if e.writing {
		e.u16(place.rank)
	}
}

// add inserts a string into the given free slot, and returns the string's slot. In the second pass, add inserts
// nothing. A string can be missing then only because the first pass shortened it, so add returns the slot of the
// short form.
func (e *encoder) add(s string, place *slot) *slot {
	if e.writing || len(e.out)-e.start > maxStringTableBytes {
		s = texts.Short(s)
		place = e.find(s)
	}
	if e.writing || place.at != 0 || e.count == maximum {
		return place
	}
	e.out = append(e.out, byte(len(s)), byte(len(s)>>8))
	*place = slot{at: int32(len(e.out) - e.start), rank: uint16(e.count), size: uint16(len(s))}
	e.out = append(e.out, s...)
	e.count++
	if size := max(slotsFew, len(e.many)); e.count*4 > size*3 {
		e.grow(size)
	}
	return place
}

// slotSeed differs in each process. A frame does not depend on it, because strings are numbered in order of use.
var slotSeed = maphash.MakeSeed()

// find returns the slot that holds s, or the free slot into which s would be inserted.
func (e *encoder) find(s string) *slot {
	slots := e.many
	if slots == nil {
		slots = e.few[:]
	}
	mask := len(slots) - 1
	for at := int(maphash.String(slotSeed, s)) & mask; ; at = (at + 1) & mask {
		place := &slots[at]
		from := e.start + int(place.at)
		if place.at == 0 || int(place.size) == len(s) && string(e.out[from:from+len(s)]) == s {
			return place
		}
	}
}

func (e *encoder) grow(size int) {
	old := e.many
	if old == nil {
		old = e.few[:]
	}
	e.many = make([]slot, 2*size)
	for _, s := range old {
		if s.at != 0 {
			from := e.start + int(s.at)
			*e.find(string(e.out[from : from+int(s.size)])) = s
		}
	}
}

// list writes the length of a slice and returns how many elements follow.
func (e *encoder) list(n int) int {
	n = min(n, maximum)
	e.u16(uint16(n))
	return n
}

func (e *encoder) u8(v uint8) {
	if e.writing {
		e.out = append(e.out, v)
	}
}

func (e *encoder) flag(v bool) {
	if v {
		e.u8(1)
	} else {
		e.u8(0)
	}
}

func (e *encoder) u16(v uint16) {
	if e.writing {
		e.out = append(e.out, byte(v), byte(v>>8))
	}
}

func (e *encoder) u32(v uint32) {
	if e.writing {
		e.out = appendU32(e.out, v)
	}
}

func appendU32(dst []byte, v uint32) []byte {
	return append(dst, byte(v), byte(v>>8), byte(v>>16), byte(v>>24))
}

func (e *encoder) i32(v int32) { e.u32(uint32(v)) }

// number writes an integer as a float64, so that JavaScript can read it without BigInt.
func (e *encoder) number(v int64) {
	bits := math.Float64bits(float64(v))
	e.u32(uint32(bits))
	e.u32(uint32(bits >> 32))
}

// now writes the frame's time. It also stores that time, because the encoding of countdowns needs it.
func (e *encoder) now(v Now) {
	e.time = v
	e.number(v)
}

func (e *encoder) countdown(c Countdown) {
	due := e.time + int64(c.Left)
	if c.Total == 0 {
		due = 0
	}
	e.number(due)
	e.i32(c.Total)
}
