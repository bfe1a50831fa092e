package shell

import (
	"strconv"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/script/cmdline"
)

// Builtins lists the commands that the shell implements, for help and error messages.
const Builtins = "grep, head, tail, wc, sort, uniq, watch, cat, echo, seq, ls, rm"

// builtin returns the implementation of a command, or nil. The commands follow GNU coreutils in the C locale.
func builtin(name string) func(f *filter) {
	switch name {
	case "grep", "egrep", "fgrep":
		return grep
	case "head", "tail":
		return headOrTail
	case "wc":
		return countWords
	case "sort":
		return sortLines
	case "uniq":
		return uniq
	case "watch":
		return watch
	case "cat", "less", "more":
		return func(f *filter) { f.parse("", ""); f.out.write(f.input()) }
	case "echo":
		return echo
	case "seq":
		return seq
	case "ls":
		return listFiles
	case "rm", "unset":
		return removeEntries
	case "export":
		return func(f *filter) { f.fail(failUsage("export", "BS=localhost:9092")) }
	case "true":
		return func(*filter) {}
	case "false":
		return func(f *filter) { f.status = errFalse }
	}
	return nil
}

// filter is a running built-in command.
type filter struct {
	*Command
	options  []entry  // each name is one letter
	operands []string // the arguments that are not options
	status   error
}

func (f *filter) fail(err error) {
	if f.status == nil {
		f.status = err
	}
}

func (f *filter) ok() bool { return f.status == nil && f.x.abort == nil }

func failUsage(name, example string) error {
	return texts.Refusal(texts.Say("{0} does not support these arguments here. Example: {1}", name, name+" "+example))
}

// NoOption returns the error for an option that a command lacks. The parameter choices lists its options.
func NoOption(command, option, choices string) error {
	return texts.Refusal(texts.Say("{0} is not supported here. Choose from: {1}", command+" "+texts.Excerpt(option), choices))
}

// parse splits the arguments into options and operands, as getopt does. switches lists the letters of the options
// without a value, and valued those with one. A number such as -5 is a value for the first letter of valued.
func (f *filter) parse(switches, valued string) {
	name, args := f.Args[0], f.Args[1:]
	runsCommand := name == "watch" // later options belong to the watched command
	for ; len(args) > 0 && f.ok(); args = args[1:] {
		switch arg := args[0]; {
		case arg == "--":
			f.operands = append(f.operands, args[1:]...)
			return
		case len(arg) < 2 || arg[0] != '-' || runsCommand && f.operands != nil:
			f.operands = append(f.operands, arg)
		case isDigit(arg[1]) && hasWord("head tail grep egrep fgrep", name):
			f.addOption(valued[:1], arg[1:])
		default:
			args = f.parseLetters(args, switches, valued)
		}
	}
}

// parseLetters parses the options in args[0]. It returns args, advanced if the next argument was a value.
func (f *filter) parseLetters(args []string, switches, valued string) []string {
	for rest := args[0][1:]; rest != "" && f.ok(); {
		letter, value := rest[:1], ""
		switch rest = rest[1:]; {
		case strings.Contains(switches, letter):
		case !strings.Contains(valued, letter):
			f.fail(NoOption(f.Args[0], args[0], "-"+strings.Join(strings.Split(switches+valued, ""), " -")))
		case rest != "":
			value, rest = rest, ""
		case len(args) == 1:
			f.fail(texts.Refusal(texts.Say("{0} needs a value.", f.Args[0]+" -"+letter)))
		default:
			value, args = args[1], args[1:]
		}
		f.addOption(letter, value)
	}
	return args
}

func (f *filter) addOption(letter, value string) {
	if f.options = append(f.options, entry{letter, value}); len(f.options) > maxOptions {
		f.fail(texts.Refusal(texts.Say("{0} can have at most {1} options.", f.Args[0], itoa(maxOptions))))
	}
}

func (f *filter) has(letter string) bool { _, ok := lookUp(f.options, letter); return ok }

func (f *filter) all(letter string) (values []string) {
	for _, o := range f.options {
		if o.name == letter {
			values = append(values, o.text)
		}
	}
	return values
}

// value returns the last value of an option, or otherwise if the option is not set.
func (f *filter) value(letter, otherwise string) string {
	values := append([]string{otherwise}, f.all(letter)...)
	return values[len(values)-1]
}

// number parses a whole number that is not negative.
func (f *filter) number(text string) int {
	n, err := strconv.ParseUint(text, 10, 31)
	if err != nil {
		f.fail(texts.Refusal(texts.Say("{0} must be a whole number from {1} to {2}, not {3}.", f.Args[0], "0", itoa(1<<31-1), texts.Excerpt(text))))
	}
	return int(n)
}

// operand removes and returns the first operand. If none is left, the command fails with an example.
func (f *filter) operand(example string) (text string) {
	if len(f.operands) == 0 {
		f.fail(failUsage(f.Args[0], example))
		return ""
	}
	text, f.operands = f.operands[0], f.operands[1:]
	return text
}

// input returns the text of the files that the operands name, or else the standard input. It is empty if the
// command has failed.
func (f *filter) input() string {
	name := f.Args[0]
	if len(f.operands) == 0 && !f.HasInput {
		f.fail(texts.Refusal(texts.Say("{0} needs input from a pipe, a file or a here-document. Example: {1}", name, "kafka-topics --list | "+name+" …")))
	} else if len(f.operands) > 1 && name != "cat" && name != "sort" { // the other commands would label each file
		f.fail(failUsage(name, "… FILE"))
	}
	var all []byte
	for _, file := range f.operands {
		text, err := f.read(file)
		if f.fail(err); f.x.spend(byteWork * len(text)) {
			all = append(all, text...)
		}
	}
	if !f.ok() {
		return ""
	} else if len(f.operands) == 0 {
		return f.Input
	}
	return string(all)
}

func (f *filter) lines() []string {
	text := f.input()
	if !f.x.spend(lineWork * strings.Count(text, "\n")) {
		return nil
	}
	return Lines(text)
}

func (f *filter) print(line string) {
	if f.x.spend(byteWork*len(line)) && f.ok() {
		f.out.write(line + "\n")
	}
}

func echo(f *filter) {
	args, flags := f.Args[1:], ""
	for len(args) > 0 && len(args[0]) > 1 && args[0][0] == '-' && strings.Trim(args[0][1:], "ne") == "" {
		args, flags = args[1:], flags+args[0]
	}
	text := strings.Join(args, " ")
	if strings.Contains(flags, "e") {
		text = unescape(text)
	}
	if !strings.Contains(flags, "n") {
		text += "\n"
	}
	f.out.write(text)
}

func seq(f *filter) {
	bounds, args := [3]int64{1, 1, 0}, f.Args[1:]
	valid := len(args) >= 1 && len(args) <= 3
	for i := 0; valid && i < len(args); i++ {
		at := i
		if i == len(args)-1 {
			at = 2
		}
		n, err := strconv.ParseInt(args[i], 10, 32)
		bounds[at], valid = n, err == nil
	}
	if !valid || bounds[1] == 0 {
		f.fail(failUsage("seq", "1 10"))
		return
	}
	if f.x.spend(lineWork * int(max(0, (bounds[2]-bounds[0])/bounds[1]))) {
		sequence(bounds[0], bounds[1], bounds[2], func(n string) bool { f.print(n); return f.ok() })
	}
}

func listFiles(f *filter) {
	if len(f.Args) > 1 {
		f.fail(failUsage("ls", ""))
	}
	var names []string
	for _, e := range f.x.files {
		names = append(names, e.name)
	}
	for _, name := range lists.SortUnique(names) {
		f.print(name)
	}
}

// removeEntries implements rm and unset.
func removeEntries(f *filter) {
	f.parse("f", "")
	for _, name := range f.operands {
		if f.Args[0] == "unset" {
			remove(&f.x.variables, name)
		} else if !remove(&f.x.files, fileName(name)) && !f.has("f") {
			f.fail(NoFile(name))
		}
	}
}

// watch runs a line once, and asks the console to repeat it.
func watch(f *filter) {
	f.parse("t", "n")
	p := parser{text: strings.Join(f.operands, " ")}
	f.x.spend(partWork * len(p.text))
	list, seconds := p.line(), toNumber(f.value("n", "2"))
	if f.fail(p.err); list == nil || !f.last || f.Piped || seconds < 1 || seconds > 3600 {
		f.fail(failUsage("watch", "-n 2 'kafka-consumer-groups --describe --all-groups | grep orders'"))
	}
	if f.ok() {
		f.status = f.x.runList(list, &Command{out: f.out, err: f.err})
		f.x.sequel = cmdline.Sequel{Kind: cmdline.Repeating, Text: itoa(int(seconds*1000)) + " " + p.text}
	}
}
