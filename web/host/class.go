package host

import (
	"bytes"
	"crypto/rand"
	"errors"
	"io/fs"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"time"

	"partita/engine/lesson"
	"partita/engine/protocol"
	"partita/engine/room"
	"partita/engine/script"
	"partita/engine/sim"
	"partita/web/class"
)

// taught is the lesson that a room's class goes through, and what everybody was told of it.
type taught struct {
	class  *class.Class  // nil: none is on
	notice *class.Notice // nil: there is none
	lesson string        // which one it is, or was last; see Kept
	rests  []string      // producers that a presenter's hold has paused
	told   map[room.Session]sentState
	stale  bool      // somebody may have something new to hear
	at     time.Time // when everybody was told last
}

// sentState is what a session knows of the class.
type sentState struct {
	packet []byte // the last one, without texts
	text   [2]int // the question and whether it has happened, of the texts that it has
	keeps  bool   // it has what brings the lesson back
}

// tellInterval is the shortest time between two messages that only count votes.
const tellInterval = 100 * time.Millisecond

// proofLoad is how long a proof waits for rooms that have worked less.
const proofLoad = 100 * time.Millisecond

// classWord begins the lines that are for the class (web/class), each a script of its own.
const classWord = "class"

// lessons is the folder from which presenters choose.
func (rs *Rooms) lessonsFolder() fs.FS {
	if rs.lessons != nil {
		return rs.lessons
	}
	return lesson.Built()
}

// order carries out a line for the class. All who may do so are presenters, whatever way it came.
func (h *Host) order(who *room.Visitor, order string) (said string, err error) {
	if !class.Presents(who) {
		h.rooms.Refused("rights")
		return "", sim.Refusal(script.ForPresenters)
	}
	verb, rest, _ := strings.Cut(order, " ")
	var questions []*class.Question
	switch verb {
	case "list":
		return class.List(h.rooms.lessonsFolder(), rest)
	case "restart":
		return "", ErrAgain // runScript stops the room after it has answered
	case "open":
		if questions, err = class.Questions(h.rooms.lessonsFolder(), strings.TrimSpace(rest)); err != nil {
			return "", err
		}
	}
	closed := h.do(func(r *room.Room) {
		t := &h.taught
		switch {
		case questions != nil:
			var next *class.Class
			if next, err = class.New(h.now(), questions); err == nil {
				t.class, t.lesson = next, rand.Text()
				for s := range t.told { // they have the texts of another lesson
					t.told[s] = sentState{}
				}
			}
		case slices.Contains(noticeWords, verb):
			err = h.notify(r, verb, strings.TrimSpace(rest))
		case t.class == nil:
			err = class.ErrNone
		case verb == "do":
			err = t.class.Type(who.Name, strings.TrimSpace(rest))
		default:
			err = t.class.Order(h.now(), order)
		}
		t.stale, t.at = true, time.Time{}
		h.stir()
	})
	return "", errors.Join(closed, err)
}

// heed takes a packet for the class: a tab's "vote STEP ANSWER", or "repaired STEP" and below it a run; a
// presenter's page's "back", and below it what it has kept.
func (h *Host) heed(s room.Session, text string) error {
	order, run, _ := strings.Cut(text, "\n")
	if order == backWord {
		return h.restoreLesson(s, run)
	}
	words := strings.Fields(order)
	broken := errors.New("a packet for the class that is none")
	if len(words) < 2 {
		return broken
	}
	step, err := strconv.Atoi(words[1])
	switch {
	case err != nil:
		return broken
	case words[0] == "vote" && len(words) == 3:
		answer, err := strconv.Atoi(words[2])
		if err != nil {
			return broken
		}
		return h.ofClass(s, func(c *class.Class, g *room.Guest) bool { return c.Vote(g.Person, step, answer) })
	case words[0] == "repaired" && len(words) == 2:
		return h.prove(s, step, run)
	}
	return broken
}

// ofClass lets a session take part in the lesson that is on; act tells whether anything has changed.
func (h *Host) ofClass(s room.Session, act func(c *class.Class, g *room.Guest) bool) error {
	return h.do(func(r *room.Room) {
		g, here := r.Guest(s)
		if h.taught.class != nil && here && act(h.taught.class, &g) {
			h.taught.stale, h.touched = true, true
			h.stir()
		}
	})
}

// prove plays a run again with which somebody says to have put it right. The room is not held up by it, and
// it waits for its turn among the rooms' work.
func (h *Host) prove(s room.Session, step int, run string) error {
	var proof *class.Proof
	err := h.ofClass(s, func(c *class.Class, g *room.Guest) bool {
		proof = c.Claim(g.Person, g.Called, step, run)
		return false
	})
	if err != nil || proof == nil {
		return err
	}
	holds := h.judge(proof)
	return h.ofClass(s, func(c *class.Class, _ *room.Guest) bool {
		if holds {
			c.Proved(proof)
		}
		return holds
	})
}

// judge lets the engine judge a run. Rooms with little to do go first.
func (h *Host) judge(proof *class.Proof) (holds bool) {
	turns := &h.rooms.turns
	turns.take(proofLoad)
	defer turns.give()
	defer func() {
		if cause := recover(); cause != nil {
			h.log.Error("a run that was to be proved broke down", "cause", cause, "stack", string(debug.Stack()))
			holds = false
		}
	}()
	began := time.Now()
	return proof.Holds(func() {
		if time.Since(began) > holdMost {
			turns.give()
			turns.take(proofLoad)
			began = time.Now()
		}
	})
}

// onStage is the room whose world everybody sees: that of the lesson while one is on.
func (h *Host) onStage(r *room.Room) *room.Room {
	if h.taught.class != nil {
		return h.taught.class.Room()
	}
	return r
}

// teach lets time pass in the world of the lesson, and tells everybody what has changed. It returns the
// time until it is due again, and whether something moves.
func (h *Host) teach(r *room.Room, now protocol.Time) (wait time.Duration, moves bool) {
	t, wait := &h.taught, idleCheck
	if t.class != nil {
		wait, moves = h.play(now)
	}
	if !t.stale || t.class == nil && t.notice == nil && t.told == nil {
		return wait, moves
	}
	if left := tellInterval - time.Since(t.at); left > 0 {
		return min(wait, left), moves
	}
	h.tell(r)
	return wait, moves
}

// play is teach for the lesson's world.
func (h *Host) play(now protocol.Time) (wait time.Duration, moves bool) {
	t, wait := &h.taught, idleCheck
	if at, due := t.class.Deadline(); due {
		moves, wait = true, frameInterval
		told := t.class.News()
		if t.class.Advance(now, sliceMost) {
			wait = 0
		} else if at > now {
			wait = min(wait, time.Duration(at-now)*time.Millisecond)
		}
		if _, due = t.class.Deadline(); !due || t.class.News() != told {
			t.stale = true
			h.version++
		}
	}
	if t.class.Over() {
		t.class, t.stale = nil, true
		h.version++
	}
	return wait, moves
}

// view is what a guest may see of the lesson and of the notice; nil when there is neither.
func (t *taught) view(guest *room.Guest) (view *class.View) {
	if t.class != nil {
		view = t.class.View(guest)
	}
	if t.notice != nil {
		if view == nil {
			view = &class.View{Presents: guest.Seat == "" && class.Presents(&guest.Visitor)}
		}
		notice := *t.notice
		notice.Yours = notice.Seat != "" && notice.Seat == guest.Seat
		view.Notice = &notice
	}
	return view
}

// owes tells whether a session has not heard yet what is on.
func (t *taught) owes(s room.Session) bool {
	return (t.class != nil || t.notice != nil) && t.told[s].packet == nil
}

// tell tells everybody what the class is asked, if they have not heard it.
func (h *Host) tell(r *room.Room) {
	t, guests := &h.taught, r.Guests()
	text, kept := [2]int{}, []byte(nil)
	if t.class != nil {
		t.class.Sit(sitting(guests))
		text, kept = t.class.Text(), h.keep()
	}
	was := t.told
	t.told, t.stale, t.at = map[room.Session]sentState{}, false, time.Now()
	for i := range guests {
		g := h.guests[guests[i].Session]
		if g == nil {
			continue
		}
		view, knows := t.view(&guests[i]), was[guests[i].Session]
		keeps := kept != nil && view.Presents
		if keeps {
			g.peer.Send(kept)
		} else if knows.keeps {
			g.peer.Send([]byte{room.FromKeep})
		}
		if view == nil {
			if knows.packet != nil {
				g.peer.Send([]byte{room.FromClass})
			}
			continue
		}
		packet := view.Packet(false)
		if !bytes.Equal(packet, knows.packet) {
			g.peer.Send(view.Packet(text != knows.text))
		}
		t.told[guests[i].Session] = sentState{packet, text, keeps}
	}
	if t.class == nil && t.notice == nil {
		t.told = nil
	}
}

// sitting lists who has a seat among guests.
func sitting(guests []room.Guest) (people []string) {
	for i := range guests {
		if guests[i].Person != "" {
			people = append(people, guests[i].Person)
		}
	}
	return people
}

// Class shows a visitor the lesson that is on in the room, nil for none.
func (h *Host) Class(who room.Visitor) (view *class.View) {
	h.do(func(r *room.Room) {
		if c := h.taught.class; c != nil {
			c.Sit(sitting(r.Guests()))
		}
		view = h.taught.view(&room.Guest{Visitor: who})
	})
	return view
}
