package script

import (
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/script/cmdline"
	"partita/engine/sim"
)

// Console is what a terminal adds to the language: a shell, Kafka's tools, "why", "what helps", and regular
// expressions. Package console implements it. A program that needs none of these passes no Console, and does not
// link their code.
//
// A Console holds the variables and files of one user. Its methods report errors through the Runner.
type Console interface {
	// Fresh returns a console without variables and files.
	Fresh() Console
	// CutLine is like cmdline.Cut, but also follows the line of a shell to its end.
	CutLine(text string) (line string, end int)
	// IsShellLine reports whether a line has the syntax of a shell, or uses one of the user's variables.
	IsShellLine(line string) bool
	// RunShellLine runs such a line. It calls Runner.RunPart for each command of the line.
	RunShellLine(r *Runner, line string) (cmdline.Sequel, error)
	// RunInTerminal handles a text that is typed into a terminal. It calls run if the text is a line of its own, and
	// not the input of a program.
	RunInTerminal(r *Runner, terminal int, text string, run func(line string))
	// ExplainShellLine explains such a line without running it.
	ExplainShellLine(line string) Explanation
	// Help prints the help for a tool or for the shell, and reports whether the words named one of these. Without
	// words it lists the tools.
	Help(r *Runner, words []string) bool
	// Why and WhatHelps run the commands of these names, with the words after the name.
	Why(r *Runner, words []string)
	WhatHelps(r *Runner, words []string)
	// Regex compiles a regular expression. See cluster.Config.Regex.
	Regex(expression string) (matches func(name string) bool)
}

// SplitLines splits a script into at most limit+1 lines, as cmdline.Split describes. The console can be nil.
func SplitLines(text string, limit int, c Console) []string {
	if c == nil {
		return cmdline.Split(text, limit, cmdline.Cut)
	}
	return cmdline.Split(text, limit, c.CutLine)
}

// ForWorld returns a runner for another world, or for a replay in the same world. It has a console without the
// user's variables and files.
func (r *Runner) ForWorld(w *sim.World) *Runner {
	other := &Runner{World: w}
	if r.Console != nil {
		other.Console = r.Console.Fresh()
	}
	return other
}

func (r *Runner) isShellLine(line string) bool {
	return r.Console != nil && r.Console.IsShellLine(line)
}

// NeedsConsole reports whether a script, or one of its buttons, may need a Console. It also says yes for some lines
// that are simply wrong.
func NeedsConsole(script string) bool {
	lines := strings.Split(script, "\n")
	for _, button := range HeaderOf(script).Buttons {
		if rest, labelled := strings.CutPrefix(button, `"`); labelled {
			_, button, _ = strings.Cut(rest, `"`)
		}
		lines = append(lines, button)
	}
	return lists.Has(lines, func(line string) bool {
		line = strings.TrimPrefix(strings.TrimSpace(line), "fails ")
		if line == "" || line[0] == '#' {
			return false
		}
		noun, _, _ := strings.Cut(line, " ")
		_, topics, _ := strings.Cut(line, " topics=")
		topics, _, _ = strings.Cut(topics, " ")
		isShell := false
		for i, part := range strings.Split(line, `"`) {
			isShell = isShell || i%2 == 0 && strings.ContainsAny(part, "|;&$`")
		}
		return isShell || !IsNoun(noun) || noun == "why" || noun == "what" || noun == "terminal" || strings.ContainsAny(topics, `*+?^[(|\`)
	})
}

// hasConsole fails the line if the runner has no console.
func (r *Runner) hasConsole() bool {
	if r.Console == nil {
		r.Fail(texts.Say("This line needs the console, which this page does not load. Try it in the playground."))
	}
	return r.Console != nil
}

func askWhy(r *Runner, a *args) {
	if r.hasConsole() {
		r.Console.Why(r, a.words)
	}
}

func whatHelps(r *Runner, a *args) {
	if r.hasConsole() {
		r.Console.WhatHelps(r, a.words)
	}
}

func trialVerbs() []verb {
	return []verb{{words: "what helps", form: "|wwww", time: true, run: whatHelps}}
}

// notInTrial lists the first words of lines that are useful only in a watched run.
const notInTrial = " goal promise "

// checkTrial fails a line of a trial that moves time or replaces the run. The trial owns the clock of its copy.
func (r *Runner) checkTrial(v *verb) {
	if r.InTrial && (v.time || strings.Contains(notInTrial, " "+v.words+" ")) {
		r.Fail(texts.Say("{0} is not a remedy. Try a line that changes the cluster or a client.", v.words))
	}
}

// runShell runs a line with the syntax of a shell. The timeline records its commands one by one, so a replay needs
// no variables or files.
func (r *Runner) runShell(line string) {
	if !r.CheckLength(line) {
		return
	}
	r.looked, r.inShell = true, true
	if r.sequel, r.err = r.Console.RunShellLine(r, line); r.err != nil {
		r.suggestShowLog(line)
	}
}

// CheckLength fails a line that is longer than MaxLine. It reports whether the current line is free of errors.
func (r *Runner) CheckLength(line string) bool {
	if len(line) > MaxLine {
		r.Fail(texts.Say("A line can have at most {0} bytes. This line has {1}.", itoa(MaxLine), itoa(int64(len(line)))))
	}
	return r.err == nil
}

// RunPart runs one command of a shell's line, and returns the command's error. The next command begins without one.
func (r *Runner) RunPart(run func()) error {
	looked := r.looked
	r.looked = true
	r.World.Spend(lineWork)
	if r.checkBudget() {
		run()
	}
	err := r.err
	r.looked, r.err = looked && r.looked, nil
	return err
}

// Capture calls run, and returns what it prints instead of showing it. MaxOutput does not apply.
func (r *Runner) Capture(run func()) string {
	out, limit, cut, phrased := r.out, r.MaxOutput, r.cut, r.phrased
	r.out, r.MaxOutput, r.cut = nil, 0, false
	run()
	printed := string(r.out)
	r.out, r.MaxOutput, r.cut, r.phrased = out, limit, cut, phrased
	return printed
}

// ToolEffect says what one of Kafka's tools has done.
type ToolEffect struct {
	Sent     bool   // the tool has sent a request that can change the cluster
	Produced bool   // the tool has started a producer
	Scripted bool   // the tool has run script commands, which the timeline has recorded
	Line     string // if not empty, the timeline records this line, because the world keeps the tool as a program
}

// RunTool runs a tool against the world. It records the tool's line if the tool may have changed the world.
func (r *Runner) RunTool(line string, run func() ToolEffect) {
	if !r.CheckLength(line) {
		return
	}
	r.World.BeginLine(line)
	before := r.World.Engine().Digest()
	did := run()
	if did.Scripted {
		r.World.EndLine(false)
		r.looked = false
		return
	}
	if did.Line != "" {
		line, did.Sent = did.Line, true
	}
	moved := r.World.Engine().Digest() != before // even a read can change the cluster: FindCoordinator may create a topic
	touched, partly := did.Sent || moved, r.err != nil && (did.Sent && moved && !r.Participant || did.Produced)
	r.World.EndLine(touched && r.err == nil || partly)
	r.looked = !touched
	if partly { // the tool changed some groups or topics and failed for others
		r.recordEdit("fails " + line)
	} else if touched && r.err == nil {
		r.recordEdit(line)
	}
}

// Err returns the first error of the current command, or nil.
func (r *Runner) Err() error { return r.err }

// IsNoun reports whether a word is the first word of a script command.
func IsNoun(word string) bool {
	verbsOnce.Do(loadVerbs)
	return lists.Has(verbs, func(v verb) bool { return v.noun() == word })
}

// Sequel returns how an interactive console must go on after the last call to Run.
func (r *Runner) Sequel() cmdline.Sequel { return r.sequel }

// SetSequel says how an interactive console must go on after the current line.
func (r *Runner) SetSequel(s cmdline.Sequel) { r.sequel = s }

// RanShell reports whether the last call to Run ran a shell's line. Such a line can print output and still fail.
func (r *Runner) RanShell() bool { return r.inShell }
