package client

import (
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// Remedy is an application's reaction to a record that it fails to process.
type Remedy uint8

// The remedies. Setting on.error.topic selects RemedyTopic. The others are the values of on.error.
const (
	RemedyRetry Remedy = iota // retry after on.error.backoff.ms; a share consumer releases the record
	RemedySkip                // skip the record; a share consumer rejects it
	RemedyCrash               // crash the process
	RemedyTopic               // write the record to a dead-letter topic and continue
)

var remedies = []string{"retry", "skip", "crash"}

// Headers of a dead-letter record: the location of the original record, and the group that failed to process it.
// Kafka's share groups use the same names (KIP-1191).
const (
	HeaderTopic     = "__dlq.errors.topic"
	HeaderPartition = "__dlq.errors.partition"
	HeaderOffset    = "__dlq.errors.offset"
	HeaderGroup     = "__dlq.errors.group"
)

// failing holds the application's backoff before it retries a failed record. The application does not poll before
// the time restTo.
type failing struct{ restTo protocol.Time }

// Remedy returns the application's reaction to a record that it fails to process.
func (a *AppConfig) Remedy() Remedy {
	if a.ErrorTopic != "" {
		return RemedyTopic
	}
	return a.OnError
}

// canFail reports whether the application is configured to fail on some records.
func (a *AppConfig) canFail() bool { return a.FailKey != "" || a.FailEvery > 0 }

// attemptFails reports whether this attempt to process a record fails, and counts failed attempts.
func (c *Consumer) attemptFails(h *polledRecord) bool {
	a := &c.cfg.App
	if !(a.FailKey != "" && string(h.key) == a.FailKey || a.FailEvery > 0 && (int64(h.offset)+1)%a.FailEvery == 0) {
		return false
	}
	if c.cfg.Share {
		return a.FailTimes == 0 || int64(h.deliveries) <= a.FailTimes
	}
	p := h.part
	if p.failedAt != h.offset {
		p.failedAt, p.tries = h.offset, 0
	}
	if a.FailTimes > 0 && int64(p.tries) >= a.FailTimes {
		return false
	}
	p.tries++
	return true
}

// handleFailedRecord applies the configured Remedy to a record that failed. Unless it crashes, the application
// still processes the polled records of other partitions.
func (c *Consumer) handleFailedRecord(h *polledRecord) {
	tries := h.part.tries
	if c.cfg.Share {
		tries = int32(h.deliveries)
	}
	c.addFact(Fact{Kind: FactFailed, Topic: h.part.topic, ID: h.id, Partition: h.part.index, Offset: h.offset, End: h.end, Epoch: tries, Key: h.key})
	if remedy := c.cfg.App.Remedy(); c.cfg.Share && remedy != RemedyCrash {
		c.delivered[c.handAt].failed = true // acknowledgeProcessed releases or rejects it
		return
	}
	switch c.cfg.App.Remedy() {
	case RemedyRetry:
		c.failing.restTo = c.now.Plus(protocol.Time(c.cfg.App.ErrorBackoffMs))
		c.seekTo(h.part, h.part.processed)
		c.handAt-- // seekTo removed the record, so the loop must revisit this index
		return
	case RemedyCrash:
		c.crash(CrashPolled)
		return
	case RemedyTopic:
		letter := *h
		if !c.cfg.App.ErrorCopy {
			letter.key, letter.value = nil, nil
		}
		c.write(c.cfg.App.ErrorTopic, &letter, []batch.RecordHeader{
			{Key: []byte(HeaderTopic), Value: []byte(h.part.topic)},
			{Key: []byte(HeaderPartition), Value: []byte(itoa(int64(h.part.index)))},
			{Key: []byte(HeaderOffset), Value: []byte(itoa(int64(h.offset)))},
			{Key: []byte(HeaderGroup), Value: []byte(c.cfg.GroupID)},
		})
	}
	h.part.processed = h.end
}

// isBackingOff reports whether the application is waiting to retry a failed record.
func (c *Consumer) isBackingOff() bool { return c.failing.restTo > c.now }
