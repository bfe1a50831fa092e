package tools

import (
	"slices"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/console/shell"
)

// options holds the parsed command line of a tool.
type options struct {
	tool  *Tool
	verbs []string // positional arguments, such as "list" in kafka-transactions list
	names []string
	value []string
	input []string // the lines of the standard input; nil if that input is the keyboard
}

func (o *options) has(name string) bool { _, ok := o.get(name); return ok }

func (o *options) get(name string) (value string, ok bool) {
	for i, n := range o.names {
		if n == name {
			return o.value[i], true
		}
	}
	return "", false
}

func (o *options) all(name string) (values []string) {
	for i, n := range o.names {
		if n == name {
			values = append(values, o.value[i])
		}
	}
	return values
}

// require returns the value of a required flag. If the flag is missing, it fails the command.
func (o *options) require(r *runner, name string) string {
	value, ok := o.get(name)
	if !ok {
		r.fail("Missing required argument \"[" + name + "]\"")
	}
	return value
}

// number returns the value of a numeric flag in the range [least, most]. If the flag is not set, it returns the
// last argument.
func (o *options) number(r *runner, name string, minimum, maximum, otherwise int64) int64 {
	if text, ok := o.get(name); ok {
		return r.parseNumber("--"+name, text, minimum, maximum)
	}
	return otherwise
}

// properties calls visit for each name=value pair of a flag. The parameter old is the flag's name before Kafka 4.2
// (KIP-1147).
func (o *options) properties(flag, old string, visit func(name, value string)) {
	for _, text := range append(o.all(old), o.all(flag)...) {
		name, value, _ := strings.Cut(text, "=")
		visit(name, value)
	}
}

// warnDeprecated prints a warning for each flag on the command line that Kafka 4.2 renamed (KIP-1147). The
// parameter names holds pairs of an old and a new flag name.
func (o *options) warnDeprecated(r *runner, before string, names ...string) {
	for i := 0; i < len(names); i += 2 {
		if o.has(names[i]) {
			r.warn(before + names[i] + " is deprecated and will be removed in a future version. Use --" + names[i+1] + " instead.")
		}
	}
}

// IsLine reports whether a command line calls one of Kafka's tools.
func IsLine(line string) bool {
	name, _ := CutName(line)
	return strings.HasPrefix(name, "kafka-") || strings.HasPrefix(name, "kcat")
}

// CutName splits a line into the command name and the rest. It removes the directory and extension from the name:
// kafka/bin/kafka-topics.sh becomes kafka-topics.
func CutName(line string) (name, rest string) {
	name, rest, _ = strings.Cut(strings.TrimLeft(shell.WithoutPrompt(line), "$"), " ")
	name = name[strings.LastIndexAny(name, "/\\")+1:]
	return strings.TrimSuffix(strings.TrimSuffix(name, ".sh"), ".bat"), rest
}

// file returns the text of the file that an option names.
func (o *options) file(r *runner, option string) string {
	name, _ := o.get(option)
	if name != standardInput || o.input == nil {
		r.check(shell.NoFile(name))
	}
	return strings.Join(o.input, "\n")
}

// changesCluster reports whether the command would change topics, groups, settings or transactions.
// Participants are not allowed to run such a command.
func (o *options) changesCluster() bool {
	return o.count([]string{"create", "alter", "delete", "delete-offsets", "execute", "cancel", "add", "remove", "election-type", "offset-json-file"}) > 0 ||
		slices.Contains(o.verbs, "abort") || slices.Contains(o.verbs, "forceTerminateTransaction")
}

// parse splits words into flags and positional arguments. For kcat, all words are positional, because kcat parses
// its own flags.
func (o *options) parse(r *runner, words []string) {
	for i := 0; i < len(words) && r.err == nil; i++ {
		w := words[i]
		if name, ok := strings.CutPrefix(w, "-"); ok && o.tool.flags != "" && o.tool.Kind(name) != Unknown {
			w = "-" + w // Kafka's option parser also takes a long option with one dash
		}
		if o.tool.flags == "" || !strings.HasPrefix(w, "--") {
			if o.verbs = append(o.verbs, w); o.tool.flags != "" && (!o.tool.verbs || len(o.verbs) > 1) {
				r.fail(texts.Say("{0} does not expect {1}. Options begin with two dashes. Use: {2}", o.tool.Name, texts.Excerpt(w), o.tool.Name+" --help"))
			}
			continue
		}
		name, value, given := strings.Cut(w[2:], "=")
		kind, follows := o.tool.Kind(name), i+1 < len(words) && !strings.HasPrefix(words[i+1], "--")
		switch {
		case kind == Unknown:
			r.fail(w + " is not a recognized option of " + o.tool.Name)
		case kind == Refused:
			r.refuseOption(name)
		case kind == Switch && value != "":
			r.fail(texts.Say("--{0} takes no value.", name))
		case kind == Switch, given, kind == OptionalValue && !follows:
		case !follows:
			r.fail("Option --" + name + " requires an argument")
		default:
			i++
			value = words[i]
		}
		if kind == Value && o.has(name) {
			r.fail(texts.Say("Option --{0} is given twice", name))
		}
		o.names, o.value = append(o.names, name), append(o.value, value)
		for ; kind == Words && i+1 < len(words) && !strings.HasPrefix(words[i+1], "--"); i++ {
			o.names, o.value = append(o.names, name), append(o.value, words[i+1])
		}
	}
}

// requireOne fails the command unless exactly one of the given actions is set.
func (o *options) requireOne(r *runner, actions ...string) bool {
	if o.count(actions) != 1 {
		r.fail("Command must include exactly one action: --" + strings.Join(actions, ", --"))
	}
	return r.err == nil
}

// atMostOne fails the command if more than one of the named options is set. action is used only in the error
// message.
func (o *options) atMostOne(r *runner, action string, names ...string) bool {
	if o.count(names) > 1 {
		r.fail("Option [" + action + "] takes at most one of these options: [" + strings.Join(names, "], [") + "]")
	}
	return r.err == nil
}

// checkExclusive fails the command if two of the named, mutually exclusive options are set.
func (o *options) checkExclusive(r *runner, names []string) bool {
	first := ""
	for _, name := range names {
		if first != "" && o.has(name) {
			r.fail("Option \"[" + first + "]\" can't be used with option \"[" + name + "]\"")
		} else if o.has(name) {
			first = name
		}
	}
	return r.err == nil
}

func (o *options) count(names []string) (n int) {
	for _, name := range names {
		if o.has(name) {
			n++
		}
	}
	return n
}
