package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// engine is a WebAssembly program of the site.
type engine struct {
	name    string // logical, in the manifest
	program string // its package
}

var engines = []engine{
	{"partita.wasm", "./wasm"},
	{"seat.wasm", "./wasm/seat"},
}

// inlining is off where speed does not matter: every call that is inlined is code to
// download. It stays on in what runs for each record, and in Go's runtime under it.
var inlining = []string{
	"-gcflags=all=-l",
	"-gcflags=runtime=",
	"-gcflags=internal/runtime/maps=",
	"-gcflags=internal/runtime/atomic=", // a call for each load, in the collector
	"-gcflags=internal/runtime/sys=",
	"-gcflags=internal/runtime/math=",
	"-gcflags=hash/crc32=", // for each byte of a record, with what it reads them by
	"-gcflags=internal/byteorder=",
	"-gcflags=partita/engine/batch=",
}

// compile returns a program as Go's linker writes it, with the names of its functions. It
// stays in bin, in a folder for each version of Go, where Go sees that it is up to date.
func (e engine) compile(root string) ([]byte, error) {
	version, err := goEnv("GOVERSION")
	if err != nil {
		return nil, err
	}
	target, err := filepath.Abs(filepath.Join(root, "bin", version, e.name))
	if err != nil {
		return nil, err
	}
	cmd := exec.Command("go", append(append([]string{"build", "-ldflags=-w", "-o", target}, inlining...), e.program)...)
	cmd.Dir = root
	// GOFLAGS are those of this build, whatever else is set for others: without paths the same
	// source gives the same bytes, and therefore the same file name, on every machine.
	cmd.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm", "CGO_ENABLED=0", "GOFLAGS=-trimpath -buildvcs=false")
	if text, err := cmd.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("compiling %s: %w\n%s", e.program, err, text)
	}
	return os.ReadFile(target)
}

// buildEngines compiles the programs one after another, since they share most packages, and
// packs them if the site is for the network.
func buildEngines(root string, out *output) error {
	var add []func() error
	for _, e := range engines {
		var linked []byte
		err := step("compiling "+e.name, func() (err error) {
			linked, err = e.compile(root)
			return err
		})
		if err != nil {
			return err
		}
		if out.packed {
			packed, err := pack(linked)
			if err != nil {
				return fmt.Errorf("packing %s: %w", e.name, err)
			}
			add = append(add, func() error {
				return step("compressing "+e.name, func() error { return out.add(e.name, packed) })
			})
		} else {
			add = append(add, func() error { return out.add(e.name, linked) })
		}
	}
	return together(add...)
}

// supportCode returns the path of wasm_exec.js, which must come from the same Go that
// compiles the engine.
func supportCode() (string, error) {
	root, err := goEnv("GOROOT")
	if err != nil {
		return "", err
	}
	path := filepath.Join(root, "lib", "wasm", "wasm_exec.js")
	if _, err := os.Stat(path); err != nil {
		return "", fmt.Errorf("this Go has no WebAssembly support code: %w", err)
	}
	return path, nil
}

// goEnv is what the Go that compiles everything says of itself: GOROOT, GOVERSION.
func goEnv(name string) (string, error) {
	text, err := exec.Command("go", "env", name).Output()
	if err != nil {
		return "", fmt.Errorf("go env %s: %w", name, err)
	}
	return strings.TrimSpace(string(text)), nil
}
