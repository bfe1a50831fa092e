package main

import (
	"fmt"
	"go/format"
	"go/types"
	"slices"
)

// walker writes engine/codec/walks.go.
type walker struct {
	source
	structs []*types.TypeName // the structs that need a walk, in the order in which they were met
}

// walks returns engine/codec/walks.go. Each struct gets one walk over its fields, which writes or
// reads them. The commands of runs have switches of their own, so that seat.wasm does not contain them.
func (all *messages) walks() ([]byte, error) {
	w := &walker{structs: []*types.TypeName{all.reply}}
	w.line("%s\n\npackage codec\n\nimport %q\n", head("engine/protocol"), protocolPath)
	w.line("// The versions follow from the keys of the messages and from the names, types and order of their fields.\nconst (")
	w.line("TabVersion uint32 = %#08x // the commands and replies of tabs", all.tabVersion())
	w.line("RunVersion = \"%08x\" // the commands in saved runs\n)", all.runVersion())
	w.switches("TabCommand", "Command", only(all.commands, inTabs))
	w.switches("RunCommand", "Command", only(all.commands, inRuns))
	w.switches("Body", "Body", only(all.bodies, inTabs))
	for i := 0; i < len(w.structs); i++ { // the list grows meanwhile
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

// switches writes two functions for a set of messages: one makes the message of a key, and the other
// walks a message and returns its key.
func (w *walker) switches(name, kind string, list []message) {
	w.line("\nfunc new%s(key byte) protocol.%s {\nswitch key {", name, kind)
	for _, m := range list {
		w.line("case %d:\nreturn new(protocol.%s)", m.key, m.Name())
	}
	w.line("}\nreturn nil\n}")
	w.line("\nfunc (w *wire) %s(m protocol.%s) (key byte, known bool) {\nswitch m := m.(type) {", camel(name), kind)
	for _, m := range list {
		w.line("case *protocol.%s:\nw.%s(m)\nreturn %d, true", m.Name(), w.need(m.TypeName), m.key)
	}
	w.line("}\nreturn 0, false\n}")
}

// need notes that a struct needs a walk, and returns the name of the walk.
func (w *walker) need(s *types.TypeName) string {
	if !slices.Contains(w.structs, s) {
		w.structs = append(w.structs, s)
	}
	return camel(s.Name())
}

// walk writes the statement for one value. depth is the number of loops around the value.
func (w *walker) walk(value string, t types.Type, depth int) error {
	named, _ := t.(interface{ Obj() *types.TypeName }) // for an alias, the name is protocol's own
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
	case slice != nil && leastBytes(slice.Elem()) > 0:
		i := string(rune('i' + depth))
		w.line("for %s := range list(w, &%s, %d) {", i, value, leastBytes(slice.Elem()))
		defer w.line("}")
		return w.walk(value+"["+i+"]", slice.Elem(), depth+1)
	case named != nil && fieldsOf(t) != nil && named.Obj().Pkg().Path() == protocolPath:
		w.line("w.%s(&%s)", w.need(named.Obj()), value)
	default:
		return fmt.Errorf("the codec cannot write a %s. Use string, bool, []byte, an integer with a size, a struct that package protocol names, "+
			"or a list of these. If the field never leaves the process, give it the tag `wire:\"-\"`", t)
	}
	return nil
}

// isNumber reports whether codec's num takes the type.
func isNumber(t types.Type) bool {
	b, ok := t.Underlying().(*types.Basic)
	return ok && slices.Contains([]types.BasicKind{types.Int8, types.Int16, types.Int32, types.Int64, types.Uint32, types.Uint64}, b.Kind())
}

// leastBytes returns how many bytes an encoded value has at least: one for each field.
func leastBytes(t types.Type) (n int) {
	s := fieldsOf(t)
	if s == nil {
		return 1
	}
	for _, f := range sentFields(s) {
		n += leastBytes(f.Type())
	}
	return n
}
