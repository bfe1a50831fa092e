package remote

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

// Consumption describes which records to read and how to print them.
type Consumption struct {
	Topics        []string
	Group         string
	FromBeginning bool
	Offset        string        // start offset in one partition: a number, earliest or latest
	Partition     int32         // -1 means all partitions
	Since         time.Time     // if set, start at the first record at or after this time
	Last          int           // if > 0, read only the last Last records of each partition
	Most          int           // if > 0, stop after this number of records
	Idle          time.Duration // if > 0, stop when no record has arrived for this long
	Committed     bool          // isolation.level=read_committed
	Format        string        // value, key, full, json or a template as in kcat

	pipeClosed atomic.Bool // the output pipe was closed; no more offsets are committed
}

// Options validates s and returns the client options for it.
func (s *Consumption) Options() ([]kgo.Opt, error) {
	from := kgo.NewOffset().AtEnd()
	if s.FromBeginning {
		from = kgo.NewOffset().AtStart()
	}
	if !s.Since.IsZero() {
		from = kgo.NewOffset().AfterMilli(s.Since.UnixMilli())
	}
	switch {
	case s.Most < 0:
		return nil, fmt.Errorf("--max-messages %d: write a number from 1 on, or 0 to go on for ever", s.Most)
	case s.Idle < 0:
		return nil, fmt.Errorf("--idle %s: write a time, or 0 to go on for ever", s.Idle)
	case s.Partition < -1:
		return nil, fmt.Errorf("--partition %d: partitions count from 0; -1 stands for all", s.Partition)
	case s.Last < 0:
		return nil, fmt.Errorf("--last %d: write a number from 1 on", s.Last)
	case s.Last > 0 && (s.Group != "" || s.Offset != "" || s.FromBeginning):
		return nil, errors.New("--last says where to start: leave out --group, --offset and --from-beginning")
	case !s.Since.IsZero() && (s.Group != "" || s.Offset != "" || s.FromBeginning || s.Last > 0):
		return nil, errors.New("--since says where to start: leave out --group, --offset, --from-beginning and --last")
	}
	opts := []kgo.Opt{kgo.FetchMaxWait(500 * time.Millisecond)}
	if s.Committed {
		opts = append(opts, kgo.FetchIsolationLevel(kgo.ReadCommitted()))
	}
	switch {
	case s.Last > 0:
		return opts, nil // Consume finds the start offsets itself
	case s.Group != "" && (s.Partition >= 0 || s.Offset != ""):
		return nil, errors.New("--group takes partitions and offsets from the group: leave out --partition and --offset, or the group")
	case s.Group != "":
		// Block rebalances until the polled records are written and marked for commit. Marking them after a
		// rebalance would commit offsets for a partition that another member owns.
		return append(opts, kgo.ConsumerGroup(s.Group), kgo.ConsumeTopics(s.Topics...), kgo.ConsumeResetOffset(from),
			kgo.AutoCommitMarks(), kgo.BlockRebalanceOnPoll(), kgo.OnPartitionsRevoked(func(ctx context.Context, client *kgo.Client, _ map[string][]int32) {
				_ = s.commit(ctx, client) // if the commit fails, the next owner reads the records again
			})), nil
	case s.Partition >= 0:
		at, err := s.start(from)
		if err != nil {
			return nil, err
		}
		parts := map[string]map[int32]kgo.Offset{}
		for _, topic := range s.Topics {
			parts[topic] = map[int32]kgo.Offset{s.Partition: at}
		}
		return append(opts, kgo.ConsumePartitions(parts)), nil
	case s.Offset != "":
		return nil, errors.New("--offset needs --partition: an offset is a place in one partition")
	}
	return append(opts, kgo.ConsumeTopics(s.Topics...), kgo.ConsumeResetOffset(from)), nil
}

func (s *Consumption) start(otherwise kgo.Offset) (kgo.Offset, error) {
	switch s.Offset {
	case "":
		return otherwise, nil
	case "earliest", "beginning":
		return kgo.NewOffset().AtStart(), nil
	case "latest", "end":
		return kgo.NewOffset().AtEnd(), nil
	}
	n, err := strconv.ParseInt(s.Offset, 10, 64)
	if err != nil || n < 0 {
		return otherwise, fmt.Errorf("--offset %s: write a number from 0 on, earliest or latest; --last 5 shows the last five records", s.Offset)
	}
	return kgo.NewOffset().At(n), nil
}

// commit commits the offsets of the records that were written. It commits nothing if the output pipe was closed,
// because the pipe's reader may not have read them.
func (s *Consumption) commit(ctx context.Context, client *kgo.Client) error {
	if s.pipeClosed.Load() {
		return nil
	}
	return client.CommitMarkedOffsets(ctx)
}

// pollMost is the maximum number of records per poll, like max.poll.records in Java. A rebalance can happen only
// between polls.
const pollMost = 500

// Consume writes records to out until ctx ends, s.Most records are written, or no record arrives for s.Idle. It
// returns the number of completely written records. In a group, it commits exactly these records. The cluster must
// have been dialled with s.Options.
func (c *Cluster) Consume(ctx context.Context, out io.Writer, s *Consumption) (written int, err error) {
	show, err := formatter(s.Format)
	if err != nil {
		return 0, err
	}
	r, err := c.findPartitions(ctx, s.Topics, s.Partition)
	if err == nil {
		err = r.checkOffset(s.Offset)
	}
	if err != nil {
		return 0, err
	}
	w := &recordWriter{out: out, show: show}
	if s.Last > 0 {
		err := r.copyLast(ctx, w, s)
		return int(w.written.Load()), err
	}
	if s.Group != "" && s.Idle > 0 {
		c.waitUntilJoined(ctx)
	}
	if s.Group != "" {
		w.mark = c.client.MarkCommitRecords
	}
	err = c.runUntilUnreadable(ctx, func(ctx context.Context) error { return c.copyRecords(ctx, w, s) })
	if s.Group != "" {
		done, stop := context.WithTimeout(context.WithoutCancel(ctx), c.opts.Timeout)
		defer stop()
		err = errors.Join(err, c.Explain(s.commit(done, c.client)))
		c.client.AllowRebalance()
		_ = c.client.LeaveGroupContext(done) // if leaving fails, the member's session times out
	}
	return int(w.written.Load()), err
}

// runUntilUnreadable calls do with a context that is cancelled by the first invalid response, and then returns the
// error for that response. Without this, the client library would retry forever.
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

// copyRecords polls records and writes them until ctx ends, a limit in s is reached, or an error occurs.
func (c *Cluster) copyRecords(ctx context.Context, w *recordWriter, s *Consumption) error {
	for {
		c.client.AllowRebalance()
		poll, stop := ctx, context.CancelFunc(func() {})
		if s.Idle > 0 {
			poll, stop = context.WithTimeout(ctx, s.Idle)
		}
		most := pollMost
		if s.Most > 0 {
			most = min(most, s.Most-int(w.written.Load()))
		}
		fetches := c.client.PollRecords(poll, most)
		stop()
		if err := w.write(ctx, fetches.Records()); err != nil {
			s.pipeClosed.Store(errors.Is(err, syscall.EPIPE))
			return err
		}
		switch err := fetches.Err(); {
		case ctx.Err() != nil, s.Most > 0 && int(w.written.Load()) == s.Most:
			return nil
		case errors.Is(err, context.DeadlineExceeded) && s.Idle > 0 && fetches.NumRecords() == 0:
			return nil
		case err != nil && !errors.Is(err, context.DeadlineExceeded):
			return c.Explain(err)
		}
	}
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
