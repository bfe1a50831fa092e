package client

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/console/tools"
)

// maxLineBytes is the maximum length of an input line, in bytes.
const maxLineBytes = 16 << 20

// Production holds the options of Kafka's console producer, plus the options that only "partita produce" has.
type Production struct {
	tools.Production
	Key         *string  // the key of every record, unless KeySeparator is set
	Headers     []string // headers for every record, as name=value
	Partitioner string   // default, roundrobin or sticky
	Rate        float64  // records per second; 0 means unlimited
	Idempotent  bool     // enable.idempotence; applies only with acks=all
}

// Produce sends each line of the input as a record, with the defaults of Kafka's console producer.
func (t *ToolClients) Produce(basic *tools.Production) error {
	p, in := Production{Production: *basic, Partitioner: "default", Idempotent: true}, t.in
	if p.Lines != nil {
		in = strings.NewReader(strings.Join(p.Lines, "\n") + "\n")
	}
	opts, err := p.Options()
	if err != nil {
		return err
	}
	c, err := t.dial(opts)
	if err != nil {
		return err
	}
	defer c.Close()
	_, err = c.Produce(t.ctx, in, p)
	return err
}

// Options validates p and returns the client options for it.
func (p Production) Options() ([]kgo.Opt, error) {
	opts := []kgo.Opt{kgo.ProducerLinger(5 * time.Millisecond), kgo.DefaultProduceTopic(p.Topic), kgo.RecordDeliveryTimeout(30 * time.Second)}
	if err := p.Check(); err != nil {
		return nil, err
	} else if p.Rate < 0 {
		return nil, fmt.Errorf("--rate %v is not valid. Use a number of records a second, or 0 for no limit", p.Rate)
	}
	switch p.Acks {
	case "all", "-1":
		opts = append(opts, kgo.RequiredAcks(kgo.AllISRAcks()))
		if !p.Idempotent {
			opts = append(opts, kgo.DisableIdempotentWrite())
		}
	case "1":
		opts = append(opts, kgo.RequiredAcks(kgo.LeaderAck()), kgo.DisableIdempotentWrite())
	case "0":
		opts = append(opts, kgo.RequiredAcks(kgo.NoAck()), kgo.DisableIdempotentWrite())
	}
	opts = append(opts, kgo.ProducerBatchCompression(codecs[p.Compression]))
	switch {
	case p.Partition >= 0:
		opts = append(opts, kgo.RecordPartitioner(kgo.ManualPartitioner()))
	case p.Partitioner == "roundrobin":
		opts = append(opts, kgo.RecordPartitioner(kgo.RoundRobinPartitioner()))
	case p.Partitioner == "sticky":
		opts = append(opts, kgo.RecordPartitioner(kgo.StickyPartitioner()))
	case p.Partitioner != "default":
		return nil, fmt.Errorf("--partitioner %s is unknown. Use default (murmur2 of the key, sticky without a key), roundrobin or sticky", p.Partitioner)
	}
	return opts, nil
}

var codecs = map[string]kgo.CompressionCodec{
	"none": kgo.NoCompression(), "gzip": kgo.GzipCompression(), "snappy": kgo.SnappyCompression(),
	"lz4": kgo.Lz4Compression(), "zstd": kgo.ZstdCompression(),
}

// Produce sends each line of the input as a record and waits for the acknowledgements. It returns the number of
// acknowledged records.
func (c *Cluster) Produce(ctx context.Context, in io.Reader, p Production) (sent int, err error) {
	headers, err := p.headers()
	if err != nil {
		return 0, err
	}
	if err := c.checkPartition(ctx, p.Topic, p.Partition); err != nil {
		return 0, err
	}
	lines := bufio.NewScanner(in)
	lines.Buffer(make([]byte, 64<<10), maxLineBytes)
	var tick <-chan time.Time
	if p.Rate > 0 {
		ticker := time.NewTicker(time.Duration(float64(time.Second) / p.Rate))
		defer ticker.Stop()
		tick = ticker.C
	}
	var results acknowledgements
	for number := 1; lines.Scan() && results.failed() == nil; number++ {
		key, value, err := p.Split(lines.Text(), number)
		if err != nil {
			return results.wait(c, err)
		}
		if p.Key != nil && p.KeySeparator == "" {
			key = []byte(*p.Key)
		}
		record := &kgo.Record{Topic: p.Topic, Partition: max(p.Partition, 0), Key: key, Value: value, Headers: headers}
		if tick != nil {
			select {
			case <-tick:
			case <-ctx.Done():
				return results.wait(c, ctx.Err())
			}
		}
		results.add()
		c.client.Produce(ctx, record, results.done)
		if p.Sync {
			if err := c.runUntilUnreadable(ctx, c.client.Flush); err != nil {
				return results.wait(c, err)
			}
		}
	}
	err = lines.Err()
	if errors.Is(err, bufio.ErrTooLong) {
		err = fmt.Errorf("a line of the input is longer than %d MiB", maxLineBytes>>20)
	}
	return results.wait(c, err)
}

func (p Production) headers() (list []kgo.RecordHeader, err error) {
	for _, text := range p.Headers {
		name, value, ok := strings.Cut(text, "=")
		if !ok {
			return nil, fmt.Errorf("--header %s has no value. Use name=value", text)
		}
		list = append(list, kgo.RecordHeader{Key: name, Value: []byte(value)})
	}
	return list, nil
}

// acknowledgements counts acknowledged records and keeps the first produce error.
type acknowledgements struct {
	pending sync.WaitGroup
	mu      sync.Mutex
	acked   int
	err     error
}

func (a *acknowledgements) add() { a.pending.Add(1) }

func (a *acknowledgements) done(_ *kgo.Record, err error) {
	a.mu.Lock()
	if err == nil {
		a.acked++
	} else if a.err == nil {
		a.err = err
	}
	a.mu.Unlock()
	a.pending.Done()
}

func (a *acknowledgements) failed() error {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.err
}

func (a *acknowledgements) wait(c *Cluster, err error) (int, error) {
	// After an interrupt, the client's context stays valid for Timeout, so the flush can finish.
	if failed := c.runUntilUnreadable(c.client.Context(), c.client.Flush); failed != nil {
		a.mu.Lock()
		defer a.mu.Unlock()
		return a.acked, fmt.Errorf("%w. Records without an acknowledgement may or may not be in the topic", failed)
	}
	a.pending.Wait()
	if err == nil {
		err = c.Explain(a.err)
	}
	return a.acked, err
}

// checkPartition returns an error if the topic does not have the given partition. Partition -1 is always accepted.
// A missing topic is accepted too, because the broker may auto-create it.
func (c *Cluster) checkPartition(ctx context.Context, topic string, part int32) error {
	if part < 0 {
		return nil
	}
	m, _, err := c.Metadata(ctx, []string{topic})
	for _, t := range m.Topics {
		if n := len(t.Partitions); t.Err == nil && int(part) >= n {
			return fmt.Errorf("--partition %d: topic %s has partitions 0 to %d", part, topic, n-1)
		}
	}
	return c.Explain(err)
}
