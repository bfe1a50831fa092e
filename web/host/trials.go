package host

import (
	"errors"
	"time"

	"partita/engine/room"
	"partita/web/door"
)

// handleTrialPacket answers a question of the view "What helps?". The question waits for CPU time in the same queue
// as the rooms. The trials of all participants together get as much time as one room, and so do the trials of all
// presenters. The addresses of the senders divide that time.
func (h *Host) handleTrialPacket(s room.Session, packet []byte) error {
	sender := h.senderOf(s)
	// The question skips the room's own queue, because waiting there would block a processor for all rooms.
	defer h.rooms.door.Processors.Enter(door.Guest{Address: "/trials", Person: sender.Address, Presenter: sender.Presenter}, 0).Leave()
	var broken error
	err := h.do(func(r *room.Room) {
		broken = r.Receive(h.now(), s, packet)
		h.used, h.weighs = time.Now(), time.Time{} // The copies may have grown, so checkMemory is due.
	})
	return errors.Join(err, broken)
}
