package i18n

import (
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"testing"
)

// TestKeysCanBeSearched checks that every key of every catalogue is a string literal of the source. So a search for
// the words on the screen finds the code that shows them.
func TestKeysCanBeSearched(t *testing.T) {
	literals := sourceLiterals(t)
	catalogues, _ := filepath.Glob("ko/*.json")
	if len(catalogues) < 4 {
		t.Fatalf("found the catalogues %q, want at least 4: adapt the pattern in this test", catalogues)
	}
	for _, name := range catalogues {
		source, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		var translations map[string]string
		if err := json.Unmarshal(source, &translations); err != nil {
			t.Fatal(err)
		}
		for key := range translations {
			if !literals[key] {
				t.Errorf("no source file contains the key %q of web/site/i18n/%s: write the text as one string literal, or remove the key", key, name)
			}
		}
	}
}

// sourceLiterals returns the double-quoted strings of the Go, templ and TypeScript files. It skips tests, generated
// templates and translations.
func sourceLiterals(t *testing.T) map[string]bool {
	t.Helper()
	isSource := regexp.MustCompile(`\.(go|templ|ts)$`)
	isSkipped := regexp.MustCompile(`(_test\.go|_templ\.go|\.test\.ts)$`)
	quoted := regexp.MustCompile(stringLiteral)
	literals := map[string]bool{}
	for _, root := range []string{"../../../engine", "../.."} {
		err := filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
			switch {
			case err != nil:
				return err
			case d.IsDir() && (d.Name() == "node_modules" || d.Name() == "ko"):
				return fs.SkipDir
			case !isSource.MatchString(path) || isSkipped.MatchString(path):
				return nil
			}
			source, err := os.ReadFile(path)
			for _, literal := range quoted.FindAllString(string(source), -1) {
				if text, err := strconv.Unquote(literal); err == nil {
					literals[text] = true
				}
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	return literals
}
