package main

import (
	"fmt"
	"go/format"
	"go/types"
	"slices"
)

// walker generates engine/room/codec/walks.go.
type walker struct {
	source
	structs []*types.TypeName // structs that need a codec function, in order of discovery
}

// walks returns the source of engine/room/codec/walks.go. Each struct gets one function, its "walk", that both encodes
// and decodes its fields. Commands that occur only in saved simulation runs get separate switch functions, to keep
// them out of seat.wasm.
func (all *messages) walks() ([]byte, error) {
	w := &walker{structs: []*types.TypeName{all.reply}}
	w.line("%s\n\npackage codec\n\nimport %q\n", generatedHeader("engine/kafka/protocol"), protocolPath)
	w.line("// The versions follow from the keys of the messages and from the names, types and order of their fields.\nconst (")
	w.line("TabVersion uint32 = %#08x // the commands and replies of tabs", all.tabVersion())
	w.line("RunVersion = \"%08x\" // the commands in saved runs\n)", all.runVersion())
	w.writeSwitches("TabCommand", "Command", filterByWire(all.commands, inTabs))
	w.writeSwitches("RunCommand", "Command", filterByWire(all.commands, inRuns))
	w.writeSwitches("Body", "Body", filterByWire(all.bodies, inTabs))
	for i := 0; i < len(w.structs); i++ { // w.walk appends nested structs during the loop
		s := w.structs[i]
		w.line("\nfunc (w *wire) %s(m *protocol.%s) {", camel(s.Name()), s.Name())
		for _, f := range sentFields(fieldsOf(s.Type())) {
			if err := w.walk("m."+f.Name(), f.Type(), 0); err != nil {
				return nil, fmt.Errorf("protocol.%s.%s: %w", s.Name(), f.Name(), err)
			}
		}
		w.line("}")
	}
	return format.Source(w.text)
}

// writeSwitches generates two functions for a set of messages. The first creates an empty message for a key. The
// second encodes or decodes a message and returns its key.
func (w *walker) writeSwitches(name, kind string, list []message) {
	w.line("\nfunc new%s(key byte) protocol.%s {\nswitch key {", name, kind)
	for _, m := range list {
		w.line("case %d:\nreturn new(protocol.%s)", m.key, m.Name())
	}
	w.line("}\nreturn nil\n}")
	w.line("\nfunc (w *wire) %s(m protocol.%s) (key byte, known bool) {\nswitch m := m.(type) {", camel(name), kind)
	for _, m := range list {
		w.line("case *protocol.%s:\nw.%s(m)\nreturn %d, true", m.Name(), w.requireWalk(m.TypeName), m.key)
	}
	w.line("}\nreturn 0, false\n}")
}

// requireWalk records that a struct needs a codec function, and returns that function's name.
func (w *walker) requireWalk(s *types.TypeName) string {
	if !slices.Contains(w.structs, s) {
		w.structs = append(w.structs, s)
	}
	return camel(s.Name())
}

// walk generates the statement that encodes or decodes one value. depth is the number of enclosing loops.
func (w *walker) walk(value string, t types.Type, depth int) error {
	named, _ := t.(interface{ Obj() *types.TypeName }) // for an alias, Obj is the alias in package protocol
	slice, _ := t.(*types.Slice)
	switch {
	case types.Identical(t, types.Typ[types.String]):
		w.line("w.text(&%s)", value)
	case types.Identical(t, types.Typ[types.Bool]):
		w.line("w.flag(&%s)", value)
	case isNumber(t):
		w.line("num(w, &%s)", value)
	case slice != nil && types.Identical(slice.Elem(), types.Typ[types.Byte]):
		w.line("w.bytes(&%s)", value)
	case slice != nil && types.Identical(slice.Elem(), types.Typ[types.String]):
		w.line("w.texts(&%s)", value)
	case slice != nil && isNumber(slice.Elem()):
		w.line("nums(w, &%s)", value)
	case slice != nil && minBytes(slice.Elem()) > 0:
		i := string(rune('i' + depth))
		w.line("for %s := range list(w, &%s, %d) {", i, value, minBytes(slice.Elem()))
		defer w.line("}")
		return w.walk(value+"["+i+"]", slice.Elem(), depth+1)
	case named != nil && fieldsOf(t) != nil && named.Obj().Pkg().Path() == protocolPath:
		w.line("w.%s(&%s)", w.requireWalk(named.Obj()), value)
	default:
		return fmt.Errorf("the codec cannot write a %s. Use string, bool, []byte, an integer with a size, a struct that package protocol names, "+
			"or a list of these. If the field never leaves the process, give it the tag `wire:\"-\"`", t)
	}
	return nil
}

// isNumber reports whether t is an integer type that the codec's num function supports.
func isNumber(t types.Type) bool {
	b, ok := t.Underlying().(*types.Basic)
	return ok && slices.Contains([]types.BasicKind{types.Int8, types.Int16, types.Int32, types.Int64, types.Uint32, types.Uint64}, b.Kind())
}

// minBytes returns the minimum encoded size of a value: one byte for each field.
func minBytes(t types.Type) (n int) {
	s := fieldsOf(t)
	if s == nil {
		return 1
	}
	for _, f := range sentFields(s) {
		n += minBytes(f.Type())
	}
	return n
}
