package lengths

import (
	"bytes"
	"reflect"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// TestShapes checks that the shape of every request matches kmsg's encoding exactly, both for an
// empty message and with every field set.
func TestShapes(t *testing.T) {
	for key := range int16(kmsg.MaxKey + 1) {
		if kmsg.RequestForKey(key) == nil || key >= 4 && key <= 7 { // inter-broker APIs that Kafka 4.0 removed
			continue
		}
		for version := range kmsg.RequestForKey(key).MaxVersion() + 1 {
			checkShape(t, OfRequest(key, version), kmsg.RequestForKey(key), version)
		}
	}
}

func checkShape(t *testing.T, s Shape, m kmsg.Request, version int16) {
	t.Helper()
	for range 2 {
		m.SetVersion(version)
		b := m.AppendTo(nil)
		if rest, _, ok := s.Walk(b); !ok || len(rest) > 0 {
			t.Errorf("%T version %d: Walk returned ok=%v with %d of %d bytes left, want true with none left", m, version, ok, len(rest), len(b))
		}
		for n := range min(len(b), 300) {
			if _, _, ok := s.Walk(b[:n]); ok {
				t.Errorf("%T version %d: Walk accepted a body truncated to %d of %d bytes", m, version, n, len(b))
			}
		}
		fillAll(reflect.ValueOf(m).Elem(), 2)
	}
}

// TestCountInsideTag checks that Walk rejects a tagged struct that claims 4 billion tagged fields of its own. kmsg
// would loop over them for a minute.
func TestCountInsideTag(t *testing.T) {
	q := kmsg.NewPtrFetchRequest()
	q.Version, q.ReplicaState.ID = 15, 7
	q.ReplicaState.UnknownTags.Set(9, []byte("xy"))
	body := q.AppendTo(nil)
	if _, _, ok := OfRequest(q.Key(), q.Version).Walk(body); !ok {
		t.Error("Walk rejected the valid request")
	}
	lie := bytes.Replace(body, []byte("\x01\x09\x02xy"), []byte("\xff\xff\xff\xff\x0f"), 1)
	if _, _, ok := OfRequest(q.Key(), q.Version).Walk(lie); ok {
		t.Error("Walk accepted the request with a false count of tagged fields")
	}
}

// fillAll sets the fields of v to non-zero values, with n elements in every array.
func fillAll(v reflect.Value, n int) {
	switch v.Kind() {
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[kmsg.Tags]() {
			v.Addr().Interface().(*kmsg.Tags).Set(99, []byte("tag"))
			return
		}
		for i := range v.NumField() {
			fillAll(v.Field(i), n)
		}
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), n, n))
		for i := range n {
			fillAll(v.Index(i), n)
		}
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fillAll(v.Elem(), n)
	case reflect.String:
		v.SetString("some words")
	case reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		v.SetInt(3)
	case reflect.Uint8:
		v.SetUint(3)
	}
}
