package i18n

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"partita/web/site/i18n/extract"
)

// translatedReasons returns the English keys of web/ui/lang/ko/reasons.ts.
func translatedReasons(t *testing.T) (known map[string]bool) {
	t.Helper()
	source, err := os.ReadFile("../../ui/lang/ko/reasons.ts")
	if err != nil {
		t.Fatal(err)
	}
	known = map[string]bool{}
	for _, m := range regexp.MustCompile(`(?m)^ +("(?:[^"\\]|\\.)*"|[A-Za-z]+):\s`).FindAllStringSubmatch(string(source), -1) {
		key, err := strconv.Unquote(m[1])
		if err != nil {
			key = m[1] // the key is an identifier without quotes
		}
		known[key] = true
	}
	return known
}

// TestReasons checks that web/ui/lang/ko/reasons.ts translates every template of package why.
func TestReasons(t *testing.T) {
	known := translatedReasons(t)
	asked := 0
	for _, text := range reasons(t) {
		if !known[text] && regexp.MustCompile(`[A-Za-z]{2,} |[a-z]\?|^[a-z]+$`).MatchString(strings.ReplaceAll(text, "0x7fffffff ", "")) {
			t.Errorf("%q has no translation: add it to web/ui/lang/ko/reasons.ts", text)
		}
		asked++
	}
	if asked < 120 || len(known) < 120 {
		t.Errorf("found only %d templates and %d translations, want at least 120 of each: adapt reasons and translatedReasons to the source format", asked, len(known))
	}
}

// reasons returns the English templates that the "why" command uses in its answers. It finds them as string
// literals in the Go source.
func reasons(t *testing.T) (list []string) {
	files, _ := filepath.Glob("../../../engine/explain/why/*.go")
	files = append(files, "../../monitor/poller/records.go") // this file builds answers in the same way as the package "why"
	for _, file := range files {
		if strings.HasSuffix(file, "_test.go") {
			continue
		}
		parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(parsed, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.CallExpr:
				if extract.LastName(n.Fun) == "Fill" {
					if lit, ok := n.Args[0].(*ast.BasicLit); ok {
						list = append(list, unquoted(lit))
					}
				}
				if s, ok := n.Fun.(*ast.SelectorExpr); ok && s.Sel.Name == "put" && len(n.Args) > 1 {
					kind := n.Args[0].(*ast.BasicLit).Value
					at := map[string]int{"'t'": 1, "'h'": 1, "'n'": 1, "'='": 1, "'f'": 1, "'o'": 2}[kind]
					if lit, ok := n.Args[max(at, 1)].(*ast.BasicLit); ok && at > 0 {
						list = append(list, unquoted(lit))
					}
				}
			case *ast.ValueSpec:
				if n.Names[0].Name == "risks" || n.Names[0].Name == "questions" {
					ast.Inspect(n, func(n ast.Node) bool {
						switch n := n.(type) {
						case *ast.KeyValueExpr:
							if lit, ok := n.Value.(*ast.BasicLit); ok {
								list = append(list, unquoted(lit))
							}
						case *ast.CompositeLit:
							if len(n.Elts) == 2 {
								if lit, ok := n.Elts[1].(*ast.BasicLit); ok {
									list = append(list, unquoted(lit))
								}
							}
						}
						return true
					})
				}
			case *ast.KeyValueExpr:
				if key, ok := n.Key.(*ast.Ident); ok && key.Name == "said" {
					if said, ok := n.Value.(*ast.CompositeLit); ok {
						list = append(list, unquoted(said.Elts[0].(*ast.BasicLit)))
					}
				}
			}
			return true
		})
	}
	return list
}

func unquoted(lit *ast.BasicLit) string {
	text, _ := strconv.Unquote(lit.Value)
	return text
}
