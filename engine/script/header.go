package script

import (
	"strings"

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
