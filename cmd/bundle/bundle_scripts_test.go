package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"partita/static/manifest"
)

// sampleUI writes a minimal web/ui folder and returns its path. The map change replaces or adds files; an empty
// text omits the file.
func sampleUI(t *testing.T, change map[string]string) string {
	t.Helper()
	files := map[string]string{
		"playground.ts":           "import { shared } from './shared.ts';\nshared('playground');\n",
		"room.ts":                 "import { shared } from './shared.ts';\nshared('room');\n",
		"seat.ts":                 "console.log('seat');\n",
		"about.ts":                "console.log('about');\n",
		"head.ts":                 "document.title = 'theme';\n",
		"lang/ko.ts":              "globalThis.words = {};\n",
		"style.css":               "body { margin: 0 }\n",
		"lesson.ts":               "console.log('lesson');\n",
		"night.ts":                "console.log('night');\n",
		"lesson.css":              "p { margin: 0 }\n",
		"night.css":               "p { margin: 1px }\n",
		"text.css":                "li { margin: 0 }\n",
		"seat.css":                "p { margin: 0 }\n",
		"shared.ts":               "export const shared = (name: string): void => console.log('shared', name);\n",
		"source/shared-worker.ts": "import 'wasm_exec';\n",
		"source/worker.ts":        "import 'wasm_exec';\nconst go = new Go();\nvoid go;\n",
		"asset/icon.svg":          "<svg xmlns='http://www.w3.org/2000/svg'/>\n",
		"embed.ts":                "console.log('embed');\n",
		"embed/types.d.ts":        "export {};\n",
		"figure.ts":               "console.log('figure');\n",
		"lesson-single.ts":        "console.log('all of a lesson');\n",
		"figure-head.ts":          "console.log('head');\n",
		"scorm.ts":                "console.log('score');\n",
		"editor.ts":               "console.log('editor');\n",
		"editor.css":              "u { margin: 0 }\n",
		"gallery.ts":              "console.log(1);\n",
		"gallery.css":             "s { margin: 0 }\n",
		"picture/office.ts":       "console.log(2);\n",
		"tour.ts":                 "console.log('tour');\n",
		"tour.css":                "i { margin: 0 }\n",
		"source/desk-worker.ts":   "console.log('review');\n",
		"figure.css":              "b { margin: 0 }\n",
	}
	files["node_modules/brotli-dec-wasm/pkg/brotli_dec_wasm_bg.wasm"] = "decoder"
	for name, text := range change {
		files[name] = text
	}
	dir := t.TempDir()
	for name, text := range files {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if text == "" {
			continue
		}
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestScripts(t *testing.T) {
	dist := filepath.Join(t.TempDir(), "dist")
	out, err := newOutput(dist, true)
	if err != nil {
		t.Fatal(err)
	}
	if err := buildScripts(sampleUI(t, nil), out); err != nil {
		t.Fatal(err)
	}
	text := func(name string) string {
		data, err := os.ReadFile(filepath.Join(dist, out.names[name].Name))
		if err != nil {
			t.Fatal(err)
		}
		return string(data)
	}
	for _, name := range []string{"playground.js", "room.js", "lesson.js", "seat.js", "about.js", "head.js", "ko.js", "worker.js", "shared-worker.js", "style.css", "seat.css", "lesson.css", "text.css", "icon.svg"} {
		if file := out.names[name]; file.Raw == 0 || file.Name == name {
			t.Errorf("%s: got %+v, want a non-empty file with a hash in its name", name, file)
		}
	}
	for _, name := range []string{"playground.js", "room.js"} {
		imports := out.names[name].Imports
		if len(imports) != 1 || !strings.HasPrefix(imports[0], "shared.") || !strings.Contains(text(name), imports[0]) {
			t.Errorf("%s imports %v; want the one chunk that both pages share", name, imports)
		}
	}
	// A worker is one plain script with Go's support code inside it.
	worker := text("worker.js")
	if !strings.Contains(worker, "importObject") || strings.Contains(worker, "import ") || len(out.names["worker.js"].Imports) > 0 {
		t.Errorf("worker.js must contain Go's support code and have no imports, got %.200s", worker)
	}
	if strings.Contains(text("head.js"), "export") {
		t.Errorf("head.js is a module: %s", text("head.js"))
	}
}

// TestScriptNamesFollowContent checks that a page's script gets a new name when a module that it imports changes.
// Otherwise a browser would use the cached script, which refers to a chunk that no longer exists.
func TestScriptNamesFollowContent(t *testing.T) {
	names := func(change map[string]string) manifest.Manifest {
		out, err := newOutput(t.TempDir(), true)
		if err != nil {
			t.Fatal(err)
		}
		if err := buildScripts(sampleUI(t, change), out); err != nil {
			t.Fatal(err)
		}
		return out.names
	}
	before := names(nil)
	same := names(nil)
	after := names(map[string]string{"shared.ts": "export const shared = (name: string): void => console.warn('other', name);\n"})
	for name := range before {
		if strings.HasPrefix(name, "shared.") {
			continue
		}
		if before[name].Name != same[name].Name {
			t.Errorf("%s: two builds of one source have two names", name)
		}
		stands := slices.Contains([]string{"playground.js", "room.js"}, name)
		if changed := before[name].Name != after[name].Name; changed != stands {
			t.Errorf("name of %s changed with shared.ts: got %v, want %v", name, changed, stands)
		}
	}
}

func TestScriptMistakes(t *testing.T) {
	for name, c := range map[string]struct{ file, text, want string }{
		"syntax":            {"seat.ts", "const = 1;", "seat.ts"},
		"a missing import":  {"seat.ts", "import './absent.ts';", "absent.ts"},
		"a missing page":    {"about.ts", "", "about.ts"},
		"a missing worker":  {"source/worker.ts", "", "source/worker.ts"},
		"a warning as well": {"seat.ts", "console.log(typeof location === 'nmber');", "nmber"},
		"a style mistake":   {"style.css", "body { margin: 0 ", "style.css"},
	} {
		t.Run(name, func(t *testing.T) {
			out, err := newOutput(t.TempDir(), true)
			if err != nil {
				t.Fatal(err)
			}
			err = buildScripts(sampleUI(t, map[string]string{c.file: c.text}), out)
			if err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("error %v, want one that names %s", err, c.want)
			}
		})
	}
}

// TestAppStaysWhole checks that code shared by the app and its lazy modules stays in the app's file, and that the
// seat page does not load the app.
func TestAppStaysWhole(t *testing.T) {
	lazy := func(name string) string {
		return "import { shared } from '../shared.ts';\nimport { half } from './half.ts';\nexport const " + name + " = (): void => { shared('" + name + "'); half('" + name + "'); };\n"
	}
	out, err := newOutput(t.TempDir(), true)
	if err != nil {
		t.Fatal(err)
	}
	err = buildScripts(sampleUI(t, map[string]string{
		"playground.ts": "void import('./app/app.ts');\n",
		"room.ts":       "void import('./app/app.ts');\n",
		"seat.ts":       "import { shared } from './shared.ts';\nvoid import('./app/help.ts').then((h) => h.help());\nshared('seat');\n",
		"app/app.ts":    "import { shared } from '../shared.ts';\nimport { half } from './half.ts';\nshared('app'); half('app');\nvoid import('./one.ts').then((m) => m.one());\nvoid import('./two.ts').then((m) => m.two());\n",
		"app/half.ts":   "export const half = (name: string): void => console.log('half', name);\n",
		"app/one.ts":    lazy("one"),
		"app/two.ts":    lazy("two"),
		"app/help.ts":   "export const help = (): void => console.log('help');\n",
		topBar:          "export {};\n",
	}), out)
	if err != nil {
		t.Fatal(err)
	}
	closure, err := out.names.Closure("playground.js")
	if err != nil {
		t.Fatal(err)
	}
	if len(closure) > 4 { // the page, the app, the chunk shared with the seat page, and esbuild's helpers
		t.Errorf("the playground loads %v, want at most 4 files", closure)
	}
	seat, err := out.names.Closure("seat.js")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range seat {
		data, err := os.ReadFile(filepath.Join(out.dir, out.names[name].Name))
		if err != nil || strings.Contains(string(data), "half") {
			t.Errorf("the seat loads the app in %s (%v)", name, err)
		}
	}
}
