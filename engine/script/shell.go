package script

import (
	"slices"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/console/shell"
	"partita/engine/console/tools"
)

// This file connects scripts to package shell. The shell takes a line apart, and each simple command comes back to
// runCommand. The timeline records these commands one by one, so a replay needs no variables or files.

// SplitLines splits a script into at most most+1 lines. It joins continued lines as shell.SplitLines describes.
func SplitLines(text string, maximum int) []string {
	return shell.SplitLines(text, maximum, hasShellSyntax)
}

// hasShellSyntax is like isShellLine, but for a line of a file, which can begin with "fails".
func hasShellSyntax(line string) bool { return isShellLine(strings.TrimPrefix(line, "fails "), nil) }

// isShellLine reports whether a line has the syntax of a shell. That is true for Kafka's tools and Unix commands. It
// is also true for a script command with an operator, or with one of the given variables. Only unquoted text counts,
// so that a program can put any name into a line by quoting the name.
func isShellLine(line string, variables *shell.Shell) bool {
	if tools.IsLine(line) || shell.IsLine(line) || strings.HasPrefix(line, "sleep ") {
		return true
	} else if !strings.ContainsAny(line, "|;&>$") {
		return false
	}
	plain, _ := maskQuoted(line, false)
	words := strings.Fields(plain)
	prints := strings.Contains(printingNouns, " "+words[0]+" ")
	for _, word := range words {
		if word[0] == '#' {
			break
		} else if isOperator(word) || prints && strings.ContainsAny(word, "|>") {
			return true
		}
	}
	return variables != nil && words[0][0] != '#' && variables.IsUsedIn(plain)
}

// printingNouns lists the first words of the script commands in which | and > can only be operators.
const printingNouns = " show why help digest "

// isOperator reports whether an unquoted word of a script line separates two commands.
func isOperator(word string) bool {
	return word == "|" || word == "||" || word == "&&" || word == "2>&1" || strings.HasSuffix(word, ";")
}

// shellLimits returns the limits of one line. In a room on a server, a line runs while all other users wait.
func (r *Runner) shellLimits() shell.Limits {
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

// runShell runs a line with the syntax of a shell.
func (r *Runner) runShell(line string) {
	if !r.checkLineLength(line) {
		return
	}
	if r.Shell == nil {
		r.Shell = &shell.Shell{}
	}
	looked, first := true, true
	sequel, err := r.Shell.Run(line, &shell.Terminal{
		Limits: r.shellLimits(),
		Print:  func(line string) bool { r.say(line); return !r.cut },
		Run: func(c *shell.Command) error {
			if !first && r.Between != nil {
				r.Between()
			}
			r.looked, first = true, false
			err := r.runCommand(c)
			looked, r.err = looked && r.looked, nil
			return err
		},
	})
	r.sequel, r.err, r.looked, r.inShell = sequel, err, looked, true
	if err != nil {
		r.suggestShowLog(line)
	}
}

func (r *Runner) checkLineLength(line string) bool {
	if len(line) > MaxLine {
		r.fail(texts.Say("A line can have at most {0} bytes. This line has {1}.", itoa(MaxLine), itoa(int64(len(line)))))
	}
	return r.err == nil
}

// runCommand runs a simple command that the shell does not implement: a Kafka tool or a script command.
func (r *Runner) runCommand(c *shell.Command) error {
	words := c.Args
	if words[0] == "sleep" && len(words) == 2 && strings.Trim(words[1], "0123456789") == "" {
		words = []string{"advance", words[1] + "s"}
	} else if words[0] == "sleep" {
		words = append([]string{"advance"}, words[1:]...)
	}
	switch {
	case tools.IsLine(words[0]):
		r.runTool(c)
	case !slices.Contains(strings.Split(nouns()+", class, seat", ", "), words[0]):
		return shell.ErrUnknown
	default:
		r.redirectOutput(c, func() { r.runScriptCommand(joinWords(words)) })
	}
	return r.err
}

// redirectOutput calls run, and passes what it prints to the output of a shell's command.
func (r *Runner) redirectOutput(c *shell.Command, run func()) {
	if !c.Piped {
		run()
		return
	}
	out, maximum, cut, phrased := r.out, r.MaxOutput, r.cut, r.phrased
	r.out, r.MaxOutput, r.cut = nil, 0, false // the pipe has its own limit
	run()
	printed := string(r.out)
	r.out, r.MaxOutput, r.cut, r.phrased = out, maximum, cut, phrased
	for _, line := range shell.Lines(printed) {
		c.Print(line)
	}
}

// joinWords returns the script line for the arguments of a shell's command. An argument such as acks=all becomes a
// setting.
func joinWords(args []string) string {
	var line []byte
	for _, arg := range args {
		line = append(line, ' ')
		name, value, found := strings.Cut(arg, "=")
		switch {
		case !found || name == "" || strings.ContainsAny(name, " \t\"#{:"):
			line = appendQuoted(line, arg, "=#\"")
		case value == "":
			line = append(line, arg...)
		default:
			line = appendQuoted(append(line, name+"="...), value, "\"")
		}
	}
	return string(line[1:])
}

// Sequel returns how an interactive console must go on after the last call to Run.
func (r *Runner) Sequel() shell.Sequel { return r.sequel }

// RanShell reports whether the last call to Run ran a shell's line. Such a line can print output and still fail.
func (r *Runner) RanShell() bool { return r.inShell }
