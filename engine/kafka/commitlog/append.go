package commitlog

import (
	"partita/engine/base/size"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/config"
)

// Rolled is the reason why a new segment was started.
type Rolled int64

// The values of Rolled.
const (
	_           Rolled = iota
	RolledSize         // the segment would exceed segment.bytes
	RolledTime         // segment.ms has passed, or max.compaction.lag.ms in a compacted topic
	RolledIndex        // the offset index has reached segment.index.bytes
	Began              // the log had no segment yet
)

// indexEntryBytes is the size of one entry in the offset index.
const indexEntryBytes = 8

// Append appends a batch with header h to the log. It sets the batch's base offset and leader epoch. If
// message.timestamp.type is LogAppendTime, it also sets the timestamp to now.
//
// If keep is true, the log may take ownership of bytes. Otherwise it copies the bytes into a buffer. The function
// memory allocates that buffer; if memory is nil, Append uses make.
//
// Append returns the stored batch and its largest timestamp. The result began says why the batch starts a new
// segment, and is 0 otherwise. For a new segment the caller sets the jitter with SetJitter.
func (l *Log) Append(bytes []byte, h *batch.Header, epoch int32, c *config.Topic, now int64, keep bool, memory func(int) []byte) (stored []byte, maxTime int64, began Rolled) {
	stamp := c.Value[config.TimestampType] == config.LogAppendTime
	if maxTime = h.MaxTimestamp; stamp {
		maxTime = now
	}
	keep = keep && len(bytes) >= minZeroCopyBytes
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
	s.index(int64(len(bytes)), c.Value[config.IndexIntervalBytes])
	s.batches = append(s.batches, batchEntry{last: l.End - 1, maxTime: maxTime, pos: int32(pos), count: count})
	return stored, maxTime, began
}

// rollReason returns why a batch of size bytes needs a new segment, or 0. Like Kafka's LogSegment.shouldRoll, it
// checks the segment's size, its age and whether its index is full. The age is the difference between the largest
// timestamps of the new batch and the segment's first batch. Without timestamps, the age is the time since the
// segment was created.
func (s *segment) rollReason(c *config.Topic, size, maxTime, now int64) Rolled {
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
	case waited > c.Value[config.SegmentMs]-s.jitterMs, c.Value[config.CleanupPolicy]&config.Compact != 0 && waited > c.MaxSegmentMs()-s.jitterMs:
		return RolledTime
	case s.indexed >= c.Value[config.SegmentIndexBytes]/indexEntryBytes:
		return RolledIndex
	}
	return 0
}

// segmentFor returns the in-memory piece of the active segment that receives the next batch. size is the batch's
// size in bytes. It starts a new piece or segment if necessary. If the parameter keep is true, a new piece gets no
// buffer, because it will use the batch's own bytes.
func (l *Log) segmentFor(size int, maxTime int64, c *config.Topic, now int64, keep bool, memory func(int) []byte) (*segment, Rolled) {
	n := len(l.segments)
	var before *segment
	why := Began
	if n > 0 {
		before = l.segments[n-1]
		why = before.rollReason(c, int64(size), maxTime, now)
		if why == 0 && (len(before.data)+size <= chunkBytes || len(before.data) == 0) {
			return before, 0
		}
	}
	s := &segment{base: l.End, first: maxTime, maxTime: -1, created: now}
	if before != nil { // size the buffers like the previous piece, to avoid regrowing them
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
	l.holds += s.memoryBytes()
	if why == 0 { // the new piece continues the same segment
		s.first, s.created, s.jitterMs = before.first, before.created, before.jitterMs
		s.before, s.indexed, s.unindexed = before.before+int64(len(before.data)), before.indexed, before.unindexed
	}
	return s, why
}

// SetJitter makes the active segment roll ms milliseconds earlier (segment.jitter.ms).
func (l *Log) SetJitter(ms int64) { l.segments[len(l.segments)-1].jitterMs = ms }

// index updates the entry count of the offset index for a new batch. The index gets one entry per
// index.interval.bytes.
func (s *segment) index(size, interval int64) {
	if s.unindexed > interval {
		s.indexed, s.unindexed = s.indexed+1, 0
	}
	s.unindexed += size
}

// activeSegment returns the index of the first piece of the active segment.
func (l *Log) activeSegment() int {
	i := len(l.segments) - 1
	for i > 0 && l.segments[i].before > 0 {
		i--
	}
	return max(i, 0)
}

// Segments returns the base offset of each segment.
func (l *Log) Segments() (bases []int64) {
	for i := 0; i < len(l.segments); i = l.nextSegment(i) {
		bases = append(bases, int64(l.segments[i].base))
	}
	return bases
}

// nextSegment returns the index after the last piece of the segment that starts at piece i.
func (l *Log) nextSegment(i int) int {
	for i++; i < len(l.segments) && l.segments[i].before > 0; {
		i++
	}
	return i
}
