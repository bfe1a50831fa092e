package tools

import (
	"embed"
	"regexp"
	"slices"
	"strings"
	"testing"
)

//go:embed *.go
var sources embed.FS

// readElsewhere lists the options that no tool in this package reads by name. Either package reset reads them, or
// they have no effect in Partita.
const readElsewhere = ` all-topics dry-run to-earliest to-latest to-current to-offset shift-by to-datetime by-duration
	bootstrap-server help skip-message-on-error reject-message-on-error force human-readable preserve-throttles
	allow-principal deny-principal allow-host deny-host `

// TestOptions checks that every option in the catalog has a help text, and code that reads it.
func TestOptions(t *testing.T) {
	code := ""
	files, _ := sources.ReadDir(".")
	for _, f := range files {
		if text, _ := sources.ReadFile(f.Name()); !regexp.MustCompile(`^(catalog|help)\.go$|_test\.go$`).MatchString(f.Name()) {
			code += string(text)
		}
	}
	for _, tool := range All() {
		for _, o := range tool.Options() {
			if Help(o.Name) == "" {
				t.Errorf("%s --%s has no help text. Add one to helps in engine/console/tools/help.go", tool.Name, o.Name)
			}
			if !strings.Contains(code, `"`+o.Name+`"`) && !strings.Contains(producerOptions, o.Name+"=") && !slices.Contains(strings.Fields(readElsewhere), o.Name) {
				t.Errorf("%s --%s is not read by any file in engine/console/tools. Read it with o.has or o.get, or add it to readElsewhere in catalog_test.go", tool.Name, o.Name)
			}
		}
	}
}
