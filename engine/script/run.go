package script

import (
	"strings"
	"sync"

	"partita/engine/protocol"
	"partita/engine/sim"
	"partita/engine/tools"
)

// Clock is the clock of a room that has one of its own, which people can stop.
type Clock interface {
	Play()
	PlayFor(ms protocol.Time) // and stand then
	Pause()
	SetSpeed(thousandths int32) // 1000 is 1x
}

// Runner runs lines against a world.
type Runner struct {
	World   *sim.World
	Cluster string // the cluster's name, of which the ids of its topics are made
	// Open gives compressed record batches without their codec, or as they are; nil: none is
	// opened.
	Open  func(batches []byte) []byte
	Live  bool  // the world follows the wall clock: verbs that move time are refused
	Clock Clock // for play, pause and speed; nil: those are refused
	// Participant says that the lines to come are a participant's: see rights.go.
	Participant bool
	// Muted is why whoever writes the lines to come may not send records, as a phrase; empty: they may.
	Muted string
	Seats Seats // of a live room; nil: there are none
	// MaxWork bounds one line, in pieces of work as World.Advance counts them; 0
	// stands for 100 million.
	MaxWork int64
	// Most bounds what one line says, in bytes, where lines come from others; 0: nothing does. The
	// rest is left out, and the last sentence says so.
	Most int
	// Beside hears of the world of a run that is to stand beside this one; what it gives is
	// as for Record. It may be nil.
	Beside func(w *sim.World) (save func() any, load func(any))

	// Edited hears of each line that has changed the world; it may be nil.
	Edited func(line string)
	// Whole gives the run as a file where its lines alone do not make it again; nil: they do.
	Whole func() string

	beside  *beside // what this run is compared with; nil: nothing
	looked  bool    // the line at hand only looks
	aims    bool    // it judges goals: an expectation that does not hold says what is missing
	unmet   bool    // the line at hand is refused for how things are, not for how it is written
	err     error   // the first thing that is wrong with the line at hand
	out     []byte
	cut     bool     // there was more to say than Most
	cells   []string // of the table at hand
	trace   bool
	phrased bool                                               // out has phrases in it
	before  func(at protocol.Time, tone sim.Tone, text string) // World.OnNote without the trace
}

// verb is one form of a line.
type verb struct {
	words    string // its first word or two
	form     string // what words follow: see args
	settings string // the names of those it knows; "*" for any
	example  string // of how it is written, for help and for errors
	time     bool   // moves time
	run      func(r *Runner, a *args)
	same     same // what Kafka's own tools or client would be told
}

var (
	verbs []verb
	learn sync.Once
)

// learnVerbs fills verbs. Not in an init function: a program that runs no script would
// carry them all.
func learnVerbs() {
	for _, list := range [...][]verb{topicVerbs, sendVerbs, producerVerbs(), consumerVerbs(), groupVerbs, memberVerbs, ofSeats(), brokerVerbs(), linkVerbs(), accessVerbs(), timeVerbs, timelineVerbs, compareVerbs(), goalVerbs, metricVerbs(), clusterShows, showVerbs, expectVerbs(), clusterExpectations(), failVerbs} {
		verbs = append(verbs, list...)
	}
}

// Run does one line. Its output is for people and may have several lines; the error is
// a sentence that says what is wrong and what to do. A line that says nothing does nothing.
func (r *Runner) Run(line string) (output string, err error) {
	learn.Do(learnVerbs)
	r.out, r.cells, r.err, r.looked, r.cut, r.phrased = r.out[:0], r.cells[:0], nil, false, false, false
	if r.Participant {
		defer r.permit()()
	}
	if len(r.World.Goals()) > 0 {
		r.towardsGoals(line)
	} else {
		r.runAny(line)
	}
	return sim.Plain(r.Said()), r.err
}

// runAny does a line of this language, or one of Kafka's tools.
func (r *Runner) runAny(line string) {
	if tool, fails := strings.CutPrefix(line, "fails "); tools.IsLine(tool) {
		r.World.Act(tool)
		before := r.World.Engine().Digest()
		sent := r.runTool(tool)
		moved := r.World.Engine().Digest() != before // asking for a coordinator can create its topic
		touched, partly := sent || moved, sent && moved && r.err != nil && !r.Participant
		r.World.Acted(touched && r.err == nil || partly)
		if partly { // some groups or topics were changed, and others refused
			r.edited("fails " + tool)
		} else if touched && r.err == nil {
			r.edited(tool)
		}
		r.looked = !touched
		if fails {
			r.failed(tool, "")
		}
		return
	}
	if rest, ok := strings.CutPrefix(line, "other "); ok && !r.Participant {
		r.onlyOther(rest)
		return
	}
	l, err := Parse(line)
	if !r.check(err) {
		return
	}
	for i := range l.Words {
		l.Words[i] = r.World.NameOfShown(l.Words[i])
	}
	for i := range l.Settings {
		l.Settings[i].Value = r.World.NameOfShown(l.Settings[i].Value)
	}
	switch {
	case len(l.Words) > 0 && strings.Contains(looks, " "+l.Words[0]+" "):
		r.looked = l.Words[0] == "show" || l.Words[0] == "help"
		if r.do(&l); r.beside != nil && r.err == nil {
			r.inStep()
		}
	case len(l.Words) > 0:
		r.World.Act(line)
		r.do(&l)
		r.World.Acted(r.err == nil)
		if r.err == nil {
			r.edited(line)
		}
	case len(l.Settings) > 0:
		r.fail(sim.Say("a line begins with a command: there are {0}", nouns()))
	}
}

// Said returns the output of the last line of Run. It is a phrase if the line printed one.
func (r *Runner) Said() string {
	said := strings.TrimRight(string(r.out), "\n")
	switch {
	case r.cut && said == "":
		return TooMuch
	case r.cut:
		return sim.Words + said + "\n" + sim.Enclose(TooMuch)
	case r.phrased:
		return sim.Words + said
	}
	return said
}

// Cut reports whether the last line of Run had more to say than Most.
func (r *Runner) Cut() bool { return r.cut }

// TooMuch is what stands in the place of what is left out for its length.
var TooMuch = sim.Say("That is too much to show at once: ask for less")

// Looked reports whether the last line of Run only looked: the world is as it was.
func (r *Runner) Looked() bool { return r.looked }

func (r *Runner) do(l *Line) {
	v := r.find(l)
	if v != nil && v.time && r.Live {
		r.fail(sim.Say("this room follows the wall clock: {0} works only in a world of its own", v.words))
	}
	if r.err != nil || !r.permitted(l) {
		return
	}
	if a := r.look(v, l); r.err == nil {
		v.run(r, a)
	}
}

// fail keeps the first error of a line. What looks things up for a verb calls it and
// then gives nil or zero; the verb need not pass it on.
func (r *Runner) fail(text string) {
	if r.err == nil {
		r.err = refusal(text)
	}
}

// lack is fail for what is not there, or not so: a goal may be about that.
func (r *Runner) lack(text string) {
	r.unmet = r.unmet || r.err == nil
	r.fail(text)
}

// check keeps the first error of a line, and reports whether all is well.
func (r *Runner) check(err error) bool {
	if r.err == nil {
		r.err = err
	}
	return r.err == nil
}

// refused fails with a sentence that begins with Kafka's name for an error code; it
// reports false, and does nothing, for None.
func (r *Runner) refused(code protocol.Code, text string) bool {
	if code == protocol.None {
		return false
	}
	if r.World.Lacked() {
		text = sim.NoMemory
	}
	r.fail(sim.Say("{0}: {1}", code.String(), text))
	return true
}

// say adds one line to the output, as long as there is room. The text is a phrase, or plain.
func (r *Runner) say(text string) {
	if strings.HasPrefix(text, sim.Words) {
		text, r.phrased = sim.Enclose(text), true
	}
	if r.cut = r.cut || r.Most > 0 && len(r.out)+len(text) >= r.Most; !r.cut {
		r.out = append(append(r.out, text...), '\n')
	}
}

// find looks up the verb of a line, and fails where its form is wrong.
func (r *Runner) find(l *Line) *verb {
	noun, others := l.Words[0], ""
	for i := range verbs {
		v := &verbs[i]
		first, second, _ := strings.Cut(v.words, " ")
		switch {
		case first != noun:
		case second == "" || second == l.word(1):
			v.same.understand(l)
			r.checkForm(v, l)
			return v
		default:
			others += ", " + second
		}
	}
	near := ""
	if others != "" && len(l.Words) > 1 {
		near = meant(l.Words[1], others[2:])
	}
	switch word := meant(noun, nouns()); {
	case others == "" && (noun == "class" || noun == "seat"): // packages web/class and room see to them
		r.fail(sim.Say("{0} works in a live room only, in a line by itself", noun))
	case others == "" && word != "":
		r.fail(sim.Say("no command called {0}: did you mean {1}?", clip(noun), word))
	case others == "":
		r.fail(sim.Say("no command called {0}. A line is written like this: {1}. Type help for an example of each", clip(noun), "topic create orders partitions=3"))
	case len(l.Words) == 1:
		r.fail(sim.Say("{0} what? There are {1}", noun, others[2:]))
	case near != "":
		r.fail(sim.Say("no {0} {1}: did you mean {2}?", noun, clip(l.Words[1]), noun+" "+near))
	default:
		r.fail(sim.Say("no {0} {1}: there are {2}", noun, clip(l.Words[1]), others[2:]))
	}
	return nil
}

func (r *Runner) checkForm(v *verb, l *Line) {
	least, more, _ := strings.Cut(v.form, "|")
	most := v.count() + len(least) + len(more)
	switch n := len(l.Words); {
	case v.form == anyWords && n > 1:
	case n < v.count()+len(least):
		r.fail(sim.Say("{0} needs more words, as in: {1}", v.words, v.example))
	case n > most && v.same.option(l, most) != "":
		r.fail(sim.Say("write {0} in place of {1}", v.same.option(l, most), clip(l.Words[most])))
	case n > most && strings.ContainsAny(l.Words[most], "<>") && l.Words[0] == "expect":
		r.fail(noBound(l.Words[most]))
	case n > most:
		r.fail(sim.Say("{0} does not know what to do with {1}. It is written like this: {2}", v.words, clip(l.Words[most]), v.example))
	}
	for _, s := range l.Settings {
		if v.settings != "*" && !strings.Contains(" "+v.settings+" ", " "+s.Name+" ") {
			r.fail(sim.Say("{0} has no setting {1}. It is written like this: {2}", v.words, clip(s.Name), v.example))
		}
	}
}

// nouns lists the first words of all verbs.
func nouns() string {
	list := ""
	for i := range verbs {
		if noun := verbs[i].noun(); !strings.Contains(list+",", " "+noun+",") {
			list += ", " + noun
		}
	}
	return list[2:]
}

// count is the number of the verb's own words.
func (v *verb) count() int { return 1 + strings.Count(v.words, " ") }

func (v *verb) noun() string {
	noun, _, _ := strings.Cut(v.words, " ")
	return noun
}
