package cluster

import (
	"go/ast"
	"go/parser"
	"go/token"
	"strconv"
	"strings"
	"testing"
)

// TestInvariantsAreListed checks that each constant of type Invariant appears exactly once in Invariants, with an
// explanation.
func TestInvariantsAreListed(t *testing.T) {
	files, err := parser.ParseDir(token.NewFileSet(), ".", nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	log, err := parser.ParseFile(token.NewFileSet(), "commitlog/invariants.go", nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	declared := map[string]bool{}
	ast.Inspect(files["cluster"], func(n ast.Node) bool {
		if v, ok := n.(*ast.ValueSpec); ok && len(v.Values) == 1 {
			if id, ok := v.Type.(*ast.Ident); ok && id.Name == "Invariant" {
				value := v.Values[0]
				if of, ok := value.(*ast.SelectorExpr); ok { // the value is a constant of package commitlog
					value = log.Scope.Lookup(of.Sel.Name).Decl.(*ast.ValueSpec).Values[0]
				}
				name, _ := strconv.Unquote(value.(*ast.BasicLit).Value)
				declared[name] = true
			}
		}
		return true
	})
	for _, rule := range Invariants {
		if !declared[string(rule.Name)] {
			t.Errorf("%s is listed twice, or is not a constant of type Invariant. Fix the list Invariants in engine/cluster/invariant.go", rule.Name)
		}
		delete(declared, string(rule.Name))
		if !strings.HasSuffix(rule.Says, ".") {
			t.Errorf("%s: the explanation %q does not end with a period. Fix it in engine/cluster/invariant.go", rule.Name, rule.Says)
		}
	}
	for name := range declared {
		t.Errorf("%s is not listed in Invariants. Add it with a one-sentence explanation in engine/cluster/invariant.go", name)
	}
}
