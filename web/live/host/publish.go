package host

import (
	"slices"
	"time"

	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/full"
	"partita/engine/sim"
)

// maxTopicViewports limits the frames built in one round of publishing. It counts only viewports that show a
// specific topic. Viewers over the limit wait for a later round; see sortFairly. Viewports without a topic have
// only a few fixed sizes and are always served.
const maxTopicViewports = 8

// viewport is the part of a room that a viewer requested. Viewers with the same viewport share a frame.
type viewport struct {
	cells uint16
	topic string
}

// publisher sends a room's frames to one kind of viewers. Frames are sent in rounds, at most one round in each
// frameInterval. If a round takes long, the room releases its lock and continues the round afterwards.
type publisher struct {
	waiting   []*guest            // viewers with a pending frame request, the longest waiting first
	round     []*guest            // viewers of the current round that have no frame yet
	frames    map[viewport][]byte // frames of the current round; nil for a frame that is not built yet
	drawn     uint64              // Host.version at the start of the current round
	published time.Time           // start of the last round
	packer    packer
}

// notePull records a session's request for a frame.
func (h *Host) notePull(r *room.Room, s room.Session) {
	cells, topic, ok := r.ConsumePull(s)
	g := h.guests[s]
	if !ok || g == nil {
		return
	}
	if g.view = (viewport{cells, topic}); !g.waits {
		g.waits = true
		p := &h.toPresenters
		if g.who.Standing == room.Participant {
			p = &h.toParticipants
		}
		p.waiting = append(p.waiting, g)
	}
	h.wakeLoop()
}

// publish sends frames to the viewers that have requested a frame, and returns the time until the next frames are
// due.
func (h *Host) publish(r *room.Room, moving bool) (next time.Duration) {
	return min(h.publishTo(&h.toPresenters, r, moving), h.publishTo(&h.toParticipants, r, moving))
}

// lastPublished returns the start of the newest round.
func (h *Host) lastPublished() time.Time {
	if h.toPresenters.published.After(h.toParticipants.published) {
		return h.toPresenters.published
	}
	return h.toParticipants.published
}

// publishTo is publish for one kind of viewers.
func (h *Host) publishTo(p *publisher, r *room.Room, moving bool) (next time.Duration) {
	began := time.Now()
	if len(p.round) == 0 {
		if next = h.beginRound(p, r, moving, began); len(p.round) == 0 {
			return next
		}
	}
	for i, g := range p.round {
		if time.Since(began) > maxLockHold {
			p.round = slices.Delete(p.round, 0, i)
			return 0
		}
		h.sendFrame(p, r, g)
	}
	p.round = slices.Delete(p.round, 0, len(p.round))
	clear(p.frames)
	clear(p.packer.round)
	return next
}

// beginRound starts a round of publishing. It moves each viewer whose frame is due into p.round, and returns the
// time until the next of the other viewers is due. Even if nothing has changed, a frame is due after
// stillInterval, because timers in the picture count down.
func (h *Host) beginRound(p *publisher, r *room.Room, moving bool, now time.Time) (next time.Duration) {
	if p.frames == nil {
		p.frames = map[viewport][]byte{}
	}
	next = idleCheck
	since, topicViewports := now.Sub(p.published), 0
	if since < frameInterval && len(p.waiting) > 0 {
		return frameInterval - since
	}
	sortFairly(p.waiting)
	p.waiting = slices.DeleteFunc(p.waiting, func(g *guest) bool {
		switch {
		case h.guests[g.session] == nil:
			return true
		case h.taught.isUpdatePending(g.session):
			// Send the class state before any frame, or the page would assume that the lesson has ended.
			next = min(next, frameInterval)
			return false
		case !moving && g.seen == h.version && since < stillInterval:
			next = min(next, stillInterval-since)
			return false
		}
		g.served.cells, g.served.topic = r.Viewport(g.view.cells, g.view.topic)
		if _, planned := p.frames[g.served]; !planned && g.served.topic != "" {
			if topicViewports++; topicViewports > maxTopicViewports {
				next = min(next, frameInterval)
				return false
			}
		}
		p.frames[g.served], p.round = nil, append(p.round, g)
		return true
	})
	if len(p.round) > 0 {
		p.published, p.drawn = now, h.version
	}
	return next
}

// sortFairly lets the addresses take turns, and within an address its browsers. So a guest with many viewers delays
// only those. Otherwise the order stays, and the viewer that has waited longest goes first.
func sortFairly(waiting []*guest) {
	takeTurns := func(key func(g *guest) string) {
		seen := map[string]int{}
		for _, g := range waiting {
			g.turn = seen[key(g)]
			seen[key(g)]++
		}
		slices.SortStableFunc(waiting, func(a, b *guest) int { return a.turn - b.turn })
	}
	takeTurns(func(g *guest) string { return g.sender.Person })
	takeTurns(func(g *guest) string { return g.sender.Address })
}

// sendFrame sends a viewer the frame of the current round. A frame's buffer is never reused, because a slow socket
// can hold it for a long time.
func (h *Host) sendFrame(p *publisher, r *room.Room, g *guest) {
	if h.guests[g.session] == nil {
		return
	}
	packet := p.frames[g.served]
	if packet == nil {
		packet = r.Frame(nil, g.served.cells, g.served.topic)
		p.frames[g.served] = packet
	}
	if g.unpacks {
		packet, g.last = p.packer.pack(g.served, packet, g.last)
	}
	g.waits, g.seen = false, p.drawn
	h.shown++
	g.peer.Show(packet)
}

// Play runs a script in a new playground world.
func Play(script string, limits sim.Limits) (*room.Room, error) {
	return room.New(room.Config{Features: full.Features(), Code: "playground", Seed: OpeningSeed, Script: script, Limits: limits})
}

// LiveOpening creates a live room without visitors and passes its first frame to the callback.
func LiveOpening(cells uint16, look func(f *frame.Frame)) error {
	r, err := room.NewLive(room.Config{Features: full.Features(), Code: MainCode, Seed: OpeningSeed, Start: protocol.Time(time.Now().UnixMilli())})
	if err != nil {
		return err
	}
	look(r.Picture(cells, ""))
	return nil
}

// OpeningSeed is the playground's random seed. It is the same for every visitor.
const OpeningSeed = 1
