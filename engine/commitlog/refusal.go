package commitlog

import (
	"math"
	"strconv"

	"partita/engine/batch"
	"partita/engine/setting"
)

// Refusal says why a record batch or a marker does not come into a log: it is the number of Kafka's
// error, as in the protocol, and 0 for one that may come.
type Refusal int16

// What a log refuses.
const (
	TooLarge                     Refusal = 10 // than max.message.bytes
	LargerThanSegment            Refusal = 18
	InvalidTimestamp             Refusal = 32
	OutOfOrderSequenceNumber     Refusal = 45
	InvalidProducerEpoch         Refusal = 47
	InvalidTxnState              Refusal = 48
	TransactionCoordinatorFenced Refusal = 52
	InvalidRecord                Refusal = 87
)

// CheckSize refuses a batch that has more bytes than max.message.bytes, or than any segment.
func CheckSize(c *setting.Topic, bytes int) Refusal {
	switch size := int64(bytes); {
	case size > c.Value[setting.MaxBatchBytes]:
		return TooLarge
	case size > c.MaxSegmentBytes():
		return LargerThanSegment
	}
	return 0
}

// RecordRules are what a topic asks of each record, besides what a batch must be:
// timestamps not too far from the broker's time (message.timestamp.before.max.ms and
// after.max.ms), which only matter where the producer's count, and in a compacted topic a
// key.
type RecordRules struct {
	oldest, newest int64
	keyed          bool
}

// RulesOf gives the rules that hold now.
func RulesOf(c *setting.Topic, now int64) RecordRules {
	r := RecordRules{oldest: math.MinInt64, newest: math.MaxInt64, keyed: c.Has(setting.Compact)}
	if c.Value[setting.TimestampType] == setting.CreateTime {
		if before := c.Value[setting.TimestampBeforeMaxMs]; before < math.MaxInt64 {
			r.oldest = now - before
		}
		if after := c.Value[setting.TimestampAfterMaxMs]; after < math.MaxInt64-now {
			r.newest = now + after
		}
	}
	return r
}

// one decides on one record; a negative timestamp is none.
func (l *RecordRules) one(at int64, key []byte) Refusal {
	switch {
	case l.keyed && key == nil:
		return InvalidRecord
	case at > l.newest || at >= 0 && at < l.oldest:
		return InvalidTimestamp
	}
	return 0
}

// Check refuses a batch with records that the rules do not allow. As in Kafka INVALID_TIMESTAMP
// comes before INVALID_RECORD. Of a compressed batch that nobody can open only the header is
// looked at.
func (l *RecordRules) Check(bytes []byte, h *batch.Header, open Opener) (why Refusal) {
	if h.MaxTimestamp > l.newest || h.Codec() != batch.None && h.BaseTimestamp >= 0 && h.BaseTimestamp < l.oldest {
		return InvalidTimestamp
	}
	if !l.keyed && l.oldest == math.MinInt64 {
		return 0
	}
	var r batch.Record
	for it := batch.Records(open.Opened(bytes)); it.Next(&r) && why != InvalidTimestamp; {
		if w := l.one(h.Timestamp(&r), r.Key); w != 0 {
			why = w
		}
	}
	return why
}

// RefusedRecord is one record for which its whole batch was refused.
type RefusedRecord struct {
	Index int32  // in the batch
	Why   string // in Kafka's words
}

// Refused lists the records of a batch that the rules do not allow, the first of them up to most,
// and counts all. The partition goes by its name in what they say.
func (l *RecordRules) Refused(bytes []byte, partition string, open Opener, most int) (list []RefusedRecord, count int) {
	bytes = open.Opened(bytes)
	h, err := batch.Parse(bytes)
	if err != nil {
		return nil, 0
	}
	var r batch.Record
	it := batch.Records(bytes)
	for i := int32(0); it.Next(&r); i++ {
		at := h.Timestamp(&r)
		why := l.one(at, r.Key)
		if why == 0 {
			continue
		}
		if count++; count > most {
			continue
		}
		switch why {
		case InvalidRecord:
			list = append(list, RefusedRecord{i, "Compacted topic cannot accept message without key in topic partition " + partition})
		case InvalidTimestamp:
			list = append(list, RefusedRecord{i, "Timestamp " + strconv.FormatInt(at, 10) + " of message with offset " + strconv.Itoa(int(i)) +
				" is out of range. The timestamp should be within [" + strconv.FormatInt(l.oldest, 10) + ", " + strconv.FormatInt(l.newest, 10) + "]"})
		}
	}
	return list, count
}
