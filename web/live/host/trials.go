package host

import (
	"errors"
	"time"

	"partita/engine/room"
	"partita/web/limit"
)

// handleTrialPacket answers a question of the view "What helps?", or plays a part of a comparison of the
// protocols. The question waits for CPU time in the same queue as the rooms. The trials of all participants together
// get as much time as one room, and so do the trials of all presenters. The addresses of the senders divide that
// time.
func (h *Host) handleTrialPacket(s room.Session, packet []byte) error {
	sender := h.senderOf(s)
	// A question that waits for the room's lock keeps a processor from all rooms. So only one question of a room
	// waits at a time, and it skips h.queue.
	defer h.trials.Enter(sender, 0).Leave()
	defer h.rooms.door.Processors.EnterFor(limit.Guest{Address: "/trials", Person: sender.Address, Presenter: sender.Presenter}, maxProcessorTurn)()
	var broken error
	err := h.do(func(r *room.Room) {
		broken = r.Receive(h.now(), s, packet)
		h.weighs = time.Time{} // The copies may have grown, so checkMemory is due.
		h.markChanged()        // Frames show the results of a comparison.
	})
	return errors.Join(err, broken)
}
