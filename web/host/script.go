package host

import (
	"time"

	"partita/engine/room"
	"partita/web/class"
	"partita/web/door"
)

// holdMost is how long a script can hold the room's lock before it must let other goroutines run.
const holdMost = 5 * time.Millisecond

// Script runs script lines as the server itself, without rate limits. See ScriptOf.
func (h *Host) Script(lines string) (results []room.Result, err error) {
	return h.ScriptOf(room.Visitor{}, lines)
}

// ScriptOf runs script lines for a visitor who has no session. Lines beyond Limits.Lines or Limits.RoomLines are
// not run.
func (h *Host) ScriptOf(who room.Visitor, lines string) (results []room.Result, err error) {
	s := room.NewScript(lines)
	err = h.runScript(&who, s, func() error { return nil })
	return s.Results, err
}

// runScript runs a script or a class command, and then calls the callback answer. If the command restarts the
// room, the callback runs before the room stops. With the opposite order, the presenter's page would report a lost
// connection.
func (h *Host) runScript(who *room.Visitor, s *room.Script, answer func() error) error {
	if order, ok := s.Order(classWord); ok {
		said, err := h.runClassCommand(who, order)
		if err == ErrAgain {
			defer h.restart()
			err = nil
		}
		s.Answer(said, err)
	} else if err := h.runLines(who, s); err != nil {
		return err
	}
	return answer()
}

// runLines runs the lines of a script within the rate limits. A long script releases the room's lock between
// lines.
func (h *Host) runLines(who *room.Visitor, s *room.Script) error {
	sender := door.GuestOf(who)
	payer, err := h.prepareSender(who, s)
	if err != nil {
		return err
	}
	granted := h.rooms.door.GrantLines(payer, s.Len())
	for first, done := true, false; !done; first = false {
		err := h.doInTurn(sender, 0, func(r *room.Room) {
			if h.mustWait(who) {
				s.Answer("", class.ErrHeld)
				done = true
				return
			}
			if first && who.Host != "" {
				granted = h.lines[sender.Presenter].Take(granted)
			}
			if first && granted < s.Len() {
				h.rooms.door.CountRefusal("lines of script")
				s.Cut(granted)
			}
			began := time.Now()
			done = r.Run(h.now(), who, s, func() bool { return time.Since(began) > holdMost })
			if h.used = began; !r.WasReadOnly() {
				h.touched = true
				h.markChanged()
			}
		})
		if err != nil {
			return err
		}
	}
	for range s.Denied {
		h.rooms.door.CountRefusal("rights")
	}
	return nil
}
