package tools

import (
	"strings"

	"partita/engine/base/texts"
	"partita/engine/console/shell"
	"partita/engine/script"
)

// noteOtherServer warns if a command names a machine of another cluster, because a console has only one cluster.
func (r *runner) noteOtherServer(o *options) {
	for _, servers := range append(o.all("bootstrap-server"), o.all("-b")...) {
		if host, _, _ := strings.Cut(servers, ":"); host != "localhost" && host != "127.0.0.1" {
			r.warn(texts.Say("Note: this console always talks to its own cluster. It has not looked up {0}.", texts.Excerpt(servers)))
		}
	}
}

// noteSettingsWithoutEffect warns if a command has set something that changes nothing here.
func (r *runner) noteSettingsWithoutEffect() {
	if note := script.NoEffectNote(r.settings); note != "" {
		r.warn(note)
	}
}

const standardInput = "/dev/stdin"

// InlineFile makes a command independent of the shell's files: if an option names a file, the command gets the
// file's text as its standard input instead. No tool reads more than one file.
func InlineFile(c *shell.Command) error {
	for i, arg := range c.Args {
		option, name, attached := strings.Cut(arg, "=")
		if !strings.HasPrefix(option, "--") || !strings.HasSuffix(option, "-file") {
			continue
		}
		prefix := option + "="
		if !attached && i+1 < len(c.Args) {
			i++
			prefix, name = "", c.Args[i]
		}
		if text, ok := c.File(name); ok && c.HasInput && c.Input != "" {
			return texts.Refusal(texts.Say("{0} cannot read both a file and a pipe.", option))
		} else if ok {
			c.Args[i], c.Input, c.HasInput = prefix+standardInput, text, true
		}
	}
	return nil
}

// Overview returns the first lines of a console's help, as phrases.
func Overview() []string {
	return []string{
		texts.Say("{0}: {1}", texts.Say("Kafka's tools, with their real flags"), texts.Words+names()),
		texts.Say("Lines work as in bash, with pipes such as {0}. For more, use: {1}", "| grep orders", "help shell, kafka-topics --help"),
	}
}

// ShellHelp returns the lines of "help shell", as phrases.
func ShellHelp() []string {
	return []string{
		texts.Say("Syntax: {0}", `'…', "…", \ at the end of a line, a | b, a && b, a || b, a; b, > file, >> file, < file, <<EOF, <<<, 2>&1`),
		texts.Say("Variables and loops: {0}", "BS=localhost:9092, $BS, $(a), for t in a b; do …; done"),
		texts.Say("Commands: {0}", shell.Builtins),
		texts.Say("Files and variables last as long as this page. Any other syntax or option is refused."),
		texts.Say("A console consumer prints records as they arrive, and a console producer sends each line that you type. Ctrl+C ends them, and also watch. Ctrl+L empties the terminal."),
	}
}

// names returns the names of all tools, separated by commas.
func names() string {
	list := ""
	for _, t := range All() {
		list += ", " + t.Name
	}
	return list[2:]
}
