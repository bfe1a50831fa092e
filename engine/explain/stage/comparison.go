package stage

import (
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/sim/rebalance"
)

// CompareEvent is the event that a comparison of the protocols plays.
type CompareEvent int32

// The values of CompareEvent. Each happens to the member that caused the rebalance.
const (
	RealEvent CompareEvent = iota // what the member really did
	JoinEvent
	CloseEvent
	CrashEvent
)

// Limits and fixed times of a comparison.
const (
	// MinCompared and MaxCompared limit the number of members.
	MinCompared, MaxCompared = 2, 6
	// BusyMs is the time for which the busy member does not poll, in ms.
	BusyMs = 8_000
)

// The times that a user can choose, in ms. Each begins with the default.
var (
	heartbeatChoices = [...]int64{0, 500, 1_000, 3_000, 5_000}
	callbackChoices  = [...]int64{0, 100, 1_000}
)

// CompareChoice selects a comparison of the protocols. The zero value of each field but Record is its default.
type CompareChoice struct {
	Record    int32 // the number of the rebalance
	Event     CompareEvent
	Members   int32 // including the member of the event; 0: as many as in the rebalance, and at least three
	Heartbeat int32 // selects HeartbeatMs
	Callback  int32 // selects CallbackMs
	Busy      bool  // another member does not poll for BusyMs when the rebalance begins
}

// HeartbeatMs returns the heartbeat interval of all protocols, or 0 if each has Kafka's default.
func (c CompareChoice) HeartbeatMs() int64 { return heartbeatChoices[c.Heartbeat] }

// CallbackMs returns the time that a member needs to take one partition, and also to give one up.
func (c CompareChoice) CallbackMs() int64 { return callbackChoices[c.Callback] }

// Comparison is one event under the three protocols. Its texts are phrases: see texts.Say.
type Comparison struct {
	Title, Detail string // the verdict and its reason
	Method        string // how the runs were made, and what they assume
	Done          bool   // all runs are played

	// Events has each CompareEvent in a few words. That of RealEvent is empty if it equals one of the others.
	Events  [CrashEvent + 1]string
	Event   CompareEvent        // the event that is played
	Members []*rebalance.Reader // empty if the event cannot be played
	Busy    string              // the name of the member that CompareChoice.Busy means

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
	TimeoutMs          int64              // from the event until a timeout removed its member; 0: none did
	Title, Detail, Sum string
	Timeout            string // the label of the time before TimeoutMs
}

// CompareQuestion begins the question with which a page lets its room play the runs of a comparison. The scene and
// the group follow. See Stage.Work.
const CompareQuestion = "protocols "

// scene returns the View.Scene of a choice. Its second number has one decimal digit for each field.
func (c CompareChoice) scene() string {
	digits := int32(c.Event)*10_000 + c.Members*1_000 + c.Heartbeat*100 + c.Callback*10
	if c.Busy {
		digits++
	}
	return SceneCompare + ":" + number(c.Record) + ":" + number(digits)
}

// CompareChoice returns the comparison that a view asks for. The result ok is false for any other scene. Guests send
// scenes, so a digit outside its range means the default.
func (v View) CompareChoice() (c CompareChoice, ok bool) {
	kind, record, digits := v.Parts()
	digit := func(place, low, high int32) int32 {
		if d := digits / place % 10; d >= low && d <= high {
			return d
		}
		return 0
	}
	return CompareChoice{
		Record:    record,
		Event:     CompareEvent(digit(10_000, 0, int32(CrashEvent))),
		Members:   digit(1_000, MinCompared, MaxCompared),
		Heartbeat: digit(100, 0, int32(len(heartbeatChoices)-1)),
		Callback:  digit(10, 0, int32(len(callbackChoices)-1)),
		Busy:      digit(1, 0, 1) == 1,
	}, kind == SceneCompare
}

// addConditions offers the values of each field of a choice.
func (l *layout) addConditions(c *Comparison, choice CompareChoice) {
	var other CompareChoice // differs from choice in one field
	begin := func(label, hint string) {
		other = choice
		l.Conditions = append(l.Conditions, frame.Condition{Label: label, Hint: hint})
	}
	offer := func(label string, chosen bool) {
		list := &l.Conditions[len(l.Conditions)-1]
		list.Values = append(list.Values, frame.Action{Kind: frame.ActionShow, Label: label, Value: other.scene(), Chosen: chosen})
	}
	begin(texts.Say("Event"), "")
	for i, label := range c.Events {
		if other.Event = CompareEvent(i); label != "" {
			offer(label, other.Event == c.Event)
		}
	}
	begin(texts.Say("Members"), "")
	for other.Members = MinCompared; other.Members <= MaxCompared; other.Members++ {
		offer(number(other.Members), int(other.Members) == len(c.Members))
	}
	begin(texts.Say("Heartbeat interval"), texts.Say("A member learns of a rebalance from the reply to its next heartbeat."))
	other.Heartbeat = 0
	offer(texts.Say("Kafka's defaults"), other == choice)
	for other.Heartbeat = 1; int(other.Heartbeat) < len(heartbeatChoices); other.Heartbeat++ {
		offer(texts.Say("{0} for all", rebalance.Duration(other.HeartbeatMs())), other == choice)
	}
	begin(texts.Say("Time to take or give up a partition"), texts.Say("A program often loads state in onPartitionsAssigned, and saves it in onPartitionsRevoked."))
	other.Callback = 0
	offer(texts.Say("No time"), other == choice)
	for other.Callback = 1; int(other.Callback) < len(callbackChoices); other.Callback++ {
		offer(rebalance.Duration(other.CallbackMs()), other == choice)
	}
	begin(texts.Say("Busy member"), texts.Say("A member that works on its records does not call poll, so it cannot take part in a rebalance."))
	other.Busy = false
	offer(texts.Say("Nobody"), other == choice)
	other.Busy = true
	offer(texts.Say("{0}, for {1}", c.Busy, rebalance.Duration(BusyMs)), other == choice)
}
