package commitlog

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/kafka/config"
)

// Cleanable is the range of a log that compaction would process, as Kafka's LogCleanerManager computes it.
type Cleanable struct {
	From, To     Offset // the first dirty offset, and the offset where compaction would stop
	pieces       int    // number of in-memory segment pieces below the offset To
	clean, dirty int64  // sizes of the clean and the dirty part, in bytes
	oldest       int64  // smallest timestamp among the dirty segments' first batches, or 0
}

// Cleanable returns the range that can be compacted now. The range excludes the active segment. It ends at the
// last stable offset, because later transactions may be open. It also ends before the first segment with a record
// younger than min.compaction.lag.ms.
func (l *Log) Cleanable(stable Offset, c *config.Topic, now int64) Cleanable {
	r := Cleanable{From: l.Cleaned}
	if r.From < l.Start || r.From > l.End {
		r.From = l.Start
	}
	if len(l.segments) == 0 {
		r.To = r.From
		return r
	}
	lag := c.Value[config.MinCompactionLagMs]
	active, stopped := l.activeSegment(), false
	for i := 0; i < active; {
		next := l.nextSegment(i)
		size, newest := l.measure(i, next)
		dirty := l.endOf(next-1) > r.From
		stopped = stopped || l.endOf(next-1) > stable || dirty && lag > 0 && newest > now-lag
		if first := l.segments[i].first; dirty && first > 0 && (r.oldest == 0 || first < r.oldest) {
			r.oldest = first
		}
		if !stopped {
			r.pieces = next
			if l.segments[i].base < r.From {
				r.clean += size
			}
			if dirty {
				r.dirty += size
			}
		}
		i = next
	}
	r.To = max(r.From, l.segments[r.pieces].base)
	return r
}

// Worthwhile reports whether the range should be compacted: its dirty part is large enough
// (min.cleanable.dirty.ratio) or has waited too long (max.compaction.lag.ms).
func (r *Cleanable) Worthwhile(c *config.Topic, now int64) bool {
	const million = 1_000_000 // compare in millionths, so that the products fit
	if r.dirty*million > c.Value[config.MinDirtyRatio]/(config.One/million)*(r.clean+r.dirty) {
		return true
	}
	return r.dirty > 0 && r.oldest > 0 && now-r.oldest > c.Value[config.MaxCompactionLagMs]
}

// Clean compacts the log up to r.To and returns the number of bytes freed. It retains the newest record of each
// key, at its original offset. It writes the result to new segments, because readers may still use the old ones.
// It also removes transactions without remaining records from the aborted index.
func (l *Log) Clean(r *Cleanable, ps *Producers, config *config.Topic, now int64, open Decompressor) (freed int64) {
	if r.pieces == 0 {
		return 0
	}
	c := cleaner{now: now, open: open, config: config, newest: map[string]int{}, producers: ps}
	c.aborted = ps.abortedFrom(r.From, r.To)
	for _, s := range l.segments[:r.pieces] {
		c.index(s, r.From)
	}
	c.aborted, c.within, c.live = ps.abortedFrom(l.segments[0].base, r.To), nil, nil
	was, group := int64(0), int64(0)
	for i := 0; i < r.pieces; {
		next := l.nextSegment(i)
		size, _ := l.measure(i, next)
		was += size
		if group += size; group > c.config.MaxSegmentBytes() || i == 0 {
			c.out = append(c.out, &segment{base: l.segments[i].base, maxTime: -1, created: l.segments[i].created})
			group = size
		}
		for ; i < next; i++ {
			c.rewrite(l.segments[i])
		}
	}
	kept := lists.RemoveFunc(c.out, func(s *segment) bool { return len(s.data) == 0 })
	l.segments = append(kept, l.segments[r.pieces:]...)
	l.Cleaned = r.To
	l.Bytes += c.kept - was
	l.holds = l.countMemoryBytes()
	ps.forgetAborted(r.To, c.live)
	return was - c.kept
}

// abortedFrom returns the aborted transactions that overlap [from, to), sorted by first offset.
func (ps *Producers) abortedFrom(from, to Offset) []AbortedTxn {
	list := ps.AbortedIn(from, to)
	lists.SortBy(len(list), func(i, j int) bool { return list[i].First < list[j].First }, func(i, j int) { list[i], list[j] = list[j], list[i] })
	return list
}

// forgetAborted removes transactions from the aborted index if their marker is below the given offset. It keeps
// the transactions in the parameter live, because they still have records.
func (ps *Producers) forgetAborted(below Offset, live []AbortedTxn) {
	kept := ps.Aborted[:0:0]
	for _, a := range ps.Aborted {
		if a.Marker >= below || slices.Contains(live, AbortedTxn{a.Producer, a.First}) {
			kept = append(kept, a)
		}
	}
	ps.Aborted = kept
}
