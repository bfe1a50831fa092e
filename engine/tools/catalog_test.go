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

// readElsewhere are the options that no other file of this package names: package reset reads them, or they
// change nothing here.
const readElsewhere = ` all-topics dry-run to-earliest to-latest to-current to-offset shift-by to-datetime by-duration
	bootstrap-server help sync compression-codec skip-message-on-error enable-systest-events reject-message-on-error unsafe human-readable force
	allow-principal deny-principal allow-host deny-host topics-to-move-json-file additional preserve-throttles disable-rack-aware `

// TestOptions names each missing part of an option in the catalog.
func TestOptions(t *testing.T) {
	code := ""
	files, _ := sources.ReadDir(".")
	for _, f := range files {
		if text, _ := sources.ReadFile(f.Name()); !regexp.MustCompile(`^(catalog|help)\.go$|_test\.go$`).MatchString(f.Name()) {
			code += string(text)
		}
	}
	for _, tool := range All() {
		var placed []Option
		for _, a := range tool.actions {
			placed = append(append(placed, Option{a.name, Switch}), tool.OptionsOf(a.name)...)
		}
		for _, o := range placed {
			if o.Kind == Unknown {
				t.Errorf("%s --%s: add it to the tool's flags in engine/tools/catalog.go", tool.Name, o.Name)
			}
		}
		for _, o := range tool.Options() {
			if Help(o.Name) == "" {
				t.Errorf("%s --%s: add a few words to helps in engine/tools/help.go", tool.Name, o.Name)
			}
			if placed != nil && !slices.Contains(placed, o) && o.Name != "bootstrap-server" && o.Name != "help" {
				t.Errorf("%s --%s: add it to one of the tool's actions in engine/tools/catalog.go, or the command line lacks it", tool.Name, o.Name)
			}
			if !strings.Contains(code, `"`+o.Name+`"`) && !slices.Contains(strings.Fields(readElsewhere), o.Name) {
				t.Errorf("%s --%s: no file of engine/tools reads it. Use o.has or o.get, or list it in readElsewhere", tool.Name, o.Name)
			}
		}
	}
}
