package realkafka

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/explain/why"
	"partita/engine/kafka/protocol"
)

const (
	// tailLength is the number of records that the tail keeps of each partition.
	tailLength = 96
	// maxTextBytes is the length at which the tail cuts a key or a value.
	maxTextBytes = 500
)

// tailOptions returns the options of a client that begins to read a topic at its newest records, without a group.
func tailOptions() []kgo.Opt {
	return []kgo.Opt{kgo.ConsumeResetOffset(kgo.NewOffset().AtEnd().Relative(-tailLength)),
		kgo.KeepControlRecords(), kgo.FetchMaxBytes(maxReplyBytes), kgo.FetchMaxWait(pollInterval)}
}

// tail keeps the newest records of each partition for the picture. It keeps no contents of unmarked records.
type tail struct {
	mu         sync.Mutex
	partitions map[int32][]tailRecord // sorted by offset
}

type tailRecord struct {
	offset     int64
	cell       uint32 // see frame.Cell
	isMarked   bool
	key, value string
	timestamp  time.Time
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
	r := tailRecord{offset: from.Offset, timestamp: from.Timestamp, key: hidden, value: hidden}
	switch {
	case from.Attrs.IsControl() && slices.Equal(from.Key, []byte{0, 0, 0, 0}): // version 0 and the type ABORT
		r.cell = frame.CellAbort
	case from.Attrs.IsControl():
		r.cell = frame.CellCommit
	case markOf(from) != nil:
		r.isMarked, r.cell = true, frame.Cell(from.Key, from.Value)
		r.key, r.value = displayText(from.Key), displayText(from.Value)
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	records := t.partitions[from.Partition]
	end, _ := searchOffset(records, r.offset) // after a truncation, the new record replaces later records
	t.partitions[from.Partition] = append(records[max(0, end+1-tailLength):end], r)
}

func searchOffset(records []tailRecord, offset int64) (i int, found bool) {
	return slices.BinarySearchFunc(records, offset, func(r tailRecord, offset int64) int { return cmp.Compare(r.offset, offset) })
}

// displayText formats a key or a value.
func displayText(b []byte) string {
	if b == nil {
		return "null"
	}
	text := string(b[:min(len(b), maxTextBytes)])
	if len(b) > maxTextBytes {
		text += "…"
	}
	return texts.Plain(strings.ToValidUTF8(text, "\ufffd"))
}

// cells returns the cells of the offsets from first to end, without end. An offset that the tail lacks is blank.
func (t *tail) cells(partition int32, first, end int64) []uint32 {
	t.mu.Lock()
	defer t.mu.Unlock()
	cells := make([]uint32, end-first)
	for _, r := range t.partitions[partition] {
		if r.offset >= first && r.offset < end {
			cells[r.offset-first] = r.cell
		}
	}
	return cells
}

// describe returns the details of one record, in the format of why.Answer.
func (t *tail) describe(at protocol.TopicPartition, offset int64) (string, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	records := t.partitions[int32(at.Partition)]
	i, found := searchOffset(records, offset)
	if !found {
		return "", texts.Refusal(texts.Say("Partita keeps only the newest records of a real cluster."))
	}
	var answer why.Answer
	answer.Title(texts.Say("{0}, offset {1}", at.String(), strconv.FormatInt(offset, 10)))
	answer.Fact(texts.Say("key"), records[i].key)
	answer.Fact(texts.Say("value"), records[i].value)
	answer.Fact(texts.Say("timestamp"), strconv.FormatInt(records[i].timestamp.UnixMilli(), 10))
	if !records[i].isMarked {
		answer.Sentence(texts.Say("This record lacks the header {0}, so Partita hides its key and its value.", markHeader))
	}
	return answer.String(), nil
}
