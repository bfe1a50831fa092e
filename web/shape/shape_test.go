package shape

import (
	"bytes"
	"reflect"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// TestShapes: the shape of every request and response fits what kmsg writes to the last byte, empty as well
// as with something in every field.
func TestShapes(t *testing.T) {
	for key := range int16(kmsg.MaxKey + 1) {
		if kmsg.RequestForKey(key) == nil || key >= 4 && key <= 7 { // brokers before 4.0 sent these to each other
			continue
		}
		for version := range kmsg.RequestForKey(key).MaxVersion() + 1 {
			checkShape(t, OfRequest(key, version), kmsg.RequestForKey(key), version)
			checkShape(t, OfResponse(key, version), kmsg.ResponseForKey(key), version)
		}
	}
}

func checkShape(t *testing.T, s Shape, m message, version int16) {
	t.Helper()
	for range 2 {
		m.SetVersion(version)
		b := m.AppendTo(nil)
		if rest, _, ok := s.Walk(b); !ok || len(rest) > 0 {
			t.Errorf("%T version %d: walked %v, %d of %d bytes left", m, version, ok, len(rest), len(b))
		}
		for n := range min(len(b), 300) {
			if _, _, ok := s.Walk(b[:n]); ok {
				t.Errorf("%T version %d: cut to %d of %d bytes it is whole", m, version, n, len(b))
			}
		}
		full(reflect.ValueOf(m).Elem(), 2)
	}
}

// TestCountInsideTag: a tagged struct claims 4 billion tagged fields of its own. kmsg would count through them for a minute.
func TestCountInsideTag(t *testing.T) {
	q := kmsg.NewPtrFetchRequest()
	q.Version, q.ReplicaState.ID = 15, 7
	q.ReplicaState.UnknownTags.Set(9, []byte("xy"))
	body := q.AppendTo(nil)
	if _, _, ok := OfRequest(q.Key(), q.Version).Walk(body); !ok {
		t.Error("the true request is refused")
	}
	lie := bytes.Replace(body, []byte("\x01\x09\x02xy"), []byte("\xff\xff\xff\xff\x0f"), 1)
	if _, _, ok := OfRequest(q.Key(), q.Version).Walk(lie); ok {
		t.Error("the false request is accepted")
	}
}

// full puts something into every field, and n elements into every array.
func full(v reflect.Value, n int) {
	switch v.Kind() {
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[kmsg.Tags]() {
			v.Addr().Interface().(*kmsg.Tags).Set(99, []byte("tag"))
			return
		}
		for i := range v.NumField() {
			full(v.Field(i), n)
		}
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), n, n))
		for i := range n {
			full(v.Index(i), n)
		}
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		full(v.Elem(), n)
	case reflect.String:
		v.SetString("some words")
	case reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		v.SetInt(3)
	case reflect.Uint8:
		v.SetUint(3)
	}
}
