// Package class is a lesson that a class goes through together, in a live room: a situation, a
// question, everybody's vote, and then it happens. The lesson has a world of its own (stage.go); the
// room's goes on beside it and is as it was when the lesson is over.
//
// A Class is one state machine. The wall, the phones, the presenter's remote and the room's JSON all
// draw from its View, so they cannot say different things. It keeps no clock and no lock: its owner
// (web/host) says what time it is, who asks, and whether they may.
package class

import (
	"maps"
	"strconv"
	"strings"

	"partita/engine/protocol"
	"partita/engine/sim"
)

// Phase is where a question stands.
type Phase uint8

// The phases, in their order. Talk, Again and Repair may be left out.
const (
	Situation Phase = iota // one sees where it begins
	Vote                   // everybody for themselves
	Talk                   // to a neighbour: no votes are taken
	Again                  // they vote again
	Happens                // it happens on the stage
	Call                   // or a night on call, until the service is well again (night.go)
	Seen                   // the right answer is marked by what happened
	Repair                 // everybody tries to put it right (repair.go)
)

var phases = [...]string{"situation", "vote", "talk", "again", "happens", "call", "seen", "repair"}

// String is the phase's name in JSON.
func (p Phase) String() string { return phases[p] }

// votersMost bounds the people whose votes are counted for one question.
const votersMost = 5000

// Class is one list of questions on its way.
type Class struct {
	questions []*Question
	at        int // the question that is on
	phase     Phase
	step      int // counts phases: who wants the next one says which was on
	news      int // counts what happens by itself, for who tells others of it
	over      bool

	shown  bool           // the votes, to everybody
	first  map[string]int // answers by voter, from 1, before they talked
	again  map[string]int // and after
	talked bool
	right  int // the answer that holds, from 1; 0: it did not happen yet, or none does
	marks  []mark

	repaired []solved       // the quickest first
	claims   int            // so far
	tries    map[string]int // by voter

	seats int // people who could vote: those that are there, and those that did

	stage *stage
	night *OnCall // nil: it is a lesson
}

// mark is how a question went.
type mark struct{ Voted, Right int }

// New begins with the first of some questions.
func New(now protocol.Time, questions []*Question) (*Class, error) {
	c := &Class{questions: questions, marks: make([]mark, len(questions))}
	return c, c.begin(now, 0)
}

// begin turns to a question.
func (c *Class) begin(now protocol.Time, at int) (err error) {
	c.at, c.shown, c.talked, c.right = at, false, false, 0
	c.first, c.again = map[string]int{}, map[string]int{}
	c.repaired, c.claims, c.tries = nil, 0, map[string]int{}
	if c.night = nil; c.question().night != nil {
		return c.ring(now)
	}
	c.turn(Situation)
	if c.stage, err = newStage(now, nil, 0); err != nil {
		return err
	}
	c.stage.play(c.question().start, seenMs)
	return nil
}

func (c *Class) turn(to Phase) {
	c.phase = to
	c.step++
	c.news++
}

func (c *Class) question() *Question { return c.questions[c.at] }

// Over tells whether there is nothing left to ask.
func (c *Class) Over() bool { return c.over }

// ErrOrder is what one can tell a class, and ErrNone what one can tell a room in which none is on.
var (
	ErrOrder = sim.Refusal(sim.Say("say class next, see, show, hide, slowly, repair or close; and at any time class hold, pick, look, free or restart"))
	ErrNone  = sim.Refusal(sim.Say("no lesson is on in this room: class open all begins the course, and class list says what there is"))
)

// Order carries out what a presenter says: next, see, show, hide, slowly, repair or close. After next and see may
// stand the step that is on: if another screen was quicker, nothing is left to do.
func (c *Class) Order(now protocol.Time, order string) error {
	words := strings.Fields(order)
	if len(words) == 0 || len(words) > 2 {
		return ErrOrder
	}
	if len(words) == 2 {
		switch step, err := strconv.Atoi(words[1]); {
		case err != nil:
			return ErrOrder
		case step != c.step:
			return nil
		}
	}
	switch words[0] {
	case "next":
		return c.next(now)
	case "wait":
		if c.phase == Call {
			c.pass(waitMs)
		}
	case "see":
		if c.phase < Happens {
			return c.happen(now)
		}
	case "show", "hide":
		c.shown = words[0] == "show"
	case "slowly":
		if c.phase >= Seen {
			return c.replay(now)
		}
	case "repair":
		if c.phase == Seen && c.night == nil {
			c.turn(Repair)
		}
	case "close":
		c.over = true
	default:
		return ErrOrder
	}
	return nil
}

// next goes on to the phase that comes after this one.
func (c *Class) next(now protocol.Time) error {
	switch c.phase {
	case Situation:
		c.stage.finish()
		c.turn(Vote)
	case Vote:
		c.talked, c.shown = true, false
		c.turn(Talk)
	case Talk:
		c.shown = false
		c.turn(Again)
	case Again:
		return c.happen(now)
	case Happens:
		c.stage.finish()
		c.mark()
	case Call:
		c.help()
	case Seen, Repair:
		if c.at+1 == len(c.questions) {
			c.over = true
			return nil
		}
		return c.begin(now, c.at+1)
	}
	return nil
}

// happen lets the stage show what was asked about. No vote is taken from now on.
func (c *Class) happen(now protocol.Time) error {
	c.stage.finish() // the situation, if nobody waited for its end
	c.shown = false
	c.turn(Happens)
	c.stage.play(c.question().happens, seenMs)
	return nil
}

// replay shows it once more from where it began, at half the pace. What is right is known by now.
func (c *Class) replay(now protocol.Time) (err error) {
	if c.night != nil {
		c.relive()
		return nil
	}
	if c.stage, err = newStage(now, c.question().start, 0); err != nil {
		return err
	}
	c.stage.play(c.question().happens, slowlyMs)
	return nil
}

// mark finds the answer that holds now that it has happened.
func (c *Class) mark() {
	c.right = c.stage.holds(c.question().conditions)
	c.turn(Seen)
	votes := c.tally(c.votes())
	c.marks[c.at].Voted = len(c.votes())
	if c.right > 0 {
		c.marks[c.at].Right = votes[c.right-1]
	}
}

// Advance lets time pass on the stage, up to now and for so much work; true says that more is to do.
func (c *Class) Advance(now protocol.Time, budget int) (more bool) {
	if c.phase == Call {
		return c.watch(now, budget)
	}
	more = c.stage.advance(now, budget)
	if c.phase == Happens && !c.stage.plays() {
		c.mark()
	}
	return more
}

// News counts what there is to tell: it changes when something has happened by itself.
func (c *Class) News() int { return c.news }

// Vote takes a person's answer, from 1, to the question at a step; a later one counts instead. What
// comes when no votes are taken, or is for another question, or is no answer, changes nothing.
func (c *Class) Vote(person string, step, answer int) (taken bool) {
	votes := c.first
	if c.phase == Again {
		votes = c.again
	}
	who := voter(person)
	_, known := votes[who]
	if c.phase != Vote && c.phase != Again || step != c.step || answer < 1 || answer > len(c.question().conditions) ||
		person == "" || !known && len(votes) >= votersMost {
		return false
	}
	votes[who] = answer
	return true
}

// votes are the answers that count: who has not voted again stays with the first one.
func (c *Class) votes() map[string]int {
	if len(c.again) == 0 {
		return c.first
	}
	all := map[string]int{}
	maps.Copy(all, c.first)
	maps.Copy(all, c.again)
	return all
}

// tally counts votes by answer.
func (c *Class) tally(votes map[string]int) []int {
	counts := make([]int, len(c.question().conditions))
	for _, answer := range votes {
		counts[answer-1]++
	}
	return counts
}

// Sit says who has a seat in the room now; one may be named twice.
func (c *Class) Sit(here []string) {
	votes := c.votes()
	c.seats = len(votes)
	counted := map[string]bool{}
	for _, person := range here {
		if _, voted := votes[voter(person)]; !voted && !counted[person] {
			counted[person] = true
			c.seats++
		}
	}
}

// round has the votes of the round that is on; when it is over, all that count.
func (c *Class) round() map[string]int {
	if c.phase == Talk || c.phase == Again {
		return c.again
	}
	return c.votes()
}
