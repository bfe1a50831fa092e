package page

import (
	"context"
	"regexp"
	"strings"

	"partita/web/site/i18n"
)

// newTabAttributes holds the attributes that open a link in a new tab, so that the cluster on the current page keeps
// running.
const newTabAttributes = ` target="_blank" rel="noopener"`

var (
	// linkOrCode matches a link with its address, its other attributes and its text, or else the name of an error.
	linkOrCode = regexp.MustCompile(`(?s)<a href="([^"]*)"([^>]*)>(.*?)</a>|\b[A-Z]+(?:_[A-Z]+)+\b`)
	// lessonFile matches a link to another lesson's file, such as idle-consumer.md.
	lessonFile = regexp.MustCompile(`^(?:\./)?([\w-]+)(?:\.[a-z]{2})?\.md$`)
)

// explained returns html with each error name linked to the error's page. The parameter "but" names one error that
// gets no link. An author's links to pages of the site, such as /learn or idle-consumer.md, get the address that
// works where the site is served. A single-file export has no other pages, so these links become plain text.
func explained(ctx context.Context, html, but, attributes string) string {
	return linkOrCode.ReplaceAllStringFunc(html, func(found string) string {
		m := linkOrCode.FindStringSubmatch(found)
		path, others, text := m[1], m[2], m[3]
		if file := lessonFile.FindStringSubmatch(path); file != nil {
			path = LearnPath + "/" + file[1]
		} else if found[0] != '<' {
			if c := codeNamed(i18n.English, found); c != nil && c.Name != but {
				path, text = c.URL(), found
			}
		}
		if !strings.HasPrefix(path, "/") || strings.HasPrefix(path, "//") {
			return found
		}
		if address := at(ctx, path); address != "" {
			return `<a href="` + address + `"` + others + attributes + `>` + text + `</a>`
		}
		return text
	})
}
