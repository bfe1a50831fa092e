package pollertest

import (
	"encoding/binary"
	"math"
	"math/rand/v2"
	"reflect"
	"runtime/metrics"
	"slices"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/batch"
)

// eachField recursively calls visit for the exported fields of v and for slice elements, and passes the field's
// name.
func eachField(v reflect.Value, name string, visit func(name string, v reflect.Value)) {
	if v.CanSet() {
		visit(name, v)
	}
	switch v.Kind() {
	case reflect.Pointer:
		if !v.IsNil() {
			eachField(v.Elem(), name, visit)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() && f.Name != "Version" {
				eachField(v.Field(i), f.Name, visit)
			}
		}
	case reflect.Slice:
		for i := 0; i < v.Len() && v.Type().Elem().Kind() != reflect.Uint8; i++ {
			eachField(v.Index(i), name, visit)
		}
	}
}

func pick[T any](r *rand.Rand, values ...T) T { return values[r.IntN(len(values))] }

// falseNumber returns a number that is negative, huge, or slightly different from the true value. The result is
// truncated when stored in a smaller type.
func falseNumber(r *rand.Rand, truth int64) int64 {
	return pick(r, -1, -2, -1000, 0, truth+1, truth-1, truth+100, 65_536, 999_999, 1<<30, math.MaxInt32, math.MinInt32, 1<<40, 1<<53, math.MaxInt64, math.MinInt64)
}

// corruptField corrupts one random field of a response: a number, a string, a list or bytes. Each field name is
// equally likely, however often it occurs in the response.
func corruptField(r *rand.Rand, a kmsg.Response) {
	var names []string
	found := map[string][]reflect.Value{}
	eachField(reflect.ValueOf(a), "", func(name string, v reflect.Value) {
		if k := v.Kind(); name != "Host" && (v.CanInt() || k == reflect.Array || k == reflect.String || (k == reflect.Slice || k == reflect.Pointer) && !v.IsZero()) {
			if name += k.String(); found[name] == nil {
				names = append(names, name)
			}
			found[name] = append(found[name], v)
		}
	})
	name := pick(r, names...)
	switch v := pick(r, found[name]...); {
	case name == "Portint32": // use only ports on which no other program listens
		v.SetInt(pick[int64](r, -1, 0, 1, 65_536, math.MinInt32))
	case name == "ErrorCodeint16" && r.IntN(2) == 0:
		v.SetInt(int64(r.IntN(130)))
	case v.CanInt():
		v.SetInt(falseNumber(r, v.Int()))
	case v.Kind() != reflect.Slice || v.Len() == 0:
		v.SetZero()
	case name == "RecordBatchesslice":
		v.SetBytes(corruptBatch(r, v.Bytes()))
	case v.Type().Elem().Kind() == reflect.Uint8:
		v.SetBytes(garble(r, v.Bytes()))
	default: // a list: drop all elements, the first or the last, or duplicate one
		n := v.Len()
		v.Set(pick(r, v.Slice(0, 0), v.Slice(1, n), v.Slice(0, n-1), reflect.Append(v, v.Index(r.IntN(n)))))
	}
}

// corruptBatch corrupts a header field or the records of the first record batch. It recomputes the checksum, so that
// the checksum stays valid.
func corruptBatch(r *rand.Rand, batches []byte) []byte {
	h, err := batch.Parse(batches)
	if err != nil {
		return garble(r, batches)
	}
	records, rest := slices.Clone(batches[batch.HeaderSize:h.Size()]), batches[h.Size():]
	switch r.IntN(7) {
	case 0:
		h.BaseOffset = falseNumber(r, h.BaseOffset)
	case 1:
		h.Count = int32(falseNumber(r, int64(h.Count)))
	case 2:
		h.LastOffsetDelta = int32(falseNumber(r, int64(h.LastOffsetDelta)))
	case 3:
		h.Attributes = batch.Attributes(r.IntN(128))
	case 4: // a single record with a false offset delta and timestamp delta
		h.Count, h.LastOffsetDelta = 1, pick(r, h.LastOffsetDelta, math.MaxInt32)
		records = batch.AppendRecord(nil, int32(falseNumber(r, 0)), falseNumber(r, 0), nil, nil, nil)
	default:
		records = garble(r, records)
	}
	one := append(h.Append(nil), records...)
	if batch.Seal(one); r.IntN(8) == 0 {
		binary.BigEndian.PutUint32(one[8:], uint32(falseNumber(r, int64(len(one))))) // corrupt the batch length
	}
	return append(one, rest...)
}

// garble returns a corrupted copy of b. It truncates b, or overwrites a few bytes with an extreme length, encoded
// as a varint or an int32.
func garble(r *rand.Rand, b []byte) []byte {
	b = slices.Clone(b)
	at := r.IntN(len(b) + 1)
	if r.IntN(6) == 0 {
		return b[:at]
	}
	copy(b[at:], pick(r, "\xff\xff\xff\xff\x0f", "\xff\xff\xff\xff\x07", "\xfe\xff\xff\xff\x0f", "\x7f\xff\xff\xff", "\xff\xff\xff\xfe", "\x00", "\x7f"))
	return b
}

// LimitMemory fails the test if the memory of the process grows by more than 256 MiB before the test ends. No
// other test may run in parallel.
func LimitMemory(t testing.TB) {
	taken := func() uint64 {
		sample := []metrics.Sample{{Name: "/memory/classes/total:bytes"}} // this metric never decreases
		metrics.Read(sample)
		return sample[0].Value.Uint64()
	}
	before := taken()
	t.Cleanup(func() {
		if more := (taken() - before) >> 20; more > 256 {
			t.Errorf("the memory of the process grew by %d MiB, want at most 256", more)
		}
	})
}
