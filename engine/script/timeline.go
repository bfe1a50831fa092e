package script

import (
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/engine/sim/timeline"
)

var timelineVerbs = []verb{
	{words: "seek", form: "w", time: true, run: seek},
	{words: "step back", time: true, run: stepBack},
	{words: "step", time: true, run: step},
	{words: "next back", time: true, run: func(r *Runner, _ *args) { r.goTo((*timeline.Timeline).Previous) }},
	{words: "next", time: true, run: func(r *Runner, _ *args) { r.goTo((*timeline.Timeline).Next) }},
	{words: "undo", time: true, run: undo},
	{words: "fork list", time: true, run: forkList},
	{words: "fork forget", time: true, run: forkForget},
	{words: "show script", time: true, run: showScript},
	{words: "fork go", form: "w", time: true, run: forkGo},
	{words: "oncall", form: "w", time: true, run: setOnCall},
}

// unrecordedNouns lists the first words of the lines that the timeline does not record for replay. These lines
// only read the world or move time, except "room", which records the lines that it runs.
const unrecordedNouns = " show why what expect digest help fails trace advance settle play pause speed seek step story next undo fork compare oncall room "

// notOnCall lists the commands that go back in time, discard the past, or replace or double the run.
const notOnCall = ",clear,cluster,undo,seek,story go,story line,story next,step back,next back,fork go,fork forget,compare set,compare begin,compare fork,"

// setOnCall runs "oncall on" and "oncall off".
func setOnCall(r *Runner, a *args) {
	if a.words[0] != "on" && a.words[0] != "off" {
		r.Fail(texts.Say("oncall needs on or off."))
		return
	}
	r.onCall = a.words[0] == "on"
}

// OnCall reports whether the rules of a night are on.
func (r *Runner) OnCall() bool { return r.onCall }

// NoAnswersOnCall is the error text for a player of a night who asks for the diagnosis or for its remedies.
var NoAnswersOnCall = texts.Say("On call, you find the cause and the remedy yourself. Use the metrics, show log and Kafka's tools, or open a hint.")

// checkOnCall fails a line that would discard the incident of a night, take back an action of the player, or give
// the answer away.
func (r *Runner) checkOnCall(v *verb) {
	switch {
	case !r.onCall:
	case strings.Contains(notOnCall, ","+v.words+","):
		r.Fail(texts.Say("On call, time only moves forward and the cluster cannot be replaced. {0} does not work here.", v.words))
	case v.words == "what helps" || v.words == "why":
		r.Fail(NoAnswersOnCall)
	}
}

// checkFailures fails a line of a night that changes which records a consumer fails on. A new consumer can only
// Fail as another consumer of its group does. The parameter like is nil for a new consumer.
func (r *Runner) checkFailures(cfg *client.ConsumerConfig, like *sim.Consumer) {
	failures := func(cfg client.ConsumerConfig) (list string) {
		for _, s := range cfg.Settings() {
			if strings.HasPrefix(s.Name, "fail.") {
				list += s.Name + "=" + s.Value + " "
			}
		}
		return list
	}
	if !r.onCall || like == nil && failures(*cfg) == failures(client.DefaultConsumerConfig()) {
		return
	}
	if !lists.Has(r.World.Consumers(), func(c *sim.Consumer) bool {
		return (c == like || like == nil && c.Group == cfg.GroupID) && failures(c.Config()) == failures(*cfg)
	}) {
		r.Fail(texts.Say("The settings fail.key, fail.every and fail.times describe the incident. On call, you cannot change them."))
	}
}

// Record starts recording the world's timeline. The script commands "seek", "step" and "fork" need the timeline.
// For the arguments, see timeline.New.
func (r *Runner) Record(limit int64, save func() any, load func(any)) {
	again := r.ForWorld(r.World)
	timeline.New(r.World, limit, func(line string) { again.Run(line) }, save, load)
}

// tape returns the world's timeline. If the world has none, tape fails the line and returns nil.
func (r *Runner) tape() *timeline.Timeline {
	t := timeline.Of(r.World)
	if t == nil {
		r.Fail(texts.Say("This run does not keep its past, so time only moves forward."))
	}
	return t
}

// moveWithoutTrace calls move with tracing suspended, so that replayed events are not printed again.
func (r *Runner) moveWithoutTrace(move func() error) {
	if r.trace {
		traced := r.World.History.OnNote
		r.World.History.OnNote = r.before
		defer func() { r.World.History.OnNote = traced }()
	}
	r.Check(move())
}

// seek moves the world forward or back to a time, counted from the start of the simulation.
func seek(r *Runner, a *args) {
	to := protocol.Time(r.duration(a.words[0]))
	t := r.tape()
	if to > r.World.Now().Plus(MaxAdvanceMs) {
		r.Fail(texts.Say("One line can advance time by at most 30 days."))
	}
	if r.err == nil {
		r.moveWithoutTrace(func() error { return t.Seek(to, r.Budget()) })
	}
}

// goTo runs "next" or "next back". It calls the function move, which jumps to the next or previous notable event.
func (r *Runner) goTo(move func(t *timeline.Timeline, budget int) error) {
	if t := r.tape(); t != nil {
		r.moveWithoutTrace(func() error { return move(t, r.Budget()) })
	}
}

func step(r *Runner, _ *args) {
	if t := r.tape(); t != nil && !t.Step() {
		r.Fail(texts.Say("Nothing more will happen."))
	}
}

func stepBack(r *Runner, _ *args) {
	if t := r.tape(); t != nil {
		r.moveWithoutTrace(t.StepBack)
	}
}

// undo reverts the last line that changed the world.
func undo(r *Runner, _ *args) {
	if t := r.tape(); t != nil {
		r.moveWithoutTrace(func() error {
			line, err := t.Undo(r.Budget())
			if err == nil {
				r.Print(texts.Say("undone: {0}", texts.Excerpt(line)))
			}
			return err
		})
	}
}

// forkList prints one line for each fork of the timeline.
func forkList(r *Runner, _ *args) {
	t := r.tape()
	if t == nil {
		return
	}
	for i, b := range t.Branches() {
		text := itoa(int64(i+1)) + " until " + seconds(b.End)
		if i > 0 {
			text = itoa(int64(i+1)) + " from " + seconds(b.Fork) + " until " + seconds(b.End)
		}
		if b.Line != "" {
			text += ": " + texts.Excerpt(b.Line)
		}
		if b.Lines > 1 {
			text += " and " + itoa(int64(b.Lines-1)) + " more"
		}
		if b.Here {
			text += " (here)"
		}
		r.Print(text)
	}
}

func forkGo(r *Runner, a *args) {
	t := r.tape()
	n := r.Number("a fork", a.words[0], 1, 1<<31-1)
	if r.err == nil {
		r.moveWithoutTrace(func() error { return t.Go(int(n)-1, r.Budget()) })
	}
}

// forkForget discards the history, so that the timeline starts at the current time.
func forkForget(r *Runner, _ *args) {
	if t := r.tape(); t != nil {
		t.Begin()
		if r.World.OnBegin != nil {
			r.World.OnBegin()
		}
	}
}

// showScript prints a script that reproduces this run from an empty world up to the current time.
func showScript(r *Runner, _ *args) {
	t := r.tape()
	if t == nil {
		return
	}
	if r.Whole != nil {
		r.Print(r.Whole())
		return
	}
	begin, only := r.comparisonRun.lines()
	if begin != "" {
		r.Print(begin)
	}
	at := protocol.Time(0)
	until := func(to protocol.Time) {
		if to > at {
			r.Print("advance " + itoa(int64(to-at)) + "ms")
			at = to
		}
	}
	now, start := r.World.Now(), len(r.out)
	t.Edits(-1, func(when protocol.Time, line string) {
		if line == "clear" && when <= now && begin == "" {
			r.out, r.cut, at = r.out[:start], false, 0 // Only the time outlasts "clear", so the earlier lines are not needed.
			return
		}
		for len(only) > 0 && only[0].at < when {
			until(only[0].at)
			r.Print(only[0].line)
			only = only[1:]
		}
		if when <= now {
			until(when)
			r.Print(line)
		}
	})
	for _, e := range only {
		if e.at <= now {
			until(e.at)
			r.Print(e.line)
		}
	}
	until(now)
	if r.Clock != nil && r.Clock.Paused() {
		r.Print(PausedMark)
	}
}

// PausedMark is the last line of "show script" in a paused run. A room pauses after an opening script with this line.
// It is a comment, so that the script also runs without a clock.
const PausedMark = "# This run opens paused."

// recordEdit records a script line that has changed the world: it adds the line to the timeline and passes it to
// r.Edited. During a comparison it also runs the line in the second world.
func (r *Runner) recordEdit(line string) {
	timeline.Of(r.World).RecordLine(line)
	if r.Edited != nil {
		r.Edited(line)
	}
	if r.comparisonRun != nil {
		r.runInOther(line)
	}
}
