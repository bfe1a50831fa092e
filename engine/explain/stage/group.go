package stage

import (
	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/sim/rebalance"
)

// layoutGroup lays out the Group view: the present, a step of a replay, or a comparison.
func (l *layout) layoutGroup(v View) {
	f, from := l.Frame, l.Source
	if l.index >= 0 {
		l.group = &f.Groups[l.index]
		l.Group, l.history = l.group.Name, from.History(l.group.Name)
	}
	if l.history == nil {
		l.history = &rebalance.History{}
	}
	kind, number, step := v.Parts()
	if r := l.history.Record(number); kind == SceneReplay && r != nil && len(r.Steps) > 0 {
		l.record = r
		l.layoutReplay(int(step))
		return
	}
	if choice, ok := v.CompareChoice(); ok && from.Comparison != nil && l.history.Record(choice.Record) != nil {
		l.record = l.history.Record(choice.Record)
		l.layoutComparison(choice)
		return
	}
	if r := l.history.Last(); r != nil && !isOpening(r) {
		l.record = r
	}
	l.layoutNow()
}

// ChooseGroup returns the index of the named group in a frame. For any other name it returns the consumer group with
// the most members, or -1.
func ChooseGroup(f *frame.Frame, name string) (best int) {
	weight := func(i int) int {
		if !isInView(f, i) {
			return -1
		}
		return len(f.Groups[i].Members)
	}
	best = -1
	for i := range f.Groups {
		switch g := &f.Groups[i]; {
		case g.Kind == frame.KindShare:
		case g.Name == name:
			return i
		case best < 0 || weight(i) > weight(best):
			best = i
		}
	}
	return best
}

// isInView reports whether a group may read the partitions in view. If a terminal has chosen the topic, the groups of
// other topics do not.
func isInView(f *frame.Frame, group int) bool {
	return len(f.Logs) == int(f.Partitions) || lists.Has(f.Marks, func(m frame.Mark) bool { return int(m.Group) == group }) ||
		lists.Has(f.Terminals, func(t frame.Terminal) bool { return t.Group == f.Groups[group].Name })
}

// isOpening reports whether a finished record only gave several members their first partitions. It needs no receipt.
func isOpening(r *rebalance.Record) bool {
	return r.Done && len(r.Causes) > 1 && !lists.Has(r.Handovers, func(x rebalance.Handover) bool { return x.From != nil })
}

// sectionGap is the space between the rows and the part below them.
const sectionGap = 10

// twoPartsFrom is the least height that has room for the ribbon below the rows.
const twoPartsFrom = 260

func (l *layout) layoutNow() {
	s := l.sceneNow()
	l.Liked = min(maxLiked, max(int32(len(s.rows))*captionPitch, int32(len(s.windows))*(minWindow+windowGap)+coordinatorHeight)+RibbonHeight(len(s.rows), maxLiked/3)+sectionGap)
	if l.Height < twoPartsFrom {
		l.drawScene(&s, Rect{W: l.Width, H: l.Height})
	} else {
		ribbon := RibbonHeight(len(s.rows), l.Height/3)
		used := l.drawScene(&s, Rect{W: l.Width, H: l.Height - ribbon - sectionGap})
		l.drawHistory(&s, Rect{Y: min(used+3*sectionGap, l.Height-ribbon), W: l.Width, H: ribbon})
	}
	if l.Frame.Live && !l.Polled && len(s.rows) > 0 && !s.hasRecords() {
		l.Caption = texts.Say("No records yet. A room keeps them only in memory, so they are gone after a restart of the server.")
	}
	l.setHeadline(&s)
	l.addActions(&s)
	if l.Polled {
		l.reword(frame.LookWaiting, texts.Say("not committed")) // a real cluster does not show what is processed
	}
}

func (l *layout) layoutReplay(step int) {
	moments := l.history.Replay(l.record)
	step = min(max(step, 1), len(moments))
	m := &moments[step-1]
	s, lanes := l.sceneAt(moments[:step]), lanesOf(l.record)
	height, used := requestsHeight(len(lanes), l.Height*2/5), int32(0)
	if l.Height-height < twoPartsFrom/2 {
		height = l.Height
	} else {
		used = l.drawScene(&s, Rect{W: l.Width, H: l.Height - height - sectionGap})
	}
	l.drawRequests(moments, step-1, lanes, Rect{Y: min(used+3*sectionGap, l.Height-height), W: l.Width, H: height})
	l.Title, l.Detail, l.Rebalance, l.Step, l.Steps = m.Title, m.Detail, l.record.Number, int32(step), int32(len(moments))
	for _, r := range l.record.Readers {
		l.Name(r)
	}
	l.addReplayActions()
}

// drawScene draws the partitions and the consumers, and returns the height that they use.
func (l *layout) drawScene(s *scene, area Rect) (height int32) {
	height = l.drawPartitions(s, area)
	if s.hasClient() {
		l.reword(frame.LookTwice, texts.Say("fetched twice")) // a broker cannot see what a real client has processed
	}
	return height
}

func (l *layout) drawPartitions(s *scene, area Rect) (height int32) {
	l.Topic, l.Caption = s.topics, texts.Say("Each box is a record with its offset. Its colour shows who processed it.")
	if s.hasClient() {
		l.Caption = texts.Say("Each box is a record. Its colour shows who processed it or, for a real client, who fetched it.")
	}
	if l.Polled {
		l.Caption = texts.Say("Each box is a record. It gets the colour of its partition's owner when it is committed.")
	}
	for i := range s.windows[:min(len(s.windows), rebalance.MaxReaders)] {
		l.Summary = join(l.Summary, texts.Say("{0}: {1}.", s.windows[i].reader.Name, s.windows[i].status))
	}
	rows := int32(max(1, len(s.rows)))
	switch {
	case len(s.rows) == 0:
		l.Caption = ""
		return 0
	case rows > rebalance.MaxRows || area.H/rows < minPitch:
		l.Caption = texts.Say("Each box is a partition, in the colour of its reader.")
		return l.drawGrid(s, area)
	case l.Narrow():
		return l.drawPhone(s, area)
	case fitsWindows(len(s.windows), area.H):
		return l.drawWindows(s, area)
	}
	return l.drawCrowd(s, area)
}

// setHeadline shows the receipt of the newest rebalance. It leaves the headline to the frame if that has news which
// the receipt does not explain.
func (l *layout) setHeadline(s *scene) {
	f, r := l.Frame, l.record
	down := lists.Has(f.Brokers, func(b frame.Broker) bool { return !b.Up || b.Cut })
	harmed := len(f.Troubles) > 0 && f.Troubles[0].Harms
	members := 0
	for i := range s.windows {
		if !s.windows[i].stopped {
			members++
		}
	}
	switch partitions := texts.Count(int64(len(s.rows)), "{0} partition", "{0} partitions"); {
	case l.Announced || len(s.rows) == 0 || harmed && (down || r == nil && members > 0 || r != nil && r.Done && r.Members > 0 && f.Troubles[0].Since > int64(r.Ended)):
	case r != nil:
		l.Title, l.Detail = l.history.Receipt(r)
		if !l.Polled {
			l.Why = "rebalance " + texts.DoubleQuote(l.Group) + " " + number(r.Number)
		}
		for _, reader := range append(r.Takers(), r.Readers...) {
			if len(l.Names) < 2*rebalance.MaxReaders {
				l.Name(reader)
			}
		}
	case members == 0:
		l.Title = texts.Say("Nobody reads {0} yet.", s.topics)
		l.Detail = texts.Say("Consumers that join one group share its partitions. A browser tab can be such a consumer, and so can a real Kafka client.")
	default:
		l.Title = texts.Say("{0} share {1}.", texts.Count(int64(members), "{0} consumer", "{0} consumers"), partitions)
		l.Detail = texts.Say("They form the consumer group {0}, in which each partition has one reader.", l.Group)
		if !l.Polled && !l.NoControls {
			l.Title = join(l.Title, texts.Say("Close one, and see who takes over."))
		}
	}
}
