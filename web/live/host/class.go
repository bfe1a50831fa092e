package host

import (
	"bytes"
	"crypto/rand"
	"errors"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"time"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/script"
	"partita/web/limit"
	"partita/web/live/class"
)

// classState holds the lesson that a room's class is doing, and the state that was last sent to each session.
type classState struct {
	class  *class.Class  // the running lesson, or nil
	notice *class.Notice // the presenter's current notice, or nil
	lesson string        // id of the running or most recent lesson; see class.Snapshot
	rests  []string      // names of the producers that "class hold" has paused
	told   map[room.Session]sentState
	// ticks is true while time alone can change the class state: the vote of an absent person stops counting, or a
	// person stops counting as a newcomer.
	ticks bool
	stale bool      // whether a session may need an update
	at    time.Time // when the last update was sent
}

// sentState is the class state that was last sent to a session.
type sentState struct {
	packet []byte // the last class packet, encoded without the lesson's texts
	text   [2]int // identifies the texts that the session has; see class.Class.TextKey
	keeps  bool   // whether the page stores a backup of the lesson
}

// classUpdateInterval is the minimum time between two class updates. It limits the traffic that votes cause.
const classUpdateInterval = 100 * time.Millisecond

// classTickInterval is the interval between periodic class updates. They are sent only while the class state can
// change without any event; see classState.ticks.
const classTickInterval = time.Second

// classWord is the first word of the commands that control the class (web/live/class).
const classWord = "class"

// runClassCommand runs a "class ..." command. Only presenters are allowed to run it, over any transport.
func (h *Host) runClassCommand(who *room.Visitor, runClassCommand string) (said string, err error) {
	if !class.CanPresent(who) {
		h.rooms.door.CountRefusal("rights")
		return "", texts.Refusal(script.ForPresenters)
	}
	verb, rest, _ := strings.Cut(runClassCommand, " ")
	var questions []*class.Question
	switch verb {
	case "list":
		return class.List(h.rooms.lessons, rest)
	case "restart":
		return "", ErrAgain // runScript stops the room after it has sent the response
	case "remove":
		return "", h.removeParticipants(rest)
	case "open":
		if questions, err = class.Questions(h.rooms.lessons, strings.TrimSpace(rest)); err != nil {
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
				// Reset the sent state, because the sessions still have the texts of the previous lesson.
				for s := range t.told {
					t.told[s] = sentState{}
				}
			}
		case slices.Contains(noticeWords, verb):
			err = h.notify(r, verb, strings.TrimSpace(rest))
		case verb == "door":
			err = h.runDoorCommand(r, strings.TrimSpace(rest))
		case t.class == nil:
			err = class.ErrNone
		case verb == "do":
			err = t.class.Type(who.Name, strings.TrimSpace(rest))
		default:
			h.updatePeople(r) // The command may end the vote.
			err = t.class.Order(h.now(), runClassCommand)
		}
		t.stale, t.at = true, time.Time{}
		h.markChanged()
	})
	return "", errors.Join(closed, err)
}

// handleClassPacket handles a room.ToClass packet. The text has one of three forms:
//   - "vote STEP ANSWER", from a seat.
//   - "repaired STEP", from a seat, followed by the run that solves the task.
//   - "back", from a presenter's page, followed by its backup of the lesson.
func (h *Host) handleClassPacket(s room.Session, text string) error {
	order, run, _ := strings.Cut(text, "\n")
	if order == backWord {
		return h.restoreLesson(s, run)
	}
	words := strings.Fields(order)
	broken := errors.New("the class packet is malformed")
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
		return h.withClass(s, func(c *class.Class, g *room.Guest) bool { return c.Vote(g.Person, step, answer) })
	case words[0] == "repaired" && len(words) == 2:
		return h.verifyRepair(s, step, run)
	}
	return broken
}

// withClass passes the running lesson and the session's guest to the callback, if both exist. The callback returns
// true if it changed the class state.
func (h *Host) withClass(s room.Session, act func(c *class.Class, g *room.Guest) bool) error {
	return h.doFor(s, 0, func(r *room.Room) {
		g, here := r.Guest(s)
		if h.taught.class != nil && here && act(h.taught.class, &g) {
			h.taught.stale, h.touched = true, true
			h.markChanged()
		}
	})
}

// verifyRepair replays the script that a student submitted as the solution of a task, and records a success. The
// replay does not lock the room. It waits for CPU time in the same queue as the rooms.
func (h *Host) verifyRepair(s room.Session, step int, run string) error {
	var proof *class.Proof
	err := h.withClass(s, func(c *class.Class, g *room.Guest) bool {
		proof = c.NewProof(g.Person, g.Called, step, run)
		return false
	})
	if err != nil || proof == nil {
		return err
	}
	holds := h.replayProof(h.senderOf(s), proof)
	return h.withClass(s, func(c *class.Class, _ *room.Guest) bool {
		if holds {
			c.AcceptProof(proof)
		}
		return holds
	})
}

// maxProofTurn is how long one replay can keep other replays waiting. A replay that is not stuck takes seconds.
const maxProofTurn = time.Minute

// replayProof replays a student's solution and reports whether it reaches the goals. Limits.Proofs limits the
// number of concurrent replays, and their memory counts against Limits.ServerMemory. All replays together get as
// much CPU time as one room.
func (h *Host) replayProof(sender limit.Guest, proof *class.Proof) (holds bool) {
	d, proofs := h.rooms.door, limit.Guest{Address: "/proofs", Person: sender.Person}
	defer d.Proofs.EnterFor(sender, maxProofTurn)()
	select {
	case <-h.quit:
		return false
	default:
	}
	h.rooms.held.Add(class.ProofMemory)
	defer h.rooms.held.Add(-class.ProofMemory)
	leave := d.Processors.EnterFor(proofs, maxProcessorTurn)
	defer func() { leave() }()
	defer func() {
		if cause := recover(); cause != nil {
			h.log.Error("a run that was to be proved broke down", "cause", cause, "stack", string(debug.Stack()))
			holds = false
		}
	}()
	began := time.Now()
	return proof.Verify(func() {
		if time.Since(began) > maxLockHold {
			leave()
			leave = d.Processors.EnterFor(proofs, maxProcessorTurn)
			began = time.Now()
		}
	})
}

// visibleRoom returns the room that viewers see: the lesson's room while a lesson is running, and r otherwise.
func (h *Host) visibleRoom(r *room.Room) *room.Room {
	if h.taught.class != nil {
		return h.taught.class.Room()
	}
	return r
}

// advanceClass advances the running lesson and sends class updates to the sessions. It returns the time until it
// should be called again, and whether the lesson is animating.
func (h *Host) advanceClass(r *room.Room, now protocol.Time) (wait time.Duration, moves bool) {
	t, wait := &h.taught, idleCheck
	if t.class != nil {
		wait, moves = h.advanceLesson(now)
	}
	if t.stale && time.Since(t.at) >= classUpdateInterval || t.ticks && time.Since(t.at) >= classTickInterval {
		h.sendClassState(r)
	}
	switch {
	case t.stale:
		wait = min(wait, classUpdateInterval-time.Since(t.at))
	case t.ticks:
		wait = min(wait, classTickInterval-time.Since(t.at))
	}
	return wait, moves
}

// advanceLesson advances the simulated time of the lesson, and removes the lesson when it is over. It returns the
// time until it should be called again, and whether the lesson is animating.
func (h *Host) advanceLesson(now protocol.Time) (wait time.Duration, moves bool) {
	t, wait := &h.taught, idleCheck
	if at, due := t.class.Deadline(); due {
		moves, wait = true, frameInterval
		told := t.class.ChangeCount()
		if t.class.Advance(now, maxSliceWork) {
			wait = 0
		} else if at > now {
			wait = min(wait, time.Duration(at-now)*time.Millisecond)
		}
		if _, due = t.class.Deadline(); !due || t.class.ChangeCount() != told {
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

// view returns the parts of the lesson and the notice that a guest is allowed to see. It returns nil if the room
// has no lesson and no notice.
func (t *classState) view(guest *room.Guest) (view *class.View) {
	if t.class != nil {
		view = t.class.View(guest)
	}
	if t.notice != nil {
		if view == nil {
			view = &class.View{Presents: guest.Seat == "" && class.CanPresent(&guest.Visitor)}
		}
		notice := *t.notice
		notice.Yours = notice.Seat != "" && notice.Seat == guest.Seat
		view.Notice = &notice
	}
	return view
}

// isUpdatePending reports whether the session still waits for its first update about the active lesson or notice.
func (t *classState) isUpdatePending(s room.Session) bool {
	return (t.class != nil || t.notice != nil) && t.told[s].packet == nil
}

// sendClassState sends the current class state to every session whose copy is out of date. Presenters' pages also
// get a backup of the lesson.
func (h *Host) sendClassState(r *room.Room) {
	votesExpire := h.updatePeople(r)
	t, guests, admissionState := &h.taught, r.Guests(), h.admissionView()
	t.ticks = votesExpire || admissionState.Newcomers > 0 && !admissionState.Earlier
	text, kept := [2]int{}, []byte(nil)
	if t.class != nil {
		text, kept = t.class.TextKey(), h.lessonBackupPacket()
	}
	was := t.told
	t.told, t.stale, t.at = map[room.Session]sentState{}, h.seats.freed, time.Now()
	for i := range guests {
		g := h.guests[guests[i].Session]
		if g == nil {
			continue
		}
		view, knows := withAdmission(t.view(&guests[i]), &guests[i], admissionState), was[guests[i].Session]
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
}

// withAdmission adds the room's admission state to a view. The view may be nil. Tabs with a seat do not get this state,
// and other participants learn only whether the room is closed.
func withAdmission(view *class.View, guest *room.Guest, state class.Door) *class.View {
	presents := class.CanPresent(&guest.Visitor)
	if !presents {
		state = class.Door{Closed: state.Closed}
	}
	if guest.Seat != "" || state == (class.Door{}) {
		return view
	}
	if view == nil {
		view = &class.View{Presents: presents}
	}
	view.Door = &state
	return view
}

// Class returns the running lesson and the current notice as the visitor is allowed to see them, or nil if the
// room has neither.
func (h *Host) Class(who room.Visitor) (view *class.View) {
	h.do(func(r *room.Room) {
		h.updatePeople(r)
		view = h.taught.view(&room.Guest{Visitor: who})
	})
	return view
}
