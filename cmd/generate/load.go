package main

import (
	"fmt"
	"go/ast"
	"go/constant"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"strings"
	"unicode"
)

// loader type-checks the declarations of the project's packages. To be fast, it skips function bodies and treats
// other modules and the standard library as empty. The constants and structs that it needs do not depend on them.
type loader struct {
	root     string
	files    *token.FileSet
	packages map[string]*types.Package
	comments map[token.Pos]string // comments of fields, types and constants, by position of the name
	wires    map[token.Pos]string // the text after "//wire:" in a type's comment, by position of the name
}

func newLoader(root string) *loader {
	return &loader{root: root, files: token.NewFileSet(), packages: map[string]*types.Package{}, comments: map[token.Pos]string{}, wires: map[token.Pos]string{}}
}

// Import implements types.Importer.
func (l *loader) Import(path string) (*types.Package, error) {
	if p := l.packages[path]; p != nil {
		return p, nil
	}
	own, ours := strings.CutPrefix(path, "partita/")
	if !ours {
		p := types.NewPackage(path, path[strings.LastIndexByte(path, '/')+1:])
		p.MarkComplete()
		l.packages[path] = p
		return p, nil
	}
	names, err := filepath.Glob(filepath.Join(l.root, own, "*.go"))
	if err != nil {
		return nil, err
	}
	var parsed []*ast.File
	for _, name := range names {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		text, err := os.ReadFile(name)
		if err != nil {
			return nil, err
		}
		f, err := parser.ParseFile(l.files, name, text, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		l.recordComments(f)
		parsed = append(parsed, f)
	}
	config := types.Config{Importer: l, IgnoreFuncBodies: true, Error: func(error) {}} // ignore errors: external packages are empty
	p, _ := config.Check(path, l.files, parsed, nil)
	l.packages[path] = p
	return p, nil
}

// recordComments stores the comments of a file's declarations.
func (l *loader) recordComments(f *ast.File) {
	keep := func(names []*ast.Ident, groups ...*ast.CommentGroup) {
		for _, g := range groups {
			if text := strings.Join(strings.Fields(g.Text()), " "); text != "" && len(names) > 0 {
				l.comments[names[0].Pos()] = text
				return
			}
		}
	}
	ast.Inspect(f, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			return false
		case *ast.GenDecl:
			if t, ok := n.Specs[0].(*ast.TypeSpec); ok && len(n.Specs) == 1 {
				keep([]*ast.Ident{t.Name}, n.Doc)
				l.recordWireLine(t.Name, n.Doc)
			}
		case *ast.TypeSpec:
			l.recordWireLine(n.Name, n.Doc)
		case *ast.ValueSpec:
			keep(n.Names, n.Comment, n.Doc)
		case *ast.Field:
			keep(n.Names, n.Comment, n.Doc)
		}
		return true
	})
}

// recordWireLine stores the //wire: line of a type's doc comment.
func (l *loader) recordWireLine(name *ast.Ident, doc *ast.CommentGroup) {
	if doc == nil {
		return
	}
	for _, c := range doc.List {
		if line, ok := strings.CutPrefix(c.Text, "//wire:"); ok {
			l.wires[name.Pos()] = line
		}
	}
}

// value is a constant's name, its value as TypeScript source, and its comment.
type value struct{ name, text, comment string }

// constants returns the matching constants of a package, in declaration order.
func (l *loader) constants(path string, match func(c *types.Const) bool) ([]value, error) {
	p, err := l.Import(path)
	if err != nil {
		return nil, err
	}
	var found []*types.Const
	for _, name := range p.Scope().Names() {
		c, ok := p.Scope().Lookup(name).(*types.Const)
		if !ok || !match(c) {
			continue
		}
		i := len(found)
		for i > 0 && found[i-1].Pos() > c.Pos() {
			i--
		}
		found = append(found[:i], append([]*types.Const{c}, found[i:]...)...)
	}
	var values []value
	for _, c := range found {
		text := c.Val().ExactString()
		if c.Val().Kind() == constant.Unknown {
			return nil, fmt.Errorf("%s.%s: its value depends on what is not read here", path, c.Name())
		}
		values = append(values, value{c.Name(), text, l.comments[c.Pos()]})
	}
	return values, nil
}

// withPrefix returns a filter for constants whose name starts with the word prefix. "To" matches ToHello but not
// Topic.
func withPrefix(prefix string) func(c *types.Const) bool {
	return func(c *types.Const) bool {
		rest, ok := strings.CutPrefix(c.Name(), prefix)
		return ok && rest != "" && unicode.IsUpper(rune(rest[0]))
	}
}

// camel converts a Go name to camelCase: LeaderEpoch becomes leaderEpoch, MinISR becomes minIsr, and LEO becomes
// leo.
func camel(name string) string {
	out := []rune(name)
	for i := range out {
		afterUpper := i == 0 || unicode.IsUpper(rune(name[i-1]))
		beforeLower := i > 0 && i+1 < len(name) && unicode.IsLower(rune(name[i+1]))
		if afterUpper && !beforeLower {
			out[i] = unicode.ToLower(out[i])
		}
	}
	return string(out)
}

// trimCommon removes the first word of the names if all names share it, and converts the names to camelCase.
func trimCommon(values []value) {
	prefix := ""
	for i, r := range values[0].name {
		if i > 0 && unicode.IsUpper(r) {
			prefix = values[0].name[:i]
			break
		}
	}
	for _, v := range values {
		if len(v.name) == len(prefix) || !strings.HasPrefix(v.name, prefix) {
			prefix = ""
		}
	}
	for i := range values {
		values[i].name = camel(values[i].name[len(prefix):])
	}
}
