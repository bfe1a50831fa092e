package commitlog

import (
	"partita/engine/kafka/batch"
	"partita/engine/kafka/config"
)

// forever is later than any time. It equals protocol.Forever.
const forever = 1 << 61

// cleaner holds the state of one compaction of a log, like Kafka's Cleaner. The first pass finds the newest offset
// of each key in the dirty part. The second pass copies the records to retain.
//
// A batch that cannot be decompressed stays unchanged, and so do older values of its keys. Any other compressed
// batch is written uncompressed if the cleaner changes it.
type cleaner struct {
	now       int64
	open      Decompressor
	config    *config.Topic
	newest    map[string]int // maps a key to its index in offsets
	offsets   []int64
	producers *Producers
	out       []*segment
	kept      int64        // total size of the output segments, in bytes
	header    batch.Header // header of the batch in buf
	buf       []byte

	aborted []AbortedTxn // aborted transactions not yet reached, sorted by first offset
	within  []walkedTxn
	live    []AbortedTxn // aborted transactions that still have records in the cleaned range
}

// walkedTxn is a transaction that is open at the cleaner's current position in the log.
type walkedTxn struct {
	AbortedTxn
	aborted bool
	seen    bool // the log still has a batch of this transaction
}

// begin records an open transaction. It replaces the producer's previous transaction, because a producer has only
// one at a time.
func (c *cleaner) begin(t walkedTxn) {
	if was := c.txn(t.ProducerID); was != nil {
		*was = t
	} else {
		c.within = append(c.within, t)
	}
}

// txn returns the producer's open transaction at the cleaner's position, or nil.
func (c *cleaner) txn(producer int64) *walkedTxn {
	for i := range c.within {
		if c.within[i].ProducerID == producer {
			return &c.within[i]
		}
	}
	return nil
}

// walk updates the transaction state with a batch and reports whether the batch's records can be discarded. The
// records of an aborted transaction can be discarded. A marker can be discarded if its transaction has no records
// left. This follows Kafka's CleanedTransactionMetadata.
func (c *cleaner) walk(h *batch.Header, bytes []byte) (discard bool) {
	for len(c.aborted) > 0 && int64(c.aborted[0].First) <= h.LastOffset() {
		c.begin(walkedTxn{AbortedTxn: c.aborted[0], aborted: true})
		c.aborted = c.aborted[1:]
	}
	t := c.txn(h.ProducerID)
	switch {
	case h.IsControl():
		return c.walkMarker(t, bytes)
	case !h.IsTransactional():
		return false
	case t == nil:
		c.begin(walkedTxn{AbortedTxn: AbortedTxn{ProducerID: h.ProducerID}, seen: true})
		return false
	}
	t.seen = true
	return t.aborted
}

// walkMarker closes transaction t at its marker and reports whether the marker can be discarded.
func (c *cleaner) walkMarker(t *walkedTxn, bytes []byte) (discard bool) {
	var r batch.Record
	it := batch.Records(bytes)
	if !it.Next(&r) {
		return true // an earlier compaction emptied this control batch
	}
	m, err := batch.ParseEndTxn(&r)
	if err != nil {
		return false
	}
	if t == nil || t.aborted == m.Commit {
		return true
	}
	if discard = !t.seen; t.seen && t.aborted {
		c.live = append(c.live, t.AbortedTxn)
	}
	*t = c.within[len(c.within)-1]
	c.within = c.within[:len(c.within)-1]
	return discard
}

// index records the newest offset of each key in a segment. It ignores offsets below the parameter from.
func (c *cleaner) index(s *segment, from Offset) {
	for i := range s.batches {
		if s.batches[i].last < from {
			continue
		}
		bytes := s.batch(i)
		h, _ := batch.Parse(bytes)
		if c.walk(&h, bytes) || h.IsControl() {
			continue
		}
		var r batch.Record
		for it := batch.Records(c.open.Decompress(bytes)); it.Next(&r); {
			offset := h.BaseOffset + int64(r.OffsetDelta)
			if r.Key == nil || offset < int64(from) {
				continue
			}
			at, ok := c.newest[string(r.Key)]
			if !ok { // copy the key only the first time it appears
				at = len(c.offsets)
				c.newest[string(r.Key)] = at
				c.offsets = append(c.offsets, 0)
			}
			c.offsets[at] = offset
		}
	}
}

// shouldRetain reports whether a record survives compaction. Markers always do. A data record must be the newest
// record with its key, and must not be an expired tombstone.
func (c *cleaner) shouldRetain(h *batch.Header, r *batch.Record) bool {
	if h.IsControl() {
		return true
	}
	if r.Key == nil {
		return false
	}
	if at, ok := c.newest[string(r.Key)]; ok && h.BaseOffset+int64(r.OffsetDelta) < c.offsets[at] {
		return false
	}
	return r.Value != nil || !c.expired(h)
}

// KeepNoTombstones is a special value of delete.retention.ms that makes compaction remove tombstones immediately.
const KeepNoTombstones = -1

// expired reports whether the batch's delete horizon has been reached.
func (c *cleaner) expired(h *batch.Header) bool {
	if c.config.Value[config.DeleteRetentionMs] == KeepNoTombstones {
		return true
	}
	horizon, set := h.DeleteHorizon()
	return set && c.now >= horizon
}

// lastOfProducer reports whether a batch is the last batch of an active producer. Compaction retains at least the
// header of such a batch.
func (c *cleaner) lastOfProducer(h *batch.Header) bool {
	p := c.producers.Lookup(h.ProducerID)
	if p == nil || p.Count == 0 { // the producer has no data batch in its current epoch
		return p != nil && h.IsControl() && p.Epoch == h.ProducerEpoch
	}
	b := &p.batches[p.Count-1]
	return h.LastOffset() == int64(b.Base)+int64(uint32(b.last-b.first)&(1<<31-1))
}

// rewrite copies the retained records of a segment to the output.
func (c *cleaner) rewrite(s *segment) {
	for i := range s.batches {
		stored := s.batch(i)
		bytes := c.open.Decompress(stored)
		h, _ := batch.Parse(bytes)
		discard := c.walk(&h, bytes)
		emptied := discard && h.IsControl() // the marker of a transaction without records
		if h.IsControl() {
			discard = discard && c.expired(&h)
		} else if h.Codec() != batch.None && !discard {
			c.emit(bytes, &h)
			continue
		}
		kept, tombstones := int32(0), false
		var r batch.Record
		for it := batch.Records(bytes); !discard && it.Next(&r); {
			if c.shouldRetain(&h, &r) {
				kept++
				tombstones = tombstones || r.Value == nil
			}
		}
		_, stamped := h.DeleteHorizon()
		stamp := (tombstones || emptied) && !stamped
		switch {
		case kept == 0 && !c.lastOfProducer(&h):
		case kept == 0 || kept < h.Count || stamp:
			c.emit(c.shrink(bytes, &h, stamp && kept > 0, kept), &c.header)
		default:
			c.emit(stored, &h)
		}
	}
	c.out[len(c.out)-1].modified = s.modified
}

// shrink encodes a batch with only its retained records. The base offset and the last offset do not change. If
// stamp is true, the batch gets a delete horizon for its tombstones or its obsolete marker (KIP-534).
func (c *cleaner) shrink(bytes []byte, h *batch.Header, stamp bool, kept int32) []byte {
	n := *h
	if stamp {
		n.Attributes |= batch.HasDeleteHorizon
		n.BaseTimestamp = c.now + min(c.config.Value[config.DeleteRetentionMs], forever-c.now)
	}
	n.Count, n.MaxTimestamp = kept, -1
	dst := n.Append(c.buf[:0])
	var r batch.Record
	for it := batch.Records(bytes); kept > 0 && it.Next(&r); {
		if !c.shouldRetain(h, &r) {
			continue
		}
		var headers []batch.RecordHeader
		var one batch.RecordHeader
		for hs := r.Headers(); hs.Next(&one); {
			headers = append(headers, one)
		}
		at := h.BaseTimestamp + r.TimestampDelta
		dst = batch.AppendRecord(dst, r.OffsetDelta, at-n.BaseTimestamp, r.Key, r.Value, headers)
		n.MaxTimestamp = max(n.MaxTimestamp, at)
	}
	if h.IsLogAppendTime() || kept == 0 {
		n.MaxTimestamp = h.MaxTimestamp
	}
	if kept == 0 {
		n.Attributes &^= 7 | batch.HasDeleteHorizon // an empty batch has no codec and no delete horizon
		n.BaseTimestamp = -1
	}
	n.Append(dst[:0]) // overwrite the header, now that the largest timestamp is known
	batch.Seal(dst)
	c.buf, c.header = dst, n
	return dst
}

// emit appends a batch to the segment that is being written.
func (c *cleaner) emit(bytes []byte, h *batch.Header) {
	out := c.out[len(c.out)-1]
	switch {
	case len(out.data) == 0:
		out.first = h.MaxTimestamp
	case len(out.data)+len(bytes) > chunkBytes:
		more := *out
		more.base, more.before, more.maxTime = Offset(h.BaseOffset), out.before+int64(len(out.data)), -1
		more.data, more.batches = nil, nil
		out = &more
		c.out = append(c.out, out)
	}
	out.maxTime = max(out.maxTime, h.MaxTimestamp)
	out.batches = append(out.batches, batchEntry{last: Offset(h.LastOffset()), maxTime: h.MaxTimestamp,
		pos: int32(len(out.data)), count: h.Count})
	out.data = append(out.data, bytes...)
	out.index(int64(len(bytes)), c.config.Value[config.IndexIntervalBytes])
	c.kept += int64(len(bytes))
}
