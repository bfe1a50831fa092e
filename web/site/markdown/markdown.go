// Package markdown turns the text of lessons and of the manual into HTML.
package markdown

import (
	"bytes"
	"html"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/renderer"
	"github.com/yuin/goldmark/util"

	"partita/engine/console"
)

// tables aligns cells with an attribute, because the Content-Security-Policy forbids inline styles.
var tables = extension.NewTable(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute))

var converter = goldmark.New(goldmark.WithExtensions(tables),
	goldmark.WithRendererOptions(renderer.WithNodeRenderers(util.Prioritized(code{}, 100), util.Prioritized(figure{}, 100))))

// HTML converts Markdown to HTML and omits any raw HTML. Inline code that is a script command becomes <code
// data-line>, which the page turns into a button that runs the command.
func HTML(text string) string { return convert(converter, text) }

var documents = goldmark.New(goldmark.WithExtensions(tables), goldmark.WithParserOptions(parser.WithAutoHeadingID()))

// Document converts Markdown to HTML as a repository's web view does: headings get ids, and code is only shown.
func Document(text string) string { return convert(documents, text) }

func convert(with goldmark.Markdown, text string) string {
	var out bytes.Buffer
	if err := with.Convert([]byte(text), &out); err != nil { // not expected, because out is an in-memory buffer
		return html.EscapeString(text)
	}
	return strings.TrimSpace(out.String())
}

// CutLastParagraph splits a text before its last paragraph. In a lesson, that paragraph is the question or the
// task.
func CutLastParagraph(text string) (before, last string) {
	text = strings.TrimSpace(text)
	at := strings.LastIndex(text, "\n\n")
	if at < 0 {
		return "", text
	}
	return text[:at], text[at+2:]
}

// Inline converts one paragraph of Markdown to HTML, without the enclosing <p> element.
func Inline(text string) string {
	return strings.TrimSuffix(strings.TrimPrefix(HTML(text), "<p>"), "</p>")
}

// code renders inline code spans, and marks script commands with the attribute data-line.
type code struct{}

func (code) RegisterFuncs(r renderer.NodeRendererFuncRegisterer) {
	r.Register(ast.KindCodeSpan, func(w util.BufWriter, source []byte, n ast.Node, entering bool) (ast.WalkStatus, error) {
		if !entering {
			return ast.WalkContinue, nil
		}
		var text []byte
		for c := n.FirstChild(); c != nil; c = c.NextSibling() {
			if t, ok := c.(*ast.Text); ok {
				text = append(text, t.Segment.Value(source)...)
			}
		}
		line := strings.ReplaceAll(string(text), "\n", " ")
		escaped := html.EscapeString(line)
		tag := "<code>"
		if console.LooksLikeCommand(line) {
			tag = "<code data-line>"
		}
		w.WriteString(tag + escaped + "</code>")
		return ast.WalkSkipChildren, nil
	})
}
