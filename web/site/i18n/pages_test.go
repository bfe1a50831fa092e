package i18n

import (
	"bytes"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"partita/web/site/i18n/extract"
)

// TestPages checks that ko/pages.json translates exactly the texts that the templates and handlers pass to Text and Count.
func TestPages(t *testing.T) {
	files, err := filepath.Glob("../page/*.go")
	if err != nil || len(files) == 0 {
		t.Fatal("found no Go files in web/site/page:", err)
	}
	found := map[string]bool{}
	for _, file := range append(files, "../../routes.go", "../../lessons.go") {
		if strings.HasSuffix(file, "_test.go") {
			continue
		}
		tree, err := parser.ParseFile(token.NewFileSet(), file, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(tree, func(n ast.Node) bool {
			var templates []ast.Expr
			switch call, _ := n.(*ast.CallExpr); {
			case call == nil:
			case extract.LastName(call.Fun) == "Text" && len(call.Args) > 0:
				templates = call.Args[:1]
			case extract.LastName(call.Fun) == "Count" && len(call.Args) == 3:
				templates = call.Args[1:]
			}
			for _, template := range templates {
				if text, ok := extract.Literal(template); ok {
					found[text] = true
				}
			}
			return true
		})
	}
	keys := slices.Sorted(maps.Keys(found))
	if path := os.Getenv("PARTITA_PAGES"); path != "" { // export the keys for a translator
		if err := os.WriteFile(path, []byte(strings.Join(keys, "\n")+"\n"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	checkCatalogue(t, "ko/pages.json", keys)
}

// TestTemplatesAsk checks that no template contains hard-coded text. Such text would appear in English in every
// language.
func TestTemplatesAsk(t *testing.T) {
	files, err := filepath.Glob("../page/*.templ")
	if err != nil || len(files) == 0 {
		t.Fatal("found no templates in web/site/page:", err)
	}
	markup := regexp.MustCompile(`<[^>]*>|\{[^}]*\}|//.*|/[a-z/]+`)
	quoted := regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)
	words := regexp.MustCompile(`[A-Za-z]{2,}`)
	said := regexp.MustCompile(`(?:aria-label|title|alt|placeholder)="([^"]*[A-Za-z][^"]*)"`)
	// longTag matches a tag that has each attribute on a line of its own, as templ fmt writes it.
	longTag := regexp.MustCompile(`<\w+\n(?:\t+[\w-]+=.*\n)+\t*/?>`)
	onlyNewlines := func(tag []byte) []byte { return bytes.Repeat([]byte("\n"), bytes.Count(tag, []byte("\n"))) }
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range said.FindAllStringSubmatch(string(text), -1) {
			t.Errorf("%s has the hard-coded attribute text %q: wrap it in Lang.Text and translate it in web/site/i18n/ko/pages.json", file, match[1])
		}
		inside := false // whether the current line is inside a templ block
		for i, line := range strings.Split(string(longTag.ReplaceAllFunc(text, onlyNewlines)), "\n") {
			inside = inside && line != "}" || strings.HasPrefix(line, "templ ")
			line = strings.TrimSpace(line)
			control := regexp.MustCompile(`^(templ |for |if |switch |case |\} else|@)`).MatchString(line)
			if rest := words.FindString(markup.ReplaceAllString(quoted.ReplaceAllString(line, ""), " ")); inside && !control && rest != "" && line != "partita" {
				t.Errorf("%s:%d has the hard-coded text %q: wrap it in Lang.Text and translate it in web/site/i18n/ko/pages.json", file, i+1, line)
			}
		}
	}
}
