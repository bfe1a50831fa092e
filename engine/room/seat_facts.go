package room

import (
	"strconv"

	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
)

// handleFacts updates the seat after the events (facts) of its consumer.
func (s *Seat) handleFacts(now protocol.Time) {
	facts := s.consumer.Facts()
	for i := range facts {
		s.handleFact(now, &facts[i])
	}
	s.consumer.ClearFacts()
}

func (s *Seat) handleFact(now protocol.Time, f *client.Fact) {
	at := protocol.TopicPartition{Topic: f.Topic, Partition: f.Partition}
	switch f.Kind {
	case client.FactProcessed:
		s.history.add(f)
		s.reporter.addProcessed(f)
		r := s.rowOf(f.ID, f.Partition)
		if !s.config.Share { // Its members get records in any order.
			r.beginAt(f.Offset)
		}
		r.addProcessed(f)
	case client.FactPolled:
		if s.hangs {
			s.hangs, s.pause.by, s.pause.own, s.drawn = false, s.config.ClientID, true, 0
		}
	case client.FactJoined:
		s.looked, s.overslept, s.expelled = 0, false, false
	case client.FactAssigned:
		s.looked = 0
	case client.FactRevoked, client.FactLost:
		s.rowOf(f.ID, f.Partition).revoked, s.looked = true, 0
	case client.FactRejoining:
		s.noteIfExpelled(now, f.Code)
	case client.FactPollTimeout:
		s.overslept = true
		s.warn(now, history.ToneBad, texts.Say("max.poll.interval.ms passed without a poll: you left the group."))
	case client.FactCommitFailed:
		// A removal explains the failed commit better. A commit during a rebalance is tried again.
		if !s.noteIfExpelled(now, f.Code) && f.Code != protocol.RebalanceInProgress && f.Code != protocol.StaleMemberEpoch {
			s.warn(now, history.ToneBad, texts.Say("The commit failed: {0}.", f.Code.String()))
		}
	case client.FactTruncated:
		s.rowOf(f.ID, f.Partition).revoked = true // other records get the offsets, so the row begins again
		s.warn(now, history.ToneWarn, texts.Say("{0} was truncated: the new partition leader's log ends before offset {1}.", at.String(),
			strconv.FormatInt(int64(f.Offset), 10)))
	case client.FactAcknowledged:
		if f.Code != protocol.None {
			s.warn(now, history.ToneWarn, texts.Say("Records of {0} could not be acknowledged: {1}.", at.String(), f.Code.String()))
		}
	case client.FactFatal:
		if f.Code == protocol.InconsistentGroupProtocol && chosenProtocol(s.groups, s.config.GroupID) != "" {
			s.outdated, s.retryAt = true, now.Plus(quietMs) // Members with the old protocol are still leaving.
		}
	}
}

// noteIfExpelled reports whether an error code means that the coordinator has removed the member. If so, it shows
// the reason on the page, once per removal. s.view must still have the state from before the error.
func (s *Seat) noteIfExpelled(now protocol.Time, code protocol.Code) bool {
	if code != protocol.UnknownMemberID && code != protocol.FencedMemberEpoch {
		return false
	}
	if s.expelled || s.overslept {
		return true
	}
	s.expelled = true
	switch {
	case s.view.SessionDeadline > 0 && now >= s.view.SessionDeadline:
		s.warn(now, history.ToneBad, texts.Say("Your session ran out: the coordinator heard no heartbeat from this tab and gave its partitions to others. It joins again."))
	case now >= s.warning.until: // Otherwise the room has just told the cause.
		s.warn(now, history.ToneBad, texts.Say("The coordinator took this tab out of the group. It joins again."))
	}
	return true
}
