package main

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// uiLayers lists the direct dependencies of each folder of web/ui. A folder may import only these and their
// transitive dependencies. The rule also applies to tests and type imports, so that each folder can be read and
// tested without the folders above it. The page scripts directly in web/ui may import any folder, and no folder
// may import them.
var uiLayers = map[string][]string{
	"shared":  {}, // definitions shared with the Go code
	"lang":    {"shared"},
	"source":  {"lang"},
	"common":  {"source"},
	"stage":   {"common"},
	"console": {"common"},
	"page":    {"common"},
	"drawers": {"stage", "console"},
	"picture": {"common"},
	"run":     {"drawers", "page", "picture"},
	"helps":   {"stage", "console"},
	"player":  {"page"},
	"group":   {"run", "player"},
	"app":     {"run", "helps", "group"},
	"seat":    {"stage"},
	"embed":   {"stage"}, // needs the height of a figure from stage
	"figure":  {"app", "embed"},
	"learn":   {"figure"},
	"night":   {"learn"},
	"class":   {"night"},
	"editor":  {"learn"},
	pages:     {"seat", "class", "editor"},

	forTests: {"source"},
}

// forTests is the folder that only tests may import.
const forTests = "testing"

// pages is the key in uiLayers for the files directly in web/ui.
const pages = "the pages"

// importsOf matches relative imports of .ts files: import … from, export … from and import().
var importsOf = regexp.MustCompile(`(?:\bfrom|\bimport)\s*\(?\s*"(\.[^"]+\.ts)"`)

// storageModule is the only script that is allowed to use the browser's storage, because every access can throw.
const storageModule = "source/storage.ts"

// usesStorage matches a line of code, but not a comment, that names the browser's storage.
var usesStorage = regexp.MustCompile(`(?m)^[ \t]*(?:[^/*\s](?:[^/\n]|/[^/\n])*)?\b(?:local|session)Storage\b`)

// checkUILayers returns a message for each forbidden import, each import cycle and each use of storage outside
// storageModule. scripts maps paths in web/ui to source text.
func checkUILayers(scripts map[string]string) (wrong []string) {
	imports := map[string][]string{}
	for _, name := range slices.Sorted(maps.Keys(scripts)) {
		room := layerOf(name)
		if _, known := uiLayers[room]; !known {
			wrong = append(wrong, name+": unknown folder: add it to the list in cmd/check/lint_ui_imports_test.go")
			continue
		}
		if name != storageModule && !strings.HasSuffix(name, ".test.ts") && usesStorage.MatchString(scripts[name]) {
			wrong = append(wrong, name+" must not use the browser's storage directly: import "+storageModule)
		}
		allowed := transitiveDeps(uiLayers, room, map[string]bool{room: true, forTests: strings.HasSuffix(name, ".test.ts") || room == forTests})
		for _, match := range importsOf.FindAllStringSubmatch(scripts[name], -1) {
			target := path.Join(path.Dir(name), match[1])
			imports[name] = append(imports[name], target)
			if !allowed[layerOf(target)] {
				wrong = append(wrong, name+" must not import "+target+": "+room+" stands below "+layerOf(target)+", or beside it")
			}
		}
	}
	return append(wrong, importCycles(imports)...)
}

func layerOf(name string) string {
	if room, _, inside := strings.Cut(name, "/"); inside {
		return room
	}
	return pages
}

// importCycles returns one message for each import cycle.
func importCycles(imports map[string][]string) (found []string) {
	done := map[string]bool{}
	var way []string
	var follow func(name string)
	follow = func(name string) {
		if i := slices.Index(way, name); i >= 0 {
			found = append(found, "a circle of imports: "+strings.Join(append(slices.Clone(way[i:]), name), " → "))
			return
		}
		if done[name] {
			return
		}
		way = append(way, name)
		for _, next := range imports[name] {
			follow(next)
		}
		way = way[:len(way)-1]
		done[name] = true
	}
	for _, name := range slices.Sorted(maps.Keys(imports)) {
		follow(name)
	}
	return found
}

func TestCheckRooms(t *testing.T) {
	for want, scripts := range map[string]map[string]string{
		"": {
			"stage/a.ts": "import {\n  one,\n} from \"../lang/b.ts\";\nimport css from \"./a.lazy.css\";\n", "lang/b.ts": "",
			"room.ts": "import \"./stage/a.ts\";\nvoid import(\"./seat/c.ts\");\n", "seat/c.ts": "",
			storageModule: "localStorage.clear();", "run/d.ts": "// localStorage\n/**\n * sessionStorage\n */\nf(); // localStorage\n",
		},
		"stage/a.ts must not import app/b.ts":            {"stage/a.ts": `import type { B } from "../app/b.ts";`, "app/b.ts": ""},
		"stage/a.ts must not import drawers/b.ts":        {"stage/a.ts": `void import("../drawers/b.ts").then(show);`, "drawers/b.ts": ""},
		"console/a.ts must not import stage/b.ts":        {"console/a.ts": `export { b } from "../stage/b.ts";`, "stage/b.ts": ""},
		"app/a.ts must not import room.ts":               {"app/a.ts": `import "../room.ts";`, "room.ts": ""},
		"stage/a.ts must not import testing/b.ts":        {"stage/a.ts": `import "../testing/b.ts";`, "stage/a.test.ts": `import "../testing/b.ts";`, "testing/b.ts": ""},
		"run/a.ts must not use the browser's storage":    {"run/a.ts": "f();\n  const a = window.sessionStorage;"},
		"run/b.ts must not use the browser's storage":    {"run/b.ts": "localStorage.clear();"},
		"panel/a.ts: unknown folder":                     {"panel/a.ts": ""},
		"circle of imports: lang/a.ts → lang/b.ts → lan": {"lang/a.ts": `import "./b.ts";`, "lang/b.ts": `import type { A } from "./a.ts";`},
	} {
		got := strings.Join(checkUILayers(scripts), "\n")
		if (want == "") != (got == "") || !strings.Contains(got, want) {
			t.Errorf("got the findings %q, want %q", got, want)
		}
	}
}

func TestRooms(t *testing.T) {
	inRoot(t)
	scripts := map[string]string{}
	for _, name := range files(t, ".ts") {
		if inside, ok := strings.CutPrefix(name, "web/ui/"); ok {
			scripts[inside] = string(read(t, name))
		}
	}
	reportFindings(t, checkUILayers(scripts))
}

// transitiveDeps adds all direct and indirect dependencies of a folder to the set seen, and returns that set. The
// parameter order holds the direct dependencies of each folder.
func transitiveDeps(order map[string][]string, name string, seen map[string]bool) map[string]bool {
	for _, b := range order[name] {
		if !seen[b] {
			seen[b] = true
			transitiveDeps(order, b, seen)
		}
	}
	return seen
}
