package realkafka

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/explain/frame"
)

// tailLength is the number of records that the tail keeps of each partition.
const tailLength = 96

// tailOptions returns the options of a client that begins to read a topic at its newest records, without a group.
func tailOptions() []kgo.Opt {
	return []kgo.Opt{kgo.ConsumeResetOffset(kgo.NewOffset().AtEnd().Relative(-tailLength)),
		kgo.KeepControlRecords(), kgo.FetchMaxBytes(maxReplyBytes), kgo.FetchMaxWait(pollInterval)}
}

// tail keeps the cells of each partition's newest records, for the picture. The cell of an unmarked record is blank.
type tail struct {
	mu         sync.Mutex
	partitions map[int32][]tailRecord // sorted by offset
}

type tailRecord struct {
	offset int64
	cell   frame.Cell
}

// readTail reads the topic until ctx ends.
func (r *Room) readTail(ctx context.Context) {
	r.client.AddConsumeTopics(r.config.Topic)
	for ctx.Err() == nil {
		// The client retries after an error, and the poller reports a cluster that does not answer.
		for record := range r.client.PollFetches(ctx).RecordsAll() {
			r.tail.add(record)
			r.producer.yieldTo(record)
		}
	}
}

func (t *tail) add(from *kgo.Record) {
	r := tailRecord{offset: from.Offset}
	switch {
	case from.Attrs.IsControl() && slices.Equal(from.Key, []byte{0, 0, 0, 0}): // version 0 and the type ABORT
		r.cell.Kind = frame.CellAbort
	case from.Attrs.IsControl():
		r.cell.Kind = frame.CellCommit
	case markOf(from) != nil:
		r.cell = frame.NewCell(from.Key, from.Value)
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	records := t.partitions[from.Partition]
	// After a truncation, the new record replaces the records from its offset on.
	end, _ := slices.BinarySearchFunc(records, r, func(a, b tailRecord) int { return cmp.Compare(a.offset, b.offset) })
	t.partitions[from.Partition] = append(records[max(0, end+1-tailLength):end], r)
}

// cells returns the cells of the offsets from first to end, without end. An offset that the tail lacks is blank.
func (t *tail) cells(partition int32, first, end int64) []frame.Cell {
	t.mu.Lock()
	defer t.mu.Unlock()
	cells := make([]frame.Cell, end-first)
	for _, r := range t.partitions[partition] {
		if r.offset >= first && r.offset < end {
			cells[r.offset-first] = r.cell
		}
	}
	return cells
}
