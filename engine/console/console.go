package console

import (
	"strings"

	"partita/engine/base/regex"
	"partita/engine/console/shell"
	"partita/engine/console/tools"
	"partita/engine/explain/why"
	"partita/engine/script"
	"partita/engine/script/cmdline"
)

// Console implements script.Console. It holds the variables and files of one user.
type Console struct{ shell shell.Shell }

// New returns a console without variables and files.
func New() script.Console { return &Console{} }

// NewRunner returns a standalone runner that has a console. See script.NewStandalone.
func NewRunner(seed uint64) *script.Runner { return script.NewStandalone(seed, New()) }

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
	first := true
	return c.shell.Run(line, &shell.Terminal{
		Limits: shellLimits(r),
		Print:  func(line string) bool { r.Print(line); return !r.Cut() },
		Run: func(command *shell.Command) error {
			if !first && r.Between != nil {
				r.Between()
			}
			first = false
			return r.RunPart(func() { runCommand(r, command) })
		},
	})
}

// runCommand runs a simple command that the shell does not implement: a Kafka tool or a script command.
func runCommand(r *script.Runner, c *shell.Command) {
	words := c.Args
	if words[0] == "sleep" && len(words) == 2 && strings.Trim(words[1], "0123456789") == "" {
		words = []string{"advance", words[1] + "s"}
	} else if words[0] == "sleep" {
		words = append([]string{"advance"}, words[1:]...)
	}
	switch run := func() { r.RunCommand(script.JoinWords(words)) }; {
	case tools.IsLine(words[0]):
		runTool(r, c)
	case !script.IsNoun(words[0]) && words[0] != "class" && words[0] != "seat":
		r.Check(shell.ErrUnknown)
	case c.Piped: // the pipe has its own limit
		for _, line := range shell.Lines(r.Capture(run)) {
			c.Print(line)
		}
	default:
		run()
	}
}

// shellLimits returns the limits of one line. In a room on a server, a line runs while all other users wait.
func shellLimits(r *script.Runner) shell.Limits {
	switch {
	case r.Participant || r.Untrusted:
		return shell.Limits{Single: true, Work: 5_000_000, Commands: 1}
	case r.Live:
		return shell.Limits{Kept: 64 << 10, Pipe: 2 << 20, Work: 40_000_000, Commands: 32}
	}
	return LocalShellLimits
}

// LocalShellLimits are the limits of a line that runs on its user's own machine.
var LocalShellLimits = shell.Limits{Kept: 4 << 20, Pipe: 16 << 20, Work: 500_000_000, Commands: 2000}
