// Package statetest helps tests check that a copy of a state is complete, by walking structs with reflection. It
// also sets how many random runs a test makes. Only tests may use it.
package statetest

import (
	"fmt"
	"reflect"
	"slices"
	"sort"
	"strings"
	"testing"
)

// How a copy treats a field that holds a reference (a pointer, slice, map or interface).
const (
	Copied = "copied" // the copy has its own deep copy of the value
	Listed = "listed" // the copy has its own slice, but shares what the elements refer to
	Shared = "shared" // the copy shares the value, which is immutable or append-only
	Buffer = "buffer" // scratch data with no meaning between calls; the copy starts without it
)

// Fields describes how a state is copied. It has an entry for each field that holds a reference. The key is the
// struct type and the field name, such as "group.votes". For a field of a nested struct, the key is the path, such
// as "Engine.timers.heap".
type Fields map[string]string

// Check fails the test if the state has a reference field without an entry in the map, or if an entry matches no
// field. It inspects the structs of another package only if the parameter own lists that package's path.
func (fields Fields) Check(t *testing.T, state any, own ...string) {
	t.Helper()
	root := reflect.TypeOf(state)
	own = append(own, root.PkgPath())
	seen, used := map[reflect.Type]bool{}, map[string]bool{}
	var walk func(reflect.Type)
	walk = func(at reflect.Type) {
		switch at.Kind() {
		case reflect.Pointer, reflect.Slice, reflect.Array:
			walk(at.Elem())
			return
		case reflect.Map:
			walk(at.Key())
			walk(at.Elem())
			return
		}
		if at.Kind() != reflect.Struct || seen[at] || !slices.Contains(own, at.PkgPath()) {
			return
		}
		seen[at] = true
		fields.each(at, at.Name(), func(name string, f reflect.Type) {
			how, decided := fields[name]
			used[name] = true
			switch {
			case !decided:
				t.Errorf("%s (%v) is a new field: write the code that copies it, and add it to the statetest.Fields of this test", name, f)
			case how != Buffer && (f.Kind() == reflect.Func || f.Kind() == reflect.Chan):
				t.Errorf("%s: state must be plain data, not %v: remove the field or mark it as Buffer", name, f)
			case how == Copied || how == Listed:
				walk(f)
			}
		})
	}
	walk(root)
	for name := range fields {
		if !used[name] {
			t.Errorf("%s is not a field of the state that holds a reference: remove it from the statetest.Fields of this test", name)
		}
	}
}

// each calls visit for every field of a struct that holds a reference, including the fields of nested structs.
func (fields Fields) each(t reflect.Type, prefix string, visit func(name string, f reflect.Type)) {
	for i := range t.NumField() {
		f := t.Field(i)
		name := prefix + "." + f.Name
		ft := f.Type
		for ft.Kind() == reflect.Array {
			ft = ft.Elem()
		}
		switch ft.Kind() {
		case reflect.Struct:
			if _, decided := fields[name]; decided {
				visit(name, ft)
			} else {
				fields.each(ft, name, visit)
			}
		case reflect.Pointer, reflect.Slice, reflect.Map, reflect.Interface, reflect.Func, reflect.Chan:
			visit(name, ft)
		}
	}
}

type dump struct {
	fields Fields
	out    strings.Builder
	seen   map[uintptr]int
}

// Dump formats the state that a pointer points to, without the fields marked Buffer. Equal states give equal
// texts.
func (fields Fields) Dump(state any) string {
	d := dump{fields: fields, seen: map[uintptr]int{}}
	d.value(reflect.ValueOf(state), "")
	return d.out.String()
}

func (d *dump) value(v reflect.Value, name string) {
	switch v.Kind() {
	case reflect.Pointer:
		if v.IsNil() {
			d.out.WriteString("nil")
		} else if n, ok := d.seen[v.Pointer()]; ok {
			fmt.Fprintf(&d.out, "#%d", n)
		} else {
			d.seen[v.Pointer()] = len(d.seen)
			d.value(v.Elem(), v.Elem().Type().Name())
		}
	case reflect.Interface:
		d.value(v.Elem(), name)
	case reflect.Slice, reflect.Array:
		if v.Type().Elem().Kind() == reflect.Uint8 && v.Kind() == reflect.Slice {
			fmt.Fprintf(&d.out, "%q", v.Bytes())
			return
		}
		d.out.WriteString("[")
		for i := range v.Len() {
			d.value(v.Index(i), elementName(v.Index(i), name))
			d.out.WriteString(", ")
		}
		d.out.WriteString("]\n")
	case reflect.Map:
		keys := v.MapKeys()
		sort.Slice(keys, func(i, j int) bool { return fmt.Sprint(keys[i]) < fmt.Sprint(keys[j]) })
		d.out.WriteString("{")
		for _, k := range keys {
			fmt.Fprintf(&d.out, "%v: ", k)
			d.value(v.MapIndex(k), elementName(v.MapIndex(k), name))
			d.out.WriteString(", ")
		}
		d.out.WriteString("}\n")
	case reflect.Struct:
		d.out.WriteString("{")
		for i := range v.NumField() {
			field := name + "." + v.Type().Field(i).Name
			if d.fields[field] == Buffer {
				continue
			}
			d.out.WriteString(v.Type().Field(i).Name + ":")
			d.value(v.Field(i), field)
			d.out.WriteString(" ")
		}
		d.out.WriteString("}")
	default:
		fmt.Fprintf(&d.out, "%v", v)
	}
}

// elementName returns the prefix of the keys in Fields for v, an element of a slice or map. If v is a struct, the
// prefix is the name of v's type. Otherwise it is the name of the slice or map, which the caller passes in.
func elementName(v reflect.Value, name string) string {
	if v.Kind() == reflect.Struct {
		return v.Type().Name()
	}
	return name
}

// CheckUnshared fails the test if a and b share the memory of a field that must be copied.
func (fields Fields) CheckUnshared(t *testing.T, a, b any) {
	t.Helper()
	fields.checkUnshared(t, reflect.ValueOf(a), reflect.ValueOf(b), "", map[uintptr]bool{})
}

func (fields Fields) checkUnshared(t *testing.T, a, b reflect.Value, name string, seen map[uintptr]bool) {
	switch a.Kind() {
	case reflect.Pointer:
		if a.IsNil() || seen[a.Pointer()] {
			return
		}
		seen[a.Pointer()] = true
		if fields[name] == Copied && a.Pointer() == b.Pointer() {
			t.Errorf("%s: the copy shares this pointer with the original: copy the value, or mark the field as Shared", name)
			return
		}
		fields.checkUnshared(t, a.Elem(), b.Elem(), a.Elem().Type().Name(), seen)
	case reflect.Slice, reflect.Array:
		if a.Kind() == reflect.Slice && a.Len() > 0 && a.Pointer() == b.Pointer() {
			t.Errorf("%s: the copy shares this array with the original: copy the slice, or mark the field as Shared", name)
			return
		}
		if fields[name] == Listed {
			return
		}
		for i := range a.Len() {
			fields.checkUnshared(t, a.Index(i), b.Index(i), elementName(a.Index(i), name), seen)
		}
	case reflect.Map:
		if a.Len() > 0 && a.Pointer() == b.Pointer() {
			t.Errorf("%s: the copy shares this map with the original: copy the map, or mark the field as Shared", name)
			return
		}
		for _, k := range a.MapKeys() {
			fields.checkUnshared(t, a.MapIndex(k), b.MapIndex(k), elementName(a.MapIndex(k), name), seen)
		}
	case reflect.Struct:
		for i := range a.NumField() {
			field := name + "." + a.Type().Field(i).Name
			if how := fields[field]; how != Buffer && how != Shared {
				fields.checkUnshared(t, a.Field(i), b.Field(i), field, seen)
			}
		}
	}
}

// Difference returns excerpts of two texts around their first difference.
func Difference(a, b string) string {
	i := 0
	for i < len(a) && i < len(b) && a[i] == b[i] {
		i++
	}
	from := max(0, i-200)
	return fmt.Sprintf("…%s\n--- and ---\n…%s", a[from:min(len(a), i+100)], b[from:min(len(b), i+100)])
}

// Runs returns how many random runs a test should make: n, or a tenth of n with -short. The engine's tests use
// -short in WebAssembly, where the same code runs many times slower.
func Runs(n uint64) uint64 {
	if testing.Short() {
		return max(1, n/10)
	}
	return n
}
