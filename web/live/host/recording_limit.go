package host

import (
	"context"
	"errors"

	"partita/engine/room"
	"partita/web/limit"
)

// A room records the requests and reports of tabs, and the recording is limited. So one participant must not fill it.
// A tab that sends too much is slowed down, as under a Kafka quota.

// The quota of one participant, in recorded bytes per second, and its burst in seconds. A tab that processes ten
// records a second needs a quarter of the quota. Tabs with many partitions get more, because their requests are larger.
const (
	recordedRate      = 4 << 10
	recordedBurst     = 8
	partitionsPerRate = 64 // the quota grows by recordedRate for this many partitions
)

// recordingQuota returns the quota of a session's person, or nil if the session has none.
func (h *Host) recordingQuota(s room.Session) *limit.Limiter {
	g := h.guests[s]
	if g == nil || g.person == nil || g.who.Standing != room.Participant {
		return nil
	}
	if g.person.recorded == nil {
		g.person.recorded = limit.NewLimiter(recordedRate, recordedRate*recordedBurst, nil)
	}
	return g.person.recorded
}

// receiveRecorded handles a request or a report of a tab. If the tab has used up its quota, it then waits without the
// room's lock. The tab's next packet waits with it.
func (h *Host) receiveRecorded(s room.Session, packet []byte) error {
	var quota *limit.Limiter
	var broken error
	err := h.doFor(s, len(packet), func(r *room.Room) {
		now := h.now()
		r.Advance(now, maxLookWork) // What other clients cause meanwhile does not count for this tab.
		before := h.record.Len()
		broken = r.Receive(now, s, packet)
		h.touched = h.touched || packet[0] == room.ToCommand
		h.markChanged()
		if quota = h.recordingQuota(s); quota != nil {
			quota.Spend(max(0, h.record.Len()-before) / (1 + r.TabsPartitionCount()/partitionsPerRate))
		}
	})
	if err != nil || broken != nil {
		return errors.Join(err, broken)
	}
	return quota.Wait(context.Background())
}
