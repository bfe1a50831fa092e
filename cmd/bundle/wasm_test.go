package main

import (
	"bytes"
	"encoding/binary"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// memory returns the initial content of a module's linear memory.
func memory(t *testing.T, module []byte) []byte {
	t.Helper()
	all, err := sections(module)
	if err != nil {
		t.Fatal(err)
	}
	var m []byte
	for _, s := range all {
		if s.id != wasmData {
			continue
		}
		pieces, err := readPieces(s.body)
		if err != nil {
			t.Fatal(err)
		}
		for _, p := range pieces {
			if need := p.at + len(p.data); need > len(m) {
				m = append(m, make([]byte, need-len(m))...)
			}
			copy(m[p.at:], p.data)
		}
	}
	return m
}

// testModule returns a module with a custom section, an empty code section and the given data segments.
func testModule(pieces ...piece) []byte {
	body := appendPieces(nil, pieces)
	m := []byte("\x00asm\x01\x00\x00\x00\x00\x02\x01x\x0a\x01\x00")
	m = binary.AppendUvarint(append(m, wasmData), uint64(len(body)))
	return append(m, body...)
}

// TestLimitMemory lets Node grow the memory of a module up to its maximum, and beyond.
func TestLimitMemory(t *testing.T) {
	const oneExportedMemory = "\x00asm\x01\x00\x00\x00\x05\x03\x01\x00\x02\x07\x05\x01\x01m\x02\x00"
	module, err := limitMemory([]byte(oneExportedMemory))
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command("node", "-e", `const { m } = new WebAssembly.Instance(new WebAssembly.Module(require("fs").readFileSync(0))).exports;
		try { for (;;) m.grow(1022); } catch { console.log(m.buffer.byteLength >> 26); }`)
	cmd.Stdin = bytes.NewReader(module)
	if got, err := cmd.CombinedOutput(); string(got) != "15\n" {
		t.Errorf("the memory grew to %s times 64 MiB (error: %v), want just below 1 GiB", got, err)
	}
}

func TestPack(t *testing.T) {
	long := bytes.Repeat([]byte{7}, 300)
	m := testModule(
		piece{0, []byte("ab")},
		piece{63, []byte("c")},
		piece{64, []byte("d")},                      // directly follows the previous segment
		piece{200_000, long},                        // too far from the other segments to be joined
		piece{200_000 + 300 + widestGap, []byte{1}}, // the largest gap that is still joined
		piece{130, []byte("out of order")},
	)
	joined, err := pack(m)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(memory(t, joined), memory(t, m)) {
		t.Error("packing changed the initial memory")
	}
	all, _ := sections(joined)
	if len(all) != 2 || all[0].id != wasmCode || string(all[0].body) != "\x00" {
		t.Fatalf("want the code unchanged and no custom section, got %v", all)
	}
	pieces, _ := readPieces(all[1].body)
	if len(pieces) != 2 || pieces[0].at != 0 || pieces[1].at != 200_000 {
		t.Errorf("got %d data segments, want 2, at 0 and 200000: %v", len(pieces), pieces)
	}
}

func TestPackRefuses(t *testing.T) {
	m := testModule(piece{8, []byte("ab")})
	for i := range len(m) {
		if out, err := pack(m[:i]); err == nil && i != 8 && i != 12 && i != 15 { // these lengths end at a section boundary, so they are valid
			t.Errorf("module truncated to %d of %d bytes: got %x, want an error", i, len(m), out)
		}
	}
	if _, err := pack(append(m, wasmDataCount, 1, 1)); err == nil {
		t.Error("pack accepted a module with a data count section, want an error")
	}
}

// compileSample compiles testdata/small.go.txt and returns the WebAssembly module.
func compileSample(t *testing.T) []byte {
	t.Helper()
	dir := t.TempDir()
	source, err := os.ReadFile("testdata/small.go.txt")
	if err != nil {
		t.Fatal(err)
	}
	os.WriteFile(filepath.Join(dir, "main.go"), source, 0o644)
	os.WriteFile(filepath.Join(dir, "go.mod"), []byte("module small\n\ngo 1.26\n"), 0o644)
	cmd := exec.Command("go", "build", "-o", "small.wasm", ".")
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "GOOS=js", "GOARCH=wasm", "GOFLAGS=-buildvcs=false", "GOWORK=off")
	if text, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("the command failed: %v\n%s", err, text)
	}
	module, err := os.ReadFile(filepath.Join(dir, "small.wasm"))
	if err != nil {
		t.Fatal(err)
	}
	return module
}

// TestPackedProgram checks that a real Go program prints the same output before and after packing.
func TestPackedProgram(t *testing.T) {
	node, err := exec.LookPath("node")
	if err != nil {
		t.Fatal("node is not in PATH. Install Node.js 20 or newer")
	}
	before := compileSample(t)
	dir := t.TempDir()
	os.WriteFile(filepath.Join(dir, "small.wasm"), before, 0o644)
	after, err := pack(before)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(memory(t, after), memory(t, before)) {
		t.Error("packing changed the initial memory")
	}
	os.WriteFile(filepath.Join(dir, "packed.wasm"), after, 0o644)
	support, err := supportCode()
	if err != nil {
		t.Fatal(err)
	}
	want := ""
	for _, name := range []string{"small.wasm", "packed.wasm"} {
		run := exec.Command(node, "--stack-size=8192", filepath.Join(filepath.Dir(support), "wasm_exec_node.js"), filepath.Join(dir, name))
		text, err := run.CombinedOutput()
		if want == "" {
			want = string(text)
		}
		if err != nil || string(text) != want || !strings.HasSuffix(want, "1755\n") {
			t.Errorf("%s printed %q, want %q (error: %v)", name, text, want, err)
		}
	}
	names, err := functions(before)
	if err != nil {
		t.Fatal(err)
	}
	if !slices.ContainsFunc(names, func(f function) bool { return f.name == "main.main" && f.packageName() == "main" }) {
		t.Error("no function is called main.main")
	}
}
