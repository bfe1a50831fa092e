package markdown

import (
	"html"
	"regexp"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/renderer"
	"github.com/yuin/goldmark/util"
)

// figure renders fenced code blocks. A block with the language "partita" becomes a <partita-embed> element, which
// embed.js turns into a figure. The element's attributes follow the language: ```partita height="240"
// buttons="consumer crash c1"
type figure struct{}

var figureAttribute = regexp.MustCompile(` (height|buttons|start)="([^"]*)"`)

func (figure) RegisterFuncs(r renderer.NodeRendererFuncRegisterer) {
	r.Register(ast.KindFencedCodeBlock, func(w util.BufWriter, source []byte, n ast.Node, entering bool) (ast.WalkStatus, error) {
		if !entering {
			return ast.WalkContinue, nil
		}
		block := n.(*ast.FencedCodeBlock)
		open, end := "<pre><code>", "</code></pre>\n"
		if string(block.Language(source)) == "partita" {
			open, end = "<partita-embed", "</pre></partita-embed>\n"
			for _, a := range figureAttribute.FindAllSubmatch(block.Info.Segment.Value(source), -1) {
				open += " " + string(a[1]) + `="` + html.EscapeString(string(a[2])) + `"`
			}
			open += "><pre>"
		}
		w.WriteString(open)
		for i := range block.Lines().Len() {
			line := block.Lines().At(i)
			w.WriteString(html.EscapeString(string(line.Value(source))))
		}
		w.WriteString(end)
		return ast.WalkSkipChildren, nil
	})
}
