package page

import (
	"strings"

	"github.com/a-h/templ"

	"partita/engine/console"
	"partita/engine/script"
	"partita/web/site/i18n"
)

// ScriptPath is the path of the page that explains every line and setting of the script language.
const ScriptPath = "/script"

// ScriptView is the view model of the page at ScriptPath.
type ScriptView struct {
	Chrome
	Syntax   []string
	Sections []ScriptSection
}

// ScriptSection is a titled list of commands or of settings.
type ScriptSection struct {
	ID, Title string
	Settings  bool
	Entries   []ScriptEntry
}

// ScriptEntry explains an example of a command, or a setting.
type ScriptEntry struct {
	ID          string // the anchor, such as consumer-add; unique in the page and the same in every language
	Name, Rest  string // the command or the setting, and the rest of the example or the other names
	Text, Kafka string
}

// Script returns the view model of the page at ScriptPath.
func Script(l i18n.Lang) ScriptView {
	v := ScriptView{Chrome: chrome(l, "script", plainEntry, l.Text("Lines of script"),
		l.Text("Each button, lesson and figure is made of these lines. Type them into the console, or write them into a figure."))}
	for _, rule := range script.Syntax() {
		v.Syntax = append(v.Syntax, l.Translate(rule))
	}
	used := anchors{}
	for _, s := range console.Reference() {
		section := ScriptSection{ID: used.add("on " + i18n.English.Translate(s.Title)), Title: l.Translate(s.Title), Settings: s.Settings}
		for _, m := range s.Meanings {
			section.Entries = append(section.Entries, ScriptEntry{used.add(m.Name), m.Name, strings.TrimPrefix(m.Example, m.Name), l.Translate(m.Text), l.Translate(m.Kafka)})
		}
		v.Sections = append(v.Sections, section)
	}
	return v
}

// anchors holds the ids that a page has used.
type anchors map[string]bool

// add returns an unused id for a name.
func (a anchors) add(name string) string {
	words := strings.FieldsFunc(strings.ToLower(name), func(c rune) bool { return c < 'a' && c != '.' })
	id := strings.Join(words, "-")
	if id == "" {
		id = "comment"
	}
	for a[id] {
		id += "-too"
	}
	a[id] = true
	return id
}

// wholeWords returns text as HTML in which each word with a dash is a span. The style sheet keeps a span on one line.
func wholeWords(text string) string {
	words := strings.Split(templ.EscapeString(text), " ")
	for i, word := range words {
		if strings.Contains(word, "-") {
			words[i] = "<span>" + word + "</span>"
		}
	}
	return strings.Join(words, " ")
}
