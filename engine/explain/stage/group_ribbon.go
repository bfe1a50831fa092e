package stage

import (
	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// Ribbon has one line for each partition, over time, in the colour of its reader.
type Ribbon struct {
	ID       string // the first part of its shapes' ids
	From, To protocol.Time
	Lines    []RibbonLine
}

// RibbonLine is one partition of a Ribbon.
type RibbonLine struct {
	Label string
	Spans []rebalance.Span
}

// Sizes of a ribbon, in CSS pixels.
const (
	maxLinePitch   = 17
	minLabeledLine = 14 // the least pitch of lines that have labels
	lineLabelWidth = 18
	ribbonHead     = 38 // for the heading and the names of events
)

// ribbonHeight returns the height of a ribbon with its heading. It is at most about limit.
func ribbonHeight(lines int, limit int32) int32 {
	n := int32(max(1, lines))
	return ribbonHead + n*min(max((limit-ribbonHead)/n, 1), maxLinePitch)
}

// X returns the position of a time, if the ribbon's lines fill an area.
func (r *Ribbon) X(area Rect, at protocol.Time) int32 {
	return area.X + lineLabelWidth + int32(int64(area.W-lineLabelWidth)*int64(min(max(at, r.From), r.To)-r.From)/int64(r.To-r.From))
}

// Ribbon draws the lines of a ribbon into an area.
func (c Canvas) Ribbon(r *Ribbon, area Rect) {
	pitch := max(1, area.H/int32(max(1, len(r.Lines))))
	height := pitch - min(2, pitch/4)
	var named []ribbonName // the names that the line above has, or has left out
	for i, line := range r.Lines {
		y, id := area.Y+int32(i)*pitch, r.ID+" "+number(i)+" "
		if pitch >= minLabeledLine && len(line.Label) <= 2 {
			c.Text(id, frame.FormText, frame.LookFaint, area.X, y+height/2, lineLabelWidth, line.Label).Size = SmallFont
		}
		above := named
		named = nil
		for j, span := range line.Spans {
			until := r.To
			if j+1 < len(line.Spans) {
				until = line.Spans[j+1].At
			}
			x, right := r.X(area, span.At), r.X(area, until)
			if until <= r.From || span.At >= r.To || until == span.At {
				continue
			}
			at, key := Rect{x, y, right - x, height}, id+number(span.At)
			if span.Reader == nil {
				at.W = max(at.W, 3) // even a short pause must be seen
				c.Add(key, frame.FormBox, frame.LookNoReader, at)
				continue
			}
			if j > 0 && line.Spans[j-1].Reader == nil && line.Spans[j-1].At < span.At && span.At > r.From {
				at.X = min(right, max(x, r.X(area, line.Spans[j-1].At)+3))
				at.W = right - at.X
			}
			look := frame.LookReads
			if span.Busy {
				look = frame.LookBusy
			}
			c.Add(key, frame.FormBox, look, at).Color = span.Reader.Color
			if lists.Has(above, func(n ribbonName) bool { return n.reader == span.Reader && max(n.x-x, x-n.x) < 80 }) {
				named = append(named, ribbonName{span.Reader, x})
			} else if width := TextWidth(span.Reader.Name, SmallFont); pitch >= minLabeledLine && at.W > width+8 && !span.Busy && (j == 0 || span.At <= r.From || !continues(line.Spans[:j], span.Reader)) {
				c.Text(key+" name", frame.FormText, frame.LookOnColor, at.X+5, y+height/2, width, span.Reader.Name).Size = SmallFont
				named = append(named, ribbonName{span.Reader, x})
			}
		}
	}
}

// ribbonName is a reader's name on a line of a ribbon.
type ribbonName struct {
	reader *rebalance.Reader
	x      int32
}

// continues reports whether a reader is also the last reader in the earlier spans.
func continues(earlier []rebalance.Span, reader *rebalance.Reader) bool {
	for i := len(earlier) - 1; i >= 0; i-- {
		if earlier[i].Reader != nil {
			return earlier[i].Reader == reader
		}
	}
	return false
}

// ribbonStepMs is the step in which the ribbon moves. Most frames then have the same ribbon, which costs no traffic.
const ribbonStepMs = 200

// drawHistory draws the ribbon of the last seconds, with the causes of its rebalances.
func (l *layout) drawHistory(s *scene, area Rect) {
	if len(s.rows) == 0 {
		return
	}
	length := protocol.Time(30_000)
	if l.Narrow() {
		length = 20_000
	}
	// Show a long rebalance whole, for as long as a short one.
	for r := l.record; r != nil && length < 600_000 && l.now-r.Began > length*9/10 && (!r.Done || r.Ended-r.Began > length/2 && l.now-r.Ended < length); {
		length *= 2
	}
	to := l.now.Plus(ribbonStepMs-1) / ribbonStepMs * ribbonStepMs
	r := Ribbon{ID: "ribbon", From: to - length, To: to}
	for i := range s.rows {
		if r.Lines = append(r.Lines, RibbonLine{Label: s.rows[i].label}); s.rows[i].history != nil {
			r.Lines[i].Spans = s.rows[i].history.Spans
		}
	}
	lines := Rect{area.X, area.Y + ribbonHead, area.W, area.H - ribbonHead}
	title := texts.Say("Who read each partition")
	if l.Polled {
		title = texts.Say("Who owned each partition, at each poll")
	}
	if len(l.Frame.Groups) > 1 {
		title = texts.Say("In {0}: {1}", l.Group, title)
	}
	now := TextWidth(texts.Say("now"), SmallFont) + 8
	l.say("ribbon title", frame.FormText, frame.LookStrong, Rect{area.X, area.Y + 9, area.W - now, 0}, 14, texts.Say("{0}, in the last {1}", title, texts.Span(int64(length))), title)
	l.small("ribbon to", frame.FormRight, frame.LookFaint, area.right(), area.Y+9, now, texts.Say("now"))
	l.Ribbon(&r, lines)
	l.labelLongestPause(&r, lines)
	l.drawCauses(&r, lines)
}

// labelLongestPause writes on the longest time without a reader how long it was, if the text has room there.
func (l *layout) labelLongestPause(r *Ribbon, area Rect) {
	const height = 18
	var longest Rect
	hasEnded := false
	pitch, ms := area.H/int32(len(r.Lines)), protocol.Time(0)
	for i, line := range r.Lines {
		for j, span := range line.Spans {
			until := min(r.To, l.now)
			if j+1 < len(line.Spans) {
				until = line.Spans[j+1].At
			}
			x := r.X(area, span.At)
			if at := (Rect{x, area.Y + int32(i)*pitch, r.X(area, until) - x, pitch}); span.Reader == nil && at.W > longest.W {
				longest, ms, hasEnded = at, until-span.At, j+1 < len(line.Spans)
			}
		}
	}
	time := texts.Span(max(1000, (int64(ms)+500)/1000*1000))
	if hasEnded { // as in the receipt
		time = rebalance.Duration(int64(ms))
	}
	text := texts.Say("nobody read for {0}", time)
	if width := labelWidth(frame.LookAlert, text); width+24 <= longest.W && area.H >= height && ms >= 1000 {
		at := Rect{longest.X + (longest.W-width)/2, min(longest.Y+2, area.bottom()-height), width, height}
		l.Add("pause paper", frame.FormBox, frame.LookPaper, at)
		l.small("pause", frame.FormCentered, frame.LookAlert, at.X+at.W/2, at.middle(), at.W, text)
	}
}

// laterCauseMs is the least time between two causes of one rebalance that get a mark each.
const laterCauseMs = 1500

// drawCauses marks what began each rebalance, newest first, and lets a click replay it.
func (l *layout) drawCauses(r *Ribbon, lines Rect) {
	free, freeControl := lines.right()+8, lines.right() // labels and controls so far begin here
	mark := func(id string, at protocol.Time, label string, spare int32) {
		if at < r.From {
			return
		}
		x, width := r.X(lines, at), TextWidth(label, SmallFont)+spare
		l.Add("event "+id, frame.FormLine, frame.LookEvent, Rect{x, lines.Y - 5, 0, lines.H + 5})
		if left := max(min(x-width/2, free-8-width), 0); left+width+8 <= free && left+width >= x-4 {
			l.Text("cause "+id, frame.FormCentered, frame.LookStrong, left+width/2, lines.Y-12, width, label).Size = SmallFont
			free = left
		}
	}
	for i := len(l.history.Records) - 1; i >= 0; i-- {
		record := &l.history.Records[i]
		cause, id, end := &record.Causes[0], number(record.Number), record.Ended
		if !record.Done {
			end = r.To
		}
		if end < r.From || isOpening(record) {
			continue
		}
		if cause.TimedOut != 0 {
			mark(id+" timeout", cause.TimedOut, texts.Say("its session timed out"), 0)
		}
		for j := len(record.Causes) - 1; j > 0; j-- { // The record's label names the causes of the first kind.
			if other := &record.Causes[j]; other.Kind != cause.Kind && other.At-record.Causes[j-1].At >= laterCauseMs {
				mark(id+" "+number(j), other.At, other.Label(), 88)
			}
		}
		mark(id, cause.At, record.Label(), 88) // it is a whole sentence in Korean
		right := min(r.X(lines, end)+pointerSize/2, freeControl)
		if x := min(r.X(lines, record.Began)-pointerSize/2, right-pointerSize); record.Done && len(record.Steps) > 0 && x >= 0 {
			label := texts.Say("Replay: {0}", record.Label())
			l.control("replay "+id, "", label, Rect{x, lines.Y, right - x, max(pointerSize, lines.H)}, frame.Action{Kind: frame.ActionShow, Label: label, Value: replayScene(record.Number, 1)})
			freeControl = x
		}
	}
}
