package page

import (
	"strings"

	"partita/engine/explain/frame"
	"partita/static"
	"partita/web/site/i18n"
)

// WholeCookie names the cookie of a visitor who has chosen the whole playground. Its value is 1. The page's script
// sets it.
const WholeCookie = "partita-whole"

// TourScript returns the script of the first view: one partition, one consumer, and a few records that wait.
// web/ui/app/tour.ts has the lines of the later steps.
//
// The consumer commits each record and is exactly as fast as the producer, with the 20 ms that a commit takes. So the
// picture keeps its shape for any length of time.
// Each key has its own colour, and no key is blue, because blue marks the consumer. Every
// second key moves to partition 1 when the tour adds that partition.
func TourScript(l i18n.Lang) string {
	return `cluster group.consumer.session.timeout.ms=8s group.consumer.heartbeat.interval.ms=1s
topic create orders partitions=1
producer add shop topic=orders rate=0.625/s keys=` + l.Text("tea,egg,pie,rice") + ` metadata.max.age.ms=500ms
advance 5400ms
consumer add c1 group=billing topics=orders group.protocol=consumer process=1580ms commit=after max.poll.records=1 auto.offset.reset=earliest
advance 15500ms`
}

// Tour is the server-rendered start of the tour, which guides a new visitor from one row of records to the whole
// playground.
type Tour struct {
	Script string
	Stages []Stage
	// Headline is the first sentence in two parts: before and after the name of the group.
	Headline     [2]string
	Topic, Group string
}

// FirstView returns the view model of the page at / for a new visitor. frame is the result of TourScript.
func FirstView(l i18n.Lang, frame *frame.Frame) PlaygroundView {
	v := playground(l, "tour.js", frame)
	v.Wear = static.URL("tour.css")
	v.Tour = &Tour{Script: TourScript(l), Topic: frame.Topics[0].Name, Group: frame.Groups[0].Name}
	v.Tour.Headline[0], v.Tour.Headline[1], _ = strings.Cut(l.Text("New orders arrive on the right. The program billing reads them, one by one."), v.Tour.Group)
	for _, m := range tourMeasures {
		d := drawing{lang: l, frame: frame, measure: m, right: m.width}
		d.drawTourRow()
		v.Tour.Stages = append(v.Tour.Stages, Stage{Look: m.look, Width: m.width, Height: m.cell + tourLabels, Title: describe(l, frame), Shapes: d.shapes})
	}
	return v
}

// tourMeasures match web/ui/stage/simple-view.ts. The style sheet aligns a picture to the right and cuts off its
// left part, so each picture is wider than its window.
var tourMeasures = [...]measure{
	{look: "wide", width: 2400, cell: 84, cells: 14},
	{look: "narrow", width: 800, cell: 64, cells: 5},
}

// tourLabels is the height of the labels below a row, in pixels.
const tourLabels = 60

// drawTourRow draws the only partition with whole keys in its cells, and a label for each state of a record.
func (d *drawing) drawTourRow() {
	log, reading := &d.frame.Logs[0], d.frame.Marks[0].Committed
	x := func(offset int64) int { return d.right - int(log.LEO+1-offset)*d.cell + 3 }
	word := func(offset int64, ink, text string) {
		d.text(x(offset)+(d.cell-3)/2, d.cell*61/100, d.cell*32/100, ink, text, "text-anchor", "middle", "class", "mono", "font-weight", "600")
	}
	for i, cell := range log.Cells {
		offset, opacity, ink := log.First+int64(i), "1", "on-k"
		if offset < reading {
			opacity, ink = "0.26", "ink-2"
		}
		d.rect(x(offset), 0, d.cell-3, d.cell-2, 8, "fill", token("k"+px(int(cell>>frame.CellHueShift&frame.CellHueMask))), "opacity", opacity)
		word(offset, ink, log.Words[i])
	}
	d.rect(x(log.LEO)+1, 1, d.cell-5, d.cell-4, 7, "fill", "none", "stroke", token("rule-2"), "stroke-width", "1.5", "stroke-dasharray", "3 3")
	word(log.LEO, "ink-3", d.lang.Text("cake"))

	size := max(13, d.cell/5)
	label := func(from, to int64, bar, ink string, lines ...string) {
		d.rect(x(from), d.cell+4, x(to)-x(from)-3, 4, 0, "fill", token(bar))
		for i, line := range lines {
			d.text((x(from)+x(to)-3)/2, d.cell+14+size+i*(size+3), size, ink, line, "text-anchor", "middle", "font-weight", "600")
		}
	}
	l := d.lang
	if first := max(log.First, log.LEO-int64(d.cells)); reading-first > 1 {
		label(first, reading, "rule-2", "ink-2", l.Text("already read, and still here"))
	}
	label(reading, reading+1, "g1", "g1", d.frame.Groups[0].Name, l.Text("reads this"))
	label(reading+1, log.LEO, "ink-3", "ink-2", l.Text("{0} still waiting", number(log.LEO-reading-1)))
	label(log.LEO, log.LEO+1, "accent", "accent", l.Text("your {0}", l.Text("cake")), l.Text("goes here"))
}
