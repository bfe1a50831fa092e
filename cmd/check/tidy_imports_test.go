package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
)

// below says which packages each package stands on. A package may import what it stands on
// and whatever that stands on in turn, and nothing else of the project. A new package is
// added here, with a thought about its place.
var below = map[string][]string{
	"engine/batch":     {},
	"engine/size":      {},
	"engine/lists":     {},
	"engine/message":   {"engine/batch"},
	"engine/assign":    {"engine/message", "engine/lists"},
	"engine/ascii":     {},
	"engine/setting":   {"engine/ascii", "engine/lists"},
	"engine/pattern":   {},
	"engine/commitlog": {"engine/batch", "engine/setting", "engine/size"},
	"engine/protocol":  {"engine/commitlog"},
	"engine":           {"engine/protocol", "engine/assign", "engine/pattern"},
	"engine/client":    {"engine/protocol", "engine/assign", "engine/pattern"},
	"engine/sim":       {"engine", "engine/client"},
	"engine/why":       {"engine/sim"},
	"engine/trouble":   {"engine/sim"},
	"engine/codec":     {"engine/protocol"},
	"engine/table":     {"engine/protocol"},
	"engine/reset":     {"engine/table"},
	"engine/tools":     {"engine/sim", "engine/reset"},
	"engine/script":    {"engine/why", "engine/tools"},
	"engine/scene":     {"engine/script", "engine/trouble"},
	"engine/room":      {"engine/codec", "engine/script", "engine/scene", "engine/why"},
	"engine/record":    {"engine/room"},
	"engine/swarm":     {"engine/script"},
	"engine/lesson":    {"engine/scene"},
	"wasm":             {"engine/scene", "engine/room", "engine/lesson", "wasm/port"},
	"wasm/seat":        {"engine/room", "wasm/port"},
	"wasm/port":        {},

	"web/store":    {"engine"},
	"web/class":    {"engine/room", "engine/lesson", "web/lang", "web/markdown"},
	"web/host":     {"engine/record", "engine/lesson", "web/class"},
	"web/live":     {"web/host"},
	"web/shape":    {},
	"web/kafka":    {"web/host", "web/shape"},
	"web/remote":   {"engine/table", "engine/script", "engine/setting", "web/shape"},
	"web/watch":    {"web/host", "web/remote"},
	"web/lang":     {},
	"web/markdown": {"engine/script"},
	"web/page":     {"web/host", "web/lang", "web/markdown", "static"},
	"web/api":      {"web/host"},
	"web/metric":   {"web/host"},
	"web":          {"web/host", "web/live", "web/page", "web/api", "web/lang", "web/metric", "web/watch", "static"},

	"static":          {"static/manifest"},
	"static/manifest": {},
	"cmd/bundle":      {"static/manifest"},
	"cmd/check":       {},
	"cmd/dev":         {"static"},
	"cmd/generate":    {},
	"cmd/partita":     {"engine/swarm", "wasm", "web", "web/host", "web/store", "web/kafka", "web/remote", "web/watch"},
}

// testSupport are packages that only tests may import; they may import anything.
var testSupport = []string{"engine/vectortest", "engine/statetest", "engine/trouble/troubletest", "static/statictest", "web/lang/told", "web/e2e", "web/kafka/referee", "web/siege", "web/watch/watchtest"}

// owners says which package may import a third-party module. Tests of the packages in
// testOwners may too.
var (
	owners = map[string]string{
		"github.com/prometheus":             "web/metric",
		"github.com/evanw/esbuild":          "cmd/bundle",
		"github.com/andybalholm/brotli":     "cmd/bundle",
		"github.com/gorilla/websocket":      "web/live",
		"github.com/a-h/templ":              "web/page",
		"github.com/a-h/templ/generator":    "cmd/check",
		"github.com/a-h/templ/parser":       "cmd/check",
		"github.com/yuin/goldmark":          "web/markdown",
		"github.com/spf13/cobra":            "cmd/partita",
		"github.com/spf13/pflag":            "cmd/partita",
		"github.com/twmb/franz-go/pkg/kmsg": "web/kafka",
		"github.com/twmb/franz-go":          "web/remote",
		"github.com/klauspost/compress":     "web/kafka",
		"github.com/pierrec/lz4":            "web/kafka",
		"github.com/segmentio/kafka-go":     "web/kafka",
		"github.com/IBM/sarama":             "web/kafka",
		"github.com/chromedp":               "web/e2e",
	}
	// alsoOwners may import a module beside its owner: the server reads requests, and who asks real
	// clusters writes some that no client of franz-go's makes. Both use package shape.
	alsoOwners = map[string][]string{"github.com/twmb/franz-go/pkg/kmsg": {"web/remote", "web/shape"}}
	testOwners = map[string][]string{
		"github.com/andybalholm/brotli": {"static/statictest"}, // what pages weigh
		"github.com/gorilla/websocket":  {"web", "web/e2e", "web/siege"},
		"github.com/twmb/franz-go":      {"web/e2e", "web/kafka", "web/kafka/referee", "web/siege", "web/watch", "cmd/partita"},
		// The referee asks Apache Kafka and Partita the same, request by request;
		// attackers send what no client would.
		"github.com/twmb/franz-go/pkg/kmsg": {"web/kafka/referee", "web/siege", "web/watch", "web/watch/watchtest", "cmd/partita"},
		"github.com/chromedp":               {"web/e2e"},
	}
)

// notInEngine are packages of the standard library that the engine does without: they are
// large in a WASM binary, or they know a clock or the outside. The swarm is in no page.
var notInEngine = []string{
	"fmt", "encoding/json", "encoding/binary", "reflect", "regexp", "log", "log/slog",
	"time", "os", "net", "net/http", "syscall", "math/rand", "crypto/rand", "context", "text/template",
}

// pkg is what go list tells of a package.
type pkg struct {
	ImportPath   string
	Dir          string
	Name         string
	Export       string
	Standard     bool
	GoFiles      []string
	Imports      []string
	TestImports  []string
	XTestImports []string
}

// own is the path inside the project: "engine/batch".
func (p pkg) own() string { return strings.TrimPrefix(p.ImportPath, "partita/") }

// list runs go list -json.
func list(t *testing.T, env []string, args ...string) []pkg {
	t.Helper()
	cmd := exec.Command("go", append([]string{"list", "-json=ImportPath,Dir,Name,Export,Standard,GoFiles,Imports,TestImports,XTestImports"}, args...)...)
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

// project lists the project's packages: as they are here, and wasm as it is there.
func project(t *testing.T) []pkg {
	all := slices.DeleteFunc(list(t, nil, "./..."), func(p pkg) bool { return p.own() == "wasm" || strings.HasPrefix(p.own(), "wasm/") })
	return append(all, list(t, []string{"GOOS=js", "GOARCH=wasm"}, "./wasm/...")...)
}

// reach returns everything that a package or folder stands on, by an order like below.
func reach(order map[string][]string, name string, seen map[string]bool) map[string]bool {
	for _, b := range order[name] {
		if !seen[b] {
			seen[b] = true
			reach(order, b, seen)
		}
	}
	return seen
}

// checkImports returns what is wrong with a package's imports.
func checkImports(p pkg) []string {
	var wrong []string
	name := p.own()
	support := slices.Contains(testSupport, name)
	if _, known := below[name]; !known && !support {
		wrong = append(wrong, name+": a package without a place; cmd/check/tidy_imports_test.go says which there are")
	}
	allowed := reach(below, name, map[string]bool{})
	for _, path := range p.Imports {
		own, ours := strings.CutPrefix(path, "partita/")
		switch {
		case ours && !allowed[own] && !support:
			wrong = append(wrong, name+" must not import "+own)
		case ours && slices.Contains(testSupport, own) && !support:
			wrong = append(wrong, name+" must not import "+own+" outside tests")
		case strings.HasPrefix(name, "engine") && name != "engine/swarm" && !support && slices.Contains(notInEngine, path):
			wrong = append(wrong, name+" must not import "+path)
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

// thirdParty returns the module, as owners calls it, of a path that is neither ours nor of
// the standard library; a module without an owner is returned by its path.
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
		"":                                  {ImportPath: "partita/engine/sim", Imports: []string{"slices", "partita/engine", "partita/engine/batch"}, TestImports: []string{"fmt", "time"}},
		"engine must not import engine/sim": {ImportPath: "partita/engine", Imports: []string{"partita/engine/sim"}},
		"engine must not import fmt":        {ImportPath: "partita/engine", Imports: []string{"fmt"}},
		"engine must not import github.com/x/y, which":     {ImportPath: "partita/engine", Imports: []string{"github.com/x/y"}},
		"web/live must not import web/kafka":               {ImportPath: "partita/web/live", Imports: []string{"partita/web/kafka"}},
		"wasm must not import web/host":                    {ImportPath: "partita/wasm", Imports: []string{"partita/web/host"}},
		"web must not import github.com/gorilla/websocket": {ImportPath: "partita/web", Imports: []string{"github.com/gorilla/websocket"}},
		"tests of engine must not import github.com/a-h":   {ImportPath: "partita/engine", TestImports: []string{"github.com/a-h/templ"}},
		"engine/extra: a package without a place":          {ImportPath: "partita/engine/extra"},
		"web/host must not import web/e2e":                 {ImportPath: "partita/web/host", Imports: []string{"partita/web/e2e"}},
	} {
		got := strings.Join(checkImports(p), "\n")
		if (want == "") != (got == "") || !strings.Contains(got, want) {
			t.Errorf("%v: %q, want %q", p, got, want)
		}
	}
}

func TestImports(t *testing.T) {
	inRoot(t)
	for _, p := range project(t) {
		complain(t, checkImports(p))
	}
}

// TestWASMDependencies: fmt, encoding/json and reflect alone are about 240 kB of brotli.
func TestWASMDependencies(t *testing.T) {
	inRoot(t)
	for _, p := range list(t, []string{"GOOS=js", "GOARCH=wasm"}, "-deps", "./wasm/...") {
		if slices.Contains([]string{"fmt", "encoding/json", "reflect"}, p.ImportPath) {
			t.Errorf("the WASM engine depends on %s (go mod why, or: GOOS=js GOARCH=wasm go list -deps ./wasm)", p.ImportPath)
		}
		if strings.Contains(strings.Split(p.ImportPath, "/")[0], ".") {
			t.Errorf("the WASM engine depends on %s; it uses only the standard library", p.ImportPath)
		}
	}
}
