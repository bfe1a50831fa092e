package sim

import (
	"partita/engine"
	"partita/engine/protocol"
)

// How falling behind is told from the ups and downs of every lag. It is looked at no more often than
// Java's consumer commits by default (auto.commit.interval.ms).
const (
	progressMs = 5000
	behindMs   = 3000 // what came in so long must lie before a group
	behindMost = 10   // and so many records: fewer are on their way anyway
)

// progress is how the lag of a group in one partition develops, from commit to commit of one owner.
type progress struct {
	at, since protocol.Time   // when it was looked at last; since when it only grows
	end       protocol.Offset // then, as lag is
	lag       int64
	behind    bool
}

func (p *progress) committed(now protocol.Time, v *engine.PartitionView, offset protocol.Offset) {
	passed, came, lag := int64(now-p.at), int64(v.HighWatermark-p.end), v.Lag(offset)
	if p.at > 0 && passed < progressMs && lag >= behindMost {
		return
	}
	rested := p.lag < behindMost && passed > 2*progressMs // it had caught up, and nothing came for long: what counts begins now
	grows := p.at > 0 && lag > p.lag && !rested
	if !grows {
		p.since = now
	}
	p.behind = grows && lag >= behindMost && lag*passed >= came*behindMs
	p.at, p.end, p.lag = now, v.HighWatermark, lag
}

// progressOf is nil for a partition of which nothing is known.
func (l *ledger) progressOf(id protocol.TopicID, p protocol.Partition) *progress {
	if a := l.find(id, p); a != nil {
		return &a.progress
	}
	return nil
}

// FallsBehind is since when a group's lag in a partition only grows, though it commits; false when
// it does not.
func (w *World) FallsBehind(group protocol.GroupID, id protocol.TopicID, p protocol.Partition) (since protocol.Time, falls bool) {
	if a := w.ledgerAt(group).progressOf(id, p); a != nil {
		return a.since, a.behind
	}
	return 0, false
}
