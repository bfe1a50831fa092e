package client

import (
	"fmt"
	"reflect"
	"testing"
	"unsafe"

	"partita/engine/kafka/assignor"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// shared lists the element types of slices that a clone may share with its original. These slices are never
// modified: commands are rebuilt or copied, replies are read-only, and string lists are replaced as a whole.
var shared = map[reflect.Type]bool{
	reflect.TypeFor[string]():                     true,
	reflect.TypeFor[assignor.TopicPartitions]():   true,
	reflect.TypeFor[assignor.Topic]():             true,
	reflect.TypeFor[protocol.CommitOffset]():      true,
	reflect.TypeFor[batch.RecordHeader]():         true,
	reflect.TypeFor[protocol.PartitionMetadata](): true,
	reflect.TypeFor[protocol.BrokerMetadata]():    true,
	reflect.TypeFor[protocol.AbortedTxn]():        true,
	reflect.TypeFor[protocol.SharePart]():         true,
	reflect.TypeFor[protocol.AckType]():           true,
	reflect.TypeFor[protocol.OwnedTopic]():        true,
	reflect.TypeFor[protocol.TopicPartition]():    true,
}

// mayShare reports whether a clone may share the slice or pointer at the given field path with its original.
func mayShare(path string, v reflect.Value) bool {
	if v.Kind() == reflect.Slice && shared[v.Type().Elem()] {
		return true
	}
	switch pathless(path) {
	case "Producer.topics.early.Entry.Key", "Producer.topics.early.Entry.Value": // immutable copies that Send made
		return true
	}
	root := pathless(path)
	// A consumer never modifies fetched records, assignments or sent commands.
	if len(root) > 9 && root[:9] == "Consumer." {
		if v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8 {
			return true
		}
		if v.Kind() == reflect.Pointer && v.Type().Elem().PkgPath() == "partita/engine/kafka/protocol" {
			return true
		}
	}
	return v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8 && lastField(root, "Key", "Value", "Batch")
}

func lastField(path string, names ...string) bool {
	for _, n := range names {
		if len(path) > len(n) && path[len(path)-len(n):] == n {
			return true
		}
	}
	return false
}

func pathless(path string) string {
	out := ""
	skip := false
	for _, r := range path {
		switch {
		case r == '[':
			skip = true
		case r == ']':
			skip = false
		case !skip:
			out += string(r)
		}
	}
	return out
}

// notCloned lists the fields that Clone does not need to copy.
var notCloned = map[string]bool{"Producer.spare": true, "Consumer.output.out.spare": true}

// comparer compares an original with its clone, field by field.
type comparer struct {
	t     *testing.T
	twins map[unsafe.Pointer]unsafe.Pointer
}

func (c *comparer) same(path string, a, b reflect.Value) {
	if notCloned[pathless(path)] {
		return
	}
	switch a.Kind() {
	case reflect.Pointer:
		switch {
		case a.IsNil() || b.IsNil():
			if a.IsNil() != b.IsNil() {
				c.t.Errorf("%s: nil in only one of original and clone. Copy the field in clone.go", path)
			}
		case a.Pointer() == b.Pointer():
			if !mayShare(path, a) {
				c.t.Errorf("%s: the clone shares this pointer with the original. Copy it in clone.go, or allow it in mayShare if it is immutable", path)
			}
		default:
			if twin, ok := c.twins[a.UnsafePointer()]; ok {
				if twin != b.UnsafePointer() {
					c.t.Errorf("%s: one object of the original has two copies in the clone. Use one copier for all pointers to it in clone.go", path)
				}
				return
			}
			c.twins[a.UnsafePointer()] = b.UnsafePointer()
			c.same(path, a.Elem(), b.Elem())
		}
	case reflect.Slice:
		if a.Len() != b.Len() {
			c.t.Errorf("%s: the original has %d elements, the clone has %d. Copy the field in clone.go", path, a.Len(), b.Len())
			return
		}
		if a.Len() > 0 && a.Pointer() == b.Pointer() {
			if !mayShare(path, a) {
				c.t.Errorf("%s: the clone shares this slice with the original. Copy it in clone.go, or allow it in mayShare if it is immutable", path)
			}
			return
		}
		for i := range a.Len() {
			c.same(fmt.Sprintf("%s[%d]", path, i), a.Index(i), b.Index(i))
		}
	case reflect.Struct:
		for i := range a.NumField() {
			c.same(path+"."+a.Type().Field(i).Name, a.Field(i), b.Field(i))
		}
	case reflect.Interface:
		if a.IsNil() != b.IsNil() {
			c.t.Errorf("%s: nil in only one of original and clone. Copy the field in clone.go", path)
		} else if !a.IsNil() {
			c.same(path, a.Elem(), b.Elem())
		}
	case reflect.Func: // functions cannot be compared
	default:
		if !a.Equal(b) {
			c.t.Errorf("%s: the clone has a different value than the original. Copy the field in clone.go", path)
		}
	}
}

// filler fills every field of a value with test data, including unexported fields.
type filler struct {
	n     uint64
	depth int
}

func (f *filler) fill(v reflect.Value) {
	f.n++
	if !v.CanSet() {
		v = reflect.NewAt(v.Type(), unsafe.Pointer(v.UnsafeAddr())).Elem()
	}
	f.depth++
	defer func() { f.depth-- }()
	switch v.Kind() {
	case reflect.Pointer:
		if f.depth < 9 {
			v.Set(reflect.New(v.Type().Elem()))
			f.fill(v.Elem())
		}
	case reflect.Slice:
		if f.depth < 9 {
			v.Set(reflect.MakeSlice(v.Type(), 2, 3))
			f.fill(v.Index(0))
			f.fill(v.Index(1))
		}
	case reflect.Struct:
		for i := range v.NumField() {
			// Skip pointers back to the topic: TestClonesForgetAndShareNothing sets them.
			if v.Type().Field(i).Type != reflect.TypeFor[*producerTopic]() {
				f.fill(v.Field(i))
			}
		}
	case reflect.Array:
		for i := range v.Len() {
			f.fill(v.Index(i))
		}
	case reflect.Interface:
		var value reflect.Value
		switch v.Type() {
		case reflect.TypeFor[protocol.Command]():
			value = reflect.ValueOf(&protocol.Produce{})
		case reflect.TypeFor[protocol.Body]():
			value = reflect.ValueOf(&protocol.FetchReply{})
		case reflect.TypeFor[Partitioner]():
			value = reflect.ValueOf(&sticky{})
		case reflect.TypeFor[error]():
			return
		default:
			panic("no value for " + v.Type().String())
		}
		f.fill(value.Elem())
		v.Set(value)
	case reflect.Func: // functions are not state
	case reflect.String:
		v.SetString(fmt.Sprint("text ", f.n))
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		v.SetInt(int64(f.n % 100))
	case reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		v.SetUint(f.n % 200)
	default:
		panic("no value for a " + v.Type().String())
	}
}

func checkClone[T any](t *testing.T, original *T, clone func(*T) *T) {
	t.Helper()
	c := comparer{t: t, twins: map[unsafe.Pointer]unsafe.Pointer{}}
	a, b := reflect.ValueOf(original), reflect.ValueOf(clone(original))
	c.same(a.Type().Elem().Name(), a, b)
}

func filled[T any]() *T {
	v := new(T)
	(&filler{}).fill(reflect.ValueOf(v).Elem())
	return v
}

func TestClonesForgetAndShareNothing(t *testing.T) {
	checkClone(t, filled[Consumer](), (*Consumer).Clone)
	p := filled[Producer]()
	for _, t := range p.topics {
		for i := range t.parts {
			for _, b := range append(t.parts[i].queue, p.sent...) {
				b.topic = p.topics[0]
			}
		}
	}
	checkClone(t, p, (*Producer).Clone)
	for _, p := range []Partitioner{filled[sticky](), filled[roundRobin]()} {
		c := comparer{t: t, twins: map[unsafe.Pointer]unsafe.Pointer{}}
		c.same("", reflect.ValueOf(p), reflect.ValueOf(p.Clone()))
	}
}
