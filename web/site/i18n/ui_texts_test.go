package i18n

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

const stringLiteral = `"(?:[^"\\\n]|\\.)*"`

var (
	// sayCall matches a call of the TypeScript translation function say(). Its capture group holds the first
	// argument, if that is a string literal.
	sayCall = regexp.MustCompile(`\bsay\(\s*(` + stringLiteral + `)?`)
	// notText matches the strings that need no translation: import paths, property names, and search synonyms.
	// Each language has its own list of synonyms.
	notText = regexp.MustCompile(`(?ms)from ` + stringLiteral + `|^\s*` + stringLiteral + `:|const synonyms = .*?;`)
	// anyString matches a string literal or a template string.
	anyString = regexp.MustCompile(stringLiteral + "|`[^`]*`")
	// plainWord matches a word that is neither an abbreviation nor the name of a variable in ${…}.
	plainWord = regexp.MustCompile(`[^\w{.][A-Za-z][a-z]+`)
	// properName matches the names that are the same in every language.
	properName = regexp.MustCompile(`^"(Markdown|acks|range|roundrobin|(cooperative-)?sticky|kafka-[a-z-]+)"$`)
	// textName matches a property name in the exported object of a file in web/ui/lang. Each property is one UI
	// text.
	textName = regexp.MustCompile(`(?m)^  (\w+):`)
)

// textFiles returns the source of the files in web/ui/lang that call say(), with comments removed. The map key is
// the file name.
func textFiles(t *testing.T) map[string]string {
	t.Helper()
	paths, _ := filepath.Glob(ui + "/lang/*.ts")
	sources := map[string]string{}
	for _, path := range paths {
		source, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if code := comment.ReplaceAllString(string(source), ""); sayCall.MatchString(code) && !strings.HasSuffix(path, ".test.ts") {
			sources[filepath.Base(path)] = code
		}
	}
	if len(sources) < 20 {
		t.Fatalf("found %d files with texts in web/ui/lang, want at least 20: adapt sayCall", len(sources))
	}
	return sources
}

// TestUITexts checks that the translation files have exactly the templates that TypeScript code passes to say().
func TestUITexts(t *testing.T) {
	keys := map[string]map[string]bool{"ko/ui.json": {}, "ko/embed.json": {}}
	for name, source := range textFiles(t) {
		catalogue := "ko/ui.json"
		if name == "embed.ts" {
			catalogue = "ko/embed.json"
		}
		for _, call := range sayCall.FindAllStringSubmatch(source, -1) {
			template, err := strconv.Unquote(call[1])
			if err != nil {
				t.Errorf("web/ui/lang/%s calls say without a string literal: write the template in double quotes", name)
				continue
			}
			keys[catalogue][template] = true
		}
	}
	for catalogue, found := range keys {
		checkCatalogue(t, catalogue, slices.Sorted(maps.Keys(found)))
	}
}

// TestUITextsUseSay checks that every English text in web/ui/lang is inside a call of the translation function
// say().
func TestUITextsUseSay(t *testing.T) {
	for name, source := range textFiles(t) {
		source = notText.ReplaceAllString(sayCall.ReplaceAllString(source, "say("), "")
		for _, text := range anyString.FindAllString(source, -1) {
			if plainWord.MatchString(text) && !properName.MatchString(text) {
				t.Errorf(`web/ui/lang/%s has the text %s, which cannot be translated: write it as say("… {0} …", argument)`, name, text)
			}
		}
	}
}

// TestUITextsAreShown checks that each text in web/ui/lang is used: some TypeScript file must refer to it by name.
func TestUITextsAreShown(t *testing.T) {
	used := map[string]bool{}
	reference := regexp.MustCompile(`(?:[."]|[{,] )(\w+)`)
	for _, path := range scripts(t) {
		source, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range reference.FindAllStringSubmatch(string(source), -1) {
			used[m[1]] = true
		}
	}
	for name, source := range textFiles(t) {
		if name == "glossary.ts" {
			continue // the help dialog lists all terms
		}
		for _, m := range textName.FindAllStringSubmatch(source, -1) {
			if !used[m[1]] {
				t.Errorf("no script uses the text %s of web/ui/lang/%s: remove the text and its translation", m[1], name)
			}
		}
	}
}
