package stage

import (
	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// Source is what a layout shows.
type Source struct {
	Frame *frame.Frame
	// History returns the history of a group, or nil.
	History func(group string) *rebalance.History
	// ReadCells returns the cells and the keys of older records than the frame has. It may be nil.
	ReadCells func(log *frame.Log, first int64, n int) (cells []uint32, keys []string)
	// HasTab and HasConsumer report whether a tab or a simulated consumer of that name exists. HasTab is nil if no
	// tab can join.
	HasTab, HasConsumer func(name string) bool
	// Comparison returns the results of a comparison of the protocols so far, or nil if none has begun. The field is nil
	// if the room cannot compare.
	Comparison func(group string, choice CompareChoice) *Comparison
	// NextProtocol returns the protocol that all simulated consumers of a group are set to use, which they may not use
	// yet. The field may be nil.
	NextProtocol func(group string) (p rebalance.Protocol, ok bool)
	// Polled is true for a real cluster, which runs no script lines. Only its owners and committed offsets are known.
	Polled bool
	// Announced is true if the frame's headline is news about the room, which comes before any receipt.
	Announced bool
	// NoControls is true for a picture in a file, whose reader can press nothing.
	NoControls bool
	// Waits is true while the clock stands although the run is not paused.
	Waits bool
}

// layout holds the state of one call of Layout.
type layout struct {
	Canvas
	Source
	now     protocol.Time
	group   *frame.Group // never nil
	index   int          // of the group in the frame; -1: the cluster has no group
	history *rebalance.History
	record  *rebalance.Record // the rebalance that the picture explains; nil: none
}

// Layout fills the stage of a frame that is otherwise complete.
func Layout(from Source, v View) {
	f := from.Frame
	l := layout{Canvas: NewCanvas(&f.Stage, v), Source: from, now: protocol.Time(f.Time), group: &frame.Group{}, index: ChooseGroup(f, v.Group)}
	switch kind, first, second := v.Parts(); {
	case kind == SceneTour:
		l.layoutTour(v.Group, int(first)-1, int64(second))
	case (kind == SceneCloseRecords || kind == SceneCloseGroup) && l.layoutCloseUp(kind == SceneCloseGroup):
	case kind == SceneBrokers || kind == SceneAuto && hasFollowers(f):
		l.layoutBrokers()
	case kind == SceneRecords || kind == SceneAuto || kind == SceneCloseRecords:
		l.layoutRecords(v.Group, int(first)-1)
	default:
		l.layoutGroup(v)
	}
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
