package stage

import (
	"cmp"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/picture"
	"partita/engine/sim/rebalance"
)

// Source is what a layout shows.
type Source struct {
	Frame *frame.Frame
	// History returns the history of a group, or nil.
	History func(group string) *rebalance.History
	// ReadCells returns older cells than the frame has. It may be nil.
	ReadCells func(log *frame.Log, first int64, n int) []frame.Cell
	// HasTab and HasConsumer report whether a tab or a simulated consumer of that name exists. HasTab is nil if no
	// tab can join.
	HasTab, HasConsumer func(name string) bool
	// Comparison returns the results of a comparison of the protocols so far, or nil if none has begun. The field is nil
	// if the room cannot compare.
	Comparison func(group string, choice CompareChoice) *Comparison
	// NextProtocol returns the protocol that all simulated consumers of a group are set to use, which they may not use
	// yet. The field may be nil.
	NextProtocol func(group string) (p rebalance.Protocol, ok bool)
	// Needed has the parts that earlier frames of the run have needed. They stay. See Needs.
	Needed picture.Parts
	// Polled is true for a real cluster, which runs no script lines. Only its owners and committed offsets are known.
	Polled bool
	// KeepsCluster is true if the room refuses the line "room start", because a real client would lose its topics.
	KeepsCluster bool
	// Announced is true if the frame's headline is news about the room, which comes before any receipt.
	Announced bool
	// NoControls is true for a picture in a file, whose reader can press nothing.
	NoControls bool
	// Waits is true while the clock stands although the run is not paused.
	Waits bool
	// Space is what the steps of a story need, or nil. Captioned is true while that story has the headline for its captions.
	Space     *Space
	Captioned bool
}

// layout holds the state of one call of Layout.
type layout struct {
	Canvas
	Source
	*scene // of the group whose colours the boxes have
	now    protocol.Time
	space  Space // a copy of Source.Space, or the zero value
}

// Layout fills the stage of a frame that is otherwise complete.
func Layout(from Source, v View) {
	f := from.Frame
	l := layout{Canvas: NewCanvas(&f.Stage, v), Source: from, now: protocol.Time(f.Time)}
	if from.Space != nil {
		l.space = *from.Space
	}
	l.scene = l.newScene(chooseGroup(f, cmp.Or(v.Group, f.Picture.Group)))
	l.Group = l.group.Name
	kind, first, second := v.Parts()
	record := l.history.Record(first)
	switch choice, compares := v.CompareChoice(); {
	case kind == SceneReplay && record != nil && len(record.Steps) > 0:
		l.record = record
		l.layoutReplay(int(second))
	case compares && record != nil && from.Comparison != nil:
		l.record = record
		l.layoutComparison(choice)
	case kind == SceneBrokers || kind == SceneAuto && (hasFollowers(f) || l.space.hasFollowers):
		l.layoutBrokers()
	case kind == SceneTopic:
		l.layoutTopic(int(first)-1, false)
	default:
		l.layoutTopic(-1, kind == SceneTour)
	}
	l.addTalk(v)
	l.fitIntoStory()
}

// chooseGroup returns the index of the named group in a frame. For any other name it returns the first group that
// reads the partitions in view, or -1. A live room prefers the consumer group with the most members.
func chooseGroup(f *frame.Frame, name string) (best int) {
	weight := func(i int) int {
		switch g := &f.Groups[i]; {
		case !isInView(f, i):
			return -1
		case f.Live && g.Kind != frame.KindShare:
			return 2 * len(g.Members)
		case f.Live:
			return min(1, len(g.Members))
		}
		return 0
	}
	best = -1
	for i := range f.Groups {
		if f.Groups[i].Name == name {
			return i
		}
		if best < 0 || weight(i) > weight(best) {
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

func hasFollowers(f *frame.Frame) bool {
	return lists.Has(f.Logs, func(log frame.Log) bool { return len(log.Replicas) > 1 })
}

func join(first, second string) string {
	if first == "" {
		return second
	}
	return texts.Say("{0} {1}", first, second)
}
