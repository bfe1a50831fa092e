package sim

import (
	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
)

// Thresholds that tell whether a group is falling behind, or its lag is only fluctuating. The lag is sampled at
// most once per progressMs, which is Java's default auto.commit.interval.ms.
const (
	progressMs       = 5000
	behindMs         = 3000 // minimum lag, measured as the records that are produced in this many ms
	minBehindRecords = 10   // minimum lag in records; a smaller lag is just records in flight
)

// progress tracks a group's lag in one partition across the commits of one owner.
type progress struct {
	at, since protocol.Time   // the time of the last sample, and the time since which the lag has only grown
	end       protocol.Offset // the high watermark at the last sample
	lag       int64
	behind    bool
	moved     protocol.Time // when the committed offset last changed
}

func (p *progress) update(now protocol.Time, v *cluster.PartitionView, offset protocol.Offset) {
	passed, came, lag := int64(now-p.at), int64(v.HighWatermark-p.end), v.Lag(offset)
	if p.at > 0 && passed < progressMs && lag >= minBehindRecords {
		return
	}
	rested := p.lag < minBehindRecords && passed > 2*progressMs // the group had caught up and was then idle for long: start a new trend
	grows := p.at > 0 && lag > p.lag && !rested
	if !grows {
		p.since = now
	}
	p.behind = grows && lag >= minBehindRecords && lag*passed >= came*behindMs
	p.at, p.end, p.lag = now, v.HighWatermark, lag
}

// progressOf returns the group's lag trend in a partition, or nil if the group has no counts for that partition.
func (l *ledger) progressOf(id protocol.TopicID, p protocol.Partition) *progress {
	if a := l.find(id, p); a != nil {
		return &a.progress
	}
	return nil
}

// Trend describes how a group's lag in a partition develops.
type Trend struct {
	Grows bool          // the lag keeps growing although the group commits
	Since protocol.Time // the time since which the lag has only grown
	Moved protocol.Time // when the committed offset last changed; 0 if the current owner has not changed it
}

// Trend returns the trend of a group's lag in a partition.
func (w *World) Trend(group protocol.GroupID, id protocol.TopicID, p protocol.Partition) Trend {
	if a := w.ledgerAt(group).progressOf(id, p); a != nil {
		return Trend{a.behind, a.since, a.moved}
	}
	return Trend{}
}
