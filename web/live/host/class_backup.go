package host

import (
	"encoding/json"
	"time"

	"partita/engine/room"
	"partita/web/live/class"
)

// This file lets a lesson survive a server restart, although the server writes nothing to disk. Presenters' pages
// store a backup of the lesson (room.FromKeep) and send it back when they reconnect. Other pages get no backup,
// and the room ignores backups that they send.

// backWord marks a packet in which a page sends its backup of a lesson. It is the packet's first line.
const backWord = "back"

// maxBackupAge is the maximum age of a lesson backup. It keeps a forgotten tab from restoring an old lesson.
const maxBackupAge = time.Hour

// lessonBackupPacket returns a packet with the backup of the current lesson. Presenters' pages store this backup.
func (h *Host) lessonBackupPacket() []byte {
	k := h.taught.class.Snapshot()
	k.ID, k.At = h.taught.lesson, h.now()
	text, err := json.Marshal(k)
	if err != nil {
		// This cannot happen: class.Snapshot has only types that JSON can encode.
		panic(err)
	}
	return append([]byte{room.FromKeep}, text...)
}

// restoreLesson restores a lesson from the backup that a presenter's page sent. It ignores the backup if the room
// has already run a different lesson. If the same lesson is running, it merges the backup's votes into that
// lesson. A backup that is at a later step replaces the running lesson.
func (h *Host) restoreLesson(s room.Session, text string) error {
	var k class.Snapshot
	wrong, wanted := json.Unmarshal([]byte(text), &k), false
	err := h.do(func(r *room.Room) {
		t := &h.taught
		g, here := r.Guest(s)
		switch {
		case !here || g.Seat != "" || !class.CanPresent(&g.Visitor):
			h.rooms.door.CountRefusal("rights")
			return
		case wrong == nil && t.class != nil && t.lesson == k.ID:
			wanted = t.class.Merge(h.now(), &k)
		case wrong == nil && t.lesson == "":
			wanted = time.Duration(h.now()-k.At)*time.Millisecond < maxBackupAge
		}
		if t.class == nil && !wanted {
			h.guests[s].peer.Send([]byte{room.FromKeep})
		}
		t.stale = true
		h.markChanged()
	})
	if err != nil || !wanted {
		return err
	}
	questions, err := k.Questions(h.rooms.lessons)
	if err != nil {
		return nil // the server no longer has these lessons
	}
	return h.do(func(*room.Room) {
		t := &h.taught
		if t.lesson != "" && t.lesson != k.ID {
			return // another lesson started while the lock was released
		}
		if back, err := class.Restore(h.now(), questions, &k); err == nil {
			t.class, t.lesson, t.stale = back, k.ID, true
			h.markChanged()
		}
	})
}
