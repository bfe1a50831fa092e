package watchtest

import (
	"encoding/binary"
	"math"
	"math/rand/v2"
	"reflect"
	"runtime/metrics"
	"slices"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/batch"
)

// eachField visits the exported fields below v and the elements of their lists, each with its field's name.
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

// falseNumber returns a number that is negative, huge, or only a little wrong. A smaller type cuts it off.
func falseNumber(r *rand.Rand, truth int64) int64 {
	return pick(r, -1, -2, -1000, 0, truth+1, truth-1, truth+100, 65_536, 999_999, 1<<30, math.MaxInt32, math.MinInt32, 1<<40, 1<<53, math.MaxInt64, math.MinInt64)
}

// lieInField changes one field of an answer: a number, the length or order of a list, or bytes. Each name of a
// field has the same chance, however often it occurs.
func lieInField(r *rand.Rand, a kmsg.Response) {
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
	case name == "Portint32": // never the port of another program
		v.SetInt(pick[int64](r, -1, 0, 1, 65_536, math.MinInt32))
	case name == "ErrorCodeint16" && r.IntN(2) == 0:
		v.SetInt(int64(r.IntN(130)))
	case v.CanInt():
		v.SetInt(falseNumber(r, v.Int()))
	case v.Kind() != reflect.Slice || v.Len() == 0:
		v.SetZero()
	case name == "RecordBatchesslice":
		v.SetBytes(lieInBatch(r, v.Bytes()))
	case v.Type().Elem().Kind() == reflect.Uint8:
		v.SetBytes(garble(r, v.Bytes()))
	default: // all missing, the first or the last missing, or one twice
		n := v.Len()
		v.Set(pick(r, v.Slice(0, 0), v.Slice(1, n), v.Slice(0, n-1), reflect.Append(v, v.Index(r.IntN(n)))))
	}
}

// lieInBatch changes a number in the header of the first record batch, or its records. The checksum stays right.
func lieInBatch(r *rand.Rand, batches []byte) []byte {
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
	case 4: // one record, far from the base offset
		h.Count, h.LastOffsetDelta = 1, pick(r, h.LastOffsetDelta, math.MaxInt32)
		records = batch.AppendRecord(nil, int32(falseNumber(r, 0)), falseNumber(r, 0), nil, nil, nil)
	default:
		records = garble(r, records)
	}
	one := append(h.Append(nil), records...)
	if batch.Seal(one); r.IntN(8) == 0 {
		binary.BigEndian.PutUint32(one[8:], uint32(falseNumber(r, int64(len(one))))) // the length
	}
	return append(one, rest...)
}

// garble cuts bytes off, or overwrites some with a huge or negative number in one of the forms that lengths have.
func garble(r *rand.Rand, b []byte) []byte {
	b = slices.Clone(b)
	at := r.IntN(len(b) + 1)
	if r.IntN(6) == 0 {
		return b[:at]
	}
	copy(b[at:], pick(r, "\xff\xff\xff\xff\x0f", "\xff\xff\xff\xff\x07", "\xfe\xff\xff\xff\x0f", "\x7f\xff\xff\xff", "\xff\xff\xff\xfe", "\x00", "\x7f"))
	return b
}

// LimitMemory fails the test if the process takes more than 256 MiB more from the system until the test ends. No
// other test may run meanwhile.
func LimitMemory(t testing.TB) {
	taken := func() uint64 {
		sample := []metrics.Sample{{Name: "/memory/classes/total:bytes"}} // it never shrinks
		metrics.Read(sample)
		return sample[0].Value.Uint64()
	}
	before := taken()
	t.Cleanup(func() {
		if more := (taken() - before) >> 20; more > 256 {
			t.Errorf("the process took %d MiB more memory", more)
		}
	})
}
