package stage

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/sim/picture"
	"partita/engine/sim/rebalance"
)

// sectionGap is the space between the rows and the part below them.
const sectionGap = 10

// twoPartsFrom is the least height that has room for the ribbon below the rows.
const twoPartsFrom = 260

// layoutReplay lays out a step of a rebalance: the Topic view of that moment, and the requests below it.
func (l *layout) layoutReplay(step int) {
	moments := l.history.Replay(l.record)
	step = min(max(step, 1), len(moments))
	m, lanes := &moments[step-1], lanesOf(l.record)
	l.showMoment(l.Frame, moments[:step])
	height, used := requestsHeight(len(lanes), l.Height*2/5), int32(0)
	if l.Height-height < twoPartsFrom/2 {
		l.Height = max(l.Height, height) // the page scales the picture down
		height = l.Height
	} else {
		t := topicView{layout: l, scenes: []*scene{l.scene}, parts: picture.Commits | picture.Coordinator | picture.Legend, tellsRebalance: true}
		for i := range l.rows {
			t.partitions = append(t.partitions, partition{row: &l.rows[i]})
		}
		used = t.draw(Rect{W: l.Width, H: l.Height - height - sectionGap}, -1)
	}
	l.drawRequests(moments, step-1, lanes, Rect{Y: min(used+2*sectionGap, l.Height-height), W: l.Width, H: height})
	l.Title, l.Detail, l.Rebalance, l.Step, l.Steps = m.Title, m.Detail, l.record.Number, int32(step), int32(len(moments))
	l.StepMs = int32(texts.ReadingMs(m.Title) + texts.ReadingMs(m.Detail))
	for _, r := range l.record.Readers {
		l.Name(r)
	}
	l.addReplayActions()
}

// LayoutShared fills a stage with the replay of a shared rebalance (rebalance.ParseShared). No cluster is needed.
// A page says at the first step what the link has opened. A file shows only the sentences of its steps.
func LayoutShared(s *frame.Stage, h *rebalance.History, v View, isFile bool) {
	f := frame.Frame{}
	for i, t := range h.Topics {
		f.Topics = append(f.Topics, frame.Topic{Name: t.Name, Partitions: int32(len(t.Partitions)), InView: true})
		for p := range min(len(t.Partitions), rebalance.MaxRows) {
			f.Logs = append(f.Logs, frame.Log{Topic: uint16(i), Partition: uint16(p)})
		}
	}
	l := layout{Canvas: NewCanvas(s, v), Source: Source{Frame: &f}, scene: &scene{index: -1, group: &frame.Group{Name: h.Group}, history: h, record: h.Last()}}
	_, _, step := v.Parts()
	l.layoutReplay(int(step))
	l.Shared, l.More = true, nil
	if l.Step == 1 && !isFile {
		l.Detail = join(texts.Say("This is a saved rebalance of the group {0}.", h.Group), l.Detail)
	}
}

// setHeadline shows the receipt of the newest rebalance. It leaves the headline to the frame if that has news which
// the receipt does not explain.
func (l *layout) setHeadline() {
	f, s, r := l.Frame, l.scene, l.record
	down := lists.Has(f.Brokers, func(b frame.Broker) bool { return !b.Up || b.Cut })
	harmed := len(f.Troubles) > 0 && f.Troubles[0].Harms
	members := 0
	for i := range s.windows {
		if !s.windows[i].stopped {
			members++
		}
	}
	silent := slices.IndexFunc(s.windows, func(w window) bool { return w.isSilent() })
	switch partitions := texts.Count(int64(len(s.rows)), "{0} partition", "{0} partitions"); {
	case l.Announced || len(s.rows) == 0 || s.isShare() || len(f.Answers) > 0 && f.Viewers <= 1:
	case silent >= 0 && !down && (r == nil || r.Done):
		l.Title = texts.Say("No heartbeat comes from {0}.", s.windows[silent].reader.Name)
		l.Detail = texts.Say("The coordinator cannot tell a crash from a freeze or a broken network. The member keeps its partitions until its session times out.")
		l.Name(s.windows[silent].reader)
	case harmed && (down || r == nil && members > 0 || r != nil && r.Done && r.Members > 0 && f.Troubles[0].Since > int64(r.Ended)):
	case r != nil:
		l.Title, l.Detail = l.history.Receipt(r)
		if len(f.Groups) > 1 {
			l.Title = texts.Say("In {0}: {1}", l.Group, l.Title)
		}
		if len(f.Groups) > 1 && r.Number == 1 {
			l.Detail = join(texts.Say("Each group reads all records, and has offsets of its own."), l.Detail)
		}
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
	case members == 1:
		l.Title = texts.Say("One consumer reads {0}.", s.topics)
		l.Detail = texts.Say("It is the only member of the consumer group {0}.", l.Group)
	default:
		l.Title = texts.Say("{0} share {1}.", texts.Count(int64(members), "{0} consumer", "{0} consumers"), partitions)
		l.Detail = texts.Say("They form the consumer group {0}, in which each partition has one reader.", l.Group)
		if !l.Polled && !l.NoControls {
			l.Title = join(l.Title, texts.Say("Close one, and see who takes over."))
		}
	}
}
