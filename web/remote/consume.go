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

// Consumption says what to read and how to show it.
type Consumption struct {
	Topics        []string
	Group         string
	FromBeginning bool
	Offset        string        // of one partition: a number, earliest or latest
	Partition     int32         // -1: all
	Since         time.Time     // from the first record of that time on; zero: not
	Last          int           // only the last so many of each partition, as it ends now; 0: not
	Most          int           // stop after so many records; 0: never
	Idle          time.Duration // stop when nothing came for so long; 0: never
	Committed     bool          // isolation.level=read_committed
	Format        string        // value, key, full, json or a template as in kcat

	pipeClosed atomic.Bool // the reader of the output has gone: nothing more is committed
}

// Options are the client's options for this consumption.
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
		return opts, nil // Consume knows where
	case s.Group != "" && (s.Partition >= 0 || s.Offset != ""):
		return nil, errors.New("--group takes partitions and offsets from the group: leave out --partition and --offset, or the group")
	case s.Group != "":
		// A rebalance waits until the polled records are written and marked. A later mark would commit a
		// partition that another member owns.
		return append(opts, kgo.ConsumerGroup(s.Group), kgo.ConsumeTopics(s.Topics...), kgo.ConsumeResetOffset(from),
			kgo.AutoCommitMarks(), kgo.BlockRebalanceOnPoll(), kgo.OnPartitionsRevoked(func(ctx context.Context, client *kgo.Client, _ map[string][]int32) {
				_ = s.commit(ctx, client) // if it fails, the next owner reads the records again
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

// commit commits the records that were written, unless the output was a pipe that is closed now: its reader
// may not have read them.
func (s *Consumption) commit(ctx context.Context, client *kgo.Client) error {
	if s.pipeClosed.Load() {
		return nil
	}
	return client.CommitMarkedOffsets(ctx)
}

// pollMost is how many records are written between two chances for a rebalance, as max.poll.records in Java.
const pollMost = 500

// Consume writes records to out until the context ends, Most records came, or none for Idle. It returns
// how many records out has accepted whole. In a group it commits these records and no others. The cluster
// must have been dialled with s.Options.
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
		c.joined(ctx)
	}
	if s.Group != "" {
		w.mark = c.client.MarkCommitRecords
	}
	err = c.untilUnreadable(ctx, func(ctx context.Context) error { return c.copyRecords(ctx, w, s) })
	if s.Group != "" {
		done, stop := context.WithTimeout(context.WithoutCancel(ctx), c.opts.Timeout)
		defer stop()
		err = errors.Join(err, c.Explain(s.commit(done, c.client)))
		c.client.AllowRebalance()
		_ = c.client.LeaveGroupContext(done) // if it fails, the member's session times out
	}
	return int(w.written.Load()), err
}

// untilUnreadable calls a function with a context that ends at the first false answer, and then returns the error
// for that answer. The client library would ask again for ever.
func (c *Cluster) untilUnreadable(ctx context.Context, do func(ctx context.Context) error) error {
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

// copyRecords polls and writes until the consumption ends.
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

// joined waits until the group's coordinator has given out partitions: only then it is idle
// not to read.
func (c *Cluster) joined(ctx context.Context) {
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
			return // reading says what is wrong
		}
	}
}
