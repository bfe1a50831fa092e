package remote

import (
	"context"
	"io"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

const (
	// chunkBytes is how many bytes of records are collected for one write.
	chunkBytes = 4 << 10
	// lastWriteMost is how long to wait for a write after the command is interrupted. A write to a pipe blocks
	// forever if the pipe is never read.
	lastWriteMost = time.Second
)

// recordWriter writes records to out. It marks a record for commit only after the record's last byte is written.
type recordWriter struct {
	out     io.Writer
	show    formatFunc
	mark    func(records ...*kgo.Record) // marks records for commit; nil without a group
	written atomic.Int64                 // number of completely written records
}

// write writes records until ctx ends, and returns the write error, if any. After ctx has ended, a write may still
// be blocked, so w must not be used again.
func (w *recordWriter) write(ctx context.Context, records []*kgo.Record) error {
	result := make(chan error, 1)
	go func() {
		var err error
		for len(records) > 0 && err == nil && ctx.Err() == nil {
			records, err = w.writeChunk(records)
		}
		result <- err
	}()
	select {
	case err := <-result:
		return err
	case <-ctx.Done():
	}
	select {
	case err := <-result:
		return err
	case <-time.After(lastWriteMost):
		return nil
	}
}

// writeChunk writes about chunkBytes of records in one Write call, and returns the remaining records.
func (w *recordWriter) writeChunk(records []*kgo.Record) (rest []*kgo.Record, err error) {
	chunk := make([]byte, 0, 2*chunkBytes)
	var ends []int // where each record ends in the chunk
	for len(ends) < len(records) && len(chunk) < chunkBytes {
		chunk = w.show(chunk, records[len(ends)])
		ends = append(ends, len(chunk))
	}
	accepted, err := w.out.Write(chunk)
	whole := 0
	for whole < len(ends) && ends[whole] <= accepted {
		whole++
	}
	if w.written.Add(int64(whole)); w.mark != nil {
		w.mark(records[:whole]...)
	}
	return records[whole:], err
}
