// Package tools implements Kafka's command line tools for a simulated cluster, with the options, output and errors of
// Kafka 4.4. Run runs a command line, and catalog.go lists the tools and their options.
//
// Time does not advance while a tool runs. So where Java's client would retry later, the tool fails with an
// explanation. If a partition, group or broker cannot be read, a tool prints the rest of its output and then lists the
// missing parts. A change to one group or topic is applied completely or not at all.
package tools

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"partita/engine/base/regex"
	"partita/engine/base/texts"
	"partita/engine/console/shell"
	"partita/engine/console/table"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim"
)

// NoTerminal is the terminal of a line that a script file or a button has sent.
const NoTerminal = -1

// Result describes what a tool has done to the world.
type Result struct {
	script.ToolEffect       // how the timeline must record the tool's line
	Started           bool  // the tool has started a program that keeps running
	IdleMs            int64 // the --timeout-ms of that program, or 0
	// Producer is the tool's producer, which is closing and can still have records to send. It can be nil.
	Producer *sim.Producer
	Topic    string // the topic of Producer
}

// runner holds the state of one running tool.
type runner struct {
	script   *script.Runner
	world    *sim.World
	command  *shell.Command
	terminal int    // the terminal in which a program can keep running, or NoTerminal
	title    string // the command as the terminal shows it
	quiet    bool   // the output is dropped

	did      Result
	cut      bool     // the command's output accepts no more lines
	err      error    // the first failure; it stops the current work
	failures []string // messages of the failed parts; see runPart
	cells    []string // the cells of the table being built

	settings []script.Setting // the settings of topics, brokers or groups that the command sets

	patterns    map[string]*regex.Regex // the compiled regular expressions of the command
	patternWork int
}

// Run runs a tool against the world of s, with the input and the outputs of a shell's command. Call InlineFile first.
// A program that keeps running appears in the terminal under the title. Run reports a failure to s. A tool can print
// output and still fail.
func Run(s *script.Runner, command *shell.Command, terminal int, title string) Result {
	r, o := &runner{script: s, world: s.World, command: command, terminal: terminal, title: title}, &options{}
	if command.HasInput {
		o.input = append([]string{}, shell.Lines(command.Input)...)
	}
	var words []string
	for _, word := range command.Args {
		words = append(words, r.world.ResolveName(word)) // the page shows long names shortened
	}
	if r.run(o, words); r.err == nil {
		r.noteOtherServer(o)
		r.noteSettingsWithoutEffect()
	}
	s.Check(r.result())
	return r.did
}

func (r *runner) run(o *options, words []string) {
	name, _ := CutName(words[0])
	if o.tool = Find(name); o.tool == nil {
		r.fail(texts.Say("No tool is called {0}. Choose from: {1}", texts.Excerpt(name), names()))
		return
	}
	if len(words) == 1 && o.input == nil || slices.Contains(words, "--help") || slices.Contains(words, "-h") {
		r.printLines(o.tool.Usage())
		return
	}
	if o.parse(r, words[1:]); r.script.Participant && o.changesCluster() {
		r.fail(script.ForPresenters)
	}
	if r.err == nil {
		o.tool.run(r, o)
	}
}

// fail records an error message, unless an error is already recorded. Helpers call fail and return a zero value,
// so their callers do not have to pass errors on.
func (r *runner) fail(text string) {
	if r.err == nil {
		r.err = texts.Refusal(text)
	}
}

// check fails the command if err is not nil.
func (r *runner) check(err error) {
	if err != nil {
		r.fail(texts.ErrorPhrase(err))
	}
}

// runPart runs one independent part of a command, such as the work for one group. If the part fails, the command
// continues and reports the error when it ends.
func (r *runner) runPart(do func()) {
	if r.err != nil {
		return
	}
	if do(); r.err != nil {
		r.failures, r.err = append(r.failures, texts.ErrorPhrase(r.err)), nil
	}
}

// result combines all failures of the command into one error, with a line for each failure.
func (r *runner) result() error {
	if r.failures == nil {
		return r.err
	} else if r.err != nil {
		r.failures = append(r.failures, texts.ErrorPhrase(r.err))
	}
	if r.failures = slices.Compact(r.failures); len(r.failures) == 1 {
		return texts.Refusal(r.failures[0])
	}
	for i, text := range r.failures {
		r.failures[i] = texts.Enclose(text)
	}
	return texts.Refusal(texts.Words + strings.Join(r.failures, "\n"))
}

// failNoTopic fails the command with Kafka's message about a missing topic, followed by a hint.
func (r *runner) failNoTopic(text, name string) {
	r.fail(texts.Say("{0} ({1})", text, r.script.NoTopic(name)))
}

func (r *runner) say(text string) { r.sayAsIs(strings.ReplaceAll(text, "\n", `\n`)) }

// sayAsIs is like say, but keeps line breaks. say escapes them, because a client could otherwise forge a line of the
// output with the name of a group.
func (r *runner) sayAsIs(text string) { r.cut = !r.quiet && !r.command.Print(text) }

func (r *runner) warn(text string) {
	if !r.quiet {
		r.command.Warn(text)
	}
}

func (r *runner) printLines(list []string) {
	for _, line := range list {
		r.say(line)
	}
}

// row adds cells to the table being built.
func (r *runner) row(cells ...string) { r.cells = append(r.cells, cells...) }

// printTable prints the collected cells in n columns, as Kafka's tools do, and clears them. See table.Columns.
func (r *runner) printTable(n int, minimum ...int) {
	r.printLines(table.Columns(r.cells, n, minimum...))
	r.cells = r.cells[:0]
}

// parseNumber parses an integer in the range [least, most]. For other input, it fails the command and returns the
// lower bound.
func (r *runner) parseNumber(what, text string, minimum, maximum int64) int64 {
	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil || n < minimum || n > maximum {
		r.fail(texts.Say("{0} must be a whole number from {1} to {2}, not {3}.", what, itoa(minimum), itoa(maximum), texts.Excerpt(text)))
		return minimum
	}
	return n
}

// parseSwitch parses a property that is true or false. Kafka's tools would take a typo for false.
func (r *runner) parseSwitch(name, text string) bool {
	if text = strings.ToLower(text); text != "true" && text != "false" {
		r.check(shell.NoOption(name, text, "true, false"))
	}
	return text == "true"
}

// maxPatternWork limits the work of all regular expressions in one command on a server, in the steps of
// regex.Regex.Work. compileWork is the most that compiling an expression can cost.
const maxPatternWork, compileWork = 20_000_000, 200_000

// matchesPattern reports whether a regular expression matches all of text. An invalid expression fails the command,
// and so does too much work.
func (r *runner) matchesPattern(expression, text string) bool {
	if r.err != nil {
		return false
	}
	if !strings.ContainsAny(expression, `\.[]*^$+?|(){}`) {
		return expression == text
	}
	p, compiled := r.patterns[expression]
	if !compiled {
		if r.patterns == nil {
			r.patterns = map[string]*regex.Regex{}
		}
		p = regex.Compile(expression)
		r.patterns[expression], r.patternWork = p, r.patternWork+compileWork
	}
	if r.patternWork += p.Work(text); p == nil {
		r.fail(texts.Say("{0} is not a supported regular expression.", texts.Excerpt(expression)))
	} else if r.script.MaxOutput > 0 && r.patternWork > maxPatternWork {
		r.fail(texts.Say("This line is too much work for the console. Ask for less."))
	}
	return r.err == nil && p.Match(text)
}

// parseBroker parses a broker id. Tutorials use the ids 0 to 3, which no simulated broker has.
func (r *runner) parseBroker(text string) int32 {
	id := int32(r.parseNumber("a broker", text, 0, math.MaxInt32))
	if id <= 3 {
		r.fail(texts.Say("No broker has the id {0}. The brokers of this cluster count from {1}.", text, itoa(int64(protocol.FirstBroker))))
	}
	return id
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }
