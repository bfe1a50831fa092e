package stage

import "partita/engine/sim/rebalance"

// WhatIf is a condition that a comparison of the protocols adds to the event.
type WhatIf uint8

// The values of WhatIf.
const (
	AllQuick WhatIf = iota // every member polls again after each record
	OneBusy                // one remaining member does not poll for 8 s
	SlowTake               // each member needs time to take a partition
)

// CompareChoice selects a comparison of the protocols.
type CompareChoice struct {
	Record int32 // the number of the rebalance
	WhatIf WhatIf
	AsJoin bool // the member of the event joins the others, whatever it really did
}

// Comparison is one event under the three protocols. Its texts are phrases: see texts.Say.
type Comparison struct {
	Title, Detail string
	Event         string // the event in a few words
	Busy          string // the name of the member that does not poll in the what-if OneBusy
	OffersJoin    bool   // the real event is no join, so CompareChoice.AsJoin gives another comparison
	Done          bool   // all runs are played

	Rows  []string      // the names of the partitions
	Runs  []ComparedRun // one for each protocol; empty until each has been played once
	EndMs int64         // the time from the event to the last change in any run
}

// ComparedRun is the median run of one protocol.
type ComparedRun struct {
	Protocol           rebalance.Protocol
	Rows               [][]rebalance.Span // for each partition; times count from the event, and the first is negative
	Paused             int                // partitions that had no reader for some time
	LongestMs, SumMs   int64              // time without a reader: of the worst partition, and of all
	Title, Detail, Sum string
}

// CompareQuestion begins the question with which a page lets its room play the runs of a comparison. The scene and
// the group follow. See Stage.Work.
const CompareQuestion = "protocols "

const whatIfs = int32(SlowTake) + 1

// scene returns the View.Scene of a choice.
func (c CompareChoice) scene() string {
	variant := int32(c.WhatIf)
	if c.AsJoin {
		variant += whatIfs
	}
	return SceneCompare + ":" + number(c.Record) + ":" + number(variant)
}

// CompareChoice returns the comparison that a view asks for. The result ok is false for any other scene.
func (v View) CompareChoice() (c CompareChoice, ok bool) {
	kind, record, variant := v.Parts()
	return CompareChoice{Record: record, WhatIf: WhatIf(variant % whatIfs), AsJoin: variant >= whatIfs}, kind == SceneCompare
}
