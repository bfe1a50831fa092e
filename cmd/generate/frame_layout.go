package main

import (
	"fmt"
	"go/constant"
	"go/types"
	"hash/fnv"
	"reflect"
	"strings"
)

const framePath = "partita/engine/explain/frame"

// layout describes the structs and enums that make up frame.Frame and frame.Seat, in the order in which they are
// found.
type layout struct {
	roots   []string
	structs []structure
	enums   []enum
}

// structure is one struct of package frame.
type structure struct {
	name, comment string
	fields        []field
}

// field is one field of a struct.
type field struct {
	name, comment string
	kind          string // codec method such as "i32" or "text", or else "struct" or "enum"
	of            string // the type's name, if kind is "struct" or "enum"
	// The field list is true for a slice. The field text is true for an enum with string values.
	list, text bool
}

// enum is a named type together with its constants.
type enum struct {
	name, comment string
	values        []value
}

// basicCodecs maps each supported basic type to the name of its encoder and decoder method.
var basicCodecs = map[types.BasicKind]string{
	types.Bool: "flag", types.Uint8: "u8", types.Uint16: "u16", types.Int32: "i32", types.Uint32: "u32",
	types.Int64: "number", types.String: "text",
}

// customCodecs maps types with hand-written encoding to their method names in engine/explain/frame/encode.go and
// web/ui/source/frame-reader.ts.
var customCodecs = map[string]string{"Countdown": "countdown", "Now": "now"}

func readLayout(l *loader, roots ...string) (*layout, error) {
	p, err := l.Import(framePath)
	if err != nil {
		return nil, err
	}
	out := &layout{roots: roots}
	for _, name := range roots {
		if err := out.add(l, p.Scope().Lookup(name)); err != nil {
			return nil, err
		}
	}
	return out, nil
}

// add adds a struct to the layout, after the structs that it contains.
func (out *layout) add(l *loader, object types.Object) error {
	if object == nil {
		return fmt.Errorf("%s lacks the frame or the seat", framePath)
	}
	for i := range out.structs {
		if out.structs[i].name == object.Name() {
			return nil
		}
	}
	s := structure{name: object.Name(), comment: l.comments[object.Pos()]}
	fields, ok := object.Type().Underlying().(*types.Struct)
	if !ok {
		return fmt.Errorf("%s is no struct", object.Name())
	}
	for i := range fields.NumFields() {
		v := fields.Field(i)
		if reflect.StructTag(fields.Tag(i)).Get("wire") == "-" {
			continue
		}
		f := field{name: v.Name(), comment: l.comments[v.Pos()]}
		t := v.Type()
		if slice, is := t.(*types.Slice); is {
			t, f.list = slice.Elem(), true
		}
		if err := out.resolve(l, &f, t); err != nil {
			return fmt.Errorf("%s.%s: %w", s.name, f.name, err)
		}
		s.fields = append(s.fields, f)
	}
	out.structs = append(out.structs, s)
	return nil
}

func (out *layout) resolve(l *loader, f *field, t types.Type) error {
	var name *types.TypeName
	switch t := t.(type) {
	case *types.Alias:
		name = t.Obj()
	case *types.Named:
		name = t.Obj()
	}
	if name != nil && customCodecs[name.Name()] != "" {
		if f.kind = customCodecs[name.Name()]; f.kind != "now" {
			return out.add(l, name)
		}
		return nil
	}
	if _, is := t.Underlying().(*types.Struct); is {
		f.kind, f.of = "struct", name.Name()
		return out.add(l, name)
	}
	basic, ok := t.Underlying().(*types.Basic)
	if !ok || basicCodecs[basic.Kind()] == "" {
		return fmt.Errorf("no rule for %s", t)
	}
	if f.kind = basicCodecs[basic.Kind()]; name == nil {
		return nil
	}
	f.kind, f.of, f.text = "enum", name.Name(), basic.Kind() == types.String
	return out.addEnum(l, name, basic)
}

func (out *layout) addEnum(l *loader, name *types.TypeName, basic *types.Basic) error {
	if basic.Kind() != types.Uint8 && basic.Kind() != types.String {
		return fmt.Errorf("%s: an enumeration is a uint8 or a string", name.Name())
	}
	for i := range out.enums {
		if out.enums[i].name == name.Name() {
			return nil
		}
	}
	e := enum{name: name.Name(), comment: l.comments[name.Pos()]}
	var err error
	e.values, err = l.constants(name.Pkg().Path(), func(c *types.Const) bool { return types.Identical(c.Type(), name.Type()) })
	if err == nil && len(e.values) == 0 {
		err = fmt.Errorf("%s has no constants", e.name)
	}
	if err != nil {
		return err
	}
	trimCommon(e.values)
	out.enums = append(out.enums, e)
	return nil
}

// version returns a hash of the encoding: the fields, their order and types, and the enum values. A page can
// decode a frame only if it has the same version.
func (out *layout) version(root string) uint32 {
	h := fnv.New32a()
	fmt.Fprintln(h, root)
	for _, s := range out.structs {
		fmt.Fprintln(h, "struct", s.name)
		for _, f := range s.fields {
			fmt.Fprintln(h, f.name, f.kind, f.of, f.list)
		}
	}
	for _, e := range out.enums {
		fmt.Fprintln(h, "enum", e.name)
		for _, v := range e.values {
			fmt.Fprintln(h, v.name, v.text)
		}
	}
	return h.Sum32()
}

// sharedConstants returns the TypeScript source of the constants that the page shares with Go. They belong to the
// session protocol and to translatable phrases.
func sharedConstants(l *loader) ([]byte, error) {
	t := source{}
	t.line("%s", generatedHeader("engine/room, engine/sim and web/live/host"))
	for _, g := range []struct {
		name, path, comment string
		match               func(c *types.Const) bool
	}{
		{"To", "partita/engine/room", "Types of packets towards the room (engine/room/protocol.go).", withPrefix("To")},
		{"From", "partita/engine/room", "Types of packets from the room.", withPrefix("From")},
		{"Role", "partita/engine/room", "Roles of a session.", withPrefix("Role")},
		{"Standing", "partita/engine/room", "What one may do in a room.", func(c *types.Const) bool { return strings.HasSuffix(c.Type().String(), "room.Standing") }},
	} {
		values, err := l.constants(g.path, g.match)
		if err != nil {
			return nil, err
		}
		trimCommon(values)
		t.object(g.name, g.comment, values)
	}
	for _, c := range []struct{ name, path, of, comment string }{
		{"protocolVersion", "partita/engine/room", "Version", ""},
		{"phraseMark", "partita/engine/base/texts", "Words", "Keeps a phrase's words and arguments apart: engine/base/texts/phrase.go."},
		{"argMark", "partita/engine/base/texts", "argMark", ""},
		{"argEnd", "partita/engine/base/texts", "argEnd", ""},
		{"byHand", framePath, "ByHand", "The producer of a flight when a person sent the record."},
		{"flightMs", framePath, "FlightMs", "The time for which a flight says where it goes, in ms."},
		{"tickMs", "partita/engine/explain/svg", "TickMs", "The times of a moving picture, in ms: one still, the rest at its end, and its usual length."},
		{"restMs", "partita/engine/explain/svg", "RestMs", ""},
		{"usualMs", "partita/engine/room/capture", "UsualMs", ""},
		{"usualWidth", "partita/engine/explain/stage", "UsualWidth", "The widths of the stage in a file for a laptop and for a phone, and the step of its height."},
		{"narrowWidth", "partita/engine/explain/stage", "NarrowWidth", ""},
		{"sizeStep", "partita/engine/explain/stage", "sizeStep", ""},
		{"consoleNeeded", "partita/engine/room", "ConsoleNeeded", "The fault of the engine for figures, if a script needs the full engine."},
		{"friendlyNames", "partita/engine/script", "FriendlyNamesText", "The names for consumers, separated by commas."},
		{"maxTerminals", "partita/engine/sim", "MaxTerminals", "The greatest number of terminals."},
		{"quickMs", "partita/engine/client", "QuickProcessMs", `The time for one record after "Be quick" and after "Be slow", in ms.`},
		{"slowMs", "partita/engine/client", "SlowProcessMs", ""},
		{"maxNameLength", "partita/web/live/host", "maxNameLength", "The longest name that a room takes, in characters."},
	} {
		values, err := l.constants(c.path, func(k *types.Const) bool { return k.Name() == c.of })
		if err != nil || len(values) != 1 {
			return nil, fmt.Errorf("%s.%s: the constant does not exist (%v)", c.path, c.of, err)
		}
		if k := l.packages[c.path].Scope().Lookup(c.of).(*types.Const); k.Val().Kind() == constant.String && len(constant.StringVal(k.Val())) == 1 { // a one-character string is written as its byte value
			values[0].text = fmt.Sprint(constant.StringVal(k.Val())[0])
		}
		t.comment("", c.comment)
		gap := " "
		if len(values[0].text) > 80 { // as the formatter breaks a long line
			gap = "\n  "
		}
		t.line("export const %s =%s%s;", c.name, gap, values[0].text)
	}
	return t.text, nil
}
