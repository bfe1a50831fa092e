// Package lint finds out how a reader can reach the goals of a figure or a lesson. A goal is good if waiting does
// not reach it and a button does. The writing desk, "partita lesson check" and the SCORM export all use this rule.
//
// The package plays the script once without a reader, and then once for each plan of button presses. All work is
// counted in simulation steps, so a script gets the same verdicts on every machine.
package lint

import (
	"strconv"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/console"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim"
	"partita/engine/sim/goal"
)

// WaitMs is how long an idle reader waits, in virtual milliseconds. It covers Kafka's slowest default timers, such
// as max.poll.interval.ms and the retention check, several times.
const WaitMs protocol.Time = 20 * 60_000

// Limits of work, in the units of sim.World.Advance. A million units take a few seconds.
const (
	waitWork  = 1_000_000 // for the idle reader
	pressWork = 1_000_000 // for all plans of button presses together
)

// Verdict says how a goal is reached.
type Verdict uint8

// The verdicts.
const (
	Undecided  Verdict = iota // the work limit ended the search before a button reached the goal
	ByButton                  // a button reaches the goal, and waiting does not
	ByUndoing                 // the condition is true at the start; buttons make it false and then true again
	ByWaiting                 // the goal is reached although the reader does nothing
	ByNoButton                // neither waiting nor a button reaches the goal
)

// Goal is the result for one goal of a script.
type Goal struct {
	Line    int // number of the script line that sets the goal, from 1
	Verdict Verdict
	// Evidence is a translatable phrase that says what was tried and what happened.
	Evidence string
}

// IsFaulty reports whether a score for the goal would be meaningless.
func (g *Goal) IsFaulty() bool { return g.Verdict == ByWaiting || g.Verdict == ByNoButton }

// Headline returns the verdict as a translatable phrase.
func (g *Goal) Headline() string {
	switch g.Verdict {
	case ByButton:
		return texts.Say("The reader can reach this goal.")
	case ByUndoing:
		return texts.Say("This goal is already true when the reader arrives.")
	case ByWaiting:
		return texts.Say("This goal is reached by waiting: the reader has nothing to do.")
	case ByNoButton:
		return texts.Say("No button reaches this goal.")
	}
	return texts.Say("This goal could not be tried to the end.")
}

// Figure is a script with the buttons of its reader.
type Figure struct {
	Lines   []string
	Buttons []string // in the syntax of script.Header; a figure with goals has no default buttons
}

// ParseFigure splits a script into lines, and reads its "# button:" lines.
func ParseFigure(text string) Figure {
	return Figure{Lines: script.SplitLines(text, len(text)+1, console.New()), Buttons: script.HeaderOf(text).Buttons}
}

// Run is a world in which a figure's script has run.
type Run struct {
	*script.Runner
	Failed int   // number of the first line that failed, from 1; 0 if all lines ran
	Err    error // the error of that line

	goalLines []int // line number of each goal of the world
}

// Start runs the figure's script in a new world. It stops at the first line that fails, as a figure does.
func (f Figure) Start() Run {
	r := Run{Runner: console.NewRunner(1)}
	r.Clock = idleClock{}
	for i, line := range f.Lines {
		if _, r.Err = r.Run(line); r.Err != nil {
			r.Failed = i + 1
			break
		}
		n := len(r.World.Goals.List)
		for len(r.goalLines) < n {
			r.goalLines = append(r.goalLines, i+1)
		}
		r.goalLines = r.goalLines[:n] // "clear" and "seek" remove goals
	}
	return r
}

// idleClock accepts the lines play, pause and speed. They have no effect on a verdict, because a reader can always
// press Play.
type idleClock struct{}

func (idleClock) Play()                 {}
func (idleClock) PlayFor(protocol.Time) {}
func (idleClock) Pause()                {}
func (idleClock) Paused() bool          { return false }
func (idleClock) SetSpeed(int32)        {}

// Try returns a result for each goal of the figure, in the order of the script. It returns nil if a line fails. If
// goals have unknown names, it returns only these goals and plays nothing.
//
// A promise guards the other goals, so it is allowed to hold without the reader. Promises get a result only in a
// script without other goals. They are then reached by waiting if all of them hold at the same time.
func (f Figure) Try() []Goal {
	work := int64(pressWork)
	return f.try(&work)
}

// try implements Try, and subtracts the work of the button presses from *work.
func (f Figure) try(work *int64) []Goal {
	idle := f.Start()
	if idle.Err != nil || len(idle.goalLines) == 0 {
		return nil
	}
	if misnamed := f.MisnamedGoals(idle); misnamed != nil {
		return misnamed
	}
	buttons, began := f.Buttons, idle.World.Now()
	if !lists.Has(idle.World.Goals.List, func(g goal.Goal) bool { return !g.Lasting }) {
		return idle.tryPromises()
	}
	held := idle.conditionsThatHold()
	waited := Wait(idle.World)
	goals := make([]Goal, len(idle.goalLines))
	var open []int // indexes of the goals that a button must reach
	for i, g := range idle.World.Goals.List {
		switch goals[i].Line = idle.goalLines[i]; {
		case g.Lasting:
			goals[i].Line = 0
		case g.Reached >= 0:
			goals[i] = Waited(goals[i].Line, g.Reached-began)
		default:
			open = append(open, i)
		}
	}
	open, finished := f.pressButtons(plansFor(buttons), open, work, func(i int, pressed string) {
		goals[i].Verdict = ByButton
		goals[i].Evidence = texts.Say("Waiting for {0} does not reach the goal. These buttons reach it: {1}", duration(waited), pressed)
		if held[i] {
			goals[i].Verdict = ByUndoing
			goals[i].Evidence = texts.Say("The goal counts only after its condition was false. Tried: these buttons make it false and true again: {0}", pressed)
		}
	})
	for _, i := range open {
		goals[i].Verdict, goals[i].Evidence = ByNoButton, explainUnreached(held[i], buttons)
		if !finished {
			goals[i].Verdict = Undecided
			goals[i].Evidence = texts.Say("Waiting for {0} does not reach the goal. The figure is too busy to try all buttons.", duration(waited))
		}
	}
	return lists.RemoveFunc(goals, func(g Goal) bool { return g.Line == 0 })
}

// tryPromises returns the results for a script that has only promises. It returns nil if waiting leaves a promise
// broken.
func (r *Run) tryPromises() (goals []Goal) {
	waited := Wait(r.World)
	if lists.Has(r.World.Goals.List, isOpen) {
		return nil
	}
	for _, line := range r.goalLines {
		goals = append(goals, Waited(line, waited))
	}
	return goals
}

// conditionsThatHold reports for each goal of the world whether its condition is true now.
func (r *Run) conditionsThatHold() (held []bool) {
	for _, g := range r.World.Goals.List {
		held = append(held, r.World.Goals.Missing(g.Condition) == "")
	}
	return held
}

// explainUnreached returns the evidence for a goal that no button has reached. held is true if the goal's condition
// was true at the start.
func explainUnreached(held bool, buttons []string) string {
	switch {
	case held:
		return texts.Say("The condition is true from the start. A goal counts only after its condition was false.")
	case len(buttons) == 0:
		return texts.Say("The figure has no buttons.")
	}
	return texts.Say("Tried: each button once, many times, and together with each other button.")
}

// Waited returns the result for a goal that was reached after the reader had done nothing for ms milliseconds.
func Waited(line int, ms protocol.Time) Goal {
	evidence := texts.Say("Tried: the goal is reached after {0}, although the reader does nothing.", duration(ms))
	if ms <= 0 {
		evidence = texts.Say("Tried: the goal is already reached when the reader arrives.")
	}
	return Goal{Line: line, Verdict: ByWaiting, Evidence: evidence}
}

// Wait plays a reader that does nothing, and returns the virtual time that has passed. It advances the world by
// WaitMs. It stops earlier if the world has goals and all are reached, or if the world is too busy.
func Wait(w *sim.World) protocol.Time {
	began, work := w.Now(), int64(waitWork)
	advance(w, WaitMs, &work, func() bool { return len(w.Goals.List) > 0 && !lists.Has(w.Goals.List, isOpen) })
	return w.Now() - began
}

func isOpen(g goal.Goal) bool { return g.Reached < 0 }

// advance moves the world forward by ms, one second at a time, and subtracts the work from *work. It stops early
// if the work is used up or the callback done returns true.
func advance(w *sim.World, ms protocol.Time, work *int64, done func() bool) {
	end, stop := w.Now().Plus(ms), w.Now()
	*work -= w.PlayAhead(*work, &stop, func(arrived bool) (cost int64, more bool) {
		if arrived {
			stop = min(end, w.Now().Plus(1000))
		}
		return 0, !arrived || w.Now() < end && !done()
	})
}

// duration formats ms as a translatable phrase, such as "0.1 s" or "20 min". Tenths of a second are rounded up.
func duration(ms protocol.Time) string {
	switch tenths := int(ms.Plus(99)) / 100; {
	case tenths >= 1200:
		return texts.Say("{0} min", strconv.Itoa(tenths/600))
	case tenths >= 100 || tenths%10 == 0:
		return texts.Say("{0} s", strconv.Itoa(tenths/10))
	default:
		return texts.Say("{0} s", strconv.Itoa(tenths/10)+"."+strconv.Itoa(tenths%10))
	}
}
