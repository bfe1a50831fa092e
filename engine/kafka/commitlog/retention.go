package commitlog

import "partita/engine/kafka/config"

// Deletion is the reason why old segments were deleted.
type Deletion int32

// The values of Deletion, in the order in which Kafka checks them.
const (
	DeletedStart Deletion = iota + 1 // the whole segment is below the log start offset
	DeletedSize                      // the log exceeds retention.bytes
	DeletedTime                      // the segment is older than retention.ms
)

// DeleteOld deletes the oldest segments for as long as the given reason applies, and advances the log start offset
// (Kafka's UnifiedLog.deleteOldSegments). It never deletes a segment that extends beyond the high watermark. It
// may delete the active segment; the next append then starts a new segment. It returns the deleted offset range
// and the bytes freed. The range starts at -1 if nothing was deleted.
func (l *Log) DeleteOld(why Deletion, hw Offset, c *config.Topic, now int64) (from, end Offset, freed int64) {
	from = -1
	for len(l.segments) > 0 {
		next := l.nextSegment(0)
		upTo := l.endOf(next - 1)
		size, newest := l.measure(0, next)
		if newest < 0 {
			newest = l.segments[next-1].modified
		}
		if upTo > hw || !l.deletable(next, upTo, size, newest, why, c, now) {
			break
		}
		if from < 0 {
			from = l.segments[0].base
		}
		l.Bytes -= size
		for _, s := range l.segments[:next] {
			l.holds -= s.memoryBytes()
		}
		freed += size
		end = upTo
		l.Start = max(l.Start, end)
		kept := copy(l.segments, l.segments[next:])
		clear(l.segments[kept:])
		l.segments = l.segments[:kept]
	}
	return from, end, freed
}

// deletable reports whether the oldest segment, which consists of segments[:next], may be deleted for the given
// reason.
func (l *Log) deletable(next int, end Offset, size, newest int64, why Deletion, c *config.Topic, now int64) bool {
	switch why {
	case DeletedStart:
		return next < len(l.segments) && end <= l.Start
	case DeletedSize:
		return c.Value[config.RetentionBytes] >= 0 && l.Bytes-size >= c.Value[config.RetentionBytes]
	}
	return c.Value[config.RetentionMs] >= 0 && now-newest > c.Value[config.RetentionMs]
}

// MeasureThrough returns what DeleteOld decides by for the segment that contains offset o: the largest timestamp in
// that segment and in the older ones, and the size of the later segments in bytes.
func (l *Log) MeasureThrough(o Offset) (newest, bytesAfter int64) {
	bytesAfter = l.Bytes
	for i := 0; i < len(l.segments) && l.segments[i].base <= o; {
		next := l.nextSegment(i)
		size, stamp := l.measure(i, next)
		if stamp < 0 {
			stamp = l.segments[next-1].modified
		}
		newest, bytesAfter, i = max(newest, stamp), bytesAfter-size, next
	}
	return newest, bytesAfter
}
