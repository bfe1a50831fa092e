package remote

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/tools"

	"partita/engine/table"
)

// Bench is a benchmark that produces a number of records and then consumes them.
type Bench struct {
	Topic      string // if missing, created for the run and deleted afterwards
	Partitions int32
	Records    int
	Size       int // size of each value, in bytes
	Acks       string
	// how long to measure end-to-end latency at 1,000 records a second; 0 skips that phase
	Latency time.Duration
	// Tell is an optional progress callback. It is called periodically with the name of a phase, the number of
	// finished records and the total number. When the phase ends, the two numbers are equal.
	Tell func(stage string, done, of int)
}

func (b *Bench) report(stage string, done, of int) {
	if b.Tell != nil {
		b.Tell(stage, done, of)
	}
}

// latencyRate is the load under which latency is measured, in records a second.
const latencyRate = 1000

// Run runs the benchmark and writes the results to out: records and megabytes per second for producing and
// consuming, and the end-to-end latency.
func (b Bench) Run(ctx context.Context, o Options, out io.Writer) (err error) {
	if b.Records < 1 || b.Size < 1 {
		return errors.New("--records and --size must be at least 1")
	}
	production, err := Production{Production: tools.Production{Topic: b.Topic, Partition: -1, Acks: b.Acks, Compression: "none"}, Partitioner: "default", Idempotent: true}.Options()
	if err != nil {
		return err
	}
	// Brokers may get the metadata of a new topic late. Retry "unknown topic" errors until o.Timeout has passed.
	patient := kgo.UnknownTopicRetries(max(1, int(o.Timeout/metadataEvery)))
	c, err := Dial(ctx, o, append(production, kgo.MaxBufferedRecords(100_000), patient)...)
	if err != nil {
		return err
	}
	defer c.Close()
	c.EndWith(ctx)
	least, remove, err := c.benchTopic(ctx, b)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, remove()) }()
	from, err := c.benchEnds(ctx, b, least)
	if err != nil {
		return err
	}
	took, err := c.benchProduce(ctx, b)
	if err != nil {
		return err
	}
	cells := append([]string{"", "RECORDS/S", "MB/S"}, b.row("produced", took)...)
	if took, err = b.consume(ctx, o, from); err != nil {
		return err
	}
	cells = append(cells, b.row("consumed", took)...)
	if err := write(out, table.Columns(cells, 3)); err != nil || b.Latency == 0 {
		return err
	}
	return c.benchLatency(ctx, b, o, out)
}

func (b Bench) row(what string, took time.Duration) []string {
	perSecond := float64(b.Records) / took.Seconds()
	return []string{what, fmt.Sprintf("%.0f", perSecond), fmt.Sprintf("%.1f", perSecond*float64(b.Size)/1e6)}
}

// benchTopic creates the topic if it does not exist. The result least is the minimum number of partitions to
// expect. The returned function deletes the topic if benchTopic created it.
func (c *Cluster) benchTopic(ctx context.Context, b Bench) (least int, remove func() error, err error) {
	made, err := c.admin.CreateTopics(ctx, b.Partitions, -1, nil, b.Topic)
	if err != nil {
		return 0, nil, c.Explain(err)
	}
	switch err := made[b.Topic].Err; {
	case errors.Is(err, kerr.TopicAlreadyExists):
		return 1, func() error { return nil }, nil
	case err != nil:
		return 0, nil, withMessage("topic "+b.Topic, err, made[b.Topic].ErrMessage)
	}
	return max(1, int(b.Partitions)), func() error {
		_, err := c.admin.DeleteTopics(context.WithoutCancel(ctx), b.Topic)
		return c.Explain(err)
	}, nil
}

// benchEnds returns the end offset of each partition. It retries until the timeout, because a new topic briefly
// has no leaders and is unknown to some brokers.
func (c *Cluster) benchEnds(ctx context.Context, b Bench, least int) (map[string]map[int32]kgo.Offset, error) {
	waiting, stop := context.WithTimeout(ctx, c.opts.Timeout)
	defer stop()
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for {
		ends, err := c.admin.ListEndOffsets(waiting, b.Topic)
		if err == nil {
			err = ends.Error()
		}
		if err == nil && len(ends[b.Topic]) < least {
			err = kerr.LeaderNotAvailable
		}
		if err == nil {
			from := map[int32]kgo.Offset{}
			for part, end := range ends[b.Topic] {
				from[part] = kgo.NewOffset().At(end.Offset)
			}
			return map[string]map[int32]kgo.Offset{b.Topic: from}, nil
		}
		if IsAuthorizationError(err) {
			return nil, c.Explain(err)
		}
		select {
		case <-tick.C:
		case <-waiting.Done():
			return nil, c.Explain(err)
		}
	}
}

func (c *Cluster) benchProduce(ctx context.Context, b Bench) (time.Duration, error) {
	value := make([]byte, b.Size)
	for i := range value {
		value[i] = byte('a' + i%26)
	}
	var results acknowledgements
	began := time.Now()
	for i := range b.Records {
		if i%10_000 == 0 {
			b.report("producing", i, b.Records)
		}
		results.add()
		c.client.Produce(ctx, &kgo.Record{Topic: b.Topic, Value: value}, results.done)
	}
	_, err := results.wait(c, nil)
	took := time.Since(began)
	b.report("producing", b.Records, b.Records)
	return took, err
}

func (b Bench) consume(ctx context.Context, o Options, from map[string]map[int32]kgo.Offset) (time.Duration, error) {
	c, err := Dial(ctx, o, kgo.ConsumePartitions(from))
	if err != nil {
		return 0, err
	}
	defer c.Close()
	began, read := time.Now(), 0
	for read < b.Records {
		b.report("consuming", read, b.Records)
		poll, stop := context.WithTimeout(ctx, o.Timeout)
		fetches := c.client.PollFetches(poll)
		stop()
		switch err := fetches.Err(); {
		case errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil: // with acks=0, records can be lost
			return 0, fmt.Errorf("%d of %d records came back, and then none for %s", read, b.Records, o.Timeout)
		case err != nil:
			return 0, c.Explain(err)
		}
		read += fetches.NumRecords()
	}
	took := time.Since(began)
	b.report("consuming", b.Records, b.Records)
	return took, nil
}

// benchLatency produces records at a steady rate and measures the time until a consumer receives each record.
func (c *Cluster) benchLatency(ctx context.Context, b Bench, o Options, out io.Writer) error {
	from, err := c.benchEnds(ctx, b, 1)
	if err != nil {
		return err
	}
	reader, err := Dial(ctx, o, kgo.ConsumePartitions(from))
	if err != nil {
		return err
	}
	defer reader.Close()
	begin, stop := context.WithTimeout(ctx, 300*time.Millisecond)
	reader.client.PollFetches(begin) // opens the consumer's connections before measuring
	stop()
	reading, enough := context.WithTimeout(ctx, b.Latency+o.Timeout)
	defer enough()
	var taken []time.Duration
	var done sync.WaitGroup
	count := int(b.Latency.Seconds() * latencyRate)
	done.Go(func() {
		for len(taken) < count && reading.Err() == nil {
			reader.client.PollFetches(reading).EachRecord(func(r *kgo.Record) {
				if len(r.Value) < 8 { // another producer's record
					return
				}
				sent := int64(binary.BigEndian.Uint64(r.Value))
				taken = append(taken, time.Duration(time.Now().UnixNano()-sent))
			})
		}
	})
	tick := time.NewTicker(time.Second / latencyRate)
	defer tick.Stop()
	var results acknowledgements
	for i := range count {
		if i%latencyRate == 0 {
			b.report("measuring latency", i, count)
		}
		<-tick.C
		// The value carries the send time, because record timestamps have only millisecond precision.
		value := make([]byte, max(8, b.Size))
		binary.BigEndian.PutUint64(value, uint64(time.Now().UnixNano()))
		results.add()
		c.client.Produce(ctx, &kgo.Record{Topic: b.Topic, Value: value}, results.done)
	}
	if _, err := results.wait(c, nil); err != nil {
		return err
	}
	done.Wait()
	b.report("measuring latency", count, count)
	if len(taken) == 0 {
		return errors.New("no record came back: latency could not be measured")
	}
	slices.Sort(taken)
	at := func(thousandths int) string {
		return fmt.Sprintf("%.2f ms", float64(taken[len(taken)*thousandths/1000].Microseconds())/1000)
	}
	fmt.Fprintf(out, "\nlatency from send to receipt at %d records/s: p50 %s, p99 %s\n", latencyRate, at(500), at(990))
	return nil
}

// write writes each line to out, followed by a newline.
func write(out io.Writer, lines []string) error {
	_, err := io.WriteString(out, strings.Join(append(lines, ""), "\n"))
	return err
}
