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
	// lastWriteMost is how long a write can take after the command was interrupted. A pipe that nobody reads
	// blocks a write for ever.
	lastWriteMost = time.Second
)

// recordWriter writes records, and marks a record only after the output has accepted its last byte.
type recordWriter struct {
	out     io.Writer
	show    show
	mark    func(records ...*kgo.Record) // allows a commit of the records; nil: there is no group
	written atomic.Int64                 // records that the output has accepted whole
}

// write writes records until ctx ends, and returns the error of the output. If ctx has ended, a write may still
// be blocked, and the writer must not be used again.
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

// writeChunk writes the first records with one call, and returns the records that are not written.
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
