package main

import (
	"fmt"
	"strings"
)

// source is a buffer for generated code. TypeScript must be written to it in Biome's format.
type source struct{ text []byte }

func (t *source) line(format string, args ...any) {
	t.text = append(fmt.Appendf(t.text, format, args...), '\n')
}

// comment writes a JSDoc comment, unless text is empty.
func (t *source) comment(indent, text string) {
	if text != "" {
		t.line("%s/** %s */", indent, text)
	}
}

func (t *source) object(name, comment string, values []value) {
	t.line("")
	t.comment("", comment)
	t.line("export const %s = {", name)
	for _, v := range values {
		t.comment("  ", v.comment)
		t.line("  %s: %s,", v.name, v.text)
	}
	t.line("} as const;")
}

// types returns the source of frame.ts: an interface for each struct, and an object and a type for each enum.
func (out *layout) types() []byte {
	t := source{}
	t.line("%s", generatedHeader("engine/explain/frame/frame.go"))
	t.line("")
	for _, root := range out.roots {
		t.line("export const %sVersion = %#08x;", strings.ToLower(root), out.version(root))
	}
	for _, e := range out.enums {
		t.object(e.name, e.comment, e.values)
		t.line("export type %s = (typeof %s)[keyof typeof %[1]s];", e.name, e.name)
	}
	for _, s := range out.structs {
		t.line("")
		t.comment("", s.comment)
		t.line("export interface %s {", s.name)
		for _, f := range s.fields {
			t.comment("  ", f.comment)
			t.line("  %s: %s;", camel(f.name), f.typeScript())
		}
		t.line("}")
	}
	return t.text
}

func (f *field) typeScript() string {
	name := "number"
	switch f.kind {
	case "flag":
		name = "boolean"
	case "text":
		name = "string"
	case "countdown":
		name = "Countdown"
	case "struct", "enum":
		name = f.of
	}
	if f.list {
		name += "[]"
	}
	return name
}

// decoder returns the source of fields.ts, with one read function for each struct. It relies on JavaScript
// evaluating the fields of an object literal in order, which is the order of the encoding.
func (out *layout) decoder() []byte {
	t := source{}
	t.line("%s", generatedHeader("engine/explain/frame/frame.go"))
	t.line("")
	t.line("import type { FieldReader } from \"./field-reader.ts\";")
	t.line("import type * as frame from \"./frame.ts\";")
	for _, s := range out.structs {
		if customCodecs[s.name] != "" {
			continue
		}
		t.line("")
		t.line("export const read%s = (r: FieldReader): frame.%[1]s => ({", s.name)
		for _, f := range s.fields {
			t.line("  %s: %s,", camel(f.name), f.read())
		}
		t.line("});")
	}
	return t.text
}

func (f *field) read() string {
	switch {
	case f.kind == "struct" && f.list:
		return fmt.Sprintf("r.list(read%s)", f.of)
	case f.kind == "struct":
		return fmt.Sprintf("read%s(r)", f.of)
	case f.kind == "enum" && f.text:
		return fmt.Sprintf("r.text() as frame.%s", f.of)
	case f.kind == "enum":
		return fmt.Sprintf("r.u8() as frame.%s", f.of)
	case f.list:
		return fmt.Sprintf("r.list(() => r.%s())", f.kind)
	}
	return fmt.Sprintf("r.%s()", f.kind)
}
