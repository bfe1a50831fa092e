package main

import (
	"go/ast"
	"go/build"
	"go/importer"
	"go/parser"
	"go/token"
	"os/exec"
	"strings"
	"testing"
)

// TestEngineRules checks that each lint rule for the engine reports bad sample code and accepts good sample code.
func TestEngineRules(t *testing.T) {
	root, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		t.Fatal(err)
	}
	build.Default.GOROOT = strings.TrimSpace(string(root)) // with -trimpath, the test binary has no GOROOT
	const head = "// Package p is a sample.\npackage p\n"
	for _, c := range []struct {
		rule func(*source) []string
		code string
		want string // substring of the expected finding; empty if the code is fine
	}{
		{(*source).mapOrder, `func f(m map[int]int) { for k := range m { println(k) } }`, "a map has no order"},
		{(*source).mapOrder, `type named map[int]int; func f(m named) { for k := range m { println(k) } }`, "a map has no order"},
		{(*source).mapOrder, `func f(m map[int]int) (s []int) { for k := range m { s = append(s, k) }; return s }`, ""},
		{(*source).mapOrder, "func f(m map[int]int) (s [9]int) {\n\tfor k := range m { // sorted below\n\ts[k] = k }; return s }", ""},
		{(*source).mapOrder, `func f(s []int) { for k := range s { println(k) } }`, ""},
		{(*source).mapOrder, `import ("maps"; "slices"); func f(m map[int]int) []int { return slices.Sorted(maps.Keys(m)) }`, ""},
		{(*source).mapOrder, `import "maps"; func f(m map[int]int) { for k := range maps.Keys(m) { println(k) } }`, "maps.Keys"},
		{(*source).goroutines, `func f() { go f() }`, "no goroutine"},
		{(*source).goroutines, `func f() { f() }`, ""},
		{(*source).timeSums, `type Time int64; func f(t Time) Time { return t + 1 }`, "added by Plus"},
		{(*source).timeSums, `type Time int64; func f(t Time) { t += 1; println(t) }`, "added by Plus"},
		{(*source).timeSums, `type Time int64; func f(t Time) Time { const long Time = 5 + 5; return t - long }`, ""},
		{(*source).timeSums, `type Time int64; func (t Time) Plus(ms Time) Time { return t + ms }`, ""},
		{(*source).floats, `var x = 1.5`, "floating-point"},
		{(*source).floats, `func f(a int) int { return int(float64(a) * 2) }`, "floating-point"},
		{(*source).floats, `const second int64 = 1e9; func f(a int64) int64 { return a * second }`, ""},
		{(*source).undocumented, `func F() {}`, "F has no comment"},
		{(*source).undocumented, "type t int\nfunc (t) F() {}", ""},
		{(*source).undocumented, "// T is one.\ntype T int\nfunc (*T) F() {}", "F has no comment"},
		{(*source).undocumented, "// All of them.\nconst (\nA = 1\nB = 2\n)", ""},
		{(*source).undocumented, "const A = 1 // one", ""},
		{(*source).undocumented, "var A, b = 1, 2", "A has no comment"},
		{(*source).undocumented, "// Kinds.\ntype (\nT int\n)", "T has no comment"},
		{(*source).foreignWords, `type MessageSet int`, "another word"},
		{(*source).foreignWords, `type T struct { ByNodeID int }`, "another word"},
		{(*source).foreignWords, `type T struct { Cursors int }`, "another word"},
		{(*source).foreignWords, `type Code int; const MessageTooLarge Code = 10`, "another word"}, // only protocol.Code is exempt
		{(*source).foreignWords, `type Nodular int; type queue int`, ""},
	} {
		s := &source{name: "p", set: token.NewFileSet()}
		file, err := parser.ParseFile(s.set, "p.go", head+c.code, parser.ParseComments)
		if err != nil {
			t.Fatal(err)
		}
		s.files = []*ast.File{file}
		if err := s.check(importer.ForCompiler(s.set, "source", nil)); err != nil {
			t.Fatal(err)
		}
		got := strings.Join(c.rule(s), "\n")
		if (c.want == "") != (got == "") || !strings.Contains(got, c.want) {
			t.Errorf("%s\nfound %q, want %q", c.code, got, c.want)
		}
	}
}
