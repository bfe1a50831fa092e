package wait

import (
	"partita/engine/base/texts"
	"partita/engine/cluster"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// Undeleted returns the reasons why the record at an offset is still in the log: one for each rule that can remove it.
func (f *Finder) Undeleted(at Place, o protocol.Offset) (list []Reason) {
	s := f.World.Engine().Storage(at.ID, at.Partition, o)
	if s.Config.Has(config.Delete) {
		list = append(list, f.keptByTime(at, o, &s))
		if s.Config.Value[config.RetentionBytes] >= 0 {
			list = append(list, keptBySize(at, &s))
		}
	}
	if s.Config.Has(config.Compact) {
		list = append(list, f.uncompacted(at, o, &s))
	}
	for i := range list {
		list[i].Topic = at.Topic
	}
	return list
}

func (f *Finder) keptByTime(at Place, o protocol.Offset, s *cluster.Storage) Reason {
	h, _ := f.batchAt(at, o)
	retention, now := s.Config.Value[config.RetentionMs], f.World.Wall()
	switch left := retention - max(0, now-s.Newest); {
	case retention < 0:
		return because(texts.Say("With retention.ms=-1, no record is deleted because of its age."), "retention.ms", "retention.bytes")
	case now-h.MaxTimestamp <= retention:
		return because(texts.Say("The record is younger than retention.ms. Its segment expires in {0} at the earliest.", atLeast(left)), "retention.ms", "retention.bytes")
	case left >= 0:
		return because(texts.Say("The record is older than retention.ms, but Kafka deletes only whole segments. A younger record keeps its segment for at least {0}.", atLeast(left)), "retention.ms", "segment.ms", "segment.bytes").with(segmentRule)
	}
	return f.dueForDeletion(s)
}

// atLeast formats a duration that can be days long. It rounds hours and days down.
func atLeast(ms int64) string {
	const hour = 3_600_000
	switch {
	case ms >= 48*hour:
		return texts.Say("{0} days", itoa(ms/(24*hour)))
	case ms >= 2*hour:
		return texts.Say("{0} hours", itoa(ms/hour))
	}
	return texts.Span(ms)
}

var segmentRule = texts.Say("A segment is closed only by a later write, after segment.ms or at segment.bytes.")

func (f *Finder) dueForDeletion(s *cluster.Storage) Reason {
	setting := "log.retention.check.interval.ms"
	if s.Config.Has(config.Compact) {
		setting = "log.cleaner.backoff.ms"
	}
	reason := because(texts.Say("The record's segment is older than retention.ms, but the broker looks for such segments only every {0}.", setting), "retention.ms", setting)
	if s.NextCheck > 0 {
		reason.Detail = texts.Say("The wait ends in {0}.", texts.Span(f.msUntil(s.NextCheck)))
	}
	return reason
}

func keptBySize(at Place, s *cluster.Storage) Reason {
	if s.BytesAfter >= s.Config.Value[config.RetentionBytes] {
		return because(texts.Say("{0} is larger than retention.bytes. The broker deletes the record's segment at its next check.", at.String()), "retention.bytes", "log.retention.check.interval.ms")
	}
	return because(texts.Say("{0} has {1} bytes. Kafka deletes a segment only if the later segments still hold retention.bytes, and they hold {2}.", at.String(), itoa(at.Bytes), itoa(s.BytesAfter)), "retention.bytes", "segment.bytes")
}

// uncompacted returns the reason why compaction has not removed a record.
func (f *Finder) uncompacted(at Place, o protocol.Offset, s *cluster.Storage) Reason {
	by, isTombstone, isKnown := f.successor(at, o)
	switch {
	case by < 0 && !isKnown:
		return because(texts.Say("Compaction removes a record only if a later record has the same key. Partita has not searched the whole log for that key."), "cleanup.policy")
	case by < 0 && isTombstone:
		return because(texts.Say("The record is a tombstone. It stays for delete.retention.ms after its first compaction, so that consumers see it. A later compaction removes it."), "delete.retention.ms", "segment.ms", "min.cleanable.dirty.ratio")
	case by < 0:
		return because(texts.Say("The record is the newest with its key, and compaction keeps that record."), "cleanup.policy")
	case by >= s.Active:
		return because(texts.Say("Offset {0} has the same key, but is in the active segment. Compaction reads only closed segments.", itoa(by)), "segment.ms", "segment.bytes", "max.compaction.lag.ms").with(segmentRule)
	case by >= s.CleanableTo:
		return because(texts.Say("Offset {0} has the same key, but compaction stops before records that are younger than min.compaction.lag.ms or in an open transaction.", itoa(by)), "min.compaction.lag.ms")
	case !s.IsDirty:
		return because(texts.Say("Offset {0} has the same key, but the part of the log that is not compacted yet is below min.cleanable.dirty.ratio.", itoa(by)), "min.cleanable.dirty.ratio", "max.compaction.lag.ms")
	}
	return because(texts.Say("Offset {0} has the same key. The log cleaner removes the record in its next round (log.cleaner.backoff.ms).", itoa(by)), "log.cleaner.backoff.ms")
}

// successor returns the offset of the next record with the same key as the record at o, or -1. isKnown is false if a
// part of the log was not searched.
func (f *Finder) successor(at Place, o protocol.Offset) (by protocol.Offset, isTombstone, isKnown bool) {
	var key []byte
	by = -1
	isKnown = f.eachRecord(at, o, func(next protocol.Offset, r *batch.Record) bool {
		if next == o {
			key, isTombstone = r.Key, r.Value == nil
		} else if key != nil && string(r.Key) == string(key) && !f.isAborted(at, next) {
			by = next
		}
		return by < 0
	})
	return by, isTombstone, isKnown
}

// FirstToGo returns the offset of the record that a user most likely expects to be gone. In a compacted log, that is
// the first record found whose key comes again, or a tombstone. Otherwise it is the oldest record, or -1 without records.
func (f *Finder) FirstToGo(at Place) protocol.Offset {
	first, seen := protocol.Offset(-1), map[string]protocol.Offset{}
	s := f.World.Engine().Storage(at.ID, at.Partition, at.LogStart)
	f.eachRecord(at, at.LogStart, func(o protocol.Offset, r *batch.Record) bool {
		older, isAgain := seen[string(r.Key)]
		if seen[string(r.Key)] = o; isAgain {
			first = older
		} else if first < 0 || r.Value == nil {
			first = o
		}
		return s.Config.Has(config.Compact) && !isAgain && r.Value != nil
	})
	return first
}

// maxSearchBytes limits the work of one search through a log.
const maxSearchBytes = 4 << 20

// eachRecord calls visit for the records from an offset on, until visit returns false. It leaves out markers. It returns
// false if it stopped at maxSearchBytes, or at a batch that it cannot decompress.
func (f *Finder) eachRecord(at Place, from protocol.Offset, visit func(o protocol.Offset, r *batch.Record) bool) bool {
	for left := maxSearchBytes; left > 0; {
		h, bytes := f.batchAt(at, from)
		if bytes == nil {
			return true
		}
		if h.Codec() != batch.None && f.Open != nil {
			bytes = f.Open(bytes)
		}
		if opened, err := batch.Parse(bytes); err != nil || opened.Codec() != batch.None {
			return false
		}
		var r batch.Record
		for it := batch.Records(bytes); !h.IsControl() && it.Next(&r); {
			if o := protocol.Offset(h.BaseOffset) + protocol.Offset(r.OffsetDelta); o >= from && !visit(o, &r) {
				return true
			}
		}
		from, left = protocol.Offset(h.NextOffset()), left-len(bytes)
	}
	return false
}

// batchAt returns the first batch that ends at or after an offset. Both results are empty if the log has no such batch.
func (f *Finder) batchAt(at Place, o protocol.Offset) (batch.Header, []byte) {
	bytes := f.World.Engine().Peek(at.ID, at.Partition, o, 1)
	h, err := batch.Parse(bytes)
	if err != nil {
		return batch.Header{}, nil
	}
	return h, bytes[:h.Size()]
}

func (f *Finder) lastBatch(at Place) (batch.Header, []byte) { return f.batchAt(at, at.LogEnd-1) }
