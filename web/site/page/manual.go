package page

import (
	stdhtml "html"
	"regexp"
	"strings"

	"partita/web/site/docs"
	"partita/web/site/i18n"
	"partita/web/site/markdown"
)

const (
	// ManualPath is the URL path of the manual's index. Each chapter is at ManualPath/NAME.
	ManualPath = "/docs"
	// TestingChapter names the chapter that ends with SampleTests. It is also served at /testing, its older address.
	TestingChapter = "testing"
)

// ManualView is the view model of the manual's index or of a chapter.
type ManualView struct {
	Chrome
	IsIndex  bool
	Language string     // the language of the text, which can differ from the page's language
	Lead     string     // the heading and the first paragraph as HTML
	Text     string     // the rest as HTML
	Sections [][]string // the matches of sectionHeading
	Examples []SampleTest
}

// referencePages maps the source of each reference page, as the manual links to it, to the page.
var referencePages = map[string]string{"../page/text/errors": ErrorsPath, "../../../engine/script/doc.go": ScriptPath, "../page/differences_table.go": "/differences"}

var (
	// fileLink matches a relative link with its file, its fragment and its text.
	fileLink       = regexp.MustCompile(`(?s)<a href="([\w.][^"#:]*)(#[^"]*)?">(.*?)</a>`)
	sectionHeading = regexp.MustCompile(`<h2 id="([^"]*)">(.*)</h2>`)
	htmlTag        = regexp.MustCompile(`<[^>]*>`)
	// scrollable lets the keyboard scroll code and tables that are wider than the page.
	scrollable = strings.NewReplacer("<pre>", `<pre tabindex="0">`, "<table>", `<div class="table" tabindex="0"><table>`, "</table>", "</table></div>")
)

// siteLink converts a match of fileLink to a link for the site. A link to any other file of the repository becomes
// plain text, because the site does not have that file.
func siteLink(link string) string {
	m := fileLink.FindStringSubmatch(link)
	file, fragment, text := m[1], m[2], m[3]
	path := referencePages[file]
	if name, _, _ := strings.Cut(file, "."); name != "" {
		path = ManualPath + "/" + name
	} else if strings.HasSuffix(file, "/glossary.ts") { // the glossary is in the help dialog, which about.ts opens
		return `<button type="button" class="glossary" aria-haspopup="dialog">` + text + `</button>`
	} else if path == "" {
		return text
	}
	return `<a href="` + path + fragment + `">` + text + `</a>`
}

// Manual returns the view model of a name from docs.Chapters, or of docs.Index.
func Manual(l i18n.Lang, name string) ManualView {
	text, language := docs.Text(name, string(l))
	text = scrollable.Replace(fileLink.ReplaceAllStringFunc(markdown.Document(text), siteLink))
	lead, text, _ := strings.Cut(text, "</p>")
	title, description, _ := strings.Cut(stdhtml.UnescapeString(htmlTag.ReplaceAllString(lead, "")), "\n")
	v := ManualView{
		Chrome:  chrome(l, "manual", plainEntry, title+" · Partita", description),
		IsIndex: name == docs.Index, Language: language, Lead: lead + "</p>", Text: text,
		Sections: sectionHeading.FindAllStringSubmatch(text, -1),
	}
	if name == TestingChapter {
		v.Examples = SampleTests()
	}
	return v
}
