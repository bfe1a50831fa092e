package host

import (
	"errors"
	"math/rand/v2"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/room"
	"partita/engine/script"
	"partita/web/live/class"
)

// noticeWords lists the class commands that show or clear a notice for all visitors. They also work without a
// lesson.
var noticeWords = []string{"hold", "pick", "look", "free"}

// ErrAgain is the reason with which a room ends when a presenter restarts it. Pages and seats then reconnect
// automatically.
var ErrAgain = errors.New("a presenter starts this room again")

// notify runs one of the commands in noticeWords. "hold" pauses the room so that the class looks at the presenter.
// "pick" chooses a random seat, "look" points at an object, and "free" clears the notice.
func (h *Host) notify(r *room.Room, verb, rest string) (err error) {
	t := &h.taught
	notice := (*class.Notice)(nil)
	switch verb {
	case "hold":
		notice = &class.Notice{Kind: class.Hold}
	case "pick":
		if notice = pickSeat(r, t.notice); notice == nil {
			return class.ErrNobody
		}
	case "look":
		if notice, err = class.LookAt(rest); err != nil {
			return err
		}
	}
	h.pauseProducers(r, verb == "hold")
	t.notice = notice
	return nil
}

// pickSeat picks a random participant with a consumer tab, and returns the notice that announces the choice. It
// returns nil if the room has no such participant. It does not pick the same tab twice in a row, unless that is
// the only tab.
func pickSeat(r *room.Room, last *class.Notice) *class.Notice {
	var seats []room.Guest
	for _, g := range r.Guests() {
		if g.Seat != "" {
			seats = append(seats, g)
		}
	}
	for range seats {
		i := rand.IntN(len(seats))
		if g := seats[i]; last == nil || g.Seat != last.Seat || len(seats) == 1 {
			return &class.Notice{Kind: class.Pick, What: g.Called, Seat: g.Seat}
		}
		seats = append(seats[:i], seats[i+1:]...)
	}
	return nil
}

// pauseProducers pauses all running producers if the last argument is true. Otherwise it resumes only the
// producers that an earlier call has paused.
func (h *Host) pauseProducers(r *room.Room, on bool) {
	t := &h.taught
	var lines []string
	if !on {
		for _, name := range t.rests {
			lines = append(lines, line("resume", name))
		}
		t.rests = nil
	} else if t.rests == nil {
		for _, p := range r.World().Producers() {
			if !p.Paused() && !p.ByHand() {
				t.rests = append(t.rests, p.Name)
				lines = append(lines, line("pause", p.Name))
			}
		}
	}
	if lines != nil {
		r.Script(h.now(), strings.Join(lines, "\n"))
	}
}

func line(verb, producer string) string {
	return (&script.Line{Words: []string{"producer", verb, producer}}).String()
}

// mustWait reports whether the visitor is a participant who is blocked by "class hold".
func (h *Host) mustWait(who *room.Visitor) bool {
	return who.Standing == room.Participant && h.taught.notice != nil && h.taught.notice.Kind == class.Hold
}

// restart ends the room. The new room that replaces it will announce the restart.
func (h *Host) restart() {
	h.rooms.mu.Lock()
	h.rooms.restarted[h.code] = texts.Say("The presenter has started the room again. Its topics and groups begin anew.")
	h.rooms.mu.Unlock()
	h.stop(ErrAgain)
	h.rooms.unregister(h) // A stuck room cannot stop.
}
