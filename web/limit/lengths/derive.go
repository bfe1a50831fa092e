package lengths

import (
	"bytes"
	"reflect"
	"sync"

	"github.com/twmb/franz-go/pkg/kmsg"
)

type shapeKey struct{ key, version int16 }

var learned sync.Map // cache: shapeKey to Shape

// OfRequest returns the shape of a request's body. kmsg must know the API key. On first use, OfRequest derives the
// shape from the bytes that kmsg encodes.
func OfRequest(key, version int16) Shape {
	at := shapeKey{key, version}
	if known, ok := learned.Load(at); ok {
		return known.(Shape)
	}
	m := kmsg.RequestForKey(key)
	m.SetVersion(version)
	s := Shape{deriveFields(m, reflect.ValueOf(m).Elem(), false), m.IsFlexible()}
	learned.Store(at, s)
	return s
}

// deriveFields returns the fields of struct v that are on the wire; v is a part of message m. It changes each field in
// turn and checks whether m's encoding changes. inTag is true if v is inside a tagged field. deriveFields then does
// not look for tagged fields in v, because kmsg defines no nested tagged fields.
func deriveFields(m kmsg.Request, v reflect.Value, inTag bool) (fields []field) {
	var known []field
	unknown := v.FieldByName("UnknownTags")
	flexible := m.IsFlexible() && unknown.IsValid()
	for i := range v.NumField() {
		if name := v.Type().Field(i).Name; name == "UnknownTags" || name == "Version" && v.Addr().Interface() == m {
			continue
		}
		f := v.Field(i)
		before, was := m.AppendTo(nil), reflect.ValueOf(f.Interface())
		mutate(f)
		onWire, tag, tagged := !bytes.Equal(before, m.AppendTo(nil)), uint64(0), false
		if flexible && !inTag {
			tag, tagged = firstTag(m, unknown)
		}
		if f.Kind() == reflect.Struct && !tagged {
			f.Set(was)
			// Always count a struct as encoded. The test above changed only its first field, and this version may
			// lack that field.
			onWire = true
		}
		s := shapeOf(m, f, inTag || tagged)
		f.Set(was)
		if s.tag = tag; tagged {
			known = append(known, s)
		} else if onWire {
			fields = append(fields, s)
		}
	}
	if flexible && isOnWire(m, unknown) {
		fields = append(fields, field{kind: kindTags, fields: known})
	}
	return fields
}

// withTag encodes m twice: unchanged, and with an extra tagged field. The parameter unknown is the UnknownTags
// field that receives the extra tag.
func withTag(m kmsg.Request, unknown reflect.Value) (without, with []byte) {
	without = m.AppendTo(nil)
	unknown.Addr().Interface().(*kmsg.Tags).Set(127, nil)
	with = m.AppendTo(nil)
	unknown.SetZero()
	return without, with
}

// isOnWire reports whether a struct is encoded in m's version. The parameter unknown is that struct's UnknownTags
// field.
func isOnWire(m kmsg.Request, unknown reflect.Value) bool { return !bytes.Equal(withTag(m, unknown)) }

// firstTag returns the tag number of the first tagged field that is encoded for a struct. It adds an extra tagged
// field and compares the encodings. The first byte that differs is the tag count, and the next byte is the first
// tag number.
func firstTag(m kmsg.Request, unknown reflect.Value) (tag uint64, ok bool) {
	without, with := withTag(m, unknown)
	for i := range without {
		if without[i] != with[i] && without[i] > 0 {
			return uint64(without[i+1]), true
		} else if without[i] != with[i] {
			break
		}
	}
	return 0, false
}

// shapeOf returns the wire layout of field f. The caller must first fill f by calling mutate.
func shapeOf(m kmsg.Request, f reflect.Value, inTag bool) field {
	switch t := f.Type(); {
	case t.Kind() == reflect.String, t.Kind() == reflect.Pointer && t.Elem().Kind() == reflect.String:
		return field{kind: kindString}
	case t.Kind() == reflect.Struct:
		return field{kind: kindStruct, fields: deriveFields(m, f, inTag)}
	case t.Kind() == reflect.Pointer:
		return field{kind: kindNullable, fields: deriveFields(m, f.Elem(), inTag)}
	case t.Kind() == reflect.Slice && t.Elem().Kind() == reflect.Uint8:
		return field{kind: kindBytes}
	case t.Kind() == reflect.Slice:
		return field{kind: kindArray, size: int(t.Elem().Size()), fields: []field{shapeOf(m, f.Index(0), inTag)}}
	}
	return field{kind: kindFixed, size: int(f.Type().Size())}
}

// mutate sets f to a different value. A slice gets one element. In a struct, the first field is changed.
func mutate(f reflect.Value) {
	switch f.Kind() {
	case reflect.Bool:
		f.SetBool(!f.Bool())
	case reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		f.SetInt(f.Int() ^ 1)
	case reflect.Uint8, reflect.Uint16, reflect.Uint32:
		f.SetUint(f.Uint() ^ 1)
	case reflect.Float64:
		f.SetFloat(f.Float() + 1)
	case reflect.String:
		f.SetString(f.String() + "x")
	case reflect.Array:
		mutate(f.Index(0))
	case reflect.Struct:
		mutate(f.Field(0))
	case reflect.Pointer:
		f.Set(reflect.New(f.Type().Elem()))
		if setDefault(f.Elem()); f.Elem().Kind() == reflect.String {
			mutate(f.Elem()) // a non-nullable field encodes null like "", so use a non-empty string
		}
	case reflect.Slice:
		f.Set(reflect.MakeSlice(f.Type(), 1, 1))
		setDefault(f.Index(0))
	}
}

func setDefault(v reflect.Value) {
	if d, ok := v.Addr().Interface().(interface{ Default() }); ok {
		d.Default()
	}
}
