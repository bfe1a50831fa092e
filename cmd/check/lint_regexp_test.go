package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"strings"
	"testing"
)

// TestPatternsOfOthers checks that package regexp compiles only string literals. Patterns from users must go
// through engine/base/regex, which has limits: regexp can allocate hundreds of megabytes for a pattern of a few
// kilobytes.
func TestPatternsOfOthers(t *testing.T) {
	inRoot(t)
	for _, name := range files(t, ".go") {
		if strings.HasSuffix(name, "_test.go") || strings.HasPrefix(name, "cmd/") || strings.HasPrefix(name, "engine/base/regex/") {
			continue
		}
		set := token.NewFileSet()
		file, err := parser.ParseFile(set, name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		reportFindings(t, patterns(set, file))
	}
}

// patterns finds uses of package regexp that could compile something other than a string literal.
func patterns(set *token.FileSet, file *ast.File) (wrong []string) {
	ast.Inspect(file, func(n ast.Node) bool {
		selector, ok := n.(*ast.SelectorExpr)
		if !ok {
			return true
		}
		if from, ok := selector.X.(*ast.Ident); ok && from.Name == "regexp" && selector.Sel.Name != "Regexp" && selector.Sel.Name != "MustCompile" {
			wrong = append(wrong, formatFinding(set.Position(n.Pos()), "regexp.%s: compile what others send with engine/base/regex", selector.Sel.Name))
		}
		return true
	})
	ast.Inspect(file, func(n ast.Node) bool {
		if call, ok := n.(*ast.CallExpr); ok && qualified(call) == "regexp.MustCompile" {
			if _, written := call.Args[0].(*ast.BasicLit); !written {
				wrong = append(wrong, formatFinding(set.Position(n.Pos()), "regexp.MustCompile of a text that does not stand there: use engine/base/regex"))
			}
		}
		return true
	})
	return wrong
}

func TestPatternsAreFound(t *testing.T) {
	for code, want := range map[string]bool{
		`var a = regexp.MustCompile("[a-z]+")`:                                 false,
		`func f(r *regexp.Regexp) bool { return r.MatchString("a") }`:          false,
		`func f(s string) { regexp.MustCompile("^" + s) }`:                     true,
		`func f(s string) { regexp.Compile(s) }`:                               true,
		`func f(s string) (bool, error) { return regexp.MatchString(s, "a") }`: true,
		`var compile = regexp.CompilePOSIX`:                                    true,
	} {
		set := token.NewFileSet()
		file, err := parser.ParseFile(set, "p.go", "package p\n"+code, 0)
		if err != nil {
			t.Fatal(err)
		}
		if got := len(patterns(set, file)) > 0; got != want {
			t.Errorf("%s: reported = %v, want %v", code, got, want)
		}
	}
}

// qualified returns the name of the called function as "package.Function", or "" if the call has another form.
func qualified(call *ast.CallExpr) string {
	selector, ok := call.Fun.(*ast.SelectorExpr)
	if !ok {
		return ""
	}
	from, ok := selector.X.(*ast.Ident)
	if !ok {
		return ""
	}
	return from.Name + "." + selector.Sel.Name
}
