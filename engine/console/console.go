package console

import (
	"strings"

	"partita/engine/base/regex"
	"partita/engine/base/texts"
	"partita/engine/console/shell"
	"partita/engine/console/tools"
	"partita/engine/explain/why"
	"partita/engine/script"
	"partita/engine/script/cmdline"
	"partita/engine/sim"
)

// Console implements script.Console. It holds the variables and files of one user.
type Console struct {
	shell    shell.Shell
	typed    bool // the current line was typed into a terminal
	terminal int  // that terminal
}

// New returns a console without variables and files.
func New() script.Console { return &Console{} }

// NewRunner returns a standalone runner that has a console. See script.NewStandalone.
func NewRunner(seed uint64) *script.Runner { return script.NewStandalone(seed, New(), sim.Limits{}) }

// Fresh implements script.Console.
func (*Console) Fresh() script.Console { return New() }

// Regex implements script.Console.
func (*Console) Regex(expression string) func(name string) bool { return regex.Matcher(expression) }

// Why implements script.Console. It explains the state of a record, partition, member or similar.
func (*Console) Why(r *script.Runner, words []string) {
	answer, err := (&why.Asker{World: r.World}).Why(why.Question(words...))
	if r.Check(err) {
		for _, line := range why.Phrases(answer) {
			r.Print(line)
		}
	}
}

// RunShellLine implements script.Console.
func (c *Console) RunShellLine(r *script.Runner, line string) (cmdline.Sequel, error) {
	words, prefix := cutContainer(strings.Fields(shell.WithoutPrompt(line)))
	if isSetup(line) && prefix == "" && !strings.Contains(line, " exec ") && !strings.Contains(line, "&& ") {
		r.Print(setupAnswer(words)) // such a line can have any syntax
		return cmdline.Sequel{}, nil
	}
	first, kept := true, false
	sequel, err := c.shell.Run(line, &shell.Terminal{
		Limits: shellLimits(r),
		Print:  func(line string) bool { r.Print(line); return !r.Cut() },
		Run: func(command *shell.Command) error {
			if !first && r.Between != nil {
				r.Between()
			}
			first = false
			r.WaitForTool()
			return r.RunPart(func() { kept = c.runCommand(r, command) && command.IsAlone() })
		},
	})
	if kept {
		sequel.Kind = cmdline.Kept
	}
	return sequel, err
}

// runCommand runs a simple command that the shell does not implement: a Kafka tool or a script command. It reports
// whether the world keeps the command in a terminal.
func (c *Console) runCommand(r *script.Runner, command *shell.Command) (kept bool) {
	words, prefix := cutContainer(command.Args)
	switch inContainer := prefix != ""; {
	case inContainer && isShell(words) && len(words) == 3 && words[1] == "-c":
		r.Check(command.RunLine(words[2]))
		return false
	case inContainer && isShell(words):
		command.Warn(texts.Say("Skipped: this terminal has Kafka's tools already."))
		return false
	case isSetup(strings.Join(words, " ")):
		command.Print(setupAnswer(words))
		return false
	case tools.IsLine(words[0]):
		return runTool(r, command, c.terminalOf(command))
	}
	if words[0] == "sleep" && len(words) == 2 && strings.Trim(words[1], "0123456789") == "" {
		words = []string{"advance", words[1] + "s"}
	} else if words[0] == "sleep" {
		words = append([]string{"advance"}, words[1:]...)
	}
	switch run := func() { r.RunCommand(script.JoinWords(words)) }; {
	case !script.IsNoun(words[0]) && words[0] != "class" && words[0] != "seat":
		r.Check(shell.ErrUnknown)
	case command.Piped: // the pipe has its own limit
		for _, line := range shell.Lines(r.Capture(run)) {
			command.Print(line)
		}
	default:
		run()
	}
	return false
}

// shellLimits returns the limits of one line. In a room on a server, a line runs while all other users wait.
func shellLimits(r *script.Runner) shell.Limits {
	switch {
	case r.Participant || r.Untrusted:
		return shell.Limits{Single: true, Work: 5_000_000, Commands: 1}
	case r.Live:
		return shell.Limits{Kept: 64 << 10, Pipe: 2 << 20, Work: 40_000_000, Commands: 32}
	}
	return shell.Limits{Kept: 4 << 20, Pipe: 16 << 20, Work: 500_000_000, Commands: 2000}
}
