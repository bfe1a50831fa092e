package page

import (
	"context"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/a-h/templ"

	"partita/engine/explain/stage"
	"partita/engine/explain/svg"
	"partita/engine/room/capture"
	"partita/engine/room/full"
	"partita/engine/script"
	"partita/static"
	"partita/web/site/i18n"
)

// GalleryPath is the URL path of the ready figures. Their SVG files, and those of the article, are below it.
const GalleryPath = "/figures"

// RebalanceFigure is the name of the figure in which the reader opens real tabs.
const RebalanceFigure = "rebalance"

// tabsElement is the HTML of that figure.
const tabsElement = "<partita-embed>room</partita-embed>"

// customersAndGoods holds the settings with which the shop sends the orders of all its customers.
const customersAndGoods = "keys=" + script.Customers + " values=" + script.Goods

// Picture is a script that the site serves as an SVG file.
type Picture struct {
	Name, Script string
	lang         i18n.Lang
	learned      string   // what a figure of the gallery teaches
	heights      [2]int32 // of the wide and the narrow stage; 0: as the stage needs
	width        int32    // of the wide stage; 0: the usual width
	made         [2]func() (Drawn, error)
}

// Drawn is the SVG file of a Picture.
type Drawn struct {
	File, Alt     string
	Thumbnail     string // the stage of the last step
	Width, Height int32
}

// Draw returns the picture's file for a laptop or a phone. It plays the script only once for each.
func (p *Picture) Draw(narrow bool) (Drawn, error) {
	if narrow {
		return p.made[1]()
	}
	return p.made[0]()
}

// URL returns the path of the file that Draw returns.
func (p *Picture) URL(narrow bool) string {
	if narrow {
		return p.pathOf(".narrow")
	}
	return p.pathOf("")
}

func (p *Picture) pathOf(kind string) string {
	if p.lang != i18n.English {
		kind += "." + string(p.lang)
	}
	return GalleryPath + "/" + p.Name + kind + ".svg"
}

// ThumbnailURL returns the path of the wide file's thumbnail.
func (p *Picture) ThumbnailURL() string { return p.pathOf(".small") }

func newPicture(p Picture) *Picture {
	for i, width := range [...]int32{p.width, stage.NarrowWidth} {
		p.made[i] = sync.OnceValues(func() (Drawn, error) {
			return DrawScript(p.lang, p.Script, capture.Options{Width: width, Height: p.heights[i]}, false)
		})
	}
	return &p
}

// CaptureScript returns the picture of a script in a language. Its errors are texts.Refusal.
func CaptureScript(l i18n.Lang, text string, o capture.Options) (*svg.Picture, error) {
	o.Features = full.Features()
	p, err := capture.Script(text, o)
	if err == nil {
		p.Translate(l.Translate)
	}
	return p, err
}

// DrawScript returns the SVG file of a script, or only its last still. Its errors are texts.Refusal.
func DrawScript(l i18n.Lang, text string, o capture.Options, still bool) (d Drawn, err error) {
	p, err := CaptureScript(l, text, o)
	if err != nil {
		return d, err
	}
	d.Alt, d.Thumbnail = p.Alt(), p.Thumbnail()
	d.Width, d.Height = p.Size()
	if still {
		d.File = p.StillFile()
		return d, nil
	}
	d.File, err = capture.File(p)
	return d, err
}

// Pictures returns the pictures of the gallery and of the article, in all languages.
var Pictures = sync.OnceValue(func() (all []*Picture) {
	for _, l := range i18n.All() {
		all = slices.Concat(all, galleryPictures(l), articlePictures(l))
	}
	return all
})

// picturesOf returns the pictures of the article, or else those of the gallery.
func picturesOf(l i18n.Lang, ofArticle bool) []*Picture {
	return slices.DeleteFunc(slices.Clone(Pictures()), func(p *Picture) bool { return p.lang != l || strings.HasPrefix(p.Name, "article-") != ofArticle })
}

// galleryFolder has a script for each figure of the gallery. A file's name is its place in the gallery and its name, as
// in 12-rebalance.partita. Authors see the script without three kinds of lines:
//   - "# learned:" says what the figure teaches.
//   - "# ko:" translates the line above it.
//   - "expect" proves the caption above it, in a test.
const galleryFolder = "text/gallery"

func galleryPictures(l i18n.Lang) (list []*Picture) {
	files, _ := textFiles.ReadDir(galleryFolder) // the files are embedded, and a test counts them
	for _, file := range files {
		text, _ := textFiles.ReadFile(galleryFolder + "/" + file.Name())
		_, name, _ := strings.Cut(strings.TrimSuffix(file.Name(), ".partita"), "-")
		p := Picture{Name: name, lang: l}
		for _, line := range translatedLines(l, string(text)) {
			if learned, ok := strings.CutPrefix(line, "# learned: "); ok {
				p.learned = learned
			} else if !strings.HasPrefix(line, "expect ") {
				p.Script += line + "\n"
			}
		}
		list = append(list, newPicture(p))
	}
	return list
}

// translatedLines returns the lines of a gallery's file in one language.
func translatedLines(l i18n.Lang, text string) (lines []string) {
	for line := range strings.SplitSeq(strings.TrimSpace(text), "\n") {
		field, sentence, _ := strings.Cut(line, ": ")
		if field == "# "+string(l) {
			above, _, _ := strings.Cut(lines[len(lines)-1], ": ")
			lines[len(lines)-1] = above + ": " + sentence
		} else if !slices.Contains(i18n.All(), i18n.Lang(strings.TrimPrefix(field, "# "))) {
			lines = append(lines, line)
		}
	}
	return lines
}

// articleFigure matches a figure in the Markdown of the article: its height, its buttons and its script.
var articleFigure = regexp.MustCompile("(?s)```partita height=\"(\\d+)\" buttons=\"([^\n]*)\"\n(.*?)\n```")

// articleStage is the width of the stage in the article's column.
const articleStage = 816

func articlePictures(l i18n.Lang) (list []*Picture) {
	const row, secondRow = 53, 48 // the heights of a figure's buttons; see web/ui/figure.css
	_, text := textOf(l, "article")
	for i, match := range articleFigure.FindAllStringSubmatch(text, -1) {
		height, _ := strconv.Atoi(match[1])
		buttons, hasSteps := match[2], strings.Contains(match[3], "# caption:")
		wide, narrow := 43, 41 // the heights of the sentence above the stage
		if hasSteps {
			wide, narrow = 64, 77
		}
		if hasSteps && buttons != "" || strings.Contains(buttons, ";") {
			narrow += secondRow
		}
		heights := [2]int32{int32(height - row - wide), int32(height - row - narrow)}
		list = append(list, newPicture(Picture{Name: "article-" + strconv.Itoa(i+1), Script: match[3], lang: l, width: articleStage, heights: heights}))
	}
	return list
}

// withPictures gives each figure in the HTML of the article its picture.
func withPictures(ctx context.Context, l i18n.Lang, text string) string {
	parts := strings.Split(text, "><pre>")
	for i, p := range picturesOf(l, true) {
		parts[i] += ">" + pictureHTML(ctx, p) + "<pre>"
	}
	return strings.Join(parts, "")
}

// pictureHTML returns a <picture> element. Browsers print an <img> at any moment of its motion, so print gets the still.
func pictureHTML(ctx context.Context, p *Picture) string {
	source := func(narrow bool) string {
		d, _ := p.Draw(narrow) // a test draws all pictures
		return `="` + templ.EscapeString(at(ctx, p.URL(narrow))) + `" width="` + number(int64(d.Width)) + `" height="` + number(int64(d.Height)) + `"`
	}
	wide, _ := p.Draw(false)
	return `<picture><source media="print" srcset="` + templ.EscapeString(at(ctx, p.URL(false))) + `#still"><source media="(max-width: 43.74rem)" srcset` + source(true) +
		`><img loading="lazy" src` + source(false) + ` alt="` + templ.EscapeString(wide.Alt) + `"></picture>`
}

// GalleryView is the view model of the page at GalleryPath.
type GalleryView struct {
	Chrome
	Figures []*Picture
}

// Gallery returns the view model of the page at GalleryPath.
func Gallery(l i18n.Lang) GalleryView {
	v := GalleryView{Figures: picturesOf(l, false), Chrome: chrome(l, "gallery", "gallery.js", l.Text("Ready figures · Partita"),
		l.Text("Moving pictures of Kafka for your README, your slides, your handouts and your pages."))}
	v.Wear = static.URL("gallery.css")
	v.Addresses = append(v.Addresses, publishingAddresses(l)...)
	return v
}

// title returns the title of a gallery's figure.
func (p *Picture) title() string { return script.HeaderOf(p.Script).Title }
