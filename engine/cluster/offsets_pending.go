package cluster

import "partita/engine/kafka/protocol"

// This file handles offsets that are committed in a transaction. They are stored in OffsetsTopic with the
// producer's id, and take effect when the commit marker follows (KIP-98).

// pendingOffset is an offset commit that waits for the end of its transaction.
type pendingOffset struct {
	protocol.CommitOffset
	producer int64
	at       protocol.Offset // offset of the commit's batch in OffsetsTopic
	time     protocol.Time
}

// completePendingOffsets commits or drops the pending offsets of a producer when its transaction marker is in
// partition p of OffsetsTopic. The parameter end is the offset after the marker. A pending offset never replaces
// an offset that was committed later.
//
// The parameter again is true when a new coordinator replays the marker from the log. No events are emitted then.
func (e *Engine) completePendingOffsets(p *partition, producer int64, commit bool, end protocol.Offset, again bool) {
	if p.topic.id != e.groups.topic {
		return
	}
	for _, g := range e.groups.byID {
		if g == nil || g.log != p || len(g.pending) == 0 {
			continue
		}
		g.dropPending(func(o *pendingOffset) bool {
			if o.producer != producer {
				return false
			}
			kind := protocol.KindOffsetDropped
			if commit {
				if now := g.committedAt(o.Topic, o.Partition); now != nil && now.at >= o.at {
					return true
				}
				g.commit(&o.CommitOffset, o.at, end, o.time)
				kind = protocol.KindOffsetCommitted
			}
			if !again {
				e.emitOffset(0, kind, g, &o.CommitOffset, producer)
			}
			return true
		})
	}
}

// dropPending removes the pending offsets for which the callback returns true.
func (g *group) dropPending(gone func(*pendingOffset) bool) {
	kept := g.pending[:0]
	for i := range g.pending {
		if o := g.pending[i]; !gone(&o) {
			kept = append(kept, o)
		}
	}
	clear(g.pending[len(kept):])
	g.pending = kept
}

// hideUnstable sets the error UnstableOffsetCommit for each offset that an open transaction can still change
// (KIP-447).
func (g *group) hideUnstable(offsets []protocol.FetchedOffset) {
	for i := range offsets {
		for j := range g.pending {
			if f, o := &offsets[i], &g.pending[j]; f.Topic == o.Topic && f.Partition == o.Partition {
				*f = protocol.FetchedOffset{Topic: f.Topic, Partition: f.Partition, Code: protocol.UnstableOffsetCommit, Offset: -1, LeaderEpoch: -1}
			}
		}
	}
}
