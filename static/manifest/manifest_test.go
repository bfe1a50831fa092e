package manifest

import (
	"slices"
	"testing"
)

func TestClosure(t *testing.T) {
	m := Manifest{
		"a.js": {Imports: []string{"x.js", "y.js"}},
		"b.js": {Imports: []string{"y.js"}},
		"x.js": {Imports: []string{"y.js"}},
		"y.js": {Imports: []string{"a.js"}}, // an import cycle back to a.js
	}
	got, err := m.Closure("a.js", "b.js")
	if want := []string{"a.js", "b.js", "x.js", "y.js"}; err != nil || !slices.Equal(got, want) {
		t.Errorf("closure %v, error %v; want %v", got, err, want)
	}
	if _, err := m.Closure("absent.js"); err == nil {
		t.Error("Closure accepted a name that is not in the manifest, want an error")
	}
}

func TestBrotli(t *testing.T) {
	if got := (File{Raw: 10, Br: 4}).Brotli(); got != 4 {
		t.Errorf("Brotli() = %d, want the compressed size 4", got)
	}
	if got := (File{Raw: 10}).Brotli(); got != 10 {
		t.Errorf("Brotli() = %d, want the raw size 10 for a file without a brotli copy", got)
	}
}
