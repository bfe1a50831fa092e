package page

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/a-h/templ"

	"partita/engine/course/lesson"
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

// rebalanceLesson is the lesson for which the gallery has RebalanceFigure.
const rebalanceLesson = "silent-crash"

// customersAndGoods holds the settings with which the shop sends the orders of all its customers.
const customersAndGoods = "keys=" + script.Customers + " values=" + script.Goods

// rebalanceScript has the cluster of the live room, with three partitions.
const rebalanceScript = `picture show=coordinator,ribbon
topic create orders partitions=3
producer add shop topic=orders rate=2/s ` + customersAndGoods + `
consumer add Heron group=billing topics=orders process=200ms auto.offset.reset=earliest partition.assignment.strategy=cooperative-sticky
consumer add Lynx group=billing topics=orders process=200ms auto.offset.reset=earliest partition.assignment.strategy=cooperative-sticky
consumer add Otter group=billing topics=orders process=200ms auto.offset.reset=earliest partition.assignment.strategy=cooperative-sticky
advance 31s
# caption: CAPTION
consumer leave Lynx
settle owners
advance 3s
# caption:
`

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

// narrowStage is the width of the stage in the picture for a phone.
const narrowStage = 360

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
	for i, width := range [...]int32{p.width, narrowStage} {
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

// galleryPictures returns a figure for each lesson of the course but the last, which needs terminals.
func galleryPictures(l i18n.Lang) (list []*Picture) {
	course, err := lesson.Load(lesson.Built(), string(l))
	if err != nil {
		panic(err) // the lessons are embedded, and a test loads them
	}
	lessons := course.Parts[0].Lessons
	for _, one := range lessons[:len(lessons)-1] {
		p := Picture{Name: one.Name, Script: figureOf(one.Question, one, one.Start, one.Ask.Lines), lang: l, learned: one.Learned}
		if one.Name == "two-groups" { // only its task has two groups
			p.Script = figureOf(one.Question, one, one.TaskStart(), one.Played(&one.Ways[1]))
		}
		if one.Name == rebalanceLesson {
			p.Name, p.Script = RebalanceFigure, "# title: "+one.Question+"\n"+
				strings.Replace(rebalanceScript, "CAPTION", l.Text("Three consumers share three partitions. Lynx will now close."), 1)
		}
		if one.Name == "at-least-once" {
			list = append(list, deliveryPictures(l, one)...)
			continue
		}
		list = append(list, newPicture(p))
	}
	return list
}

// deliveryPictures returns the two figures of the lesson on delivery semantics. With their buttons, a reader gives
// the consumer new work, and crashes it again.
func deliveryPictures(l i18n.Lang, one *lesson.Lesson) []*Picture {
	buttons := "# button: " + strconv.Quote(l.Text("More orders")) + " producer set shop rate=2/s " + customersAndGoods + "\n# button: consumer crash Heron\n"
	way := &one.Ways[0]
	_, why, _ := strings.Cut(way.Result.Markdown, "\n\n")
	return []*Picture{
		newPicture(Picture{Name: one.Name, lang: l, learned: one.Learned,
			Script: figureOf(l.Text("Bill first, then commit (at least once)"), one, one.Start, one.Ask.Lines) + buttons}),
		newPicture(Picture{Name: "at-most-once", lang: l, learned: why, Script: figureOf(way.Says, one, one.TaskStart(), one.Played(way)) + buttons}),
	}
}

// figureOf returns the script of a figure that begins after the lines start of a lesson, and plays its lines played.
func figureOf(title string, one *lesson.Lesson, start, played []lesson.Line) string {
	lines := []string{"# title: " + title, "# view: " + cmp.Or(one.View, "topic")}
	lines = append(lines, slices.DeleteFunc(lesson.Texts(start), func(line string) bool { return strings.HasPrefix(line, "#") })...)
	lines = append(lines, "# caption: "+lastCaption(start))
	for _, line := range lesson.Texts(played) {
		if caption, ok := lesson.Caption(line); ok {
			line = "# caption: " + caption
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n") + "\n"
}

// articleFigure matches a figure in the Markdown of the article: its height and its script.
var articleFigure = regexp.MustCompile("(?s)```partita height=\"(\\d+)\"[^\n]*\n(.*?)\n```")

// articleStage is the width of the stage in the article's column.
const articleStage = 816

func articlePictures(l i18n.Lang) (list []*Picture) {
	const below, legend, legendFrom, phone = 88, 28, 360, 24 // what a figure has besides its stage; see web/ui/figure.css
	_, text := textOf(l, "article")
	for i, match := range articleFigure.FindAllStringSubmatch(text, -1) {
		height, _ := strconv.Atoi(match[1])
		wide := int32(height - below)
		if height >= legendFrom {
			wide -= legend
		}
		list = append(list, newPicture(Picture{Name: "article-" + strconv.Itoa(i+1), Script: match[2], lang: l, width: articleStage, heights: [2]int32{wide, wide - phone}}))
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
