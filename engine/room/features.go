package room

import (
	"partita/engine/explain/stage"
	"partita/engine/script"
	"partita/engine/sim"
)

// Features are the parts that a room does not need to run a world. The program that builds a room passes them in,
// so that a program without them is smaller. Package full has all of them. A room refuses a line or a question that
// needs a missing part.
type Features struct {
	// Console is the model for the console of each user. See script.Console.
	Console script.Console
	// Complete returns the last word of a line, and its completions.
	Complete func(w *sim.World, line string) (word string, list []script.Candidate)
	// Why answers a question of package why. The function open is Config.Open.
	Why func(w *sim.World, open func(batches []byte) []byte, question string) (answer string, err error)
	// StartTrials copies a runner's world to try remedies. It returns nil if no cause does harm.
	StartTrials func(r *script.Runner) Trials
	// NewComparisons returns an empty set of comparisons of the rebalance protocols.
	NewComparisons func() Comparisons
	// NewGrader returns a grader for a task in the form of grader.Task.String. It returns nil for any other text.
	NewGrader func(task string) Grader
	// ActionScript is Room.ActionScript.
	ActionScript func(r *Room) (string, error)
}

// ConsoleNeeded is the fault of an engine without Features for a script that needs them; see script.NeedsConsole.
const ConsoleNeeded = "the script needs the console"

// Trials tries the remedies of one cause on copies of a world. Work is in the units of World.Advance.
type Trials interface {
	Step(work int) (done bool)
	Add(lines string) (id int, err error) // adds the user's own remedy
	Report() string                       // the results so far, encoded for the page
	Bytes() int64                         // the memory that the copies hold
}

// Comparisons plays the events of rebalances under the three protocols, in small worlds of its own. See package
// compare. Work is in the units of World.Advance.
type Comparisons interface {
	Step(w *sim.World, group string, choice stage.CompareChoice, work int) (done bool)
	Picture(w *sim.World, group string, choice stage.CompareChoice) *stage.Comparison // nil if the rebalance is open or gone
}

// Grader decides whether a run wins a task. Work is in the units of World.Advance.
type Grader interface {
	Begin(run string) // begins to judge the output of "show script"
	// Step reports whether the verdict is known. The error is the reason why the run has not won.
	Step(work int) (done bool, err error)
}

// newConsole returns a console without variables and files, or nil.
func (f *Features) newConsole() script.Console {
	if f.Console == nil {
		return nil
	}
	return f.Console.Fresh()
}
