package i18n

import (
	"encoding/json"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"partita/web/site/i18n/extract"
)

var (
	argument = regexp.MustCompile(`\{\d+\}`)
	letter   = regexp.MustCompile(`[A-Za-z]`)
	// englishWord matches a word of three or more letters. So it skips units such as ms, which are the same in
	// Korean.
	englishWord = regexp.MustCompile(`[A-Za-z]{3,}`)
)

// TestSentences checks that ko/sentences.json translates every sentence in the Go code with the same placeholders,
// and has no unused entries.
func TestSentences(t *testing.T) {
	keys, err := extract.Phrases("../../..", extract.SourcePackages...)
	if err != nil {
		t.Fatal(err)
	}
	if len(keys) < 100 {
		t.Fatalf("found only %d sentences, want at least 100: check how package told finds them", len(keys))
	}
	if path := os.Getenv("PARTITA_SENTENCES"); path != "" { // export the keys for a translator
		if err := os.WriteFile(path, []byte(strings.Join(keys, "\n")+"\n"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	checkCatalogue(t, "ko/sentences.json", keys)
}

// checkCatalogue checks that a catalogue has a Korean text for each key, has no unused keys, and is sorted.
func checkCatalogue(t *testing.T, name string, keys []string) {
	t.Helper()
	source, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	var words map[string]string
	if err := json.Unmarshal(source, &words); err != nil {
		t.Fatalf("web/site/i18n/%s is not valid JSON: %v", name, err)
	}
	for _, key := range keys {
		text, ok := words[key]
		if !ok {
			t.Errorf("web/site/i18n/%s has no translation of %q: add one", name, key)
			continue
		}
		if !hangul.MatchString(text) && (text == key || englishWord.MatchString(text)) {
			t.Errorf("web/site/i18n/%s: the translation %q of %q contains no Korean: translate it", name, text, key)
		}
		want, got := argument.FindAllString(key, -1), argument.FindAllString(text, -1)
		slices.Sort(want)
		slices.Sort(got)
		if !slices.Equal(slices.Compact(want), slices.Compact(got)) {
			t.Errorf("web/site/i18n/%s: the translation %q must have the same placeholders as %q: correct the translation", name, text, key)
		}
	}
	for key := range words {
		if !slices.Contains(keys, key) {
			t.Errorf("web/site/i18n/%s has the unused key %q: remove it", name, key)
		}
	}
	before := ""
	for _, m := range regexp.MustCompile(`(?m)^\t("(?:[^"\\]|\\.)*"): `).FindAllSubmatch(source, -1) {
		key, err := strconv.Unquote(string(m[1]))
		if err != nil {
			t.Fatal(err)
		}
		if key <= before {
			t.Fatalf("web/site/i18n/%s is not sorted, %q comes after %q: run make generate", name, key, before)
		}
		before = key
	}
	if before != slices.Max(keys) {
		t.Errorf("the last key found in web/site/i18n/%s is %q, want %q: remove unused keys and run make generate", name, before, slices.Max(keys))
	}
}
