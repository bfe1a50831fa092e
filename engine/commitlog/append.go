package commitlog

import (
	"partita/engine/batch"
	"partita/engine/setting"
	"partita/engine/size"
)

// Rolled says why a new segment was started.
type Rolled int64

// Reasons to start a segment: the log had none, or the active one was rolled.
const (
	_           Rolled = iota
	RolledSize         // segment.bytes
	RolledTime         // segment.ms, or max.compaction.lag.ms of a compacted topic
	RolledIndex        // segment.index.bytes
	Began              // there was no segment
)

// indexEntryBytes is what an entry of the offset index takes.
const indexEntryBytes = 8

// Append writes one whole batch with the header h at the end of the log, with its offset, a
// leader epoch, and where the topic wants it (message.timestamp.type) the time now. With keep the
// bytes may be the log's from now on; else memory gives room for them, or make if it is nil. It
// returns the batch as it is stored, its largest timestamp, and why it begins a segment, 0 if it
// does not: such a segment waits for its Jitter.
func (l *Log) Append(bytes []byte, h *batch.Header, epoch int32, c *setting.Topic, now int64, keep bool, memory func(int) []byte) (stored []byte, maxTime int64, began Rolled) {
	stamp := c.Value[setting.TimestampType] == setting.LogAppendTime
	if maxTime = h.MaxTimestamp; stamp {
		maxTime = now
	}
	keep = keep && len(bytes) >= keptLeast
	s, began := l.segmentFor(len(bytes), maxTime, c, now, keep, memory)
	pos := len(s.data)
	if keep && pos == 0 {
		s.data = bytes[:len(bytes):len(bytes)]
	} else {
		s.data = append(s.data, bytes...)
	}
	stored = s.data[pos:len(s.data):len(s.data)]
	if stamp {
		batch.StampAppendTime(stored, maxTime)
	}
	batch.Stamp(stored, int64(l.End), epoch)
	count := h.Count
	l.holds += size.Of[batchEntry]() + max(int64(s.room), int64(len(s.data))) - max(int64(s.room), int64(pos))
	l.End += Offset(count)
	l.Bytes += int64(len(bytes))
	s.maxTime, s.modified = max(s.maxTime, maxTime), now
	s.index(int64(len(bytes)), c.Value[setting.IndexIntervalBytes])
	s.batches = append(s.batches, batchEntry{last: l.End - 1, maxTime: maxTime, pos: int32(pos), count: count})
	return stored, maxTime, began
}

// full tells whether a batch of size bytes has to go to a new segment, as Kafka's
// LogSegment.shouldRoll: by size; by the time between the largest timestamps of the
// segment's first batch and of this one (by the clock, where there are no timestamps);
// or because the segment's index is full.
func (s *segment) full(c *setting.Topic, size, maxTime, now int64) Rolled {
	bytes := s.before + int64(len(s.data))
	waited := maxTime - s.first
	if s.first < 0 {
		waited = now - s.created
	}
	switch {
	case bytes == 0:
		return 0
	case bytes > c.MaxSegmentBytes()-size:
		return RolledSize
	case waited > c.Value[setting.SegmentMs]-s.jitterMs, c.Value[setting.CleanupPolicy]&setting.Compact != 0 && waited > c.MaxSegmentMs()-s.jitterMs:
		return RolledTime
	case s.indexed >= c.Value[setting.SegmentIndexBytes]/indexEntryBytes:
		return RolledIndex
	}
	return 0
}

// segmentFor gives the piece of the active segment that a batch of size bytes goes to. A
// new piece has no room yet when the batch's own bytes are to be kept.
func (l *Log) segmentFor(size int, maxTime int64, c *setting.Topic, now int64, keep bool, memory func(int) []byte) (*segment, Rolled) {
	n := len(l.segments)
	var before *segment
	why := Began
	if n > 0 {
		before = l.segments[n-1]
		why = before.full(c, int64(size), maxTime, now)
		if why == 0 && (len(before.data)+size <= chunkBytes || len(before.data) == 0) {
			return before, 0
		}
	}
	s := &segment{base: l.End, first: maxTime, maxTime: -1, created: now}
	if before != nil { // the log is in use: make room once, not by doubling
		if room := max(size, min(len(before.data), chunkBytes)); !keep {
			s.room = int32(room)
			if memory != nil {
				s.data = memory(room)
			} else {
				s.data = make([]byte, 0, room)
			}
		}
		s.batches = make([]batchEntry, 0, len(before.batches)+1)
	}
	l.segments = append(l.segments, s)
	l.holds += s.holds()
	if why == 0 { // the same segment goes on in another piece of memory
		s.first, s.created, s.jitterMs = before.first, before.created, before.jitterMs
		s.before, s.indexed, s.unindexed = before.before+int64(len(before.data)), before.indexed, before.unindexed
	}
	return s, why
}

// Jitter lets the active segment be rolled so many ms earlier (segment.jitter.ms).
func (l *Log) Jitter(ms int64) { l.segments[len(l.segments)-1].jitterMs = ms }

// index notes a batch in the offset index: one entry for each index.interval.bytes.
func (s *segment) index(size, interval int64) {
	if s.unindexed > interval {
		s.indexed, s.unindexed = s.indexed+1, 0
	}
	s.unindexed += size
}

// activeSegment is the place of the first piece of the active segment.
func (l *Log) activeSegment() int {
	i := len(l.segments) - 1
	for i > 0 && l.segments[i].before > 0 {
		i--
	}
	return max(i, 0)
}

// nextSegment is the place after the last piece of the segment that starts at i.
func (l *Log) nextSegment(i int) int {
	for i++; i < len(l.segments) && l.segments[i].before > 0; {
		i++
	}
	return i
}
