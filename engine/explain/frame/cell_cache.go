package frame

import (
	"partita/engine/cluster"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"slices"
)

// tapeCells is the number of record cells that are cached per partition. A log cannot show more records than this.
// It must be a power of two.
const tapeCells = 64

// readBytes is the maximum size of one read from a log.
const readBytes = 256 << 10

// tape is a ring buffer that caches the newest cells of one partition, indexed by offset modulo tapeCells.
type tape struct {
	id    protocol.TopicID
	part  protocol.Partition
	drawn protocol.Offset // the oldest offset whose cell has been decoded
	next  protocol.Offset // the offset after the newest cell
	clean protocol.Offset // the partition's compaction progress when the cells were read
	epoch int32           // the leader epoch in which the cells were read
	cells [tapeCells]Cell
	open  []span // open transactions in this partition
	done  []span // the newest committed transactions; at most maxSpans
}

func (b *Builder) tapeOf(id protocol.TopicID, p protocol.Partition) *tape {
	for i := range b.tapes {
		if b.tapes[i].id == id && b.tapes[i].part == p {
			return &b.tapes[i]
		}
	}
	b.tapes = append(b.tapes, tape{id: id, part: p})
	return &b.tapes[len(b.tapes)-1]
}

func (t *tape) at(o protocol.Offset) Cell {
	if o >= t.next || o < t.drawn || o < t.next-tapeCells {
		return Cell{Kind: CellGap}
	}
	return t.cells[o&(tapeCells-1)]
}

// span is the offset range of one transaction in a partition. Once the transaction has ended, the range includes
// its marker.
type span struct {
	producer   int64
	first, end protocol.Offset
}

// maxSpans is the maximum number of committed transactions that a tape stores.
const maxSpans = 64

// update reads the batches that were appended since the last call, limited to the newest tapeCells offsets. It
// decodes records only from the offset in the parameter first, because few records of a fast partition are ever
// shown.
func (t *tape) update(e *cluster.Engine, part *cluster.PartitionView, first protocol.Offset, open func(*batch.Header, []byte) []byte) {
	if t.next > part.LogEnd || t.epoch != part.LeaderEpoch {
		// The log was truncated or re-created, or it has a new leader. Start again.
		t.drawn, t.next, t.epoch = 0, 0, part.LeaderEpoch
		t.open, t.done = t.open[:0], t.done[:0]
	}
	if t.clean != part.Cleaned { // Compaction may have removed records, so decode the cells again.
		t.clean, t.drawn = part.Cleaned, t.next
	}
	start := max(t.next, part.LogStart, part.LogEnd-tapeCells)
	from := max(start, first)
	if from > t.next {
		t.drawn = from
	}
	at := from
	t.next = start
	t.walk(e, start, part.LogEnd, func(h *batch.Header, bytes []byte) {
		t.trackTransaction(h, bytes)
		if t.next = protocol.Offset(h.NextOffset()); t.next > from {
			at = t.draw(h, bytes, at, open)
		}
	})
	if first = max(first, t.next-tapeCells); first < t.drawn { // The view now includes older offsets.
		at = first
		t.walk(e, first, t.drawn, func(h *batch.Header, bytes []byte) { at = t.draw(h, bytes, at, open) })
		t.drawn = first
	}
}

// walk calls visit for each batch that has offsets in the range [from, end).
func (t *tape) walk(e *cluster.Engine, from, end protocol.Offset, visit func(h *batch.Header, bytes []byte)) {
	for from < end {
		bytes := e.Peek(t.id, t.part, from, readBytes)
		if len(bytes) == 0 {
			return
		}
		for len(bytes) > 0 && from < end {
			h, err := batch.Parse(bytes)
			if err != nil {
				return
			}
			visit(&h, bytes[:h.Size()])
			bytes, from = bytes[h.Size():], protocol.Offset(h.NextOffset())
		}
	}
}

// trackTransaction updates the tape's open and committed transactions for one batch.
func (t *tape) trackTransaction(h *batch.Header, bytes []byte) {
	if commit, ok := parseMarker(h, bytes); ok {
		t.end(h, commit)
	} else if h.IsTransactional() && !h.IsControl() {
		t.begin(h)
	}
}

// draw decodes a batch's records into cells, starting at the offset in the parameter from. It returns the offset
// after the batch. An offset becomes a gap if compaction removed its record, or if its batch cannot be
// decompressed.
func (t *tape) draw(h *batch.Header, bytes []byte, from protocol.Offset, open func(*batch.Header, []byte) []byte) protocol.Offset {
	end := protocol.Offset(h.NextOffset())
	from = max(from, end-tapeCells)
	for o := from; o < end; o++ {
		t.cells[o&(tapeCells-1)] = Cell{Kind: CellGap}
	}
	if h.IsControl() {
		if protocol.Offset(h.BaseOffset) >= from {
			t.cells[h.BaseOffset&(tapeCells-1)] = markerCell(h, bytes)
		}
		return max(from, end)
	}
	var r batch.Record
	it := batch.Records(open(h, bytes))
	if int64(h.Count) == h.NextOffset()-h.BaseOffset { // The batch has no gaps, so the offset gives the number of records to skip.
		it.Skip(int64(from) - h.BaseOffset)
	}
	for it.Next(&r) {
		if o := protocol.Offset(h.BaseOffset) + protocol.Offset(r.OffsetDelta); o >= from {
			t.cells[o&(tapeCells-1)] = NewCell(r.Key, r.Value)
		}
	}
	return max(from, end)
}

// ReadCells returns the cells of n offsets of a partition in the last frame. They can be older than those of the frame.
func (b *Builder) ReadCells(log *Log, first int64, n int) []Cell {
	cells := slices.Repeat([]Cell{{Kind: CellGap}}, n)
	t := b.tapeOf(b.topicAt[log.Topic], protocol.Partition(log.Partition))
	t.walk(b.world.Engine(), protocol.Offset(max(first, log.LogStart)), protocol.Offset(min(first+int64(n), log.LEO)), func(h *batch.Header, bytes []byte) {
		var r batch.Record
		for it := batch.Records(b.readable(h, bytes)); it.Next(&r); {
			switch i := h.BaseOffset + int64(r.OffsetDelta) - first; {
			case i >= int64(n):
				return
			case i >= 0 && h.IsControl():
				cells[i] = markerCell(h, bytes)
			case i >= 0:
				cells[i] = NewCell(r.Key, r.Value)
			}
		}
	})
	return cells
}

// divergedCells returns the first records of a replica that its leader does not have.
func (b *Builder) divergedCells(id protocol.TopicID, p protocol.Partition, v *cluster.ReplicaView) []Cell {
	const maxCells, maxBytes = 32, 4096
	cells := make([]Cell, min(maxCells, v.LEO-v.Diverged))
	var r batch.Record
	rest := b.world.Engine().PeekDiverged(id, p, v.Broker, maxBytes)
	for h, err := batch.Parse(rest); err == nil; h, err = batch.Parse(rest) {
		for it := batch.Records(b.readable(&h, rest[:h.Size()])); !h.IsControl() && it.Next(&r); {
			if i := h.BaseOffset + int64(r.OffsetDelta) - int64(v.Diverged); i >= 0 && i < int64(len(cells)) {
				cells[i] = NewCell(r.Key, r.Value)
			}
		}
		rest = rest[h.Size():]
	}
	return cells
}

// readable returns a batch as users see it: decompressed if possible, and with hidden content masked.
func (b *Builder) readable(h *batch.Header, bytes []byte) []byte {
	if h.Codec() != batch.None && b.Open != nil {
		bytes = b.Open(bytes)
	}
	return b.world.Masked(bytes)
}

// markerCell returns the cell of a control batch.
func markerCell(h *batch.Header, bytes []byte) Cell {
	switch commit, ok := parseMarker(h, bytes); {
	case !ok:
		return Cell{Kind: CellGap}
	case commit:
		return Cell{Kind: CellCommit}
	}
	return Cell{Kind: CellAbort}
}

// parseMarker reports whether a batch is a transaction marker (ok), and whether the marker is a commit.
func parseMarker(h *batch.Header, bytes []byte) (commit, ok bool) {
	if !h.IsControl() {
		return false, false
	}
	var r batch.Record
	for it := batch.Records(bytes); it.Next(&r); {
		if m, err := batch.ParseEndTxn(&r); err == nil {
			commit, ok = m.Commit, true
		}
	}
	return commit, ok
}

// begin records the first offset of a transaction, unless the producer already has an open transaction.
func (t *tape) begin(h *batch.Header) {
	for i := range t.open {
		if t.open[i].producer == h.ProducerID {
			return
		}
	}
	t.open = append(t.open, span{producer: h.ProducerID, first: protocol.Offset(h.BaseOffset)})
}

// end closes a producer's open transaction at its marker. It keeps the transaction's offset range if the
// transaction was committed.
func (t *tape) end(h *batch.Header, committed bool) {
	for i, s := range t.open {
		if s.producer != h.ProducerID {
			continue
		}
		t.open = append(t.open[:i], t.open[i+1:]...)
		if committed {
			if len(t.done) == maxSpans {
				t.done = append(t.done[:0], t.done[1:]...)
			}
			s.end = protocol.Offset(h.BaseOffset) + 1
			t.done = append(t.done, s)
		}
		return
	}
}
