package client

import (
	"slices"

	"partita/engine/batch"
	"partita/engine/lists"
	"partita/engine/protocol"
)

// part is one assigned partition.
type part struct {
	topic     string
	index     protocol.Partition
	id        protocol.TopicID
	gone      bool // its topic does not exist, as far as is known
	revoked   bool // not assigned any more
	paused    bool
	queued    bool // it is in Consumer.queue
	state     positionState
	finding   bool            // ListOffsets or OffsetForLeaderEpoch is under way
	retryAt   protocol.Time   // not before: fetch and these
	failures  int             // in a row
	missed    int32           // replies in a row that had no room for its records
	position  protocol.Offset // next to be returned by poll; -1 not known
	processed protocol.Offset
	began     protocol.Offset // position before the last poll
	committed protocol.Offset
	hw        protocol.Offset
	failedAt  protocol.Offset // the record that the application could not process last
	tries     int32           // and how often it has tried
	epoch     int32           // leader epoch of the last record returned; -1

	lead       leader // by metadata
	seen       leader // the one that the position is good for; behind lead until validated
	preferred  int32  // fetch from this replica (KIP-392); 0: the leader
	preferTill protocol.Time

	// What was fetched and not returned: the batch being read, and those after it.
	bytes      []byte
	from       protocol.TopicID // that they come from
	at         []byte           // the batch being read
	header     batch.Header
	records    batch.Iterator
	left       int32                 // records of the batch at hand
	aborted    []protocol.AbortedTxn // of a read_committed fetch, those not come to
	unfinished []protocol.Offset     // in the pool, oldest first
	shared     []fetched             // in a share group: acquired, and not returned by poll
	acks       []protocol.ShareAck   // and to be sent
	skipped    []int64               // producer ids whose transactions were aborted, until their markers
}

// positionState says where the position of a partition comes from.
type positionState uint8

const (
	fromCommitted positionState = iota // OffsetFetch will tell
	fromReset                          // ListOffsets will tell, by auto.offset.reset
	positioned
	validating // OffsetForLeaderEpoch will tell
)

// buffered reports whether there may be something fetched that poll did not return.
func (p *part) buffered() bool { return p.left > 0 || len(p.bytes) > 0 }

// drop forgets what was fetched, and takes the partition out of the queue.
func (c *Consumer) drop(p *part) {
	if p.queued {
		c.queue = lists.RemoveFunc(c.queue, func(q *part) bool { return q == p })
	}
	p.forgetFetched()
}

// forgetFetched is drop for a caller that updates the queue itself.
func (p *part) forgetFetched() {
	p.bytes, p.at, p.left, p.aborted, p.skipped, p.shared, p.queued = nil, nil, 0, nil, nil, nil, false
}

// moveTo sets the position from outside.
func (c *Consumer) moveTo(p *part, o protocol.Offset) {
	c.drop(p)
	c.withdraw(p)
	p.state, p.position, p.processed, p.epoch = positioned, o, o, -1
	p.failures, p.retryAt = 0, 0
}

// handOver moves records from what was fetched into the application's hands, and the
// position with them. It returns false for bytes that are no records.
func (c *Consumer) handOver(p *part) bool {
	var r batch.Record
	atOnce := c.atOnce()
	for c.records < c.cfg.MaxPollRecords {
		if p.left == 0 {
			if len(p.bytes) == 0 {
				return true
			}
			if !p.open() {
				return false
			}
			continue
		}
		if atOnce && p.header.Codec() == batch.None && p.header.Whole(len(p.at)) {
			c.handRun(p)
		} else if !p.next(&r) {
			return false
		} else if o := protocol.Offset(p.header.BaseOffset) + protocol.Offset(r.OffsetDelta); o >= p.position {
			c.hand = append(c.hand, handed{p, fetched{id: p.from, offset: o, end: o + 1, key: r.Key, value: r.Value}})
			c.records++
			p.position, p.epoch = o+1, p.header.LeaderEpoch
		}
		if p.left == 0 {
			p.passed()
		}
	}
	return true
}

// handRun hands over what is left of a batch, as far as one poll returns it, without a
// look at the records: a batch that has all its offsets has them in order.
func (c *Consumer) handRun(p *part) {
	after := protocol.Offset(p.header.NextOffset())
	next := after - protocol.Offset(p.left)
	first := max(next, p.position)
	end := min(after, first+protocol.Offset(c.cfg.MaxPollRecords-c.records))
	if first < end {
		c.hand = append(c.hand, handed{p, fetched{id: p.from, offset: first, end: end, run: p.at}})
		c.records += int64(end - first)
		p.position, p.epoch = end, p.header.LeaderEpoch
	}
	if p.left = int32(after - max(end, next)); p.left > 0 {
		p.records.Skip(int64(end - next))
	}
}

// open starts with the next batch.
func (p *part) open() bool {
	h, err := batch.Parse(p.bytes)
	if err != nil || h.Count < 0 {
		return false
	}
	p.header, p.left = h, h.Count
	p.records = batch.Records(p.bytes)
	p.at, p.bytes = p.bytes[:h.Size()], p.bytes[h.Size():]
	if p.hidden() || h.IsControl() {
		p.left = 0 // applications never see what is in there
	}
	if p.left == 0 {
		p.passed()
	}
	return true
}

// hidden reports whether the batch belongs to an aborted transaction. The fetch names
// those (only for read_committed); a marker ends each.
func (p *part) hidden() bool {
	h := &p.header
	if h.ProducerID < 0 {
		return false
	}
	begun := func(a protocol.AbortedTxn) bool { return int64(a.First) <= h.LastOffset() }
	if lists.Any(len(p.aborted), func(i int) bool { return begun(p.aborted[i]) }) {
		p.aborted = lists.RemoveFunc(append(p.aborted[:0:0], p.aborted...), func(a protocol.AbortedTxn) bool {
			if begun(a) {
				p.skipped = append(p.skipped, a.ProducerID)
			}
			return begun(a)
		})
	}
	i := slices.Index(p.skipped, h.ProducerID)
	if i >= 0 && h.IsControl() {
		p.skipped = lists.RemoveAt(p.skipped, i)
	}
	return i >= 0 && h.IsTransactional()
}

// passed moves the position past the batch, whose last records compaction may have
// removed.
func (p *part) passed() { p.position = max(p.position, protocol.Offset(p.header.NextOffset())) }

// next reads a record. Those of a compressed batch, which cannot be opened here, have
// offsets, but neither key nor value.
func (p *part) next(r *batch.Record) bool {
	p.left--
	if p.header.Codec() != batch.None {
		*r = batch.Record{OffsetDelta: p.header.LastOffsetDelta - p.left}
		return true
	}
	return p.records.Next(r)
}

// countMissed notes whether a reply left out records that the partition has.
func (p *part) countMissed(got *protocol.FetchedPart) {
	if p.missed++; len(got.Records) > 0 || p.position >= got.LastStableOffset {
		p.missed = 0
	}
}

// putMissedFirst orders the partitions of a Fetch by how long they have waited for records. A reply has
// a limit, by fetch.max.bytes or by a quota, and a busy partition must not starve the others (KIP-74).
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
