package stage

import (
	"slices"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// Sizes of a comparison, in CSS pixels.
const (
	resultsWidth = 310 // the column of texts beside the ribbons
	axisHeight   = 22
	maxRunPitch  = 26 // from one line of a ribbon to the next
	runHead      = 25 // above a ribbon, for the protocol's name
	// The least heights of the picture. In a wide one, six lines of a ribbon have room for names.
	minWideComparison, minNarrowComparison = 432, 480
)

// layoutComparison draws one ribbon for each protocol, over the same time.
func (l *layout) layoutComparison(choice CompareChoice) {
	c := l.Comparison(l.Group, choice)
	l.Rebalance, l.Title = choice.Record, texts.Say("Partita plays this event under three protocols.")
	if !l.record.Done {
		l.Title = texts.Say("The comparison begins when this rebalance has ended.")
	} else if c == nil || !c.Done {
		l.Work = CompareQuestion + choice.scene() + " " + l.Group
	}
	if c == nil {
		return
	}
	l.Title, l.Detail = c.Title, c.Detail
	if len(c.Members) == 0 {
		return
	}
	for _, r := range c.Members {
		l.Name(r)
	}
	l.addConditions(c, choice)
	l.Actions = append(l.Actions, saveAction())
	if len(c.Runs) > 0 {
		l.drawRuns(c, choice.Busy)
	}
}

// drawRuns draws the ribbons, and below them the axis, the legend and the method.
func (l *layout) drawRuns(c *Comparison, busy bool) {
	caption := []string{texts.Say("Each row is a partition, in the colour of its reader.")}
	if busy {
		caption = append([]string{texts.Say("The time in which {0} does not poll is no pause of the rebalance, and is not counted.", c.Busy)}, caption...)
	}
	end := protocol.Time(max(c.EndMs, 500))
	ribbon, lines := Ribbon{From: -end / 6, To: end * 7 / 6}, Rect{}
	if l.Narrow() {
		l.Height = max(l.Height, minNarrowComparison) // the page scales the picture down
	} else if l.Height < minWideComparison {
		l.Width, l.Height = min(l.Width*minWideComparison/l.Height, maxWidth), minWideComparison
	}
	// A line that wraps is not full.
	method := Rect{W: l.Width, H: (NeededWidth(frame.LookFaint, c.Method, SmallFont)*10/9/l.Width + 1) * LineHeight(SmallFont)}
	legend := Rect{W: l.Width, H: l.legendHeight()}
	height := min((l.Height-axisHeight-legend.H-method.H)/int32(len(c.Runs)), 70+int32(len(c.Rows))*maxRunPitch)
	for i := range c.Runs {
		run := &c.Runs[i]
		ribbon.ID, ribbon.Lines = "run "+number(i), nil
		for j, name := range c.Rows {
			ribbon.Lines = append(ribbon.Lines, RibbonLine{Label: name, Spans: run.Rows[j]})
		}
		lines = l.drawRunTexts(run, ribbon.ID, Rect{Y: int32(i) * height, W: l.Width, H: height})
		lines.H -= lines.H % int32(len(c.Rows))
		l.Ribbon(&ribbon, lines)
		l.Add(ribbon.ID+" event", frame.FormLine, frame.LookEvent, Rect{ribbon.X(lines, 0), lines.Y - 3, 0, lines.H + 4})
		l.drawTimeout(run, &ribbon, lines)
		figures := run.Title
		if run.Sum != "" {
			figures = texts.Say("{0}. {1}", run.Title, run.Sum)
		}
		l.Summary = join(l.Summary, texts.Say("{0}: {1}.", run.Protocol.Name(), figures))
	}
	l.Summary = join(l.Summary, c.Method)
	l.drawAxis(c.Events[c.Event], &ribbon, lines)
	legend.Y = lines.bottom() + axisHeight
	l.drawLegend(legend, caption, l.usedMarks())
	l.small("method", frame.FormText, frame.LookFaint, 0, legend.bottom()+method.H/2, method.W, c.Method).H = method.H
}

// drawTimeout marks when a timeout removed the member of the event, and names that timeout on the longest pause.
func (l *layout) drawTimeout(run *ComparedRun, r *Ribbon, lines Rect) {
	const height = 18
	if run.TimeoutMs == 0 {
		return
	}
	left, right := r.X(lines, 0), r.X(lines, protocol.Time(run.TimeoutMs))
	l.Add(r.ID+" timeout", frame.FormLine, frame.LookEvent, Rect{right, lines.Y - 3, 0, lines.H + 4})
	row := slices.IndexFunc(run.Rows, func(spans []rebalance.Span) bool {
		return len(spans) > 2 && spans[1].Reader == nil && int64(spans[1].At) < run.TimeoutMs/2 && int64(spans[2].At) >= run.TimeoutMs
	})
	if width := labelWidth(frame.LookAlert, run.Timeout); row >= 0 && width+8 <= right-left && lines.H >= height {
		y := lines.Y + int32(row)*lines.H/int32(len(run.Rows)) + 3
		at := Rect{(left + right - width) / 2, min(y, lines.bottom()-height), width, height}
		l.Add(r.ID+" paper", frame.FormBox, frame.LookPaper, at)
		l.small(r.ID+" wait", frame.FormCentered, frame.LookAlert, at.X+at.W/2, at.middle(), at.W, run.Timeout)
	}
}

// drawRunTexts draws the name and the results of a run, and returns the place that is left for its ribbon.
func (l *layout) drawRunTexts(run *ComparedRun, id string, area Rect) Rect {
	name, look := run.Protocol.Name(), frame.LookAlert
	if run.Paused == 0 {
		look = frame.LookStrong
	}
	text := func(part string, form frame.Form, look frame.Look, x, y, width, size int32, text string) {
		l.Text(id+" "+part, form, look, x, area.Y+y, width, text).Size = size
	}
	if l.Narrow() {
		width := min(TextWidth(name, 16), area.W/3)
		text("name", frame.FormText, frame.LookStrong, 0, 10, width, 16, name)
		text("meaning", frame.FormText, frame.LookFaint, 0, 27, area.W, SmallFont, shortMeaning(run.Protocol))
		text("sum", frame.FormRight, frame.LookPlain, area.W, 11, area.W-width, 13, run.Sum)
		text("title", frame.FormText, look, 0, 43, area.W, 13, run.Title)
		return Rect{0, area.Y + 55, area.W, area.H - 55 - 6}
	}
	results := min(resultsWidth, area.W/3)
	width, x, middle := TextWidth(name, 19), area.W-results+20, (runHead+area.H)/2-2
	text("name", frame.FormText, frame.LookStrong, 0, 11, width, 19, name)
	text("meaning", frame.FormText, frame.LookFaint, width+4, 13, area.W-width-4, 15, run.Protocol.Meaning())
	size := min(21, results/14)
	text("title", frame.FormText, look, x, middle-24, results-20, size, run.Title)
	text("sum", frame.FormText, look, x, middle+2, results-20, size, run.Sum)
	text("detail", frame.FormText, frame.LookPlain, x, middle+26, results-20, 14, run.Detail)
	return Rect{0, area.Y + runHead, area.W - results, area.H - runHead - 4}
}

// shortMeaning is Protocol.Meaning in one line of a phone.
func shortMeaning(p rebalance.Protocol) string {
	return [...]string{texts.Say("Every member gives up all its partitions."), texts.Say("Members give up only the partitions that move."),
		texts.Say("No member waits for the whole group.")}[p]
}

// drawAxis writes the event and round times below the last ribbon.
func (l *layout) drawAxis(event string, r *Ribbon, lines Rect) {
	const tickWidth = 84
	y, zero := lines.bottom()+axisHeight/2+2, r.X(lines, 0)
	width := min(TextWidth(event, 13)+40, lines.W/2) // it is a whole sentence in Korean
	left := max(0, zero-width/2)
	l.Text("event", frame.FormCentered, frame.LookStrong, left+width/2, y, width, event).Size = 13
	step := protocol.Time(100)
	for i := 0; r.X(lines, step)-zero < tickWidth+16 && step < r.To; i++ {
		step = step * [...]protocol.Time{4, 5, 4}[i%3] / 2 // 100, 200, 500, 1000
	}
	for at := step; r.X(lines, at)+tickWidth/2 <= l.Width && at < r.To; at = at.Plus(step) {
		if x := r.X(lines, at); x-tickWidth/2 >= left+width {
			l.Add("tick "+number(at), frame.FormLine, frame.LookFaint, Rect{x, lines.bottom() - 1, 0, 5})
			l.Text("time "+number(at), frame.FormCentered, frame.LookFaint, x, y, tickWidth, texts.Say("after {0}", rebalance.Duration(int64(at)))).Size = 13
		}
	}
}
