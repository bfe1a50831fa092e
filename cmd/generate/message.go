package main

import (
	"errors"
	"fmt"
	"go/types"
	"hash/fnv"
	"io"
	"reflect"
	"slices"
	"strconv"
	"strings"
)

const protocolPath = "partita/engine/kafka/protocol"

// The words that can follow the key in a line "//wire:KEY WORD". engine/kafka/protocol/doc.go explains them.
const (
	inTabs = "tabs"
	inRuns = "runs"
)

// message is a command or the body of a reply: a struct of package protocol.
type message struct {
	*types.TypeName
	key   int    // the first byte of the encoded message
	where string // inTabs (a browser tab sends or receives it), inRuns (in saved runs), or "" (internal)
}

// messages holds all commands and reply bodies of package protocol, sorted by name.
type messages struct {
	commands, bodies []message
	reply            *types.TypeName // the fields that all replies have
}

// readMessages finds the commands and the reply bodies. A command is a struct with a method
// "about". A body is a struct whose name ends in "Reply".
func readMessages(l *loader) (*messages, error) {
	p, err := l.Import(protocolPath)
	if err != nil {
		return nil, err
	}
	all := &messages{}
	for _, name := range p.Scope().Names() {
		object, ok := p.Scope().Lookup(name).(*types.TypeName)
		if !ok || fieldsOf(object.Type()) == nil {
			continue
		}
		m, line := message{TypeName: object}, l.wires[object.Pos()]
		about, _, _ := types.LookupFieldOrMethod(object.Type(), true, p, "about")
		switch {
		case name == "Reply":
			all.reply = object
		case about != nil:
			err = m.addTo(&all.commands, line)
		case strings.HasSuffix(name, "Reply"):
			if err = m.addTo(&all.bodies, line); err == nil && line != "" && (m.key == 0 || m.where != inTabs) {
				err = fmt.Errorf("only tabs get replies, and key 0 means no body. Write //wire:KEY %s", inTabs)
			}
		case line != "":
			err = errors.New("only commands and replies have a //wire: line. If this is a command, give it a method about in engine/kafka/protocol/command_properties.go")
		}
		if err != nil {
			return nil, fmt.Errorf("protocol.%s: %w", name, err)
		}
	}
	if all.reply == nil {
		return nil, fmt.Errorf("%s has no struct Reply", protocolPath)
	}
	return all, nil
}

// addTo parses the text after "//wire:" into m, and appends m to a list.
func (m *message) addTo(list *[]message, line string) error {
	if line != "" {
		number, where, _ := strings.Cut(line, " ")
		key, err := strconv.ParseUint(number, 10, 8)
		if err != nil || where != inTabs && where != inRuns {
			return fmt.Errorf("//wire:%s is wrong. Write Kafka's protocol key (0 to 255), then %q or %q", line, inTabs, inRuns)
		}
		m.key, m.where = int(key), where
		for _, other := range *list {
			if other.where != "" && other.key == m.key {
				return fmt.Errorf("%s has key %d too. Choose another key; keys that Kafka does not have count down from 255", other.Name(), m.key)
			}
		}
	}
	*list = append(*list, *m)
	return nil
}

// filterByWire returns the messages whose //wire: line has one of the given words.
func filterByWire(list []message, where ...string) []message {
	return slices.DeleteFunc(slices.Clone(list), func(m message) bool { return !slices.Contains(where, m.where) })
}

// fieldsOf returns the fields of a struct, and nil for any other type.
func fieldsOf(t types.Type) *types.Struct {
	s, _ := t.Underlying().(*types.Struct)
	return s
}

// sentFields returns the fields of a struct that the codec writes: the exported fields without the
// tag `wire:"-"`.
func sentFields(s *types.Struct) (sent []*types.Var) {
	for i := range s.NumFields() {
		if f := s.Field(i); f.Exported() && reflect.StructTag(s.Tag(i)).Get("wire") != "-" {
			sent = append(sent, f)
		}
	}
	return sent
}

// tabVersion returns a hash of the layout of all messages between a browser tab and a room.
func (all *messages) tabVersion() uint32 {
	return versionOf(slices.Concat(filterByWire(all.commands, inTabs), filterByWire(all.bodies, inTabs), []message{{TypeName: all.reply}}))
}

// runVersion returns a hash of the layout of the commands that a saved simulation run can contain. Replies are not
// saved.
func (all *messages) runVersion() uint32 {
	return versionOf(filterByWire(all.commands, inTabs, inRuns))
}

// versionOf hashes the keys of messages, and the names, types and order of their encoded fields. Names are
// included so that swapping two fields of the same type changes the hash.
func versionOf(list []message) uint32 {
	h := fnv.New32a()
	for _, m := range list {
		fmt.Fprintln(h, m.key, m.Name())
		describe(h, m.Type())
	}
	return h.Sum32()
}

func describe(w io.Writer, t types.Type) {
	switch t := t.Underlying().(type) {
	case *types.Struct:
		fmt.Fprint(w, "{")
		for _, f := range sentFields(t) {
			fmt.Fprint(w, f.Name(), " ")
			describe(w, f.Type())
		}
		fmt.Fprint(w, "}")
	case *types.Slice:
		fmt.Fprint(w, "[]")
		describe(w, t.Elem())
	default:
		fmt.Fprintln(w, t)
	}
}

// files returns the generated Go files of packages protocol and codec.
func (all *messages) files() ([]file, error) {
	dispatch, err1 := all.dispatch()
	sizes, err2 := all.sizes()
	walks, err3 := all.walks()
	return []file{{"engine/kafka/protocol/dispatch.go", dispatch}, {"engine/kafka/protocol/sizes.go", sizes}, {"engine/room/codec/walks.go", walks}}, errors.Join(err1, err2, err3)
}
