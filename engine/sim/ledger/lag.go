package ledger

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/cluster"
	"partita/engine/group"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// LagStart returns the offset from which a group's lag in a partition is measured, or -1 for the log start offset.
// This is normally the committed offset. But auto.offset.reset can move a simulated consumer past the commit, and
// the group never reads the skipped records. Then the result is the new position, until a new commit is visible.
func (l *Ledger) LagStart(group string, id protocol.TopicID, p protocol.Partition, committed protocol.Offset) protocol.Offset {
	v, _ := l.engine.Partition(id, p)
	if a := l.groupNamed(group).find(id, p); a != nil && a.resumed > max(committed, v.LogStart) {
		return a.resumed
	}
	return committed
}

// ResetOffset returns the position that auto.offset.reset last chose for a simulated consumer of a group. It returns 0
// if the group has moved back since.
func (l *Ledger) ResetOffset(group string, id protocol.TopicID, p protocol.Partition) protocol.Offset {
	if a := l.groupNamed(group).find(id, p); a != nil {
		return a.resumed
	}
	return 0
}

// Lag returns the number of records that a group still has to read and commit in a partition. The parameter
// committed is -1 if the group has no committed offset. See LagStart.
func (l *Ledger) Lag(group string, id protocol.TopicID, p protocol.Partition, committed protocol.Offset) int64 {
	v, _ := l.engine.Partition(id, p)
	return v.Lag(l.LagStart(group, id, p, committed))
}

// groupLag returns a group's total lag over all partitions that have a committed offset.
func (l *Ledger) groupLag(view *group.View) (sum int64) {
	l.offsets = l.engine.Offsets(view.ID, l.offsets[:0])
	for i := range l.offsets {
		o := &l.offsets[i]
		t, ok := l.engine.Topic(o.Topic)
		if !ok {
			continue
		}
		sum += l.Lag(view.Name, t.ID, o.Partition, o.Offset)
	}
	var topics []string // a partition without a commit has a lag too
	for _, c := range l.Consumers {
		if c.Group == view.Name && !c.Config.Share && c.Config.Assigned == nil {
			topics = append(topics, c.Config.Topics...)
		}
	}
	lists.Sort(topics)
	for _, name := range slices.Compact(topics) {
		t, _ := l.engine.Topic(name)
		for p := range protocol.Partition(t.Partitions) {
			if !lists.Any(len(l.offsets), func(i int) bool { return l.offsets[i].Partition == p && l.offsets[i].Topic == name }) {
				sum += l.Lag(view.Name, t.ID, p, -1)
			}
		}
	}
	return sum
}

// WaitingRecords returns the number of readable offsets after the newest record that a group has processed or
// committed in a partition.
func (l *Ledger) WaitingRecords(group string, id protocol.TopicID, p protocol.Partition) int64 {
	v, _ := l.engine.Partition(id, p)
	next := v.LogStart
	if a := l.groupNamed(group).find(id, p); a != nil {
		next = max(next, a.end, a.committed, a.resumed)
	}
	return v.Lag(next)
}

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

// Trend describes how a group's lag in a partition develops.
type Trend struct {
	Grows bool          // the lag keeps growing although the group commits
	Since protocol.Time // the time since which the lag has only grown
	Moved protocol.Time // when the committed offset last changed; 0 if the current owner has not changed it
}

// Trend returns the trend of a group's lag in a partition.
func (l *Ledger) Trend(group protocol.GroupID, id protocol.TopicID, p protocol.Partition) Trend {
	if a := l.groupAt(group).find(id, p); a != nil {
		return Trend{a.progress.behind, a.progress.since, a.progress.moved}
	}
	return Trend{}
}

// BacklogAgeMs returns the age of the oldest record that a group has not processed, in ms.
func (l *Ledger) BacklogAgeMs(group string) (longest int64) {
	g := l.groupNamed(group)
	if g == nil {
		return 0
	}
	for id, parts := range g.topics {
		for p := range parts {
			a := &parts[p]
			next := max(a.end, a.committed)
			v, ok := l.engine.Partition(protocol.TopicID(id), protocol.Partition(p))
			if !a.opened || !ok || next >= v.HighWatermark {
				continue
			}
			if at, ok := l.writtenAt(protocol.TopicID(id), protocol.Partition(p), max(next, v.LogStart)); ok {
				longest = max(longest, l.world.Wall()-at)
			}
		}
	}
	return longest
}

// writtenAt returns the timestamp of the first record at or after an offset. ok is false if it finds no record.
func (l *Ledger) writtenAt(id protocol.TopicID, p protocol.Partition, from protocol.Offset) (ms int64, ok bool) {
	bytes, _ := l.engine.Read(id, p, from, 1<<16)
	for len(bytes) > 0 {
		h, err := batch.Parse(bytes)
		if err != nil {
			return 0, false
		}
		var r batch.Record
		for it := batch.Records(bytes[:h.Size()]); !h.IsControl() && it.Next(&r); {
			if protocol.Offset(h.BaseOffset)+protocol.Offset(r.OffsetDelta) >= from {
				return h.Timestamp(&r), true
			}
		}
		bytes = bytes[h.Size():]
	}
	return 0, false
}
