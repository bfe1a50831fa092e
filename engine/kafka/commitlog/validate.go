package commitlog

import (
	"math"
	"strconv"

	"partita/engine/kafka/batch"
	"partita/engine/kafka/config"
)

// Refusal is the Kafka error code with which a log rejects a record batch or a marker. 0 means accepted.
type Refusal int16

// The values of Refusal.
const (
	TooLarge                     Refusal = 10 // the batch exceeds max.message.bytes
	LargerThanSegment            Refusal = 18
	InvalidTimestamp             Refusal = 32
	OutOfOrderSequenceNumber     Refusal = 45
	InvalidProducerEpoch         Refusal = 47
	InvalidTxnState              Refusal = 48
	TransactionCoordinatorFenced Refusal = 52
	InvalidRecord                Refusal = 87
)

// CheckSize rejects a batch that is larger than max.message.bytes or than the maximum segment size.
func CheckSize(c *config.Topic, bytes int) Refusal {
	switch size := int64(bytes); {
	case size > c.Value[config.MaxBatchBytes]:
		return TooLarge
	case size > c.MaxSegmentBytes():
		return LargerThanSegment
	}
	return 0
}

// RecordRules holds a topic's requirements for each record. With CreateTime, a timestamp must be close to the
// broker's time (message.timestamp.before.max.ms and message.timestamp.after.max.ms). In a compacted topic, a
// record must have a key.
type RecordRules struct {
	oldest, newest int64
	keyed          bool
}

// RulesOf returns the record rules of a topic at the time now.
func RulesOf(c *config.Topic, now int64) RecordRules {
	r := RecordRules{oldest: math.MinInt64, newest: math.MaxInt64, keyed: c.Has(config.Compact)}
	if c.Value[config.TimestampType] == config.CreateTime {
		if before := c.Value[config.TimestampBeforeMaxMs]; before < math.MaxInt64 {
			r.oldest = now - before
		}
		if after := c.Value[config.TimestampAfterMaxMs]; after < math.MaxInt64-now {
			r.newest = now + after
		}
	}
	return r
}

// checkRecord validates one record. A negative timestamp means that the record has no timestamp.
func (l *RecordRules) checkRecord(at int64, key []byte) Refusal {
	switch {
	case l.keyed && key == nil:
		return InvalidRecord
	case at > l.newest || at >= 0 && at < l.oldest:
		return InvalidTimestamp
	}
	return 0
}

// Check rejects a batch if any record violates the rules. As in Kafka, INVALID_TIMESTAMP takes precedence over
// INVALID_RECORD. If the batch cannot be decompressed, only its header is checked.
func (l *RecordRules) Check(bytes []byte, h *batch.Header, open Decompressor) (why Refusal) {
	if h.MaxTimestamp > l.newest || h.Codec() != batch.None && h.BaseTimestamp >= 0 && h.BaseTimestamp < l.oldest {
		return InvalidTimestamp
	}
	if !l.keyed && l.oldest == math.MinInt64 {
		return 0
	}
	var r batch.Record
	for it := batch.Records(open.Decompress(bytes)); it.Next(&r) && why != InvalidTimestamp; {
		if w := l.checkRecord(h.Timestamp(&r), r.Key); w != 0 {
			why = w
		}
	}
	return why
}

// RefusedRecord is a record that caused its whole batch to be rejected.
type RefusedRecord struct {
	Index int32  // position of the record in the batch
	Why   string // Kafka's error message
}

// Refused returns the records of a batch that violate the rules, and their total count. The parameter most limits
// the length of the list. The parameter partition is the partition's name for the error messages.
func (l *RecordRules) Refused(bytes []byte, partition string, open Decompressor, maximum int) (list []RefusedRecord, count int) {
	bytes = open.Decompress(bytes)
	h, err := batch.Parse(bytes)
	if err != nil {
		return nil, 0
	}
	var r batch.Record
	it := batch.Records(bytes)
	for i := int32(0); it.Next(&r); i++ {
		at := h.Timestamp(&r)
		why := l.checkRecord(at, r.Key)
		if why == 0 {
			continue
		}
		if count++; count > maximum {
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
