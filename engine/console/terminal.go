package console

import (
	"strings"

	"partita/engine/base/texts"
	"partita/engine/console/shell"
	"partita/engine/console/tools"
	"partita/engine/script"
	"partita/engine/script/cmdline"
	"partita/engine/sim"
)

// RunInTerminal implements script.Console.
func (c *Console) RunInTerminal(r *script.Runner, terminal int, text string, run func(line string)) {
	w, p := r.World, r.World.Terminals.Foreground(terminal)
	interrupt := func() {
		r.Edit(script.InTerminal(terminal, "^C"), func() { w.Interrupt(w.Terminals.Foreground(terminal)) })
	}
	if p != nil && text[0] != '>' && shell.HasPrompt(text) && (tools.IsLine(text) || isSetup(text)) { // a pasted tutorial goes on with its next command
		interrupt()
		p = nil
	}
	switch reads := p != nil && p.Read != nil; {
	case text == "^C" || reads && text == "^D":
		if p != nil {
			interrupt()
		}
	case text == "^W":
		if !hasPrograms(w, terminal) {
			return
		}
		r.Edit(script.InTerminal(terminal, "^W"), func() { w.CloseTerminal(terminal) })
	case reads:
		for line := range strings.SplitSeq(text, "\n") {
			switch line = strings.TrimRight(texts.Plain(strings.TrimPrefix(line, ">")), " \t\r"); {
			case w.Terminals.Foreground(terminal) == nil || !r.MayWrite():
			case strings.HasPrefix(line, "^C"):
				interrupt()
			default:
				r.Edit(script.InTerminal(terminal, ">"+line), func() { w.Type(w.Terminals.Foreground(terminal), line) })
			}
		}
	case p != nil && terminal != 0:
		r.Fail(texts.Say("{0} still runs in this terminal. Press Ctrl+C, or use another terminal.", p.Client))
		return
	case strings.HasPrefix(text, ">") && !tools.IsLine(text):
		r.Fail(texts.Say("No producer runs in this terminal, so this line was not sent."))
		return
	default:
		c.terminal, c.typed = terminal, true
		defer func() { c.typed = false }()
		run(text)
		return
	}
	r.SetSequel(cmdline.Sequel{Kind: cmdline.Kept})
}

func hasPrograms(w *sim.World, terminal int) bool {
	for _, p := range w.Terminals.Programs {
		if p.Terminal == terminal {
			return true
		}
	}
	return false
}

// terminalOf returns the terminal in which a command can keep running, or tools.NoTerminal.
func (c *Console) terminalOf(command *shell.Command) int {
	if !c.typed || !command.IsLast() {
		return tools.NoTerminal
	}
	return c.terminal
}

// Limits of the time for which a pipe waits: without a record, unless --timeout-ms sets it, and in all.
const maxIdleMs, maxWaitMs = 60_000, 600_000

// waitForPipe advances the clock until the consumer without a terminal has ended, and prints its records.
func waitForPipe(r *script.Runner, c *shell.Command, idleMs int64) {
	w, count, fits := r.World, int64(0), true
	began, last, worked := w.Now(), w.Now(), w.Worked()
	w.Terminals.OnPrint = func(line string) { count, last, fits = count+1, w.Now(), c.Print(line) && fits }
	defer func() { w.Terminals.OnPrint = nil }()
	for w.Terminals.Foreground(0) != nil {
		to, isIdle := w.Now().Plus(10), idleMs == 0 && w.Now()-last > maxIdleMs
		if fits && !isIdle && w.Now()-began < maxWaitMs && w.Advance(to, r.Budget()) == to && w.Worked()-worked < int64(r.Budget()) {
			continue
		}
		if r.RunCommand("advance 0ms"); w.Terminals.Foreground(0) != nil {
			r.Edit(script.InTerminal(0, "^C"), func() { w.Interrupt(w.Terminals.Foreground(0)) })
		}
		if fits {
			r.Fail(texts.Say("The consumer was stopped after {0}, with {1}. Kafka's would still wait.", texts.Span(int64(w.Now()-began)), texts.Count(count, "{0} record", "{0} records")))
		}
		return
	}
	r.RunCommand("advance 0ms") // a second run catches up
	c.Warn("Processed a total of " + itoa(count) + " messages")
}
