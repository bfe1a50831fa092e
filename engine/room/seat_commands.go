package room

import (
	"strings"

	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// handleOrder executes the order in a FromOrder packet.
func (s *Seat) handleOrder(now protocol.Time, order string) {
	order, why, _ := strings.Cut(order, "\n")
	order, rest, _ := strings.Cut(order, " ")
	switch order {
	case orderFreeze:
		s.freeze(now, rest, why)
		return
	case orderThaw:
		s.thaw(now)
	case orderOut:
		s.evict(why)
		s.out.bytes = append(s.out.bytes, ToBye) // Leave the group, in case a join is in flight.
		s.out.end()
	case orderCrash:
		s.pause = pause{}
		s.crash(now, why)
		return
	case orderWait:
		s.evict(why)
		s.greeted, s.unadmitted, s.drawn = false, true, 0
		s.showQuestion(nil)
		return
	case orderClear:
		s.notes, s.drawn = nil, 0
		for i := range s.tapes {
			s.tapes[i].cells, s.tapes[i].offsets = nil, nil
		}
	case orderTopics:
		s.roomTopics = strings.Split(rest, ",")
		s.followRoom()
	case orderPoll:
		if s.polling = true; s.consumer != nil {
			s.consumer.StopPolling(false)
		}
	case orderName:
		s.config.ClientID = rest
	case orderProtocol:
		s.setProtocol(rest)
	case orderCluster:
		s.setCluster(now, rest)
	}
	if why != "" {
		// Show the sentence at the top too, because the next rebalance soon pushes it out of the tab's event list.
		s.news = announcement{why, now.Plus(announcementMs)}
		s.note(now, sim.ToneWarn, why)
	}
}

// evict drops the consumer after the room has removed or refused its group member. The parameter why is the
// reason, as translatable text.
func (s *Seat) evict(why string) {
	s.pause = pause{}
	s.consumer, s.crashed, s.evicted = nil, false, why
	s.waiting = s.waiting[:0]
}
