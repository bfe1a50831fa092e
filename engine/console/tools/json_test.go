package tools

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"
)

// standardValue converts v to the types that encoding/json decodes into.
func standardValue(v jsonValue) any {
	switch v.kind {
	case jsonLiteral:
		return map[string]any{"true": true, "false": false, "null": nil}[v.text]
	case jsonNumber:
		return json.Number(v.text)
	case jsonArray:
		list := []any{}
		for _, item := range v.items {
			list = append(list, standardValue(item))
		}
		return list
	case jsonObject:
		fields := map[string]any{}
		for _, item := range v.items {
			fields[item.name] = standardValue(v.field(item.name))
		}
		return fields
	}
	return v.text
}

// nesting returns the depth of the arrays and objects in valid JSON.
func nesting(text string) (deepest int) {
	d := json.NewDecoder(strings.NewReader(text))
	d.UseNumber()
	for depth := 0; ; deepest = max(deepest, depth) {
		switch token, err := d.Token(); {
		case err != nil:
			return deepest
		case token == json.Delim('['), token == json.Delim('{'):
			depth++
		case token == json.Delim(']'), token == json.Delim('}'):
			depth--
		}
	}
}

// FuzzJSON checks that parseJSON accepts the same texts as encoding/json, and reads the same values.
func FuzzJSON(f *testing.F) {
	for _, seed := range []string{
		`{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[101,102]}]}`, " [ true , false,null ]\r\n", `{"a":1,"a":{}}`,
		`[-0,1.5e+3,2E-1]`, `"\"\\\/\b\f\n\r\t\u00e9\ud83d\ude00\ud83d😀"`, "\"\xff\"", "\"\n\"", `"\u12"`, `"\u+123"`, `"\x"`, `"a`,
		``, `[1,]`, `[,1]`, `[1 2]`, `[1}`, `{"a":1,}`, `{"a"}`, `{1:2}`, `{} {}`, `01`, `1.`, `1e`, `-`, `+1`, `nul`, `truefalse`, "\u00a01",
		strings.Repeat("[", maxJSONDepth) + strings.Repeat("]", maxJSONDepth), strings.Repeat("[", maxJSONDepth+1) + strings.Repeat("]", maxJSONDepth+1),
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		got, wrongAt := parseJSON(text)
		isValid := json.Valid([]byte(text)) && nesting(text) <= maxJSONDepth
		if isValid != (wrongAt < 0) || wrongAt > len(text) {
			t.Fatalf("%q: got an error at %d, want valid=%v", text, wrongAt, isValid)
		}
		var want any
		d := json.NewDecoder(strings.NewReader(text))
		d.UseNumber()
		if isValid && (d.Decode(&want) != nil || !reflect.DeepEqual(standardValue(got), want)) {
			t.Fatalf("%q: got %#v, want %#v", text, standardValue(got), want)
		}
	})
}
