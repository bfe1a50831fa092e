package script

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
)

// Header holds the title, the view and the buttons of a figure. A script gives them in comments, so that the same text works
// in a Markdown block, in a link and in a file. The page reads them in web/ui/common/script-header.ts.
type Header struct {
	Title string
	View  string // see IsView; empty: the cluster decides
	// Buttons has one item for each "# button:" line: an optional label in quotes, and a line. It is nil if the
	// script has no such line, and empty after "# button: none".
	Buttons []string
}

// noButtons is the value of a "# button:" line that removes the figure's default buttons.
const noButtons = "none"

// HeaderOf returns the title and the buttons that a script's comments give. The last title wins.
func HeaderOf(script string) (h Header) {
	for line := range strings.SplitSeq(script, "\n") {
		switch name, value := headerField(line); {
		case name == "title":
			h.Title = value
		case name == "view":
			h.View = value
		case name == "button" && value != noButtons:
			h.Buttons = append(h.Buttons, value)
		case name == "button" && h.Buttons == nil:
			h.Buttons = []string{}
		}
	}
	return h
}

// IsView reports whether a text names a view of the stage, as "# view:" and a lesson's "view:" do.
func IsView(text string) bool {
	return text == "topic" || text == "brokers"
}

// Caption returns the sentence of a line "# caption: Heron crashes.", which can be empty. From its first caption on, a
// script plays while the reader watches.
func Caption(line string) (sentence string, ok bool) {
	name, value := headerField(line)
	return value, name == "caption"
}

// IsCaption reports whether a line is a caption.
func IsCaption(line string) bool {
	_, ok := Caption(line)
	return ok
}

// WithoutStory returns a script whose lines all run at once. They keep their numbers.
func WithoutStory(script string) string {
	lines := strings.Split(script, "\n")
	for i, line := range lines {
		if IsCaption(line) {
			lines[i] = ""
		}
	}
	return strings.Join(lines, "\n")
}

// WithStory returns a script whose last ms play while the reader watches. It adds an empty caption, and leaves out the
// lines that control the clock. A script that has a caption stays as it is.
func WithStory(script string, ms int64) string {
	lines := strings.Split(script, "\n")
	if lists.Has(lines, IsCaption) {
		return script
	}
	lines = lists.RemoveFunc(lines, func(line string) bool { return line == PausedMark || line == "pause" })
	at, parts := len(lines), []string{"# caption:"}
	for i := len(lines) - 1; i >= 0 && ms > 0; i-- {
		word, rest, _ := strings.Cut(strings.TrimSpace(lines[i]), " ")
		if length, ok := milliseconds(rest); word == "advance" && ok {
			if at = i; length > ms {
				lines[i], parts = "advance "+itoa(ms)+"ms", []string{"advance " + itoa(length-ms) + "ms", parts[0]}
			}
			ms -= length
		}
	}
	return strings.Join(slices.Insert(lines, at, parts...), "\n")
}

// HeaderTypo returns a phrase that corrects an unknown view, or a comment which is one typo away from "# title:",
// "# view:", "# button:" or "# caption:". It returns "" for any other line.
func HeaderTypo(line string) string {
	name, value := headerField(line)
	if name == "view" && !IsView(value) {
		return texts.Say("{0} is not a view. Use: topic or brokers", texts.DoubleQuote(value))
	}
	if intended := spellingSuggestion(name, "title, view, button, caption"); intended != "" {
		return texts.Say("{0} is only a comment. Did you mean {1}?", "# "+name+":", "# "+intended+":")
	}
	return ""
}

// headerField splits a comment of the form "# name: value". The name is empty for any other line.
func headerField(line string) (name, value string) {
	comment, isComment := strings.CutPrefix(strings.TrimSpace(line), "#")
	name, value, isField := strings.Cut(comment, ":")
	if !isComment || !isField {
		return "", ""
	}
	return strings.TrimSpace(name), strings.TrimSpace(value)
}
