// Package docs holds the manual as Markdown: one file for each chapter, and README.md as the index. A file such as
// testing.ko.md is a translation. Links between files are relative, so that they also work in the repository.
package docs

import (
	"embed"
	"strings"
)

//go:embed *.md
var files embed.FS

// Index is the name of the file that lists the chapters.
const Index = "README"

// Chapters returns the names of the chapters in alphabetical order, without the index.
func Chapters() (names []string) {
	entries, _ := files.ReadDir(".") // an embedded root always exists
	for _, e := range entries {
		if name, ending, _ := strings.Cut(e.Name(), "."); ending == "md" && name != Index {
			names = append(names, name)
		}
	}
	return names
}

// Text returns the Markdown of a chapter or of the index, and the language of that text. The text is English if it
// has no translation into the wanted language, and empty if the name is unknown.
func Text(name, wanted string) (text, language string) {
	if translated, err := files.ReadFile(name + "." + wanted + ".md"); err == nil {
		return string(translated), wanted
	}
	english, _ := files.ReadFile(name + ".md")
	return string(english), "en"
}
