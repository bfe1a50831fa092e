// Package told extracts the user-visible sentences from Go source code. Tests use it to check that each sentence
// is translated and can actually appear.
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

// SourcePackages lists the packages whose Go code contains user-visible sentences.
var SourcePackages = []string{"engine/sim", "engine/trouble", "engine/scene", "engine/room", "engine/script", "engine/tools", "engine/why", "web/class", "web/watch"}

// tables lists the variables whose strings are passed to sim.Say as templates.
var tables = []string{"brokerStates", "stateNames"}

// template matches a sentence template of engine/sim: one character for the tone, followed by the sentence.
var template = regexp.MustCompile(`^[.+~!][A-Z$][^\n]*\.$`)

var (
	argument = regexp.MustCompile(`\{\d+\}`)
	letter   = regexp.MustCompile(`[A-Za-z]`)
)

// Phrases returns the sorted catalogue keys of all sentences in the given packages. root is the root directory of
// the project.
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
					// Skip the body of Count. Its keys are collected where Count is called.
					return false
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
		switch LastName(n.Fun) {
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

// collectSay adds the template of a Say call to found. It returns an error if the placeholders do not match the
// arguments.
func collectSay(call *ast.CallExpr, found map[string]bool) error {
	key, ok := Literal(call.Args[0])
	if !ok {
		if index, ok := call.Args[0].(*ast.IndexExpr); ok && slices.Contains(tables, LastName(index.X)) {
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

// LastName returns the last identifier of an expression, such as "Say" for sim.Say. It returns "" for other kinds
// of expression.
func LastName(e ast.Expr) string {
	switch f := e.(type) {
	case *ast.Ident:
		return f.Name
	case *ast.SelectorExpr:
		return f.Sel.Name
	}
	return ""
}

// Literal returns the value of a string literal. It returns false if n is not a string literal.
func Literal(n ast.Node) (string, bool) {
	lit, ok := n.(*ast.BasicLit)
	if !ok || lit.Kind != token.STRING {
		return "", false
	}
	text, err := strconv.Unquote(lit.Value)
	return text, err == nil
}

// keyOf returns the catalogue key of a template. It replaces placeholders such as $W with {0}, {1} and so on, in
// order.
func keyOf(text string) string {
	n := -1
	return regexp.MustCompile(`\$[A-Z]`).ReplaceAllStringFunc(text, func(string) string {
		n++
		return "{" + strconv.Itoa(n) + "}"
	})
}
