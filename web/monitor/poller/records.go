package poller

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/explain/why"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/web/monitor/client"
)

// This file does not mask record contents. Package client has already removed everything that must stay hidden
// (see client.Shown).

const (
	cellsKept     = 96       // cells (one per offset) kept per partition
	maxReadBytes  = 64 << 10 // bytes that one poll fetches from a broker, over all partitions
	maxValueBytes = 2000     // bytes of a key or value that are shown
)

// tape holds the newest fetched records of a partition, encoded for display as one cell per offset. It is
// immutable.
type tape struct {
	first int64
	cells []uint32
}

func (t tape) end() int64 { return t.first + int64(len(t.cells)) }

// copy fills the given slice with the tape's record cells. The parameter `first` is the offset of the slice's
// first element. Elements for offsets outside the tape stay unchanged.
func (t tape) copy(cells []uint32, first int64) {
	for i := range cells {
		if at := first + int64(i) - t.first; at >= 0 && at < int64(len(t.cells)) {
			cells[i] = t.cells[at]
		}
	}
}

// extendTapes fetches the newest records below the high watermark and appends them to each partition's list of
// recent records (its tape).
func (a *offsetsAnswer) extendTapes(ctx context.Context, cluster *client.Cluster, broker int32) {
	var parts []client.From
	for i, at := range a.leads {
		from := max(a.start[i], a.high[i]-cellsKept/2, a.tapes[at].end())
		if a.high[i] > from {
			parts = append(parts, client.From{At: at, Offset: from})
		}
	}
	if parts == nil {
		return
	}
	batches, err := cluster.Read(ctx, broker, parts, max(1, maxReadBytes/int32(len(parts))))
	if err != nil {
		a.refused[texts.Say("records")] = err
	}
	for i, from := range parts {
		a.tapes[from.At] = a.tapes[from.At].withBatches(from.Offset, batches[i])
	}
}

// withBatches returns a new tape with the records of the batches appended. The parameter `from` is the offset at
// which they were fetched. If that is not the tape's end offset, the old records are dropped.
func (t tape) withBatches(from int64, batches []byte) tape {
	if from != t.end() {
		t = tape{first: from}
	}
	next := tape{t.first, append([]uint32{}, t.cells...)}
	eachRecord(batches, func(offset int64, _ *batch.Header, r *batch.Record) {
		if offset-next.end() > cellsKept { // keep only the end of a long offset gap
			next = tape{first: offset - cellsKept}
		}
		for offset > next.end() {
			next.cells = append(next.cells, frame.CellGap)
		}
		if offset == next.end() {
			next.cells = append(next.cells, frame.Cell(r.Key, r.Value))
		}
	})
	if more := len(next.cells) - cellsKept; more > 0 {
		next.first, next.cells = next.first+int64(more), next.cells[more:]
	}
	return next
}

// eachRecord calls visit for each record in batches. It skips control batches, and stops at an incomplete or
// invalid batch.
func eachRecord(batches []byte, visit func(offset int64, h *batch.Header, r *batch.Record)) {
	for len(batches) > 0 {
		h, err := batch.Parse(batches)
		if err != nil {
			return
		}
		one := batches[:h.Size()]
		batches = batches[h.Size():]
		if h.IsControl() {
			continue
		}
		var r batch.Record
		for it := batch.Records(one); it.Next(&r); {
			visit(h.BaseOffset+int64(r.OffsetDelta), &h, &r)
		}
	}
}

// displayText formats a record's key or value for display, truncated to maxValueBytes bytes.
func displayText(b []byte) string {
	switch {
	case b == nil:
		return "null"
	case len(b) > maxValueBytes:
		return texts.Plain(strings.ToValidUTF8(string(b[:maxValueBytes]), "\ufffd") + "…")
	}
	return texts.Plain(strings.ToValidUTF8(string(b), "\ufffd"))
}

// record fetches the record at an offset and describes it as a why.Answer.
func (r *Room) record(ctx context.Context, at protocol.TopicPartition, offset int64) (string, error) {
	shown := r.cluster.Shown()
	if !shown.Keys {
		return "", texts.Refusal(texts.Say("The records of this cluster are not read. Use partita serve --records keys to show their keys, or --records values to show whole records."))
	}
	topic := r.newest().topic(at.Topic)
	if topic == nil || int(at.Partition) >= len(topic.Partitions) {
		return "", texts.Refusal(texts.Say("Partition {0} does not exist.", at.String()))
	}
	batches, err := r.cluster.Read(ctx, topic.Partitions[at.Partition].Leader, []client.From{{At: at, Offset: offset}}, 1)
	if err != nil {
		return "", r.cluster.Explain(err)
	}
	var answer why.Answer
	answer.Title(texts.Say("{0}, offset {1}", at.String(), strconv.FormatInt(offset, 10)))
	eachRecord(batches[0], func(o int64, h *batch.Header, rec *batch.Record) {
		if o != offset {
			return
		}
		answer.Fact(texts.Say("key"), displayText(rec.Key))
		answer.Fact(texts.Say("value"), displayText(rec.Value))
		answer.Fact(texts.Say("timestamp"), fmt.Sprint(h.TimestampType(), ":", h.Timestamp(rec)))
		answer.Fact(texts.Say("batch"), fmt.Sprint(h.BaseOffset, "–", h.LastOffset()))
		if !shown.ShowsAll(at.Topic) {
			answer.Sentence(texts.Say("Who runs the server hides values of this topic, or a part of them."))
		}
	})
	return answer.String(), nil
}
