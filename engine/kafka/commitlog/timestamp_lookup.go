package commitlog

import "partita/engine/kafka/batch"

// Decompressor decompresses a record batch. It returns the batch unchanged if it cannot. A nil Decompressor decompresses
// nothing.
type Decompressor func(bytes []byte) []byte

// Decompress returns the decompressed batch. It returns bytes unchanged if the batch is not compressed or cannot
// be decompressed.
func (open Decompressor) Decompress(bytes []byte) []byte {
	if h, err := batch.Parse(bytes); open != nil && err == nil && h.Codec() != batch.None {
		return open(bytes[:h.Size()])
	}
	return bytes
}

// FirstSince returns the offset and timestamp of the first record whose timestamp is at least ts (Unix
// milliseconds). It searches only offsets below the parameter end. It returns -1, -1 if no record matches.
func (l *Log) FirstSince(ts int64, end Offset, open Decompressor) (Offset, int64) {
	for _, s := range l.segments {
		if s.maxTime < ts {
			continue
		}
		for i := range s.batches {
			if s.batches[i].maxTime < ts {
				continue
			}
			found, at := timeIn(open.Decompress(s.batch(i)), ts, l.Start)
			if found >= end {
				return -1, -1
			}
			if found >= 0 {
				return found, at
			}
		}
	}
	return -1, -1
}

// Latest returns the offset and timestamp of the first record with the log's largest timestamp. It returns -1, -1
// if that record's offset is at or above the parameter end.
func (l *Log) Latest(end Offset, open Decompressor) (Offset, int64) {
	_, largest := l.measure(0, len(l.segments))
	if largest < 0 {
		return -1, -1
	}
	return l.FirstSince(largest, end, open)
}

// timeIn searches one batch for the first record with an offset >= start and a timestamp >= ts. It cannot search a
// compressed batch. For such a batch it returns the first offset >= start and the batch's largest timestamp, as
// for batches before Kafka 0.10.
func timeIn(bytes []byte, ts int64, start Offset) (Offset, int64) {
	h, err := batch.Parse(bytes)
	if err != nil || Offset(h.LastOffset()) < start {
		return -1, -1
	}
	if h.Codec() != batch.None {
		return max(start, Offset(h.BaseOffset)), h.MaxTimestamp
	}
	var r batch.Record
	for it := batch.Records(bytes); it.Next(&r); {
		o := Offset(h.BaseOffset) + Offset(r.OffsetDelta)
		if at := h.Timestamp(&r); at >= ts && o >= start {
			return o, at
		}
	}
	return -1, -1
}
