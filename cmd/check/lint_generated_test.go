package main

import (
	"bytes"
	"go/format"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/a-h/templ/generator"
	"github.com/a-h/templ/parser/v2"
)

func TestSourceIsFormatted(t *testing.T) {
	inRoot(t)
	for _, name := range files(t, ".go") {
		if strings.HasSuffix(name, "_templ.go") {
			continue
		}
		have := read(t, name)
		if want, err := format.Source(have); err != nil {
			t.Errorf("cannot format %s: %v", name, err)
		} else if !bytes.Equal(have, want) {
			t.Errorf("%s is not formatted. Run: make fmt", name)
		}
	}
}

// TestSourceIsGenerated checks that the committed _templ.go files match their templates. It calls templ as a
// library, because the templ command takes a minute to compile.
func TestSourceIsGenerated(t *testing.T) {
	inRoot(t)
	version := regexp.MustCompile(`// templ: version: .*\n\n`) // only the templ command writes this line
	for _, name := range files(t, ".templ") {
		want, err := generate(name)
		if err != nil {
			t.Fatalf("cannot generate code from %s: %v", name, err)
		}
		have, err := os.ReadFile(strings.TrimSuffix(name, ".templ") + "_templ.go")
		if err != nil || !bytes.Equal(version.ReplaceAll(have, nil), want) {
			t.Errorf("the code of %s is out of date. Run: make generate", name)
		}
	}
}

func generate(name string) ([]byte, error) {
	page, err := parser.Parse(name)
	if err != nil {
		return nil, err
	}
	var code bytes.Buffer
	if _, err := generator.Generate(page, &code, generator.WithFileName(name)); err != nil {
		return nil, err
	}
	return format.Source(code.Bytes())
}
