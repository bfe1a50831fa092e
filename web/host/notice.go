package host

import (
	"errors"
	"math/rand/v2"
	"strings"

	"partita/engine/room"
	"partita/engine/script"
	"partita/web/class"
)

// noticeWords are what a presenter says to everybody, with a lesson or without one.
var noticeWords = []string{"hold", "pick", "look", "free"}

// ErrAgain ends a room that a presenter begins anew: pages and tabs come back to it by themselves.
var ErrAgain = errors.New("a presenter starts this room again")

// notify carries out one of noticeWords: hold lets everybody look at the presenter, pick asks one of those who
// have a seat, look points at a thing, and free ends all that.
func (h *Host) notify(r *room.Room, verb, rest string) (err error) {
	t := &h.taught
	notice := (*class.Notice)(nil)
	switch verb {
	case "hold":
		notice = &class.Notice{Kind: class.Hold}
	case "pick":
		if notice = pick(r, t.notice); notice == nil {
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

// pick chooses somebody who has a seat, and not the one who was asked last.
func pick(r *room.Room, last *class.Notice) *class.Notice {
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

// pauseProducers pauses the producers that run while a presenter holds the room, and lets the same go on.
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
			if !p.Paused() && !r.World().ByHand(p) {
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

// held tells whether a visitor has to wait until a presenter lets the room go on.
func (h *Host) held(who *room.Visitor) bool {
	return who.Standing == room.Participant && h.taught.notice != nil && h.taught.notice.Kind == class.Hold
}
