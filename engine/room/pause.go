package room

import (
	"strconv"

	"partita/engine/protocol"
	"partita/engine/sim"
)

// pause is what a tab knows of being frozen by a presenter. Its consumer does nothing meanwhile, as a process
// that was stopped; the tab goes on to hear the room, or nobody could let it go on.
type pause struct {
	by      string // who it was, as a phrase; empty: it runs
	since   protocol.Time
	old     bool              // the room has not said so on this connection
	replies []*protocol.Reply // that came meanwhile: to the few requests that were under way
}

// freeze stops the consumer. It has been frozen for some milliseconds when its page is loaded again.
func (s *Seat) freeze(now protocol.Time, ms, by string) {
	n, _ := strconv.Atoi(ms)
	s.pause.by, s.pause.since, s.pause.old, s.drawn = by, now-protocol.Time(n), false, 0
}

// thaw lets it go on: first it finds what came in the meantime.
func (s *Seat) thaw(now protocol.Time) {
	replies := s.pause.replies
	s.pause = pause{}
	for _, reply := range replies {
		s.answer(now, reply)
	}
}

// answer gives the consumer a reply, now or when it runs again.
func (s *Seat) answer(now protocol.Time, reply *protocol.Reply) {
	switch {
	case s.pause.by != "":
		s.pause.replies = append(s.pause.replies, reply)
	case s.consumer != nil && reply.Token&startBits == s.starts:
		reply.Token &^= startBits
		s.consumer.Reply(now, reply)
	}
}

// frozen says by whom the tab is frozen, and for how long.
func (s *Seat) frozen(now protocol.Time) string {
	return sim.Say("{0} froze your consumer {1} ago. No heartbeat leaves it until a presenter lets it go on.", s.pause.by, sim.Span(int64(now-s.pause.since)))
}
