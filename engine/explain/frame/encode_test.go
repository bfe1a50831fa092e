package frame

import (
	"encoding/binary"
	"flag"
	"math"
	"os"
	"path/filepath"
	"reflect"
	"strconv"
	"strings"
	"testing"
	"unicode/utf8"

	"partita/engine/base/texts"
)

var rewrite = flag.Bool("rewrite", false, "write the golden files anew")

// decoder reads the output of AppendFrame using only the rules in the package comment. It finds the struct fields
// by reflection, so it also verifies their order.
type decoder struct {
	data    []byte
	at      int
	strings []string
	time    int64 // the frame's time; 0 when decoding a seat
}

func (d *decoder) readBytes(n int) []byte {
	d.at += n
	return d.data[d.at-n : d.at]
}

func (d *decoder) u16() int { return int(binary.LittleEndian.Uint16(d.readBytes(2))) }

func (d *decoder) value(v reflect.Value) {
	switch v.Kind() {
	case reflect.Bool:
		v.SetBool(d.readBytes(1)[0] == 1)
	case reflect.Uint8:
		v.SetUint(uint64(d.readBytes(1)[0]))
	case reflect.Uint16:
		v.SetUint(uint64(d.u16()))
	case reflect.Int32:
		v.SetInt(int64(int32(binary.LittleEndian.Uint32(d.readBytes(4)))))
	case reflect.Uint32:
		v.SetUint(uint64(binary.LittleEndian.Uint32(d.readBytes(4))))
	case reflect.Int64:
		v.SetInt(int64(math.Float64frombits(binary.LittleEndian.Uint64(d.readBytes(8)))))
	case reflect.String:
		v.SetString(d.strings[d.u16()])
	case reflect.Slice:
		n := d.u16()
		if v.Type().Elem().Kind() == reflect.Uint32 {
			d.at += (4 - d.at%4) % 4
		}
		if n > 0 {
			v.Set(reflect.MakeSlice(v.Type(), n, n))
		}
		for i := range n {
			d.value(v.Index(i))
		}
	case reflect.Struct:
		if c, ok := v.Addr().Interface().(*Countdown); ok { // A countdown is encoded as its end time.
			due := int64(0)
			d.value(reflect.ValueOf(&due).Elem())
			if d.value(reflect.ValueOf(&c.Total).Elem()); c.Total != 0 {
				c.Left = int32(due - d.time)
			}
			return
		}
		for i := range v.NumField() {
			if v.Type().Field(i).Tag.Get("wire") == "-" {
				continue
			}
			if d.value(v.Field(i)); v.Type() == reflect.TypeFor[Frame]() && v.Type().Field(i).Name == "Time" {
				d.time = v.Field(i).Int()
			}
		}
	default:
		panic("no rule for " + v.Kind().String())
	}
}

// sent clears the fields that are not encoded, in place.
func sent(v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		sent(v.Elem())
	case reflect.Slice:
		for i := range v.Len() {
			sent(v.Index(i))
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if sent(v.Field(i)); v.Type().Field(i).Tag.Get("wire") == "-" {
				v.Field(i).SetZero()
			}
		}
	}
}

func decode(t *testing.T, data []byte, version uint32, into any) {
	t.Helper()
	d := &decoder{data: data}
	if got := binary.LittleEndian.Uint32(d.readBytes(4)); got != version {
		t.Fatalf("version %d, want %d", got, version)
	}
	seen := map[string]bool{}
	for range d.u16() {
		s := string(d.readBytes(d.u16()))
		if seen[s] {
			t.Errorf("string %q appears twice in the string table", s)
		}
		seen[s] = true
		d.strings = append(d.strings, s)
	}
	d.value(reflect.ValueOf(into).Elem())
	if d.at != len(data) {
		t.Errorf("%d bytes are left after decoding, want 0", len(data)-d.at)
	}
}

func TestFrameRoundTrip(t *testing.T) {
	for _, kind := range sampleKinds {
		t.Run(kind, func(t *testing.T) {
			want := sampleFrame(kind, 7)
			// A prefix in dst must not change the alignment of the cells.
			data := AppendFrame([]byte("abc"), want)[3:]
			var got Frame
			decode(t, data, FrameVersion, &got)
			if sent(reflect.ValueOf(want)); !reflect.DeepEqual(&got, want) {
				t.Errorf("got  %+v\nwant %+v", got, *want)
			}
		})
	}
}

func TestSeatRoundTrip(t *testing.T) {
	want := sampleSeat(7)
	var got Seat
	decode(t, AppendSeat(nil, want), SeatVersion, &got)
	if sent(reflect.ValueOf(want)); !reflect.DeepEqual(&got, want) {
		t.Errorf("got  %+v\nwant %+v", got, *want)
	}
}

// TestManyStrings checks a frame with more strings than the stack-allocated hash table holds, and a frame with a
// string that is too long.
func TestManyStrings(t *testing.T) {
	want := &Frame{Room: "many"}
	for i := range 5000 {
		want.Notes = append(want.Notes, Note{Seq: int64(i), Text: "note " + strconv.Itoa(i)})
	}
	var got Frame
	decode(t, AppendFrame(nil, want), FrameVersion, &got)
	if sent(reflect.ValueOf(want)); !reflect.DeepEqual(&got, want) {
		t.Error("a frame with 5,000 strings differs after encoding and decoding")
	}
	long := &Frame{Room: strings.Repeat("ä", 40000)}
	decode(t, AppendFrame(nil, long), FrameVersion, &got)
	if !strings.HasPrefix(got.Room, strings.Repeat("ä", 900)+"ä") || len(got.Room) > texts.MaxTextBytes || !utf8.ValidString(got.Room) {
		t.Errorf("a string of 80,000 bytes was decoded with %d bytes, want a valid UTF-8 prefix of at most texts.MaxTextBytes bytes", len(got.Room))
	}
}

// TestGolden checks that the golden files match the encoder. The tests of the page's decoder read the same files.
func TestGolden(t *testing.T) {
	for name, data := range map[string][]byte{
		"frame.bin": AppendFrame(nil, sampleFrame("words", 3)),
		"seat.bin":  AppendSeat(nil, sampleSeat(3)),
	} {
		path := filepath.Join("testdata", name)
		if *rewrite {
			if err := os.WriteFile(path, data, 0o644); err != nil {
				t.Fatal(err)
			}
		}
		want, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if string(data) != string(want) {
			t.Errorf("%s is out of date because the encoding changed. Run: go test ./engine/explain/frame -rewrite", name)
		}
	}
}

func TestAppendFrameAllocatesNothing(t *testing.T) {
	f := sampleFrame("crowd", 3)
	buf := AppendFrame(nil, f)
	if n := testing.AllocsPerRun(20, func() { buf = AppendFrame(buf[:0], f) }); n != 0 {
		t.Errorf("AppendFrame made %v allocations, want 0", n)
	}
	s := sampleSeat(3)
	if n := testing.AllocsPerRun(20, func() { buf = AppendSeat(buf[:0], s) }); n != 0 {
		t.Errorf("AppendSeat made %v allocations, want 0", n)
	}
}

// BenchmarkAppendFrame encodes a frame with 64 logs of 64 cells and 50 members.
func BenchmarkAppendFrame(b *testing.B) {
	f := sampleFrame("crowd", 3)
	for i := range f.Logs {
		s := &f.Logs[i]
		for len(s.Cells) < 64 {
			s.Cells = append(s.Cells, s.Cells...)
		}
		s.Cells = s.Cells[:64]
	}
	buf := AppendFrame(nil, f)
	b.SetBytes(int64(len(buf)))
	b.ReportAllocs()
	for b.Loop() {
		buf = AppendFrame(buf[:0], f)
	}
}
