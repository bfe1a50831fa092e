package commitlog

// EpochStart is the offset at which a leader epoch begins in a log.
type EpochStart struct {
	Epoch int32
	Start Offset
}

// EpochCache lists the leader epochs of a replica's log in order, like Kafka's LeaderEpochFileCache (KIP-101). It
// is immutable: methods that change it return a new value.
type EpochCache []EpochStart

// Latest returns the newest epoch, or -1 if the cache is empty.
func (c EpochCache) Latest() int32 {
	if n := len(c); n > 0 {
		return c[n-1].Epoch
	}
	return -1
}

// Assign records that an epoch begins at the offset start. If that epoch is already the latest entry, its earlier
// start offset stays. Assign removes entries that conflict with the new entry or have no records.
func (c EpochCache) Assign(epoch int32, start Offset) EpochCache {
	if n := len(c); n > 0 && c[n-1].Epoch == epoch && c[n-1].Start <= start {
		return c
	}
	for n := len(c); n > 0 && (c[n-1].Epoch >= epoch || c[n-1].Start >= start); n-- {
		c = c[:n-1]
	}
	return append(c[:len(c):len(c)], EpochStart{epoch, start}) // copy, because a snapshot may share the array
}

// EndFor returns the largest cached epoch that is not above the given epoch, and the offset where that epoch ends.
// The parameter end is the log end offset. EndFor returns -1, -1 if the given epoch is negative or newer than the
// latest.
func (c EpochCache) EndFor(epoch int32, end Offset) (int32, Offset) {
	if epoch < 0 || epoch > c.Latest() {
		return -1, -1
	}
	if epoch == c.Latest() {
		return epoch, end
	}
	i := 0
	for c[i].Epoch <= epoch {
		i++
	}
	if i == 0 {
		return epoch, c[0].Start
	}
	return c[i-1].Epoch, c[i].Start
}

// CutEnd removes the epochs that begin at or after offset end.
func (c EpochCache) CutEnd(end Offset) EpochCache {
	n := len(c)
	for n > 0 && c[n-1].Start >= end {
		n--
	}
	return c[:n]
}

// CutStart removes the epochs that end at or before start, the new log start offset.
func (c EpochCache) CutStart(start Offset) EpochCache {
	i := 0
	for i+1 < len(c) && c[i+1].Start <= start {
		i++
	}
	if len(c) == 0 || c[i].Start >= start {
		return c[i:]
	}
	cut := append(EpochCache(nil), c[i:]...)
	cut[0].Start = start
	return cut
}

// Follow copies the epochs that cover the offsets [from, to) from another log's cache.
func (c EpochCache) Follow(other EpochCache, from, to Offset) EpochCache {
	for i := range other {
		if last := i+1 == len(other); other[i].Start < to && (last || other[i+1].Start > from) {
			c = c.Assign(other[i].Epoch, max(other[i].Start, from))
		}
	}
	return c
}
