package tools

import (
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

// This file has the one JSON parser of all tools (RFC 8259). The engine does not import encoding/json, because that
// package would make the WebAssembly binary much larger.

type jsonKind uint8

const (
	jsonMissing jsonKind = iota // the result of looking up a field that an object lacks
	jsonLiteral                 // true, false or null
	jsonNumber
	jsonString
	jsonArray
	jsonObject
)

type jsonValue struct {
	kind  jsonKind
	name  string      // the field's name, if the value is in an object
	text  string      // a decoded string, or a number or a literal as it is written
	items []jsonValue // the elements of an array, or the fields of an object
}

// field returns a field of an object. If a name is repeated, the last field wins, as in Kafka's parser (Jackson).
func (v jsonValue) field(name string) (found jsonValue) {
	for _, item := range v.items {
		if v.kind == jsonObject && item.name == name {
			found = item
		}
	}
	return found
}

// maxJSONDepth limits the nesting of arrays and objects, because the parser is recursive.
const maxJSONDepth = 32

type jsonParser struct {
	text string
	at   int // the index of the next byte
}

// parseJSON parses a text that consists of exactly one value. If the text is invalid, wrongAt is the index of the byte
// at which the parser has stopped. Otherwise wrongAt is -1.
func parseJSON(text string) (v jsonValue, wrongAt int) {
	p := &jsonParser{text: text}
	v, ok := p.value(0)
	if !ok || p.at < len(text) {
		return jsonValue{}, p.at
	}
	return v, -1
}

// accept consumes the next byte if it is in the set, and reports whether it did.
func (p *jsonParser) accept(set string) bool {
	if p.at == len(p.text) || strings.IndexByte(set, p.text[p.at]) < 0 {
		return false
	}
	p.at++
	return true
}

// acceptRun is like accept, but consumes all consecutive bytes that are in the set.
func (p *jsonParser) acceptRun(set string) bool {
	from := p.at
	for p.accept(set) {
	}
	return p.at > from
}

const jsonSpace, decimalDigits = " \t\r\n", "0123456789"

// value consumes a value and the white space around it.
func (p *jsonParser) value(depth int) (v jsonValue, ok bool) {
	p.acceptRun(jsonSpace)
	from := p.at
	switch {
	case depth < maxJSONDepth && p.accept("{"):
		v, ok = p.items(jsonObject, "}", depth+1)
	case depth < maxJSONDepth && p.accept("["):
		v, ok = p.items(jsonArray, "]", depth+1)
	case p.accept(`"`):
		v.kind = jsonString
		v.text, ok = p.restOfString()
	case p.acceptRun("aeflnrstu"):
		v = jsonValue{kind: jsonLiteral, text: p.text[from:p.at]}
		ok = v.text == "true" || v.text == "false" || v.text == "null"
	default:
		ok = p.number()
		v = jsonValue{kind: jsonNumber, text: p.text[from:p.at]}
	}
	if ok {
		p.acceptRun(jsonSpace)
	}
	return v, ok
}

// items consumes an array or an object after its opening bracket.
func (p *jsonParser) items(kind jsonKind, closer string, depth int) (jsonValue, bool) {
	list := jsonValue{kind: kind}
	p.acceptRun(jsonSpace)
	for !p.accept(closer) {
		if len(list.items) > 0 && !p.accept(",") {
			return list, false
		}
		item, ok := p.value(depth)
		if ok && kind == jsonObject {
			if item.kind != jsonString || !p.accept(":") {
				return list, false
			}
			name := item.text
			item, ok = p.value(depth)
			item.name = name
		}
		if !ok {
			return list, false
		}
		list.items = append(list.items, item)
	}
	return list, true
}

func (p *jsonParser) number() bool {
	p.accept("-")
	if !p.accept("0") && !p.acceptRun(decimalDigits) {
		return false
	}
	if p.accept(".") && !p.acceptRun(decimalDigits) {
		return false
	}
	if !p.accept("eE") {
		return true
	}
	p.accept("+-")
	return p.acceptRun(decimalDigits)
}

// restOfString consumes a string after its opening quote. Invalid UTF-8 and half of a surrogate pair become U+FFFD.
func (p *jsonParser) restOfString() (string, bool) {
	var units []uint16 // UTF-16, because an escape can be half of a character
	for !p.accept(`"`) {
		c, size := utf8.DecodeRuneInString(p.text[p.at:])
		if size == 0 || c < ' ' {
			return "", false
		}
		p.at += size
		if c != '\\' {
			units = utf16.AppendRune(units, c)
			continue
		}
		unit, ok := p.restOfEscape()
		if !ok {
			return "", false
		}
		units = append(units, unit)
	}
	return string(utf16.Decode(units)), true
}

// restOfEscape consumes an escape after its backslash.
func (p *jsonParser) restOfEscape() (unit uint16, ok bool) {
	const letters, meanings = `"\/bfnrt`, "\"\\/\b\f\n\r\t"
	if p.accept(letters) {
		return uint16(meanings[strings.IndexByte(letters, p.text[p.at-1])]), true
	}
	if !p.accept("u") || p.at+4 > len(p.text) {
		return 0, false
	}
	n, err := strconv.ParseUint(p.text[p.at:p.at+4], 16, 16)
	p.at += 4
	return uint16(n), err == nil
}
