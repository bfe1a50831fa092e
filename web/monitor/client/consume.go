package client

import (
	"context"
	"errors"
	"io"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/console/tools"
	"partita/engine/kafka/protocol"
)

// ToolClients implements tools.Clients. Each producer or consumer gets its own connection, because the client
// library takes its options only when it connects.
type ToolClients struct {
	c   *Cluster
	ctx context.Context
	in  io.Reader
	out io.Writer
}

// Clients returns the producers and consumers for one command line. A producer reads lines from the given reader,
// and a consumer writes records to the given writer. Cancelling ctx stops them.
func (c *Cluster) Clients(ctx context.Context, in io.Reader, out io.Writer) *ToolClients {
	return &ToolClients{c, ctx, in, out}
}

// dial opens another connection to the cluster.
func (t *ToolClients) dial(opts []kgo.Opt) (*Cluster, error) {
	c, err := Dial(t.ctx, t.c.opts, opts...)
	if err == nil {
		c.EndWith(t.ctx)
	}
	return c, err
}

// WriteRecord writes one formatted record. After an interrupt it returns the context's error.
func (t *ToolClients) WriteRecord(text []byte) error {
	if err := t.ctx.Err(); err != nil {
		return err
	}
	return writeUntil(t.ctx, func() error {
		_, err := t.out.Write(text)
		return err
	})
}

// follower is a consumer that prints records, as described by a tools.Consumption. It is not a Kafka follower
// replica.
type follower struct {
	*tools.Consumption
	c          *Cluster
	out        io.Writer
	written    atomic.Int64 // number of completely written records
	pipeClosed atomic.Bool  // the output pipe was closed; no more offsets are committed
}

// Follow writes records until the context ends, s.Most records are written, or no record arrives for s.IdleMs. It
// returns the number of completely written records. In a group, it commits or acknowledges exactly these records.
func (t *ToolClients) Follow(s *tools.Consumption) (written int, err error) {
	f := &follower{Consumption: s, out: t.out}
	if f.c, err = t.dial(f.options()); err != nil {
		return 0, err
	}
	defer f.c.Close() // a share group member releases its unwritten records and leaves
	member := s.Group != "" && s.Ack == 0
	if member && s.IdleMs > 0 {
		f.c.waitUntilJoined(t.ctx)
	}
	err = f.c.runUntilUnreadable(t.ctx, f.copyRecords)
	done, stop := context.WithTimeout(context.WithoutCancel(t.ctx), f.c.opts.Timeout)
	defer stop()
	if client := f.c.client; member {
		err = errors.Join(err, f.c.Explain(f.commit(done, client)))
		client.AllowRebalance()
		_ = client.LeaveGroupContext(done) // if leaving fails, the member's session times out
	} else if s.Ack != 0 {
		err = errors.Join(err, f.c.Explain(client.FlushAcks(done)))
	}
	return int(f.written.Load()), err
}

// options returns the client options for the Consumption.
func (f *follower) options() []kgo.Opt {
	from := kgo.NewOffset()
	switch offset, timestamp := f.Start(); {
	case offset >= 0:
		from = from.At(offset)
	case timestamp == protocol.TimestampEarliest:
		from = from.AtStart()
	case timestamp == protocol.TimestampLatest:
		from = from.AtEnd()
	default:
		from = from.AfterMilli(timestamp)
	}
	opts := []kgo.Opt{kgo.FetchMaxWait(500 * time.Millisecond)}
	if f.Ack != 0 {
		// Acquire no more records than will be written, because each acquisition counts as a delivery.
		return append(opts, kgo.ShareGroup(f.Group), kgo.ConsumeTopics(f.Topics...), kgo.ShareMaxRecords(int32(f.pollSize())), kgo.ShareMaxRecordsStrict())
	} else if f.Committed {
		opts = append(opts, kgo.FetchIsolationLevel(kgo.ReadCommitted()))
	}
	if f.Partition >= 0 {
		parts := map[string]map[int32]kgo.Offset{}
		for _, topic := range f.Topics {
			parts[topic] = map[int32]kgo.Offset{f.Partition: from}
		}
		return append(opts, kgo.ConsumePartitions(parts))
	}
	if f.Group != "" {
		// Block rebalances until the polled records are written and marked for commit. Marking them after a
		// rebalance would commit offsets for a partition that another member owns.
		opts = append(opts, kgo.ConsumerGroup(f.Group), kgo.AutoCommitMarks(), kgo.BlockRebalanceOnPoll(),
			kgo.OnPartitionsRevoked(func(ctx context.Context, client *kgo.Client, _ map[string][]int32) {
				_ = f.commit(ctx, client) // if the commit fails, the next owner reads the records again
			}))
	}
	return append(opts, kgo.ConsumeTopics(f.Topics...), kgo.ConsumeResetOffset(from))
}

// commit commits the offsets of the records that were written. It commits nothing if the output pipe was closed,
// because the pipe's reader may not have read them.
func (f *follower) commit(ctx context.Context, client *kgo.Client) error {
	if f.pipeClosed.Load() {
		return nil
	}
	return client.CommitMarkedOffsets(ctx)
}

// pollSize returns the number of records to poll next. It is 0 once the limit f.Most is reached.
func (f *follower) pollSize() int {
	if f.MaxOutput > 0 {
		return min(maxPollRecords, f.MaxOutput-int(f.written.Load()))
	}
	return maxPollRecords
}

// copyRecords polls records and writes them until ctx ends, a limit is reached, or an error occurs.
func (f *follower) copyRecords(ctx context.Context) error {
	for {
		f.c.client.AllowRebalance()
		poll, stop := ctx, context.CancelFunc(func() {})
		if f.IdleMs > 0 {
			poll, stop = context.WithTimeout(ctx, time.Duration(f.IdleMs)*time.Millisecond)
		}
		fetches := f.c.client.PollRecords(poll, f.pollSize())
		stop()
		if err := f.write(ctx, fetches.Records()); err != nil && !errors.Is(err, context.Canceled) {
			f.pipeClosed.Store(errors.Is(err, syscall.EPIPE))
			return err
		}
		switch err := fetches.Err(); {
		case ctx.Err() != nil, f.pollSize() == 0:
			return nil
		case errors.Is(err, context.DeadlineExceeded) && f.IdleMs > 0 && fetches.NumRecords() == 0:
			return nil
		case err != nil && !errors.Is(err, context.DeadlineExceeded):
			return f.c.Explain(err)
		}
	}
}

// runUntilUnreadable calls the function do, and cancels its context at the first invalid response from a broker.
// It then returns the error for that response. Without this, the client library would retry forever.
func (c *Cluster) runUntilUnreadable(ctx context.Context, do func(ctx context.Context) error) error {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	go func() {
		select {
		case err := <-c.Unreadable():
			stop(err)
		case <-ctx.Done():
		}
	}()
	err := do(ctx)
	if cause := context.Cause(ctx); errors.Is(cause, ErrUnreadable) {
		return cause
	}
	return err
}

// waitUntilJoined waits until the client has joined its group, so that the time to join does not count as idle
// time.
func (c *Cluster) waitUntilJoined(ctx context.Context) {
	ctx, stop := context.WithTimeout(ctx, c.opts.Timeout)
	defer stop()
	tick := time.NewTicker(20 * time.Millisecond)
	defer tick.Stop()
	for {
		if _, generation := c.client.GroupMetadata(); generation >= 0 {
			return
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return // the next poll reports the problem
		}
	}
}

// maxPollRecords is the maximum number of records per poll, like max.poll.records in Java. A rebalance can happen only
// between polls.
const maxPollRecords = 500
