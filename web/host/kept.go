package host

import (
	"encoding/json"
	"time"

	"partita/engine/room"
	"partita/web/class"
)

// A lesson outlives its server, which writes nothing down: the pages of presenters keep it (room.FromKeep), and
// bring it back when they come to a room that knows nothing of it. Others' pages have none, and are not believed.

// backWord begins what such a page brings.
const backWord = "back"

// keptMost is how long ago a lesson may have been on: a page that was forgotten brings none back.
const keptMost = time.Hour

// keep is the packet with all that a presenter's page keeps.
func (h *Host) keep() []byte {
	k := h.taught.class.Keep()
	k.ID, k.At = h.taught.lesson, h.now()
	text, err := json.Marshal(k)
	if err != nil {
		panic(err) // it is ours, and holds nothing that JSON cannot
	}
	return append([]byte{room.FromKeep}, text...)
}

// restoreLesson takes a lesson back from a page. A room in which one was on since it began knows better, unless it has
// that from another page, which was told less.
func (h *Host) restoreLesson(s room.Session, text string) error {
	var k class.Kept
	wrong, wanted := json.Unmarshal([]byte(text), &k), false
	err := h.do(func(r *room.Room) {
		t := &h.taught
		g, here := r.Guest(s)
		switch {
		case !here || g.Seat != "" || !class.Presents(&g.Visitor):
			h.rooms.Refused("rights")
			return
		case wrong == nil && t.class != nil && t.lesson == k.ID:
			wanted = t.class.Join(&k)
		case wrong == nil && t.lesson == "":
			wanted = time.Duration(h.now()-k.At)*time.Millisecond < keptMost
		}
		if t.class == nil && !wanted {
			h.guests[s].peer.Send([]byte{room.FromKeep})
		}
		t.stale = true
		h.stir()
	})
	if err != nil || !wanted {
		return err
	}
	questions, err := k.Questions(h.rooms.lessonsFolder())
	if err != nil {
		return nil // the lessons are others now
	}
	return h.do(func(*room.Room) {
		t := &h.taught
		if t.lesson != "" && t.lesson != k.ID {
			return // somebody was quicker
		}
		if back, err := class.Back(h.now(), questions, &k); err == nil {
			t.class, t.lesson, t.stale = back, k.ID, true
			h.stir()
		}
	})
}
