package client

import (
	"context"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/console/tools"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

const (
	// chunkBytes is how many bytes of records are collected for one write.
	chunkBytes = 4 << 10
	// lastWriteTimeout is how long to wait for a write after the command is interrupted. A write to a pipe blocks
	// forever if the pipe is never read.
	lastWriteTimeout = time.Second
)

// writeUntil calls write and returns its error. If ctx has ended and write still blocks, writeUntil returns
// context.Canceled, and the output must not be used again.
func writeUntil(ctx context.Context, write func() error) error {
	result := make(chan error, 1)
	go func() { result <- write() }()
	select {
	case err := <-result:
		return err
	case <-ctx.Done():
	}
	select {
	case err := <-result:
		return err
	case <-time.After(lastWriteTimeout):
		return context.Canceled
	}
}

// write writes records until ctx ends, and returns the write error, if any.
func (f *follower) write(ctx context.Context, records []*kgo.Record) error {
	return writeUntil(ctx, func() (err error) {
		for len(records) > 0 && err == nil && ctx.Err() == nil {
			records, err = f.writeChunk(records)
		}
		return err
	})
}

// writeChunk writes about chunkBytes of records in one Write call, and returns the remaining records. It marks a
// record for commit, or acknowledges it, only after the record's last byte is written.
func (f *follower) writeChunk(records []*kgo.Record) (rest []*kgo.Record, err error) {
	chunk := make([]byte, 0, 2*chunkBytes)
	var ends []int // where each record ends in the chunk
	for record := (tools.Record{}); len(ends) < len(records) && len(chunk) < chunkBytes; {
		record = toolRecord(records[len(ends)])
		chunk = f.Format(chunk, &record)
		ends = append(ends, len(chunk))
	}
	accepted, err := f.out.Write(chunk)
	whole := 0
	for whole < len(ends) && ends[whole] <= accepted {
		whole++
	}
	switch f.written.Add(int64(whole)); {
	case whole == 0: // without records, MarkAcks would acknowledge the whole poll
	case f.Ack != 0:
		f.c.client.MarkAcks(kgo.AckStatus(f.Ack), records[:whole]...)
	case f.Group != "":
		f.c.client.MarkCommitRecords(records[:whole]...)
	}
	return records[whole:], err
}

func toolRecord(r *kgo.Record) tools.Record {
	record := tools.Record{TopicPartition: protocol.TopicPartition{Topic: r.Topic, Partition: protocol.Partition(r.Partition)}, Offset: r.Offset,
		Timestamp: r.Timestamp.UnixMilli(), LogAppendTime: r.Attrs.TimestampType() == 1, Key: r.Key, Value: r.Value, Deliveries: r.DeliveryCount()}
	for _, h := range r.Headers {
		record.Headers = append(record.Headers, batch.RecordHeader{Key: []byte(h.Key), Value: h.Value})
	}
	return record
}
