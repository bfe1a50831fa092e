package page

import (
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"partita/engine/explain/frame"
	"partita/web/site/i18n"
)

// Stage is the server-rendered picture of a frame, as SVG shapes. Each partition is a row with one cell per
// record, the newest on the right. The partition's owner is drawn to the right of the row. Lengths are pixels
// before the picture is scaled.
type Stage struct {
	// CSS class, "wide" or "narrow". The window's width decides which stage is visible.
	Look          string
	Width, Height int
	Title         string
	Shapes        []Shape
}

// Shape is one SVG element: rect, line, path or text.
type Shape struct {
	Element string
	Attrs   templ.OrderedAttributes
	Text    string
}

// measure holds the layout of a stage. The values match the animated stage (web/ui/stage/layout.ts) in a window of
// 1280 or 390 pixels, so that little moves when the animated stage replaces this picture.
type measure struct {
	look  string
	width int
	// left edge of the rows, width of a column of owners, gap between columns
	left, owner, gap  int
	cell, head, pitch int
	cells             int // maximum number of cells in a row
}

var measures = [...]measure{
	{look: "wide", width: 1224, left: 34, owner: 132, gap: 12, cell: 39, head: 54, pitch: 121, cells: 23},
	{look: "narrow", width: 376, left: 44, owner: 66, gap: 7, cell: 36, head: 54, pitch: 127, cells: 6},
}

// MaxCells is the maximum number of cells per partition in the server-rendered picture.
const MaxCells = 23

// rulerAll limits the offset labels. Up to this log end offset, every record cell is labelled with its offset. In
// longer logs, only every fifth cell is labelled.
const rulerAll = 10

// maxGroups and maxPartitions limit the server-rendered picture. The animated stage shows all groups and
// partitions.
const (
	maxGroups     = 2
	maxPartitions = 4
	rulerHeight   = 20
	lineHeight    = 22
)

// NewStages draws a frame for a wide and for a narrow window. It does not retain f.
func NewStages(l i18n.Lang, f *frame.Frame) []Stage {
	stages := make([]Stage, len(measures))
	for i, m := range measures {
		d := drawing{lang: l, frame: f, measure: m, groups: min(len(f.Groups), maxGroups), rows: min(len(f.Logs), maxPartitions)}
		d.right = m.width - d.groups*(m.owner+m.gap)
		d.draw()
		stages[i] = Stage{Look: m.look, Width: m.width, Height: m.head + d.rows*m.pitch, Title: describe(l, f), Shapes: d.shapes}
	}
	return stages
}

// describe returns the picture's title, for screen readers.
func describe(l i18n.Lang, f *frame.Frame) string {
	return l.Text("{0}, {1} in view, {2}.",
		l.Count(len(f.Topics), "{0} topic", "{0} topics"),
		l.Count(len(f.Logs), "{0} partition", "{0} partitions"),
		l.Count(len(f.Groups), "{0} consumer group", "{0} consumer groups"))
}

type drawing struct {
	measure
	lang         i18n.Lang
	frame        *frame.Frame
	shapes       []Shape
	right        int // right edge of the rows of cells
	groups, rows int // number of groups and partitions that are drawn
}

// add appends one SVG element. pairs holds attribute names and values, alternating.
func (d *drawing) add(element, text string, pairs ...string) {
	attrs := make(templ.OrderedAttributes, 0, len(pairs)/2)
	for i := 0; i+1 < len(pairs); i += 2 {
		attrs = append(attrs, templ.KeyValue[string, any]{Key: pairs[i], Value: pairs[i+1]})
	}
	d.shapes = append(d.shapes, Shape{Element: element, Attrs: attrs, Text: text})
}

func (d *drawing) rect(x, y, w, h, r int, pairs ...string) {
	d.add("rect", "", append([]string{"x", px(x), "y", px(y), "width", px(w), "height", px(h), "rx", px(r)}, pairs...)...)
}

func (d *drawing) line(x1, y1, x2, y2 int, pairs ...string) {
	d.add("line", "", append([]string{"x1", px(x1), "y1", px(y1), "x2", px(x2), "y2", px(y2)}, pairs...)...)
}

func (d *drawing) text(x, y, size int, fill, text string, pairs ...string) {
	d.add("text", text, append([]string{"x", px(x), "y", px(y), "font-size", px(size), "fill", token(fill)}, pairs...)...)
}

func (d *drawing) draw() {
	for i := range d.frame.Topics {
		if d.frame.Topics[i].InView {
			name := clip(d.frame.Topics[i].Name, 24)
			d.text(d.left-34, d.head-8, 20, "ink", name, "font-weight", "700")
			break
		}
	}
	for g := range d.groups {
		group := &d.frame.Groups[g]
		d.text(d.column(g)+2, d.head-26, 17, groupToken(group), clip(group.Name, d.owner/10), "font-weight", "700")
	}
	for s := range d.rows {
		d.drawPartition(s)
	}
	for g := range d.groups {
		d.drawOwners(g)
	}
}

// column returns the left edge of the column that shows the members of group g.
func (d *drawing) column(g int) int { return d.right + d.gap + g*(d.owner+d.gap) }

// cellsAt returns the y coordinate of the top of a partition's cells.
func (d *drawing) cellsAt(log int) int { return d.head + log*d.pitch + rulerHeight }

// cellX returns the left edge of the cell for an offset. The newest cell has the same x in every partition.
func (d *drawing) cellX(s *frame.Log, offset int64) int {
	return d.right - int(min(s.LEO+1-offset, int64(d.cells+1)))*d.cell
}

func (d *drawing) drawPartition(index int) {
	s, y := &d.frame.Logs[index], d.cellsAt(index)
	d.text(d.left-12, y+25, 17, "ink", strconv.Itoa(int(s.Partition)), "text-anchor", "end", "font-weight", "650")
	first := s.First + int64(max(0, len(s.Cells)-d.cells))
	for i, cell := range s.Cells[first-s.First:] {
		offset := first + int64(i)
		if x := d.cellX(s, offset); x >= d.left {
			d.cellShape(x+3, y, cell, offset >= s.HW)
			if offset%5 == 0 || s.LEO <= rulerAll {
				d.text(x+3+(d.cell-3)/2, y-7, 14, "ink-3", number(offset), "text-anchor", "middle", "class", "mono")
			}
		}
	}
	d.rect(d.cellX(s, s.LEO)+4, y+1, d.cell-5, d.cell-4, 6, "fill", "none", "stroke", token("rule-2"), "stroke-width", "1.5", "stroke-dasharray", "3 3")
	d.drawArriving(s, index, y)
	row := 0
	for i := range d.frame.Marks {
		if m := &d.frame.Marks[i]; int(m.Log) == index && int(m.Group) < d.groups {
			d.drawMark(s, m, y+d.cell-2+row*lineHeight+14)
			row++
		}
	}
}

func (d *drawing) cellShape(x, y int, cell uint32, unreadable bool) {
	if cell&frame.CellGap != 0 {
		return
	}
	fill, ink := token("k0"), "ink-2"
	if hue := cell >> 16 & 15; hue >= 1 && hue <= 6 && !unreadable {
		fill, ink = token("k"+strconv.Itoa(int(hue))), "on-k"
	}
	d.rect(x, y, d.cell-3, d.cell-2, 6, "fill", fill)
	key := "·"
	switch code := cell & 0xffff; {
	case code >= frame.CellNumber && code < frame.CellNumber+100:
		key = strconv.Itoa(int(code-frame.CellNumber) + 100)[1:]
	case code > ' ' && (code < 0xd800 || code > 0xdfff):
		key = string(rune(code))
	}
	d.text(x+(d.cell-3)/2, y+24, 16, ink, key, "text-anchor", "middle", "class", "mono", "font-weight", "600")
}

// drawArriving draws a record that is being produced to the partition. The style sheet animates it, or hides it if
// the user prefers reduced motion.
func (d *drawing) drawArriving(s *frame.Log, index, y int) {
	for i := range d.frame.Flights {
		if f := &d.frame.Flights[i]; f.Kind == frame.FlightProduce && int(f.Log) == index {
			hue := min(f.Cell>>16&15, 6)
			d.rect(d.cellX(s, s.LEO)+3, y, d.cell-3, d.cell-2, 6, "fill", token("k"+strconv.Itoa(int(hue))), "class", "flight")
			return
		}
	}
}

// drawMark draws a group's progress in a partition: a bar at the committed offset and a diamond at the position.
func (d *drawing) drawMark(s *frame.Log, m *frame.Mark, y int) {
	colour := token(groupToken(&d.frame.Groups[m.Group]))
	read := max(d.left, d.cellX(s, max(m.Position, m.Committed, s.LogStart)))
	d.line(read, y, d.cellX(s, s.LEO), y, "stroke", colour, "stroke-width", "2", "stroke-dasharray", "1.5 4.5")
	if m.Committed >= 0 {
		from := max(d.left, d.cellX(s, m.Committed))
		d.line(from, y, read, y, "stroke", colour, "stroke-width", "3")
		d.line(from, y-8, from, y+8, "stroke", colour, "stroke-width", "3")
	}
	d.add("path", "", "d", "M"+px(read)+" "+px(y-8)+"l6 8-6 8-6-8z", "fill", colour)
}

// drawOwners draws a card for the member that owns each partition. Adjacent partitions of a topic with the same
// owner share one card.
func (d *drawing) drawOwners(g int) {
	group := &d.frame.Groups[g]
	owner := make([]int32, d.rows)
	lag := make([]int64, d.rows)
	for i := range owner {
		owner[i] = -1
	}
	for i := range d.frame.Marks {
		if m := &d.frame.Marks[i]; int(m.Group) == g && int(m.Log) < d.rows {
			owner[m.Log], lag[m.Log] = m.Member, m.Lag
		}
	}
	for from := 0; from < d.rows; {
		to, sum := from+1, lag[from]
		for ; to < d.rows && owner[to] == owner[from] && d.frame.Logs[to].Topic == d.frame.Logs[from].Topic; to++ {
			sum += lag[to]
		}
		if m := owner[from]; m >= 0 && int(m) < len(group.Members) {
			top, bottom := d.cellsAt(from)-3, d.head+to*d.pitch-14
			x := d.column(g)
			d.rect(x, top, d.owner, bottom-top, 9, "fill", token("paper"), "stroke", token("rule-2"))
			d.rect(x, top, 5, bottom-top, 2, "fill", token(groupToken(group)))
			d.text(x+15, (top+bottom)/2-2, 19, "ink", clip(group.Members[m].Name, d.owner/12), "font-weight", "700")
			d.text(x+15, (top+bottom)/2+18, 15, "ink-2", d.lang.Text("lag {0}", number(sum)))
		}
		from = to
	}
}

func groupToken(g *frame.Group) string { return "g" + strconv.Itoa(int(max(1, min(g.Hue, 6)))) }

// token returns the CSS reference to a colour variable of the style sheet.
func token(name string) string { return "var(--" + name + ")" }

func px(n int) string { return strconv.Itoa(n) }

// clip shortens text to at most the given number of characters. A shortened text ends in an ellipsis.
func clip(text string, most int) string {
	runes := []rune(text)
	if len(runes) <= most {
		return text
	}
	return strings.TrimRight(string(runes[:most-1]), " …") + "…"
}
