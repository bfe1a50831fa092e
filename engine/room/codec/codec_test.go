package codec

import (
	"bytes"
	"encoding/hex"
	"reflect"
	"strings"
	"testing"

	"partita/engine/kafka/protocol"
)

// everyOf calls the given constructor function with every protocol key, and returns the empty messages that it
// creates.
func everyOf[T comparable](of func(key byte) T) (all []T) {
	var none T
	for key := range 256 {
		if m := of(byte(key)); m != none {
			all = append(all, m)
		}
	}
	return all
}

// filler sets every field of a struct to a different value, so that a test notices omitted or swapped fields.
type filler struct {
	n     int64
	empty bool // make all slices empty but not nil
}

func (f *filler) fill(v reflect.Value) {
	f.n++
	switch v.Kind() {
	case reflect.Pointer:
		if v.IsNil() {
			v.Set(reflect.New(v.Type().Elem()))
		}
		f.fill(v.Elem())
	case reflect.Struct:
		for i := range v.NumField() {
			if field := v.Type().Field(i); field.IsExported() && field.Tag.Get("wire") != "-" {
				f.fill(v.Field(i))
			}
		}
	case reflect.Slice:
		if f.empty {
			v.Set(reflect.MakeSlice(v.Type(), 0, 0))
			return
		}
		v.Set(reflect.MakeSlice(v.Type(), 2, 2))
		f.fill(v.Index(0))
		f.fill(v.Index(1))
	case reflect.String:
		v.SetString("text" + strings.Repeat("é", int(f.n%70)))
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Uint8:
		v.SetUint(uint64(f.n % 256))
	case reflect.Uint32, reflect.Uint64:
		v.SetUint(uint64(f.n) + 1<<31)
	default:
		v.SetInt(f.n * 77 % 30_000 * (1 - f.n%2*2))
	}
}

// typeName returns the name of the type that v points to.
func typeName(v any) string { return reflect.TypeOf(v).Elem().Name() }

// TestCodecChangesNothing checks that a browser tab cannot send commands that change topics, brokers, ACLs or
// other groups.
func TestCodecChangesNothing(t *testing.T) {
	for _, c := range []protocol.Command{new(protocol.CreateTopic), new(protocol.DeleteGroups), new(protocol.CrashBroker), new(protocol.CreateACLs), new(protocol.Authenticate)} {
		func() {
			defer func() {
				if recover() == nil {
					t.Errorf("a tab can send %s, which it must not. Remove \"tabs\" from its //wire: line in engine/kafka/protocol and run make generate", typeName(c))
				}
			}()
			AppendCommand(nil, c)
		}()
	}
}

// variants returns each message three times: zero, with all fields set, and with empty lists.
func variants[T any](messages []T) (all []T) {
	for _, m := range messages {
		all = append(all, m)
		for _, f := range []filler{{}, {empty: true}} {
			filled := reflect.New(reflect.TypeOf(m).Elem())
			f.fill(filled)
			all = append(all, filled.Interface().(T))
		}
	}
	return all
}

func filledCommands() []protocol.Command { return variants(everyOf(newTabCommand)) }

func filledReplies() []*protocol.Reply {
	all := append(variants([]*protocol.Reply{{}}), &protocol.Reply{Token: 1<<64 - 1, Code: -1, Offset: -1, At: 1<<63 - 1})
	for _, b := range variants(everyOf(newBody)) {
		all = append(all, &protocol.Reply{Token: 7, Code: 3, Offset: 5, At: 9, Body: b})
	}
	return all
}

// TestRecorded checks that the commands of a saved run (a recorded simulation) survive encoding and decoding. It
// also checks that a browser tab cannot send commands that are only for saved runs.
func TestRecorded(t *testing.T) {
	for _, c := range append(variants(everyOf(newRunCommand)), filledCommands()...) {
		b, ok := AppendRecorded([]byte("before"), c)
		b = b[len("before"):]
		if got, err := DecodeRecorded(b); !ok || err != nil || !reflect.DeepEqual(got, c) {
			t.Errorf("%s: %v: got %+v, want %+v. Did you run make generate?", typeName(c), err, got, c)
		}
		everyCut(t, typeName(c), b, func(b []byte) error { _, err := DecodeRecorded(b); return err })
		if _, err := DecodeCommand(b); err == nil && newRunCommand(b[0]) != nil {
			t.Errorf("DecodeCommand accepts %s from a tab, but the command is only for saved runs", typeName(c))
		}
	}
	if b, ok := AppendRecorded([]byte("before"), new(protocol.CrashBroker)); ok || string(b) != "before" {
		t.Errorf("a command without a //wire: line was encoded as %q, want false and an unchanged buffer", b)
	}
}

func TestCommandRoundTrip(t *testing.T) {
	for _, c := range filledCommands() {
		b := AppendCommand([]byte("before"), c)[len("before"):]
		got, err := DecodeCommand(b)
		if err != nil || !reflect.DeepEqual(got, c) {
			t.Errorf("%s: %v: got %+v, want %+v. Did you run make generate?", typeName(c), err, got, c)
		}
		everyCut(t, typeName(c), b, func(b []byte) error { _, err := DecodeCommand(b); return err })
	}
}

func TestReplyRoundTrip(t *testing.T) {
	for _, r := range filledReplies() {
		b := AppendReply([]byte("before"), r)[len("before"):]
		got, err := DecodeReply(b)
		if err != nil || !reflect.DeepEqual(&got, r) {
			t.Errorf("%v: got %+v, want %+v. Did you run make generate?", err, got, r)
		}
		everyCut(t, "reply", b, func(b []byte) error { _, err := DecodeReply(b); return err })
	}
	var to protocol.Reply
	to.To = 9
	if got, err := DecodeReply(AppendReply(nil, &to)); err != nil || got.To != 0 {
		t.Errorf("Reply.To must not be encoded: got To=%v and error %v, want 0 and no error", got.To, err)
	}
}

// everyCut checks that decode rejects every proper prefix of b, and also b with one extra byte.
func everyCut(t *testing.T, what string, b []byte, decode func([]byte) error) {
	t.Helper()
	for n := range b {
		if decode(b[:n]) == nil {
			t.Errorf("%s: decoding the first %d of %d bytes succeeded, want an error", what, n, len(b))
		}
	}
	if decode(append(bytes.Clone(b), 0)) == nil {
		t.Errorf("%s: decoding with one extra byte succeeded, want an error", what)
	}
}

// TestCodecBytes checks the exact bytes that encode basic values. TabVersion and RunVersion are hashes of the message
// definitions only, so they would not reveal a change in this encoding.
func TestCodecBytes(t *testing.T) {
	var w wire
	n, yes, text := int32(-65), true, "é"
	num(&w, &n)
	w.flag(&yes)
	w.text(&text)
	for _, b := range [][]byte{nil, {}, {7}} {
		w.bytes(&b)
	}
	for _, l := range [][]int16{nil, {}, {7}} {
		nums(&w, &l)
	}
	if got := hex.EncodeToString(w.b); got != "8101"+"02"+"04c3a9"+"00020407"+"0002040e" {
		t.Errorf("values are written as %s now. Raise room.Version, change room.RunMark, and update this test", got)
	}
}

func TestCodecAllocates(t *testing.T) {
	huge := AppendCommand(nil, &protocol.DescribeGroups{})
	huge = append(huge[:1], 0x80, 0x80, 0x80, 0x01) // a list length of a million, without any elements
	before := testing.AllocsPerRun(10, func() {
		if _, err := DecodeCommand(huge); err == nil {
			t.Error("decoding a list that is longer than its packet succeeded, want an error")
		}
	})
	if before > 3 {
		t.Errorf("decoding a false list length took %v allocations, want at most 3", before)
	}
	produce, reply := &protocol.Produce{Batch: make([]byte, 100)}, &protocol.Reply{Token: 9, Offset: 1}
	var dst []byte
	if n := testing.AllocsPerRun(100, func() {
		dst = AppendReply(AppendCommand(dst[:0], produce), reply)
	}); n != 0 {
		t.Errorf("encoding took %v allocations, want 0", n)
	}
}

func FuzzDecodeCommand(f *testing.F) {
	for _, c := range filledCommands() {
		f.Add(AppendCommand(nil, c))
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		c, err := DecodeCommand(b)
		if err != nil {
			return
		}
		again, err := DecodeCommand(AppendCommand(nil, c))
		if err != nil || !reflect.DeepEqual(again, c) {
			t.Fatalf("the round trip changed the command (error %v): %+v became %+v", err, c, again)
		}
	})
}

func FuzzDecodeReply(f *testing.F) {
	for _, r := range filledReplies() {
		f.Add(AppendReply(nil, r))
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		r, err := DecodeReply(b)
		if err != nil {
			return
		}
		again, err := DecodeReply(AppendReply(nil, &r))
		if err != nil || !reflect.DeepEqual(again, r) {
			t.Fatalf("the round trip changed the reply (error %v): %+v became %+v", err, r, again)
		}
	})
}
