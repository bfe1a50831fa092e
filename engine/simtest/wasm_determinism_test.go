//go:build swarm && !js

package simtest

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// TestSameInWebAssembly checks that the same seeds give the same traces natively and as a js/wasm program.
func TestSameInWebAssembly(t *testing.T) {
	root, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		t.Fatal(err)
	}
	runner := filepath.Join(strings.TrimSpace(string(root)), "lib", "wasm", "go_js_wasm_exec")
	cmd := exec.Command("go", "test", "-count=1", "-run=^TestTraces$", "-v", "-exec="+runner, ".")
	// In js/wasm, the arguments and the environment share 12 kB, so pass only the necessary variables.
	for _, name := range []string{"PATH", "HOME", "GOCACHE", "GOFLAGS", "GOMODCACHE", "GOPROXY", "TMPDIR"} {
		if value, ok := os.LookupEnv(name); ok {
			cmd.Env = append(cmd.Env, name+"="+value)
		}
	}
	cmd.Env = append(cmd.Env, "GOOS=js", "GOARCH=wasm")
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("the command failed: %v\n%s", err, out)
	}
	var got []string
	for line := range strings.Lines(string(out)) {
		if strings.HasPrefix(line, "trace ") {
			got = append(got, line)
		}
	}
	n := 0
	for want := range strings.Lines(traces()) {
		if n == len(got) || got[n] != want {
			t.Fatalf("the traces differ after %d equal lines; native:\n%sWebAssembly:\n%s", n, want, strings.Join(got[n:min(n+1, len(got))], ""))
		}
		n++
	}
	if n != len(got) || n < 1000 {
		t.Fatalf("got %d trace lines natively and %d in WebAssembly, want the same number and at least 1000", n, len(got))
	}
}
