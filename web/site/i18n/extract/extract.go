// Package extract extracts the user-visible sentences from Go source code. Tests use it to check that each sentence
// is translated and can actually appear.
package extract

import (
	"errors"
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
var SourcePackages = []string{"engine/base/texts", "engine/console", "engine/cluster", "engine/sim", "engine/sim/timeline", "engine/sim/goal", "engine/sim/history", "engine/sim/ledger", "engine/sim/rebalance", "engine/explain/stage", "engine/explain/diagnosis", "engine/explain/frame", "engine/course/grader", "engine/course/lint", "engine/room", "engine/room/capture", "engine/room/compare", "engine/room/editor", "engine/script", "engine/console/shell", "engine/console/tools", "engine/explain/remedy", "engine/explain/wait", "engine/explain/why", "web/live/class", "web/live/host", "web/realkafka"}

// tables lists the variables and constants whose strings are passed to texts.Say or texts.Fill as templates.
var tables = []string{"brokerStates", "stateNames", "NoMemory", "violationHeadings"}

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
	case *ast.CompositeLit: // a sentence in a table of engine/sim/history: tone, template and fields
		if len(n.Elts) == 3 {
			if fields, ok := n.Elts[2].(*ast.CompositeLit); ok && LastName(fields.Type) == "fields" {
				return addTemplate(n.Elts[1], len(fields.Elts), found)
			}
		}
	case *ast.CallExpr:
		switch LastName(n.Fun) {
		case "Say":
			return addTemplate(n.Args[0], len(n.Args)-1, found)
		case "titles": // the column titles of a table in engine/script
			for _, title := range n.Args {
				if err := addTemplate(title, 0, found); err != nil {
					return err
				}
			}
		case "Count":
			if len(n.Args) == 3 { // strings.Count and bytes.Count have two arguments
				return errors.Join(addTemplate(n.Args[1], 1, found), addTemplate(n.Args[2], 1, found))
			}
		}
	case *ast.ValueSpec:
		// In the tables of engine/console/tools and engine/explain/why, a name precedes each text.
		if name := n.Names[0].Name; name == "helps" || name == "risks" {
			for _, pair := range n.Values[0].(*ast.CompositeLit).Elts {
				if err := addTemplate(pair.(*ast.CompositeLit).Elts[1], 0, found); err != nil {
					return err
				}
			}
		}
		if name := n.Names[0].Name; name == "commandMeanings" || name == "settingMeanings" {
			return addMeanings(n.Values[0].(*ast.CompositeLit), found)
		}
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

// addMeanings adds the texts of the table of meanings in engine/script. A section begins with its title and ends
// with its rows, and a row ends with its meaning.
func addMeanings(table *ast.CompositeLit, found map[string]bool) (err error) {
	last := func(e ast.Expr) ast.Expr { return e.(*ast.CompositeLit).Elts[len(e.(*ast.CompositeLit).Elts)-1] }
	for _, section := range table.Elts {
		err = errors.Join(err, addTemplate(section.(*ast.CompositeLit).Elts[0], 0, found))
		for _, row := range last(section).(*ast.CompositeLit).Elts {
			text, _ := Literal(last(row))
			err = errors.Join(err, addTemplate(last(row), len(argument.FindAllString(text, -1)), found))
		}
	}
	return err
}

// addTemplate adds a template to found. It returns an error if the template is not a string literal, or if its
// placeholders do not match the number of arguments.
func addTemplate(template ast.Expr, args int, found map[string]bool) error {
	key, ok := Literal(template)
	if !ok {
		if index, ok := template.(*ast.IndexExpr); ok && slices.Contains(tables, LastName(index.X)) {
			return nil
		}
		return fmt.Errorf("the template %s cannot be translated: write it as a string literal", types.ExprString(template))
	}
	var want []string
	for i := range args {
		want = append(want, "{"+strconv.Itoa(i)+"}")
	}
	if !slices.Equal(argument.FindAllString(key, -1), want) {
		return fmt.Errorf("the template %q has %d arguments: write each of %v once, in this order", key, len(want), want)
	}
	if letter.MatchString(argument.ReplaceAllString(key, "")) {
		found[key] = true
	}
	return nil
}

// LastName returns the last identifier of an expression, such as "Say" for texts.Say. It returns "" for other kinds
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
