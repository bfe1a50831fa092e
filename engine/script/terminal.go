package script

import (
	"cmp"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/explain/wait"
	"partita/engine/sim"
	"partita/engine/sim/timeline"
)

// The line "terminal 2 TEXT" types a text into a terminal. Package console decides what the text means there.

var terminalVerbs = []verb{
	{words: "terminal", form: anyWords, settings: "*", run: func(r *Runner, _ *args) { r.failTerminal() }},
	{words: "show terminal", form: "w", run: showTerminal},
}

// CutTerminal splits a line such as "terminal 2 ^C" into the number and the text.
func CutTerminal(line string) (terminal int, text string, ok bool) {
	rest, ok := strings.CutPrefix(line, "terminal ")
	if !ok || len(rest) < 3 || rest[0] < '0' || rest[0] > '0'+sim.MaxTerminals || rest[1] != ' ' {
		return 0, "", false
	}
	return int(rest[0] - '0'), rest[2:], true
}

// InTerminal returns the line that types a text into a terminal.
func InTerminal(terminal int, text string) string {
	return "terminal " + itoa(int64(terminal)) + " " + text
}

func (r *Runner) failTerminal() {
	r.Fail(texts.Say("terminal needs a number from 1 to {0}, and a text. Example: {1}", itoa(sim.MaxTerminals), "terminal 1 kafka-console-consumer --topic orders"))
}

// runInTerminal runs a text that is typed into a terminal. A participant and a player of a night have no programs
// that keep running, so their text is an ordinary line.
func (r *Runner) runInTerminal(terminal int, text string) {
	r.typing++
	defer func() { r.typing-- }()
	switch {
	case r.typing > 2: // a user can type a script's line into a terminal, but no more
		r.failTerminal()
	case !r.hasConsole() || !r.CheckLength(text):
	case r.Participant || r.Untrusted || r.onCall && terminal != 0:
		r.runAny(text)
	default:
		r.Console.RunInTerminal(r, terminal, text, r.runAny)
	}
}

// Edit calls a function that changes the world, and records the line that does the same in a replay.
func (r *Runner) Edit(line string, change func()) {
	r.World.BeginLine(line)
	change()
	r.World.EndLine(true)
	r.recordEdit(line)
}

// MayWait reports whether the current line can advance the clock.
func (r *Runner) MayWait() bool {
	return !r.Live && !r.InTrial && !r.Participant && !r.Untrusted && !timeline.Of(r.World).Replaying()
}

// maxToolEndMs is the longest time for which a line waits for the end of a tool.
const maxToolEndMs = 600_000

// WaitForTool advances the clock until a tool that has begun to end at this instant has done its work. A tool in a
// terminal does not wait by itself, so that the page can show its work. Instead, the next line that looks at the cluster
// or runs a tool waits, unless time has passed in between. Nothing waits where MayWait is false.
func (r *Runner) WaitForTool() {
	w := r.World
	isEnding, since := w.IsToolEnding()
	if !isEnding || since != w.Now() || r.aims || !r.MayWait() {
		return
	}
	for worked := w.Worked(); isEnding && w.Now()-since < maxToolEndMs && w.Worked()-worked < int64(r.Budget()); {
		if to := w.Now().Plus(1); w.Advance(to, r.Budget()) < to {
			break
		}
		isEnding, _ = w.IsToolEnding()
	}
	err := r.RunPart(func() {}) // takes the tool's error, so that the next command runs
	r.RunCommand("advance 0ms") // a second run catches up
	r.Check(err)
}

// showTerminal prints the programs of a terminal with their output. If a consumer prints nothing, the last line says why.
func showTerminal(r *Runner, a *args) {
	terminal := int(r.Number("a terminal", a.words[0], 1, sim.MaxTerminals))
	if r.Participant {
		r.Fail(ForPresenters)
	}
	for _, p := range r.World.Terminals.Programs {
		if p.Terminal == terminal && r.err == nil {
			r.Print("$ " + p.Command)
			for _, line := range p.Lines {
				r.Print(line)
			}
			if p.IsSilent(r.World.Now()) {
				r.Print(texts.Fill("({0})", wait.New(r.World).TerminalLine(&p)))
			}
		}
	}
}

// ConsumerConfig returns the configuration of a consumer with the settings of "consumer add", and their text. The name
// can be empty.
func (r *Runner) ConsumerConfig(name string, settings []Setting) (cfg client.ConsumerConfig, text string) {
	cfg, _ = r.consumerConfig(cmp.Or(name, "console"), settings)
	cfg.ClientID = name
	r.Check(cfg.Check())
	return cfg, settingsText(settings)
}
