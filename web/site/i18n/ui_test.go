package i18n

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const ui = "../../ui"

// scripts returns the paths of the UI's TypeScript files, without tests and translation files.
func scripts(t *testing.T) []string {
	t.Helper()
	var list []string
	err := filepath.WalkDir(ui, func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && (d.Name() == "node_modules" || d.Name() == "lang"):
			return fs.SkipDir
		case strings.HasSuffix(path, ".ts") && !strings.HasSuffix(path, ".test.ts") && !strings.HasSuffix(path, ".d.ts"):
			list = append(list, path)
		}
		return nil
	})
	if err != nil || len(list) < 20 {
		t.Fatalf("found %d TypeScript files in web/ui, want at least 20 (error: %v)", len(list), err)
	}
	return list
}

var (
	tag       = regexp.MustCompile(`<(/?)([a-z0-9-]+)((?:[^<>"]|"[^"]*")*)>`)
	attribute = regexp.MustCompile(`(?:aria-label|aria-valuetext|aria-roledescription|title|placeholder|alt|label)="([^"]*)"`)
	letters   = regexp.MustCompile(`[A-Za-z]{2,}`)
	sentence  = regexp.MustCompile("[\"`]([A-Z][a-z]+ [a-zA-Z$][^\"`]*)[\"`]")
	comment   = regexp.MustCompile(`(?m)^\s*(?://|\*|/\*).*$|\s//\s.*$`)
)

// kafkaTerms lists Kafka settings and values that are not translated.
var kafkaTerms = []string{"acks", "linger.ms", "retention.ms", "classic", "range", "uniform", "roundrobin", "sticky", "cooperative-sticky", "earliest", "latest", "none", "all"}

// scripted matches script commands, durations, paths and settings, which are not translated.
var scripted = regexp.MustCompile(`^(?:consumer|producer|topic|broker|group|cluster|compare|send|show|step|play|pause|seek|next)\b|^\d+ms$|^/|^[a-z.]+=\S+$`)

// TestScriptsAsk checks that no TypeScript file has hard-coded text for users. Such text belongs in web/ui/lang,
// where it is translated. The test looks at the text in html templates, at attributes such as aria-label, and at
// strings that look like sentences.
func TestScriptsAsk(t *testing.T) {
	for _, file := range scripts(t) {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, found := range hardCodedTexts(string(text)) {
			t.Errorf("%s has the hard-coded text %q: move it to web/ui/lang and translate it", file, found)
		}
	}
}

// hardCodedTexts returns the user-visible texts in TypeScript source that are not translated.
func hardCodedTexts(text string) (found []string) {
	text = comment.ReplaceAllString(text, "")
	for _, html := range templates(text) {
		for _, m := range attribute.FindAllStringSubmatch(html, -1) {
			if letters.MatchString(m[1]) && !scripted.MatchString(m[1]) {
				found = append(found, m[1])
			}
		}
		code, last := 0, 0
		tags := append(tag.FindAllStringSubmatchIndex(html, -1), []int{len(html), len(html), 0, 0, 0, 0, 0, 0})
		for _, m := range tags {
			said := strings.TrimSpace(html[last:m[0]])
			if code == 0 && letters.MatchString(said) && !slices.Contains(kafkaTerms, said) && !scripted.MatchString(said) {
				found = append(found, said)
			}
			last = m[1]
			if name := html[m[4]:m[5]]; name == "code" || name == "kbd" {
				if code++; html[m[2]:m[3]] == "/" {
					code -= 2
				}
			}
		}
	}
	for _, m := range sentence.FindAllStringSubmatch(text, -1) {
		found = append(found, m[1])
	}
	return found
}

// templates returns the static text of every html`…` template in TypeScript source, with a space in place of each
// ${…}. A template nested in ${…} is a separate entry.
func templates(text string) (list []string) {
	for i := 0; i < len(text); i++ {
		if strings.HasPrefix(text[i:], "html`") {
			var fixed string
			fixed, i = parseTemplate(text, i+len("html`"), &list)
			list = append(list, fixed)
		}
	}
	return list
}

// parseTemplate reads the template literal whose content starts at index i. It returns the static text and the
// index of the closing backtick. Nested templates are appended to list.
func parseTemplate(text string, i int, list *[]string) (fixed string, end int) {
	var b strings.Builder
	for ; i < len(text); i++ {
		switch {
		case text[i] == '`':
			return b.String(), i
		case strings.HasPrefix(text[i:], "${"):
			from := i + 2
			i = expressionEnd(text, from)
			*list = append(*list, templates(text[from:i])...)
			b.WriteByte(' ')
		default:
			b.WriteByte(text[i])
		}
	}
	return b.String(), i
}

// expressionEnd returns the index of the brace that closes the ${…} expression whose content starts at index i.
func expressionEnd(text string, i int) int {
	for depth := 1; i < len(text); i++ {
		switch text[i] {
		case '{':
			depth++
		case '}':
			if depth--; depth == 0 {
				return i
			}
		case '`':
			_, i = parseTemplate(text, i+1, new([]string))
		case '"':
			for i++; i < len(text) && text[i] != '"'; i++ {
				if text[i] == '\\' {
					i++
				}
			}
		}
	}
	return i
}

// TestOwnWords checks that hardCodedTexts finds the text that a user would see, and nothing else.
func TestOwnWords(t *testing.T) {
	for text, want := range map[string]string{
		"html`<p>Hello there</p>`":                               "Hello there",
		"html`<p>${words.hello} <b>${x ? html`now` : \"\"}</b>`": "now",
		"html`<i aria-label=\"Close\"></i>`":                     "Close",
		"html`<i aria-label=${words.close} class=\"a b\"></i>`":  "",
		"html`<p>${a.map((b) => html`<i>${b}</i>`)}</p>`":        "",
		"html`<p>${words.try} <code>clear</code></p>`":           "",
		"html`<option>${x}</option><option>range</option>`":      "",
		"throw new Error(\"The page is gone.\");":                "The page is gone.",
		"// html`<p>Hello</p>`":                                  "",
		"html`<input placeholder=\"consumer add c1\">`":          "",
		"const line = \"consumer add c1\";":                      "",
	} {
		if got := strings.Join(hardCodedTexts(text), "|"); got != want {
			t.Errorf("hardCodedTexts(%s) = %q, want %q", text, got, want)
		}
	}
}
