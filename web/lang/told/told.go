// Package told finds the sentences for people in the Go code that tells them, for tests: of their
// translation, and of whether anybody ever says them.
package told

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Tellers are the packages whose Go makes sentences for people.
var Tellers = []string{"engine/sim", "engine/trouble", "engine/scene", "engine/room", "engine/script", "engine/tools", "engine/why", "web/class", "web/watch"}

// tables are variables whose strings go through sim.Say as they are.
var tables = []string{"brokerStates", "stateNames"}

// template is a sentence with its tone, as engine/sim writes them.
var template = regexp.MustCompile(`^[.+~!][A-Z$][^\n]*\.$`)

var (
	argument = regexp.MustCompile(`\{\d+\}`)
	letter   = regexp.MustCompile(`[A-Za-z]`)
)

// Phrases finds the key of every sentence that packages can tell; root is the project's folder.
func Phrases(root string, packages ...string) ([]string, error) {
	found := map[string]bool{}
	var wrong error
	for _, name := range packages {
		files, err := filepath.Glob(filepath.Join(root, name, "*.go"))
		if err != nil || len(files) == 0 {
			return nil, fmt.Errorf("%s has no Go files (%v)", name, err)
		}
		for _, file := range files {
			if strings.HasSuffix(file, "_test.go") {
				continue
			}
			text, err := os.ReadFile(file)
			if err != nil {
				return nil, err
			}
			tree, err := parser.ParseFile(token.NewFileSet(), file, text, 0)
			if err != nil {
				return nil, err
			}
			ast.Inspect(tree, func(n ast.Node) bool {
				if f, ok := n.(*ast.FuncDecl); ok && f.Name.Name == "Count" {
					return false // it makes phrases for its callers
				}
				if err := collect(n, found); err != nil {
					wrong = err
				}
				return true
			})
		}
	}
	var keys []string
	for key := range found {
		keys = append(keys, key)
	}
	slices.Sort(keys)
	return keys, wrong
}

func collect(n ast.Node, found map[string]bool) error {
	switch n := n.(type) {
	case *ast.BasicLit:
		if text, ok := Literal(n); ok && template.MatchString(text) {
			found[keyOf(text[1:])] = true
		}
	case *ast.CallExpr:
		switch Named(n.Fun) {
		case "Say":
			return collectSay(n, found)
		case "Count":
			if from, ok := n.Fun.(*ast.SelectorExpr); ok && from.X.(*ast.Ident).Name != "sim" {
				return nil
			}
			if text, ok := Literal(n.Args[1]); ok {
				found["{0} "+text], found["{0} "+text+"s"] = true, true
			}
		}
	case *ast.ValueSpec:
		if !slices.Contains(tables, n.Names[0].Name) {
			return nil
		}
		ast.Inspect(n, func(m ast.Node) bool {
			if text, ok := Literal(m); ok {
				found[text] = true
			}
			return true
		})
	}
	return nil
}

// collectSay adds the template of a call of Say, and checks the template against the arguments.
func collectSay(call *ast.CallExpr, found map[string]bool) error {
	key, ok := Literal(call.Args[0])
	if !ok {
		if index, ok := call.Args[0].(*ast.IndexExpr); ok && slices.Contains(tables, Named(index.X)) {
			return nil
		}
		return fmt.Errorf("Say(%s): write the template as a string literal, so that it can be translated", types.ExprString(call.Args[0]))
	}
	var want []string
	for i := range call.Args[1:] {
		want = append(want, "{"+strconv.Itoa(i)+"}")
	}
	if !slices.Equal(argument.FindAllString(key, -1), want) {
		return fmt.Errorf("Say(%q) has %d arguments: write each of %v once, in this order", key, len(want), want)
	}
	if letter.MatchString(argument.ReplaceAllString(key, "")) {
		found[key] = true
	}
	return nil
}

// Named is the name that an expression ends in, such as Say of sim.Say.
func Named(e ast.Expr) string {
	switch f := e.(type) {
	case *ast.Ident:
		return f.Name
	case *ast.SelectorExpr:
		return f.Sel.Name
	}
	return ""
}

// Literal is the text of a string literal; false for anything else.
func Literal(n ast.Node) (string, bool) {
	lit, ok := n.(*ast.BasicLit)
	if !ok || lit.Kind != token.STRING {
		return "", false
	}
	text, err := strconv.Unquote(lit.Value)
	return text, err == nil
}

// keyOf turns the fields of a template, $W and so on, into {0}, {1} in their order.
func keyOf(text string) string {
	n := -1
	return regexp.MustCompile(`\$[A-Z]`).ReplaceAllStringFunc(text, func(string) string {
		n++
		return "{" + strconv.Itoa(n) + "}"
	})
}
