package script

import (
	"strings"
	"sync"

	"partita/engine/base/texts"
	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
	"partita/engine/script/cmdline"
	"partita/engine/sim"
	"partita/engine/sim/history"
)

// Clock controls the clock of a room whose time users can start, stop and speed up.
type Clock interface {
	Play()
	PlayFor(ms protocol.Time) // runs the clock for ms, then pauses it
	Pause()
	Paused() bool
	SetSpeed(thousandths int32) // 1000 is normal speed
}

// Runner runs script lines against a world.
type Runner struct {
	World   *sim.World
	Cluster string // the cluster's name, from which topic ids are derived
	// Open decompresses record batches, and returns uncompressed batches unchanged. If Open is nil, no batch is
	// decompressed.
	Open  func(batches []byte) []byte
	Live  bool  // if true, the world follows the wall clock, and verbs that move time fail
	Clock Clock // used by play, pause and speed; if nil, these verbs fail
	Story Story // used by the verb story; if nil, that verb fails
	// Participant restricts the following lines to the permissions of a participant (see permissions.go).
	Participant bool
	// Untrusted is true if a server runs the following lines for a guest, with all permissions, in a world of their
	// own. Such a line has only one command, like the line of a participant.
	Untrusted bool
	// Muted is the reason why the author of the following lines may not send records, as a translatable phrase. It
	// is empty if sending is allowed.
	Muted string
	// Sent is called with the key and the value of each record that a "send" line writes. It may be nil.
	Sent  func(key, value []byte)
	Seats Seats // controls the tabs' consumers in a live room; nil outside a live room
	// MaxWork limits the work of one line, in the units of World.Advance. 0 means 100 million.
	MaxWork int64
	// MaxOutput is the output limit of one script line, in bytes. It is meant for untrusted users; 0 means no limit.
	// Longer output is truncated and ends with the notice in the variable TooMuch.
	MaxOutput int
	// Beside is an optional callback that receives the second world when a comparison starts. It returns the save
	// and load functions for that world's timeline (see Record).
	Beside func(w *sim.World) (save func() any, load func(any))

	// Console is the console of the user who runs the following lines. If it is nil, the lines that need one fail.
	Console Console
	// InTrial is true if the world is a copy in which a remedy is tried.
	InTrial bool
	// InSavedRun is true if the lines come from the file of a saved run. A command that is never recorded then fails,
	// also inside another line. Such a command could move or clear the run that is being replayed.
	InSavedRun bool
	// Retry is called in a live room if the condition of an "expect" with within= does not hold yet. The owner then
	// runs the line again until that many milliseconds have passed. If Retry is nil, a live room refuses within=.
	Retry func(within protocol.Time)
	// Between is called between two commands of one line. It may be nil.
	Between func()

	// Edited is called with each line that has changed the world. It may be nil.
	Edited func(line string)
	// Whole is an optional function that returns the text for "show script". It is set only if the recorded script
	// lines alone cannot reproduce the simulation.
	Whole func() string

	sequel   cmdline.Sequel // how the current line goes on
	recordAs string         // the line that a replay runs for the current line
	typing   int            // the number of "terminal" prefixes of the current line so far
	inShell  bool           // true if the current line is the line of a shell

	comparisonRun *comparisonRun // the second run of a comparison, or nil
	onCall        bool           // true after "oncall on"; see checkOnCall
	looked        bool           // true if the current line only reads the world
	// aims is true if this runner checks goals. A failed "expect" then reports what is missing.
	aims    bool
	unmet   bool   // true if the current line failed because of the world's state, not its syntax
	unknown string // why the count that "expect" checks next is only a lower bound; empty if it is exact
	err     error  // the first error of the current line
	out     []byte
	cut     bool     // true if the output was truncated at the limit in MaxOutput
	cells   []string // the cells of the table that is being built
	trace   bool
	phrased bool                                                   // true if the output contains translatable phrases
	before  func(at protocol.Time, tone history.Tone, text string) // the value of History.OnNote before "trace on"
}

// verb describes one script command, such as "topic create". Its meaning and its example are in
// reference_commands.go.
type verb struct {
	words      string // the one or two words that name the command
	form       string // the kinds of its arguments, one letter each (see args.go)
	settings   string // the names of the accepted settings; "*" accepts any
	time       bool   // true if the command moves time, which a live room does not allow
	run        func(r *Runner, a *args)
	equivalent equivalent // the equivalent in Kafka's tools or Java client
}

var (
	verbs     []verb
	verbsOnce sync.Once
)

// loadVerbs fills the table of script commands (verbs). It is not an init function, so that a program that runs no
// script does not link all the commands.
func loadVerbs() {
	for _, list := range [...][]verb{topicVerbs, sendVerbs, producerVerbs(), consumerVerbs(), groupVerbs(), memberVerbs(), enabledSeatVerbs(), brokerVerbs(), linkVerbs(), accessVerbs(), timeVerbs, timelineVerbs, storyVerbs, compareVerbs(), trialVerbs(), pictureVerbs, goalVerbs, metricVerbs(), clusterShows, showVerbs, terminalVerbs, helpVerbs(), expectVerbs(), countExpectations(), clusterExpectations(), failVerbs} {
		verbs = append(verbs, list...)
	}
}

// Run runs one script line. The output is meant for users and may have several lines. The error is a sentence that
// says what is wrong and what to do. A blank line or a comment does nothing, but see EndsStep.
func (r *Runner) Run(line string) (output string, err error) {
	verbsOnce.Do(loadVerbs)
	r.out, r.cells, r.err, r.looked, r.cut, r.phrased = r.out[:0], r.cells[:0], nil, false, false, false
	r.sequel, r.inShell = cmdline.Sequel{}, false
	if !r.checkBudget() {
		return "", r.err
	}
	if r.Participant {
		defer r.restrictCommands()()
	}
	if len(r.World.Goals.List) > 0 {
		r.runAndReportGoals(line)
	} else {
		r.runAny(line)
	}
	r.checkBudget()
	return texts.Plain(r.Said()), r.err
}

// runAny runs a line, which is either a script command or the line of a shell.
func (r *Runner) runAny(line string) {
	rest, fails := strings.CutPrefix(line, "fails ")
	terminal, text, isTyped := CutTerminal(rest)
	if isTyped || strings.HasPrefix(rest, "expect ") || strings.HasPrefix(rest, "show ") {
		r.WaitForTool()
	}
	switch {
	case EndsStep(line):
		if !r.Live {
			r.World.Arrive(r.Budget())
		}
	case isTyped:
		if r.runInTerminal(terminal, text); fails {
			r.requireFailure(rest, "")
		}
	case strings.HasPrefix(line, "other ") || !r.isShellLine(rest):
		r.RunCommand(line)
	case fails:
		r.runShell(rest)
		r.requireFailure(rest, "")
	default:
		r.runShell(line)
	}
}

// RunCommand runs a line that holds one command of the script language.
func (r *Runner) RunCommand(line string) {
	r.World.Spend(lineWork + int64(len(line))/textBytesPerWork)
	if strings.HasSuffix(line, ` \`) && !strings.Contains(line, "#") {
		r.sequel = cmdline.Sequel{Kind: cmdline.Unfinished, Text: line}
		r.Fail(texts.Say("The line is not finished: {0} is missing.", texts.Say("the line after the backslash")))
		return
	}
	if rest, ok := strings.CutPrefix(line, "other "); ok && !r.Participant {
		r.runOnlyInOther(rest)
		return
	}
	l, err := Parse(line)
	if !r.Check(err) {
		return
	}
	for i := range l.Words {
		l.Words[i] = r.World.ResolveName(l.Words[i])
	}
	for i := range l.Settings {
		l.Settings[i].Value = r.World.ResolveName(l.Settings[i].Value)
	}
	switch {
	case l.isUnrecorded() && r.InSavedRun:
		r.Fail(texts.Say("This is not a run that Partita saved."))
	case l.isUnrecorded():
		r.looked = l.Words[0] == "show" || l.Words[0] == "help" || l.Words[0] == "what"
		if r.do(&l); r.comparisonRun != nil && r.err == nil {
			r.syncOtherOrFail()
		}
	case len(l.Words) > 0:
		r.recordAs = line
		r.World.BeginLine(line)
		r.do(&l)
		r.World.EndLine(r.err == nil)
		if r.err == nil {
			r.recordEdit(r.recordAs)
		}
	case len(l.Settings) > 0:
		r.Fail(texts.Say("A line must begin with a command. Choose from: {0}", nouns()))
	}
}

// Said returns the output of the last call to Run. If any part of the output is translatable, the whole result is
// a translatable phrase.
func (r *Runner) Said() string {
	said := strings.TrimRight(string(r.out), "\n")
	switch {
	case r.cut && said == "":
		return TooMuch
	case r.cut:
		return texts.Words + said + "\n" + texts.Enclose(TooMuch)
	case r.phrased:
		return texts.Words + said
	}
	return said
}

// Cut reports whether the output of the last call to Run was truncated at the limit in MaxOutput.
func (r *Runner) Cut() bool { return r.cut }

// TooMuch is the notice that replaces the truncated part of an output.
var TooMuch = texts.Say("The answer is too long to show. Ask for less.")

// Looked reports whether the last call to Run only read the world and changed nothing.
func (r *Runner) Looked() bool { return r.looked }

func (r *Runner) do(l *Line) {
	v := r.find(l)
	if v != nil {
		r.checkOnCall(v)
	}
	r.checkClock(v)
	if v != nil {
		r.checkTrial(v)
	}
	if r.err != nil || !r.permitted(l) {
		return
	}
	if within, waits := l.setting(withinSetting); waits && v.noun() == "expect" {
		r.expectWithin(l, within)
	} else if a := r.resolveArgs(v, l); r.err == nil {
		v.run(r, a)
	}
	if note := NoEffectNote(l.Settings); note != "" && r.err == nil && v.noun() != "expect" {
		r.Print(note)
	}
}

// Fail records an error for the current line, unless the line already has one. Lookup helpers call fail and return
// nil or zero, so verbs need not pass errors on.
func (r *Runner) Fail(text string) {
	if r.err == nil {
		r.err = refusal(text)
	}
}

// failUnmet records an error that the world's state causes, such as a missing topic. A goal treats such an error
// as "not reached yet".
func (r *Runner) failUnmet(text string) {
	r.unmet = r.unmet || r.err == nil
	r.Fail(text)
}

// Check records err unless the current line already has an error. It reports whether the line is free of errors.
func (r *Runner) Check(err error) bool {
	if r.err == nil {
		r.err = err
	}
	return r.err == nil
}

// failWithCode fails the line with the name of a Kafka error code followed by text, and returns true. For the code
// None it does nothing and returns false.
func (r *Runner) failWithCode(code protocol.Code, text string) bool {
	if code == protocol.None {
		return false
	}
	if r.World.RefusedForMemory() {
		text = texts.Fill(cluster.NoMemory)
	}
	r.Fail(texts.Say("{0}: {1}", code.String(), text))
	return true
}

// Print appends one line to the output, unless that would exceed MaxOutput. The text is plain or a translatable phrase.
func (r *Runner) Print(text string) {
	r.World.Spend(int64(len(text)) / textBytesPerWork)
	if strings.HasPrefix(text, texts.Words) {
		text, r.phrased = texts.Enclose(text), true
	}
	if r.cut = r.cut || r.MaxOutput > 0 && len(r.out)+len(text) >= r.MaxOutput; !r.cut {
		r.out = append(append(r.out, text...), '\n')
	}
}

// find returns the verb of a line. It fails the line if the verb is unknown or the arguments do not fit.
func (r *Runner) find(l *Line) *verb {
	noun, others := l.Words[0], ""
	for i := range verbs {
		v := &verbs[i]
		first, second, _ := strings.Cut(v.words, " ")
		switch {
		case first != noun:
		case second == "" || second == l.word(1):
			v.equivalent.normalizeSettings(l)
			r.checkForm(v, l)
			return v
		default:
			others += ", " + second
		}
	}
	near := ""
	if others != "" && len(l.Words) > 1 {
		near = spellingSuggestion(l.Words[1], others[2:])
	}
	switch word := spellingSuggestion(noun, nouns()); {
	case others == "" && (noun == "class" || noun == "seat" || noun == "room"): // packages web/live/class and room handle these lines
		r.Fail(texts.Say("{0} works only in a live room, and only on a line of its own.", noun))
	case r.Console == nil && (strings.HasPrefix(noun, "kafka-") || noun == "kcat"):
		r.hasConsole()
	case strings.HasPrefix(noun, "--"):
		r.Fail(texts.Say("{0} is an option, and needs a tool before it. To continue a line, end it with a backslash.", texts.Excerpt(noun)))
	case others == "" && word != "":
		r.Fail(texts.Say("No command is called {0}. Did you mean {1}?", texts.Excerpt(noun), word))
	case others == "":
		r.Fail(texts.Say("No command is called {0}. A line looks like this: {1}. Type help for more examples.", texts.Excerpt(noun), "topic create orders partitions=3"))
	case len(l.Words) == 1:
		r.Fail(texts.Say("{0} needs a second word. Choose from: {1}", noun, others[2:]))
	case near != "":
		r.Fail(texts.Say("{0} {1} is not a command. Did you mean {2}?", noun, texts.Excerpt(l.Words[1]), noun+" "+near))
	default:
		r.Fail(texts.Say("{0} {1} is not a command. Choose the second word from: {2}", noun, texts.Excerpt(l.Words[1]), others[2:]))
	}
	return nil
}

func (r *Runner) checkForm(v *verb, l *Line) {
	minimum, more, _ := strings.Cut(v.form, "|")
	maximum := v.count() + len(minimum) + len(more)
	switch n := len(l.Words); {
	case v.form == anyWords && n > 1:
	case n < v.count()+len(minimum):
		r.Fail(texts.Say("{0} needs more words. Example: {1}", v.words, v.example()))
	case n > maximum && v.equivalent.settingForOption(l, maximum) != "":
		r.Fail(texts.Say("Use {0} instead of {1}.", v.equivalent.settingForOption(l, maximum), texts.Excerpt(l.Words[maximum])))
	case n > maximum && strings.ContainsAny(l.Words[maximum], "<>") && l.Words[0] == "expect":
		r.Fail(noBound(l.Words[maximum]))
	case n > maximum:
		r.Fail(texts.Say("{0} does not expect the word {1}. Example: {2}", v.words, texts.Excerpt(l.Words[maximum]), v.example()))
	}
	for _, s := range l.Settings {
		if !v.hasSetting(s.Name) {
			r.Fail(texts.Say("{0} has no setting {1}. Example: {2}", v.words, texts.Excerpt(s.Name), v.example()))
		}
	}
}

// nouns returns the distinct first words of all verbs, separated by commas.
func nouns() string {
	list := ""
	for i := range verbs {
		if noun := verbs[i].noun(); !strings.Contains(list+",", " "+noun+",") {
			list += ", " + noun
		}
	}
	return list[2:]
}

// hasSetting reports whether the verb's form allows a setting.
func (v *verb) hasSetting(name string) bool {
	return v.settings == "*" || strings.Contains(" "+v.settings+" ", " "+name+" ") || name == withinSetting && v.noun() == "expect"
}

// count returns the number of words in the verb's name.
func (v *verb) count() int { return 1 + strings.Count(v.words, " ") }

func (v *verb) noun() string {
	noun, _, _ := strings.Cut(v.words, " ")
	return noun
}
