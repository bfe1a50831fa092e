package sim

import "partita/engine/protocol"

// Bounds of goals.
const (
	GoalsMost               = 32
	judgeMs   protocol.Time = 10  // between two looks at them, on the whole
	judgeLead protocol.Time = 500 // but so much may be used up at once
)

// Goal is something that people are to bring about.
//
// It counts only after it was false: a goal that holds when it is set is open until it has
// been otherwise and holds again, for nobody has brought it about yet. What is not there, such
// as a group that nobody has joined, does not hold. Once reached it stays reached, unless
// somebody goes back to before that.
//
// What counts is how things are after each line of script, and whenever virtual time goes on
// to another millisecond; in a world where something happens in nearly every one, a hundred
// times a second. That depends on what happens only, so a goal is reached at the same instant
// however a run is cut into slices, and each time that one comes back to it.
type Goal struct {
	Says      string        // for people, in the words of whoever has set it
	Condition string        // Hooks.Missing knows what it means
	Reached   protocol.Time // -1: it is open
	Lasting   bool          // it is a promise: see Promise
	missed    bool          // it was false since it was set; of a promise: when it was given
}

// goals are those of a world, and when to look at them.
type goals struct {
	list    []Goal        // never written to: snapshots share it
	moved   bool          // something was done since the last look
	movedAt protocol.Time // when
	judgeAt protocol.Time // what the looks have used up: see rest

	wellAfter protocol.Time // see WellAfter
}

// SetGoal adds a goal.
func (w *World) SetGoal(says, condition string) {
	n := len(w.goals.list)
	w.goals.list = append(w.goals.list[:n:n], Goal{Says: says, Condition: condition, Reached: -1, missed: w.Missing(condition) != ""})
}

// Goals lists the goals in the order in which they were set; lent, and not to be written to.
func (w *World) Goals() []Goal { return w.goals.list }

// Lacks says what is missing until a goal is reached, as a phrase; empty: nothing is.
func (w *World) Lacks(g *Goal) string {
	if g.Reached >= 0 || w.Missing == nil {
		return ""
	}
	if missing := w.Missing(g.Condition); missing != "" || g.missed {
		return missing
	}
	return Say("this is already true: it counts once it has changed and is true again")
}

// Told is the sentence that tells that it is reached.
func (g *Goal) Told() string { return Say("Goal reached: {0}", g.Says) }

// stir notes that something has happened that may reach a goal.
func (w *World) stir() { w.goals.moved, w.goals.movedAt = len(w.goals.list) > 0, w.now }

// judgeGoalsIfDue looks at the goals before time goes on, unless that was done too often of late.
func (w *World) judgeGoalsIfDue() (reached bool) {
	g := &w.goals
	if !g.moved || g.movedAt.Plus(judgeLead) < g.judgeAt {
		return false
	}
	g.judgeAt = max(g.judgeAt, g.movedAt).Plus(judgeMs)
	return w.judge()
}

// judge looks which goals are reached, if anything has happened since it last did.
func (w *World) judge() (reached bool) { return w.goals.moved && w.Missing != nil && w.reach() }

func (w *World) reach() (any bool) {
	w.goals.moved = false
	for i, g := range w.goals.list {
		if g.Reached >= 0 || g.Lasting {
			continue
		}
		w.work++
		switch holds := w.Missing(g.Condition) == ""; {
		case holds && g.missed:
			g.Reached, any = w.goals.movedAt, true
			w.achieved(&g)
		case !holds && !g.missed:
			g.missed = true
		default:
			continue
		}
		w.goals.list = append([]Goal(nil), w.goals.list...) // snapshots have the old one
		w.goals.list[i] = g
	}
	return any
}

func (w *World) achieved(g *Goal) {
	w.moments++
	h := w.happen(Happening{What: Achieved, Text: g.Told(), Tone: ToneGood, Event: protocol.Event{At: g.Reached}})
	if w.OnNote != nil {
		w.addNote(h, g.Reached, ToneGood, h.Text)
	}
}
