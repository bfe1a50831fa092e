//go:build packed

package main

import (
	"os"
	"path/filepath"
	"testing"

	"partita/static/manifest"
)

// TestEngineBudgets checks that the WebAssembly files of the packed site stay within their size budgets. It
// measures the brotli-compressed bytes that a browser downloads.
//
// The budgets stay close to today's sizes, so that growth is noticed.
func TestEngineBudgets(t *testing.T) {
	files, err := manifest.Read(os.DirFS(filepath.Join("..", "..", "static", "dist")))
	if err != nil {
		t.Fatal(err)
	}
	for name, limit := range map[string]int{"partita.wasm": 2_230_000, "figure.wasm": 1_756_000, "seat.wasm": 680_000} {
		switch n := files[name].Br; {
		case n == 0:
			t.Errorf("%s is missing or not packed. Run: go run ./cmd/bundle -pack", name)
		case n > limit:
			t.Errorf("%s has %d bytes compressed, want at most %d. Run make size to see which packages grew, and make them smaller", name, n, limit)
		default:
			t.Logf("%8d of %d: %s", n, limit, name)
		}
	}
}
