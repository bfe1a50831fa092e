package host

import (
	"bytes"
	"slices"
	"time"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/web/apps"
)

// observeEveryMs is the interval between two observations of a room's applications. A room observes them even
// without viewers, so that a page that opens later can show how an instance stopped.
const observeEveryMs = 1000

// appsOfRoom holds the applications that use a room through Kafka's protocol. Only the room's goroutine uses the
// tracker. The room's lock guards the other fields.
type appsOfRoom struct {
	recorder apps.Recorder
	tracker  apps.Tracker
	report   *apps.Report
	due      protocol.Time // the time of the next observation, on the room's clock
}

// observeApps returns an observation if one is due and the room may have an application. It also returns the time
// until the next observation.
func (h *Host) observeApps(r *room.Room) (c *apps.Cluster, wait time.Duration) {
	a, now := &h.apps, r.World().Now()
	if len(h.wires) == 0 && a.report == nil {
		a.recorder = apps.Recorder{}
		return nil, idleCheck
	}
	if wait := a.due - now; wait > 0 && wait <= observeEveryMs {
		return nil, time.Duration(wait) * time.Millisecond
	}
	if c = a.recorder.Observe(r.World(), &a.tracker); c == nil {
		a.tracker = apps.Tracker{}
		h.setApps(r, nil)
	}
	a.due = now + observeEveryMs
	return c, observeEveryMs * time.Millisecond
}

// updateApps infers the applications from an observation, without the room's lock. A panic drops only the
// applications' history.
func (h *Host) updateApps(c *apps.Cluster) {
	var report *apps.Report
	defer func() {
		if cause := recover(); cause != nil {
			h.rooms.door.Warn("the applications of a room could not be inferred", h.code, cause)
			h.apps.tracker = apps.Tracker{}
		}
		h.do(func(r *room.Room) { h.setApps(r, report) })
	}()
	report = h.apps.tracker.Update(c)
}

func (h *Host) setApps(r *room.Room, report *apps.Report) {
	h.apps.report, r.Apps = report, report.Stage()
}

// askHead is the length of a ToAsk packet without its question: the type and the number.
const askHead = 5

func isAppsPacket(packet []byte) bool {
	return len(packet) > askHead && packet[0] == room.ToAsk && bytes.HasPrefix(packet[askHead:], []byte(apps.Question))
}

// handleAppsPacket answers a page's question for an application.
func (h *Host) handleAppsPacket(s room.Session, packet []byte) error {
	return h.doFor(s, len(packet), func(*room.Room) {
		if g := h.guests[s]; g != nil {
			answer := h.apps.report.Answer(string(packet[askHead:]))
			g.peer.Send(append(slices.Concat([]byte{room.FromAnswer}, packet[1:askHead], []byte{0}), answer...))
		}
	})
}
