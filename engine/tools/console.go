package tools

import (
	"errors"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"partita/engine/ascii"
	"partita/engine/protocol"
	"partita/engine/sim"
	"partita/engine/table"
)

// Console runs command lines of Kafka's tools against a cluster. Only Cluster and Print must be set.
type Console struct {
	Cluster Cluster // the cluster that is asked
	Model   Model   // nil for a real cluster

	// Print takes a line of output, and reports whether there is room for more.
	Print func(line string) bool
	// Warn takes the lines that Kafka's tools write to standard error. Nil: Print takes them.
	Warn func(line string)
	// ReadFile returns the text of a file. Nil: there are no files, and a pipe or <<< gives the text.
	ReadFile func(name string) (string, error)
	// Hint returns what to add when a "topic" or a "group" does not exist.
	Hint func(kind, name string) string

	// OnTopic takes the topics of kafka-topics --list and --describe in place of Print.
	OnTopic func(t *Topic)
	// OnGroup takes the groups of kafka-consumer-groups --list and --describe in place of Print. A listed
	// group has only its name and state, and nil for offsets.
	OnGroup func(g *table.Group, offsets map[protocol.TopicPartition]table.Offset)

	ReadOnly string // the phrase that refuses lines which would change topics, groups or settings; "": none is refused
	Literal  bool   // --topic of kafka-topics has names between commas, not a regular expression
	Most     int    // the bytes of a key or value that are printed; 0: all
}

// runner is a Console during one command line.
type runner struct {
	*Console
	changed  bool     // a command that changes the cluster was sent
	cut      bool     // the output is full
	err      error    // the first failure, which ends the work at hand
	failures []string // phrases for the parts that failed: see apart
	cells    []string // the table at hand
}

// Run runs a line as a shell would split it, such as: echo hello | kafka-console-producer --topic orders.
// changed reports whether the line may have changed the cluster. The error is a sim.Refusal. A line can both
// print and fail.
func (c *Console) Run(line string) (changed bool, err error) {
	r := &runner{Console: c}
	name, rest := CutName(line)
	r.run(r.shellWords(name + " " + rest))
	return r.changed, r.result()
}

// RunArgs is Run for a tool's name and its arguments.
func (c *Console) RunArgs(args ...string) error {
	r := &runner{Console: c}
	words := make([]shellWord, len(args))
	for i, arg := range args {
		words[i].text = arg
	}
	r.run(words)
	return r.result()
}

func (r *runner) run(words []shellWord) {
	o := &options{}
	if words = o.readPipe(words); len(words) == 0 {
		r.fail(sim.Say("echo needs a pipe to one of Kafka's tools, as in: echo hello | kafka-console-producer --topic orders"))
		return
	}
	name, _ := CutName(words[0].text)
	if o.tool = Find(name); o.tool == nil || o.tool.needsModel && r.Model == nil {
		list := ""
		for _, t := range All() {
			if !t.needsModel || r.Model != nil {
				list += ", " + t.Name
			}
		}
		r.fail(sim.Say("no tool called {0} here: there are {1}", clip(name), list[2:]))
		return
	}
	for _, w := range words[1:] {
		if w.text == "--help" || w.text == "-h" {
			r.toolHelp(o.tool)
			return
		}
	}
	if o.read(r, words[1:]); r.ReadOnly != "" && o.changes() {
		r.fail(r.ReadOnly)
	}
	if r.err == nil {
		o.tool.run(r, o)
	}
}

// fail keeps the first failure. A function that fails returns nil or zero, and its caller need not pass it on.
func (r *runner) fail(text string) {
	if r.err == nil {
		r.err = sim.Refusal(text)
	}
}

// apart does a part of the work, such as one group. If the part fails, the line goes on and fails at its end.
func (r *runner) apart(do func()) {
	if r.err != nil {
		return
	}
	if do(); r.err != nil {
		r.failures, r.err = append(r.failures, phrase(r.err)), nil
	}
}

// result returns the failures of the line as one error, a line for each.
func (r *runner) result() error {
	if r.err != nil {
		r.failures = append(r.failures, phrase(r.err))
	}
	switch r.failures = slices.Compact(r.failures); len(r.failures) {
	case 0:
		return nil
	case 1:
		return sim.Refusal(r.failures[0])
	}
	for i, text := range r.failures {
		r.failures[i] = sim.Enclose(text)
	}
	return sim.Refusal(sim.Words + strings.Join(r.failures, "\n"))
}

// Told returns the output of a line that failed and its error as one phrase, for a page that shows one text a line.
func Told(output string, err error) string {
	if output == "" {
		return phrase(err)
	}
	return sim.Words + sim.Enclose(output) + "\n" + sim.Enclose(phrase(err))
}

// phrase returns the text of an error, as a phrase if it is one.
func phrase(err error) string {
	if text, ok := errors.AsType[sim.Refusal](err); ok {
		return string(text)
	}
	return err.Error()
}

// failMissing fails with Kafka's sentence about a "topic" or "group" that does not exist, and adds the hint.
func (r *runner) failMissing(text, kind, name string) {
	if r.Hint != nil {
		text = sim.Say("{0} ({1})", text, r.Hint(kind, name))
	}
	r.fail(text)
}

// noTopic fails for a topic that a consumer cannot find.
func (r *runner) noTopic(name string) {
	if r.Hint != nil {
		r.fail(r.Hint("topic", name))
	}
	r.fail(kafkaSays(protocol.UnknownTopicOrPartition))
}

func (r *runner) say(text string) { r.cut = !r.Print(text) }

func (r *runner) warn(text string) {
	if r.Warn == nil {
		r.say(text)
		return
	}
	r.Warn(text)
}

func (r *runner) lines(list []string) {
	for _, line := range list {
		r.say(line)
	}
}

// row adds cells to the table at hand.
func (r *runner) row(cells ...string) { r.cells = append(r.cells, cells...) }

// columns prints the table at hand as Kafka's tools do; see table.Columns.
func (r *runner) columns(n int, least ...int) {
	r.lines(table.Columns(r.cells, n, least...))
	r.cells = r.cells[:0]
}

// number reads a whole number from least to most.
func (r *runner) number(what, text string, least, most int64) int64 {
	n, err := ascii.ParseInt(text, 64)
	if err != nil || n < least || n > most {
		r.fail(sim.Say("{0} is a whole number from {1} to {2}, not {3}", what, itoa(least), itoa(most), clip(text)))
		return least
	}
	return n
}

// broker reads the id of a broker.
func (r *runner) broker(text string) int32 {
	return int32(r.number("a broker", text, 0, math.MaxInt32))
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }

// clip shortens what a user typed, for an error that repeats it.
func clip(s string) string {
	const most = 40
	if utf8.RuneCountInString(s) <= most {
		return s
	}
	return string([]rune(s)[:most]) + "…"
}
