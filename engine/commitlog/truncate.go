package commitlog

// CopyTo shares all segments but the active one, the only one that is written to.
// Whoever has to change another one (truncation) must put a copy in its place first.
func (l *Log) CopyTo(c *Log) {
	*c = *l
	c.segments = append(l.segments[:0:0], l.segments...)
	if n := len(c.segments); n > 0 {
		s := *c.segments[n-1]
		s.data, s.batches = s.data[:len(s.data):len(s.data)], s.batches[:len(s.batches):len(s.batches)]
		c.segments[n-1] = &s
	}
}

// Truncate drops what begins at or after an offset. Segments are replaced, not written
// to: snapshots may share them.
func (l *Log) Truncate(to Offset) {
	if to >= l.End {
		return
	}
	n := len(l.segments)
	for n > 0 && l.segments[n-1].base >= to {
		n--
		l.Bytes -= int64(len(l.segments[n].data))
	}
	l.segments = append([]*segment(nil), l.segments[:n]...)
	if n > 0 {
		s := l.segments[n-1]
		l.Bytes -= int64(len(s.data))
		s = s.part(0, s.find(to))
		l.Bytes += int64(len(s.data))
		if l.segments[n-1] = s; len(s.batches) == 0 { // the log start offset was in its only batch
			l.segments = l.segments[:n-1]
		}
	}
	l.holds = l.weight()
	l.End, l.Cleaned = to, min(l.Cleaned, to)
	l.Start = min(l.Start, to)
}

// Take appends the batches from..to of another log, without copying their bytes.
func (l *Log) Take(other *Log, from, to Offset) {
	for i := other.segmentAt(from); i < len(other.segments); i++ {
		s := other.segments[i]
		if a, b := s.find(from), s.find(to); a < b {
			s = s.part(a, b)
			l.segments = append(l.segments, s)
			l.Bytes += int64(len(s.data))
			l.holds += s.holds()
		}
	}
	l.End = to
}

// Unsynced is the offset, up to end and not before least, from which on batches are
// younger than a time in Unix milliseconds. Only the active segment has such: a segment is flushed when it
// is rolled, so that no compaction leaves out what a newer record that is lost had replaced.
func (l *Log) Unsynced(end, least Offset, since int64) Offset {
	if len(l.segments) == 0 {
		return end
	}
	for i, active := len(l.segments)-1, l.activeSegment(); i >= active; i-- {
		s := l.segments[i]
		for n := s.find(end); n > 0; n-- {
			if s.batches[n-1].maxTime <= since || s.offset(n-1) < max(least, l.Cleaned) { // The cleaner flushes what it has written.
				return end
			}
			end = s.offset(n - 1)
		}
	}
	return end
}
