package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// layers lists the folders of the project from the bottom up. A package may import the packages of its own folder
// and of the folders before it.
var layers = []string{
	"engine/base", "engine/kafka", "engine/kernel", "engine/group", "engine/cluster", "engine/client", "engine/sim",
	"engine/explain", "engine/script", "engine/console", "engine/course", "engine/room", "engine/simtest",
	"wasm", "static",
	"web/limit", "web/site", "web/live", "web/broker", "web/realkafka", "web", "web/test",
	"cmd",
}

// forbidden lists what a package must not import although the layers allow it, not even through other packages.
var forbidden = map[string][]string{
	"engine/base/texts": {"engine"},
	"engine/client":     {"engine/cluster", "engine/group"},
	// A program can leave these parts out. See room.Features.
	"engine/script": optionalParts,
	"engine/room":   optionalParts,
	"wasm/seat":     optionalParts,
	"wasm/figure":   optionalParts,
	"web/site/i18n": {"engine"},
}

var optionalParts = []string{"engine/console", "engine/course", "engine/explain/remedy", "engine/explain/why", "engine/room/compare", "engine/base/regex"}

// layerIndex returns the index in layers of the innermost folder that contains a package, or -1. The entry "web"
// stands for that package alone.
func layerIndex(name string) int {
	return slices.IndexFunc(layers, func(folder string) bool { return name == folder || folder != "web" && isInside(name, folder) })
}

func isInside(name, folder string) bool { return name == folder || strings.HasPrefix(name, folder+"/") }

// testSupport lists the packages that only tests may import. They may import any package of the project.
var testSupport = []string{
	"engine/base/statetest", "engine/kafka/vectortest", "engine/explain/diagnosis/troubletest", "engine/explain/stage/stagetest", "static/statictest",
	"web/site/i18n/extract", "web/test/testkit", "web/test/browser", "web/test/conformance", "web/test/abuse",
}

// owners maps each third-party module to the package that may import it. testOwners lists further packages whose
// tests may import the module.
var (
	owners = map[string]string{
		"github.com/prometheus":                  "web/live/metrics",
		"github.com/evanw/esbuild":               "cmd/bundle",
		"github.com/andybalholm/brotli":          "cmd/bundle",
		"github.com/google/go-containerregistry": "cmd/release",
		"github.com/gorilla/websocket":           "web/live/socket",
		"github.com/a-h/templ":                   "web/site/page",
		"github.com/a-h/templ/generator":         "cmd/check",
		"github.com/a-h/templ/parser":            "cmd/check",
		"github.com/yuin/goldmark":               "web/site/markdown",
		"github.com/spf13/cobra":                 "cmd/partita",
		"github.com/spf13/pflag":                 "cmd/partita",
		"github.com/twmb/franz-go/pkg/kmsg":      "web/broker",
		"github.com/twmb/franz-go":               "web/realkafka",
		"github.com/klauspost/compress":          "web/broker",
		"github.com/pierrec/lz4":                 "web/broker",
		"github.com/segmentio/kafka-go":          "web/broker",
		"github.com/IBM/sarama":                  "web/broker",
		"github.com/chromedp":                    "web/test/browser",
	}
	// alsoOwners lists further packages that may import a module. web/realkafka needs kmsg for the requests of tabs.
	// web/limit/lengths validates requests before kmsg decodes them.
	alsoOwners = map[string][]string{"github.com/twmb/franz-go/pkg/kmsg": {"web/realkafka", "web/limit/lengths"}, "github.com/andybalholm/brotli": {"static"}}
	testOwners = map[string][]string{
		"github.com/andybalholm/brotli": {"static/statictest"}, // measures the compressed size of pages
		"github.com/gorilla/websocket":  {"web", "web/test/browser", "web/test/abuse"},
		"github.com/twmb/franz-go":      {"web/test/browser", "web/broker", "web/test/conformance", "web/test/abuse", "cmd/partita"},
		// The referee tests send the same raw requests to Apache Kafka and to Partita. The siege tests send
		// requests that no real client would send.
		"github.com/twmb/franz-go/pkg/kmsg": {"web/test/browser", "web/test/conformance", "web/test/abuse", "cmd/partita"},
		"github.com/chromedp":               {"web/test/browser"},
	}
)

// notInEngine lists the standard packages that the engine must not import. They make the WASM binary large, or
// they access the clock or the outside world. engine/simtest is exempt, because it never runs in a browser.
var notInEngine = []string{
	"fmt", "encoding/json", "encoding/binary", "reflect", "log", "log/slog",
	"time", "os", "net", "net/http", "syscall", "math/rand", "crypto/rand", "context", "text/template",
}

// pkg is a package as printed by go list -json.
type pkg struct {
	ImportPath   string
	Dir          string
	Name         string
	Doc          string
	Export       string
	Standard     bool
	GoFiles      []string
	Imports      []string
	Deps         []string
	TestImports  []string
	XTestImports []string
}

// relativePath returns the package's path inside the project, such as "engine/kafka/batch".
func (p pkg) relativePath() string { return strings.TrimPrefix(p.ImportPath, "partita/") }

// list runs go list -json.
func list(t *testing.T, env []string, args ...string) []pkg {
	t.Helper()
	cmd := exec.Command("go", append([]string{"list", "-json=ImportPath,Dir,Name,Doc,Export,Standard,GoFiles,Imports,Deps,TestImports,XTestImports"}, args...)...)
	cmd.Env = append(os.Environ(), env...)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	text, err := cmd.Output()
	if err != nil {
		t.Fatalf("go list %v: %v\n%s", args, err, stderr.Bytes())
	}
	var all []pkg
	for decoder := json.NewDecoder(bytes.NewReader(text)); ; {
		var p pkg
		if err := decoder.Decode(&p); errors.Is(err, io.EOF) {
			return all
		} else if err != nil {
			t.Fatal(err)
		}
		all = append(all, p)
	}
}

// project returns all packages of the project. The packages under wasm are listed for js/wasm, the others for the
// host.
func project(t *testing.T) []pkg {
	all := slices.DeleteFunc(list(t, nil, "./..."), func(p pkg) bool { return p.relativePath() == "wasm" || strings.HasPrefix(p.relativePath(), "wasm/") })
	return append(all, list(t, []string{"GOOS=js", "GOARCH=wasm"}, "./wasm/...")...)
}

// checkImports returns a message for each import rule that p breaks.
func checkImports(p pkg) []string {
	var wrong []string
	name := p.relativePath()
	support := slices.Contains(testSupport, name)
	if layerIndex(name) < 0 && name != "engine" {
		wrong = append(wrong, name+": unknown folder: add it to layers in cmd/check/lint_imports_test.go")
	}
	if p.Doc == "" {
		wrong = append(wrong, name+" has no package comment. Say in one sentence what it is for")
	}
	for _, path := range p.Deps {
		if slices.ContainsFunc(forbidden[name], func(folder string) bool { return isInside(path, "partita/"+folder) }) {
			wrong = append(wrong, name+" must not depend on "+path)
		}
	}
	for _, path := range p.Imports {
		own, ours := strings.CutPrefix(path, "partita/")
		switch {
		case ours && layerIndex(own) > layerIndex(name) && !support:
			wrong = append(wrong, name+" must not import "+own)
		case ours && slices.Contains(testSupport, own) && !support:
			wrong = append(wrong, name+" must not import "+own+" outside tests")
		case strings.HasPrefix(name, "engine") && name != "engine/simtest" && !support && slices.Contains(notInEngine, path):
			wrong = append(wrong, name+" must not import "+path)
		case path == "regexp" && isInside(name, "engine") && name != "engine/base/regex" && name != "engine/simtest" && !support:
			wrong = append(wrong, name+" must not import regexp. Use engine/base/regex")
		}
		if module := thirdParty(path); module != "" && owners[module] != name && !slices.Contains(alsoOwners[module], name) && !(support && slices.Contains(testOwners[module], name)) {
			wrong = append(wrong, name+" must not import "+path+", which belongs to "+owners[module])
		}
	}
	for _, path := range append(p.TestImports, p.XTestImports...) {
		if module := thirdParty(path); module != "" && owners[module] != name && !slices.Contains(alsoOwners[module], name) && !slices.Contains(testOwners[module], name) {
			wrong = append(wrong, "tests of "+name+" must not import "+path)
		}
	}
	return wrong
}

// thirdParty returns the key in owners that matches an import path, or the path itself if no key matches. It
// returns "" for packages of the project and of the standard library.
func thirdParty(path string) string {
	first, _, _ := strings.Cut(path, "/")
	if !strings.Contains(first, ".") {
		return ""
	}
	found := ""
	for module := range owners {
		if (path == module || strings.HasPrefix(path, module+"/")) && len(module) > len(found) {
			found = module
		}
	}
	if found == "" {
		return path
	}
	return found
}

func TestCheckImports(t *testing.T) {
	for want, p := range map[string]pkg{
		"": {ImportPath: "partita/engine/sim", Imports: []string{"slices", "partita/engine/cluster", "partita/engine/kafka/batch"}, TestImports: []string{"fmt", "time"}},
		"engine/cluster must not import engine/sim":               {ImportPath: "partita/engine/cluster", Imports: []string{"partita/engine/sim"}},
		"engine/cluster must not import fmt":                      {ImportPath: "partita/engine/cluster", Imports: []string{"fmt"}},
		"engine/cluster must not import github.com/x/y, which":    {ImportPath: "partita/engine/cluster", Imports: []string{"github.com/x/y"}},
		"engine/client must not depend on partita/engine/cluster": {ImportPath: "partita/engine/client", Deps: []string{"partita/engine/cluster"}},
		"web/live/socket must not import web/broker":              {ImportPath: "partita/web/live/socket", Imports: []string{"partita/web/broker"}},
		"wasm must not import web/live/host":                      {ImportPath: "partita/wasm", Imports: []string{"partita/web/live/host"}},
		"web must not import github.com/gorilla/websocket":        {ImportPath: "partita/web", Imports: []string{"github.com/gorilla/websocket"}},
		"tests of engine/sim must not import github.com/a-h":      {ImportPath: "partita/engine/sim", TestImports: []string{"github.com/a-h/templ"}},
		"engine/extra: unknown folder":                            {ImportPath: "partita/engine/extra"},
		"cmd/dev must not import web/test/browser outside tests":  {ImportPath: "partita/cmd/dev", Imports: []string{"partita/web/test/browser"}},
	} {
		p.Doc = "A sentence."
		got := strings.Join(checkImports(p), "\n")
		if (want == "") != (got == "") || !strings.Contains(got, want) {
			t.Errorf("checkImports(%v) = %q, want %q", p, got, want)
		}
	}
}

func TestImports(t *testing.T) {
	inRoot(t)
	for _, p := range project(t) {
		reportFindings(t, checkImports(p))
	}
	for _, folder := range layers {
		if files, _ := filepath.Glob(folder + "/*.go"); len(files) == 0 {
			t.Errorf("%s has no doc.go. Say there in one sentence what the folder is for", folder)
		}
	}
}

// TestWASMDependencies checks that the WASM engine uses no third-party module, and not fmt, encoding/json,
// reflect or time. The first three alone would add about 240 kB after brotli, and time about 50 kB.
func TestWASMDependencies(t *testing.T) {
	inRoot(t)
	for _, p := range list(t, []string{"GOOS=js", "GOARCH=wasm"}, "-tags=nofiles", "-deps", "./wasm/...") {
		if slices.Contains([]string{"fmt", "encoding/json", "reflect", "time"}, p.ImportPath) {
			t.Errorf("the WASM engine depends on %s, which is too large. Remove the import. To find it, run: GOOS=js GOARCH=wasm go list -tags=nofiles -deps ./wasm", p.ImportPath)
		}
		if strings.Contains(strings.Split(p.ImportPath, "/")[0], ".") {
			t.Errorf("the WASM engine depends on %s, but may use only the standard library. Remove the import", p.ImportPath)
		}
	}
}
