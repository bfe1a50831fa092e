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

// allowedImports lists the direct dependencies of each package. A package may import these and their transitive
// dependencies, but no other package of the project. Every new package must be added here.
var allowedImports = map[string][]string{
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
	"engine/streams":   {"engine/protocol"},
	"engine":           {"engine/streams", "engine/assign", "engine/pattern"},
	"engine/client":    {"engine/protocol", "engine/assign", "engine/pattern"},
	"engine/sim":       {"engine", "engine/client"},
	"engine/why":       {"engine/diagnosis"},
	"engine/diagnosis": {"engine/shell"},
	"engine/trial":     {"engine/diagnosis"},
	"engine/codec":     {"engine/protocol"},
	"engine/table":     {"engine/protocol"},
	"engine/reset":     {"engine/table"},
	"engine/shell":     {"engine/sim"},
	"engine/tools":     {"engine/shell", "engine/reset"},
	"engine/script":    {"engine/why", "engine/tools", "engine/trial"},
	"engine/scene":     {"engine/script", "engine/diagnosis"},
	"engine/room":      {"engine/codec", "engine/judge", "engine/scene", "engine/why"},
	"engine/record":    {"engine/room"},
	"engine/swarm":     {"engine/script"},
	"engine/playtest":  {"engine/script"},
	"engine/judge":     {"engine/script"},
	"engine/lesson":    {"engine/scene", "engine/playtest", "engine/judge"},
	"engine/draft":     {"engine/lesson"},
	"wasm":             {"engine/scene", "engine/room", "engine/draft", "wasm/port"},
	"wasm/seat":        {"engine/room", "wasm/port"},
	"wasm/port":        {},

	"web/store":    {"engine"},
	"web/door":     {"engine/room"},
	"web/apps":     {"engine/scene"},
	"web/class":    {"engine/room", "engine/lesson", "web/lang", "web/markdown"},
	"web/host":     {"engine/record", "engine/lesson", "web/apps", "web/class", "web/door"},
	"web/live":     {"web/host"},
	"web/shape":    {},
	"web/kafka":    {"web/host", "web/shape"},
	"web/remote":   {"engine/table", "engine/script", "engine/setting", "web/door", "web/shape"},
	"web/twin":     {"web/remote"},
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
	"cmd/partita":     {"engine/swarm", "wasm", "web", "web/host", "web/store", "web/kafka", "web/remote", "web/twin", "web/watch"},
}

// testSupport lists the packages that only tests may import. They may import any package of the project.
var testSupport = []string{"engine/vectortest", "engine/statetest", "engine/diagnosis/troubletest", "static/statictest", "web/lang/told", "web/e2e", "web/kafka/referee", "web/siege", "web/watch/watchtest"}

// owners maps each third-party module to the package that may import it. testOwners lists further packages whose
// tests may import the module.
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
	// alsoOwners lists further packages that may import a module. web/remote needs kmsg for requests that franz-go's
	// client does not build. web/shape validates messages before kmsg decodes them; it is a separate package because
	// web/remote and web/kafka both use it.
	alsoOwners = map[string][]string{"github.com/twmb/franz-go/pkg/kmsg": {"web/remote", "web/shape"}}
	testOwners = map[string][]string{
		"github.com/andybalholm/brotli": {"static/statictest"}, // measures the compressed size of pages
		"github.com/gorilla/websocket":  {"web", "web/e2e", "web/siege"},
		"github.com/twmb/franz-go":      {"web/e2e", "web/kafka", "web/kafka/referee", "web/siege", "web/watch", "web/watch/watchtest", "cmd/partita"},
		// The referee tests send the same raw requests to Apache Kafka and to Partita. The siege tests send
		// requests that no real client would send.
		"github.com/twmb/franz-go/pkg/kmsg": {"web/e2e", "web/kafka/referee", "web/siege", "web/watch", "web/watch/watchtest", "cmd/partita"},
		"github.com/chromedp":               {"web/e2e"},
	}
)

// notInEngine lists the standard packages that the engine must not import. They make the WASM binary large, or
// they access the clock or the outside world. engine/swarm is exempt, because it never runs in a browser.
var notInEngine = []string{
	"fmt", "encoding/json", "encoding/binary", "reflect", "regexp", "log", "log/slog",
	"time", "os", "net", "net/http", "syscall", "math/rand", "crypto/rand", "context", "text/template",
}

// pkg is a package as printed by go list -json.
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

// relativePath returns the package's path inside the project, such as "engine/batch".
func (p pkg) relativePath() string { return strings.TrimPrefix(p.ImportPath, "partita/") }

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

// project returns all packages of the project. The packages under wasm are listed for js/wasm, the others for the
// host.
func project(t *testing.T) []pkg {
	all := slices.DeleteFunc(list(t, nil, "./..."), func(p pkg) bool { return p.relativePath() == "wasm" || strings.HasPrefix(p.relativePath(), "wasm/") })
	return append(all, list(t, []string{"GOOS=js", "GOARCH=wasm"}, "./wasm/...")...)
}

// transitiveDeps adds all direct and indirect dependencies of a package to the set seen, and returns that set. The
// parameter order holds the direct dependencies of each package.
func transitiveDeps(order map[string][]string, name string, seen map[string]bool) map[string]bool {
	for _, b := range order[name] {
		if !seen[b] {
			seen[b] = true
			transitiveDeps(order, b, seen)
		}
	}
	return seen
}

// checkImports returns a message for each import rule that p breaks.
func checkImports(p pkg) []string {
	var wrong []string
	name := p.relativePath()
	support := slices.Contains(testSupport, name)
	if _, known := allowedImports[name]; !known && !support {
		wrong = append(wrong, name+": unknown package: add it to the list in cmd/check/tidy_imports_test.go")
	}
	allowed := transitiveDeps(allowedImports, name, map[string]bool{})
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
		"":                                  {ImportPath: "partita/engine/sim", Imports: []string{"slices", "partita/engine", "partita/engine/batch"}, TestImports: []string{"fmt", "time"}},
		"engine must not import engine/sim": {ImportPath: "partita/engine", Imports: []string{"partita/engine/sim"}},
		"engine must not import fmt":        {ImportPath: "partita/engine", Imports: []string{"fmt"}},
		"engine must not import github.com/x/y, which":     {ImportPath: "partita/engine", Imports: []string{"github.com/x/y"}},
		"web/live must not import web/kafka":               {ImportPath: "partita/web/live", Imports: []string{"partita/web/kafka"}},
		"wasm must not import web/host":                    {ImportPath: "partita/wasm", Imports: []string{"partita/web/host"}},
		"web must not import github.com/gorilla/websocket": {ImportPath: "partita/web", Imports: []string{"github.com/gorilla/websocket"}},
		"tests of engine must not import github.com/a-h":   {ImportPath: "partita/engine", TestImports: []string{"github.com/a-h/templ"}},
		"engine/extra: unknown package":                    {ImportPath: "partita/engine/extra"},
		"web/host must not import web/e2e":                 {ImportPath: "partita/web/host", Imports: []string{"partita/web/e2e"}},
	} {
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
