package client

import (
	"partita/engine/base/lists"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// part is the consumer's state for one assigned partition.
type part struct {
	topic      string
	index      protocol.Partition
	id         protocol.TopicID
	gone       bool // whether the partition is missing from the cached metadata
	revoked    bool // whether the partition is no longer assigned
	paused     bool
	inCallback bool // whether the running callback of the listener is for this partition
	queued     bool // whether the partition is in Consumer.queue
	state      positionState
	finding    bool            // whether ListOffsets or OffsetForLeaderEpoch is in flight
	retryAt    protocol.Time   // earliest time of the next fetch or offset request
	failures   int             // number of consecutive failed requests
	missed     int32           // consecutive fetch replies with no room for this partition's records
	position   protocol.Offset // next offset that poll returns; -1 if unknown
	processed  protocol.Offset
	began      protocol.Offset // position before the last poll
	committed  protocol.Offset
	hw         protocol.Offset
	failedAt   protocol.Offset // offset of the last record that failed processing
	tries      int32           // number of failed attempts for the record at failedAt
	epoch      int32           // leader epoch of the last returned record; -1 if unknown

	lead       leader // the leader according to the metadata
	seen       leader // the leader for which the position is valid; can be outdated
	preferred  int32  // preferred read replica (KIP-392); 0 means the leader
	preferTill protocol.Time

	// Fetched data that poll has not returned yet: the current batch and the batches after it.
	bytes      []byte
	from       protocol.TopicID // id of the topic that the data was fetched from
	at         []byte           // the batch being read
	header     batch.Header
	records    batch.Iterator
	left       int32 // number of unread records in the current batch
	aborted    AbortFilter
	unfinished []protocol.Offset   // offsets that are queued or running in the thread pool, oldest first
	shared     []fetched           // share group: acquired records that poll has not returned
	acks       []protocol.ShareAck // share group: acknowledgements waiting to be sent
}

// positionState is the state of the lookup of a partition's position.
type positionState uint8

const (
	fromCommitted positionState = iota // waiting for the committed offset (OffsetFetch)
	fromReset                          // waiting for the offset of auto.offset.reset (ListOffsets)
	positioned
	validating // waiting for validation (OffsetForLeaderEpoch)
)

// buffered reports whether the partition may have fetched records that poll has not returned.
func (p *part) buffered() bool { return p.left > 0 || len(p.bytes) > 0 }

// discardFetched discards a partition's buffered records and removes the partition from the queue.
func (c *Consumer) discardFetched(p *part) {
	if p.queued {
		c.queue = lists.RemoveFunc(c.queue, func(q *part) bool { return q == p })
	}
	p.forgetFetched()
}

// forgetFetched discards the partition's buffered records. The caller must remove the partition from
// Consumer.queue.
func (p *part) forgetFetched() {
	p.bytes, p.at, p.left, p.aborted, p.shared, p.queued = nil, nil, 0, AbortFilter{}, nil, false
}

// setPosition moves a partition's position to o, and discards its buffered and queued records.
func (c *Consumer) setPosition(p *part, o protocol.Offset) {
	c.discardFetched(p)
	c.removeQueuedTasks(p)
	p.state, p.position, p.processed, p.epoch = positioned, o, o, -1
	p.failures, p.retryAt = 0, 0
}

// deliverRecords moves a partition's buffered records to the application and advances the position. It returns
// false if the fetched bytes are corrupt.
func (c *Consumer) deliverRecords(p *part) bool {
	var r batch.Record
	atOnce := c.reportsRuns()
	for c.records < c.cfg.MaxPollRecords {
		if p.left == 0 {
			if len(p.bytes) == 0 {
				return true
			}
			if !p.openNextBatch() {
				return false
			}
			continue
		}
		if atOnce && p.header.Codec() == batch.None && p.header.IsComplete(len(p.at)) {
			c.deliverRun(p)
		} else if !p.nextRecord(&r) {
			return false
		} else if o := protocol.Offset(p.header.BaseOffset) + protocol.Offset(r.OffsetDelta); o >= p.position {
			c.hand = append(c.hand, polledRecord{p, fetched{id: p.from, offset: o, end: o + 1, key: r.Key, value: r.Value}})
			c.records++
			p.position, p.epoch = o+1, p.header.LeaderEpoch
		}
		if p.left == 0 {
			p.advancePastBatch()
		}
	}
	return true
}

// deliverRun passes the rest of the current batch to the application as a single entry, up to max.poll.records. It
// does not decode the records, because a batch without gaps has consecutive offsets.
func (c *Consumer) deliverRun(p *part) {
	after := protocol.Offset(p.header.NextOffset())
	next := after - protocol.Offset(p.left)
	first := max(next, p.position)
	end := min(after, first+protocol.Offset(c.cfg.MaxPollRecords-c.records))
	if first < end {
		c.hand = append(c.hand, polledRecord{p, fetched{id: p.from, offset: first, end: end, run: p.at}})
		c.records += int64(end - first)
		p.position, p.epoch = end, p.header.LeaderEpoch
	}
	if p.left = int32(after - max(end, next)); p.left > 0 {
		p.records.Skip(int64(end - next))
	}
}

// openNextBatch starts reading the next buffered batch. It returns false if the batch is corrupt.
func (p *part) openNextBatch() bool {
	h, err := batch.Parse(p.bytes)
	if err != nil || h.Count < 0 {
		return false
	}
	p.header, p.left = h, h.Count
	p.records = batch.Records(p.bytes)
	p.at, p.bytes = p.bytes[:h.Size()], p.bytes[h.Size():]
	if p.aborted.Hides(&p.header) {
		p.left = 0 // Applications never see aborted records or control records.
	}
	if p.left == 0 {
		p.advancePastBatch()
	}
	return true
}

// advancePastBatch moves the position to the end of the current batch. This is needed because compaction may have
// removed the batch's last records.
func (p *part) advancePastBatch() {
	p.position = max(p.position, protocol.Offset(p.header.NextOffset()))
}

// nextRecord reads the next record of the current batch. This client cannot decompress, so the records of a
// compressed batch have an offset but no key or value.
func (p *part) nextRecord(r *batch.Record) bool {
	p.left--
	if p.header.Codec() != batch.None {
		*r = batch.Record{OffsetDelta: p.header.LastOffsetDelta - p.left}
		return true
	}
	return p.records.Next(r)
}

// countMissed counts the consecutive fetch replies that had no records for the partition although records were
// available.
func (p *part) countMissed(got *protocol.FetchedPart) {
	if p.missed++; len(got.Records) > 0 || p.position >= got.LastStableOffset {
		p.missed = 0
	}
}

// putMissedFirst moves the partitions that have waited longest for records to the front of a Fetch. The reply's
// size is limited by fetch.max.bytes or a quota, and a busy partition must not starve the others (KIP-74).
func putMissedFirst(parts []*part) {
	if !lists.Any(len(parts), func(i int) bool { return parts[i].missed > 0 }) {
		return
	}
	lists.SortBy(len(parts), func(i, j int) bool {
		a, b := parts[i], parts[j]
		if a.missed != b.missed {
			return a.missed > b.missed
		}
		return a.id < b.id || a.id == b.id && a.index < b.index
	}, func(i, j int) { parts[i], parts[j] = parts[j], parts[i] })
}
