package page

import (
	"embed"
	"net/url"
	"strings"

	"partita/web/site/i18n"
	"partita/web/site/markdown"
)

// ArticlePath is the URL path of the article that explains Kafka to beginners.
const ArticlePath = "/article"

// texts holds the Markdown of the article and the error pages, with one file per language, and the gallery's scripts.
//
//go:embed text
var textFiles embed.FS

// textOf returns the title and the body of an embedded Markdown text in the given language.
func textOf(l i18n.Lang, name string) (title, text string) {
	file := "text/" + name + ".md"
	if l != i18n.English {
		file = "text/" + name + "." + string(l) + ".md"
	}
	whole, err := textFiles.ReadFile(file)
	if err != nil {
		panic(err) // a missing embedded file is a programming error
	}
	title, text, _ = strings.Cut(strings.TrimPrefix(string(whole), "# "), "\n")
	return title, text
}

// ArticleView is the view model of the page at ArticlePath.
type ArticleView struct {
	Chrome
	Heading string
	Text    string // the article's body as HTML
	Last    string // the script of the last figure
}

// Article returns the view model of the page at ArticlePath.
func Article(l i18n.Lang) ArticleView {
	title, text := textOf(l, "article")
	_, last, _ := strings.Cut(text[strings.LastIndex(text, "```partita"):], "\n")
	last, _, _ = strings.Cut(last, "\n```")
	return ArticleView{
		Chrome: chrome(l, "article", plainEntry, title+" · Partita",
			l.Text("Partitions, offsets, groups and a rebalance in ten minutes, with a small live Kafka between the paragraphs.")),
		Heading: title,
		Text:    markdown.HTML(text),
		Last:    last,
	}
}

// withScript returns the URL fragment that makes the playground start with the given script.
func withScript(script string) string { return "#script=" + url.PathEscape(script) }
