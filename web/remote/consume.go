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

	"github.com/twmb/franz-go/pkg/kadm"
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
	if err := c.topicsExist(ctx, s.Topics); err != nil {
		return 0, err
	}
	if err := c.partitionExists(ctx, s.Partition, s.Topics...); err != nil {
		return 0, err
	}
	if err := c.offsetExists(ctx, s); err != nil {
		return 0, err
	}
	if s.Group != "" && s.Idle > 0 {
		c.joined(ctx)
	}
	var left map[place]int64
	if s.Last > 0 {
		if left, err = c.last(ctx, s); err != nil || len(left) == 0 {
			return 0, err
		}
		if s.Idle == 0 {
			s.Idle = lastIdle
		}
	}
	w := &recordWriter{out: out, show: show}
	if s.Group != "" {
		w.mark = c.client.MarkCommitRecords
	}
	err = c.untilUnreadable(ctx, func(ctx context.Context) error { return c.copyRecords(ctx, w, s, left) })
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

// copyRecords polls and writes until the consumption ends. With Last, left has the ends of the partitions
// that are still read.
func (c *Cluster) copyRecords(ctx context.Context, w *recordWriter, s *Consumption, left map[place]int64) error {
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
		records := fetches.Records()
		if s.Last > 0 {
			records = beforeEnds(records, left)
		}
		if err := w.write(ctx, records); err != nil {
			s.pipeClosed.Store(errors.Is(err, syscall.EPIPE))
			return err
		}
		switch err := fetches.Err(); {
		case ctx.Err() != nil, s.Last > 0 && len(left) == 0, s.Most > 0 && int(w.written.Load()) == s.Most:
			return nil
		case errors.Is(err, context.DeadlineExceeded) && s.Idle > 0 && fetches.NumRecords() == 0:
			return nil
		case err != nil && !errors.Is(err, context.DeadlineExceeded):
			return c.Explain(err)
		}
	}
}

// beforeEnds returns the records that lie before the end of their partition. It removes a partition from
// ends with its last record.
func beforeEnds(records []*kgo.Record, ends map[place]int64) (wanted []*kgo.Record) {
	for _, r := range records {
		at := place{r.Topic, r.Partition}
		if end, ok := ends[at]; ok && r.Offset < end {
			if wanted = append(wanted, r); r.Offset == end-1 {
				delete(ends, at)
			}
		}
	}
	return wanted
}

// place is one partition.
type place struct {
	topic     string
	partition int32
}

// lastIdle is how long one waits for the last records when nothing comes: a partition may end with what is
// no record for a reader, as the mark of a transaction.
const lastIdle = 2 * time.Second

// last begins to read the last records of each partition, and tells where each that has some ends.
func (c *Cluster) last(ctx context.Context, s *Consumption) (ends map[place]int64, err error) {
	starts, err := c.admin.ListStartOffsets(ctx, s.Topics...)
	if err != nil {
		return nil, c.Explain(err)
	}
	list, err := c.admin.ListEndOffsets(ctx, s.Topics...)
	if err == nil {
		err = list.Error()
	}
	if err != nil {
		return nil, c.Explain(err)
	}
	ends, from := map[place]int64{}, map[string]map[int32]kgo.Offset{}
	list.Each(func(end kadm.ListedOffset) {
		start, _ := starts.Lookup(end.Topic, end.Partition)
		if end.Offset <= start.Offset || s.Partition >= 0 && s.Partition != end.Partition {
			return
		}
		ends[place{end.Topic, end.Partition}] = end.Offset
		if from[end.Topic] == nil {
			from[end.Topic] = map[int32]kgo.Offset{}
		}
		from[end.Topic][end.Partition] = kgo.NewOffset().At(max(start.Offset, end.Offset-int64(s.Last)))
	})
	c.client.AddConsumePartitions(from)
	return ends, nil
}

func (c *Cluster) topicsExist(ctx context.Context, names []string) error {
	topics, err := c.admin.ListTopicsWithInternal(ctx, names...)
	if err != nil {
		return c.Explain(err)
	}
	for _, name := range names {
		if err := topics[name].Err; err != nil {
			return withMessage("topic "+name, err, "")
		}
	}
	return nil
}

// partitionExists checks that topics that are there have a partition; -1 is any.
func (c *Cluster) partitionExists(ctx context.Context, part int32, names ...string) error {
	if part < 0 {
		return nil
	}
	topics, err := c.admin.ListTopicsWithInternal(ctx, names...)
	if err != nil {
		return c.Explain(err)
	}
	for _, name := range names {
		if n := len(topics[name].Partitions); topics[name].Err == nil && int(part) >= n {
			return fmt.Errorf("--partition %d: topic %s has partitions 0 to %d", part, name, n-1)
		}
	}
	return nil
}

// offsetExists checks that an offset that was asked for is in the log: else a consumer
// would start elsewhere.
func (c *Cluster) offsetExists(ctx context.Context, s *Consumption) error {
	at, err := strconv.ParseInt(s.Offset, 10, 64)
	if err != nil {
		return nil // it is none, or a word
	}
	starts, err := c.admin.ListStartOffsets(ctx, s.Topics...)
	if err != nil {
		return c.Explain(err)
	}
	ends, err := c.admin.ListEndOffsets(ctx, s.Topics...)
	if err != nil {
		return c.Explain(err)
	}
	for _, name := range s.Topics {
		start, _ := starts.Lookup(name, s.Partition)
		end, ok := ends.Lookup(name, s.Partition)
		if ok && (at < start.Offset || at > end.Offset) {
			return fmt.Errorf("--offset %d: the log of %s-%d goes from %d to %d", at, name, s.Partition, start.Offset, end.Offset)
		}
	}
	return nil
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
