package remedy

import (
	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
)

// Times of a trial, in virtual milliseconds.
const (
	AheadMs  = 600_000 // the longest time that a trial plays
	SampleMs = 2000    // the time between two values of Result.Line
)

// Outcome is the verdict about one remedy.
type Outcome uint8

// The outcomes. "Do nothing" is Works if the trouble ends by itself, and is never Worse.
const (
	Running   Outcome = iota // the trial has not ended, or waits for the result of "Do nothing"
	Works                    // the cause ends, and the remedy is better than doing nothing
	NoHelp                   // the trouble stays, or ends as it would without the remedy
	Worse                    // the remedy does clearly more harm than doing nothing
	Undecided                // the copy is too busy to play, or lacks a client that matters
)

// String returns the machine-readable name of the outcome, such as "no_help".
func (o Outcome) String() string {
	return [...]string{"running", "works", "no_help", "worse", "undecided"}[o]
}

// Report is the state of all trials of a Set. Its texts are translatable phrases.
type Report struct {
	At    protocol.Time   // when the copy was made
	Cause diagnosis.Cause // the cause that the remedies should end
	Chart string          // the title for the values of Result.Line
	Group string          // the group whose lag Result.Line shows; empty if the line also counts writes
	Notes []string        // the ways in which the copies differ from the run
	Done  bool            // all trials have ended
	// Results are in the order of their ids until Done is true. Then the remedies that work come first, best
	// first. "Do nothing" and the other remedies follow.
	Results []Result
}

// Result is the state of one trial. Times and counts begin at Report.At.
type Result struct {
	ID      int    // 0 for "Do nothing"; the id of a trial never changes
	Label   string // the name of the remedy
	Lines   string // the script lines of the remedy, separated by newlines
	Own     bool   // the lines came from Set.Add
	Outcome Outcome
	Text    string // the outcome in words, such as "works again after 5 s"; empty while the trial runs

	// Remains names another trouble that still hinders the group after the remedy has worked. It is empty if the
	// remedy leaves no such trouble.
	Remains string

	WorksMs    int64 // when records flowed again and the lag began to shrink; -1: not within the trial
	CaughtUpMs int64 // when the lag was back to normal; -1: not within the trial

	Lost    int64 // records that a group passed without processing, or that left the log unread
	Twice   int64 // records that were processed again
	Refused int64 // records that producers gave up on, or could not send at all
	GapMs   int64 // time without a reader, summed over all partitions
	Lag     int64 // the lag when the trial ended

	// Replicas is the smallest ISR among the partitions that accept writes when the trial ends. It is 0 if no
	// partition accepts writes.
	Replicas      int
	SingleReplica bool // the trouble ends, but a replicated partition is left with one replica in sync

	PlayedMs int64 // how far the trial has played; a trial ends early when its outcome is decided
	Partial  bool  // the counts cover only PlayedMs; otherwise they hold for AheadMs
	// Line has one value for each SampleMs, from time 0 to PlayedMs. A value is the lag, plus the records that
	// wait to be written or were refused if the cause concerns writes.
	Line []int64
}
