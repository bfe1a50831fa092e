package remote

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

// lineMost is the maximum length of an input line, in bytes.
const lineMost = 16 << 20

// Production describes how input lines are turned into records and sent.
type Production struct {
	Topic        string
	KeySeparator string   // splits a line into key and value; empty: no keys
	Key          string   // the key of every record, if HasKey is set
	HasKey       bool     // whether Key is used
	Headers      []string // headers for every record, as name=value
	NullMarker   string   // a key or value equal to this becomes null; empty disables this
	Partition    int32    // -1 lets the partitioner choose
	Acks         string   // 0, 1 or all
	Partitioner  string   // default, roundrobin or sticky
	Compression  string   // none, gzip, snappy, lz4 or zstd
	Rate         float64  // records per second; 0 means unlimited
	Idempotent   bool
}

// Options validates p and returns the client options for it.
func (p Production) Options() ([]kgo.Opt, error) {
	opts := []kgo.Opt{kgo.ProducerLinger(5 * time.Millisecond), kgo.DefaultProduceTopic(p.Topic), kgo.RecordDeliveryTimeout(30 * time.Second)}
	switch {
	case p.Partition < -1:
		return nil, fmt.Errorf("--partition %d: partitions count from 0; -1 leaves the choice to the partitioner", p.Partition)
	case p.Rate < 0:
		return nil, fmt.Errorf("--rate %v: write records a second, or 0 for as fast as they come", p.Rate)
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
	default:
		return nil, fmt.Errorf("--acks %s: there are 0 (do not wait), 1 (the partition leader) and all (the in-sync replicas)", p.Acks)
	}
	codec, ok := codecs[p.Compression]
	if !ok {
		return nil, fmt.Errorf("--compression-codec %s: there are none, gzip, snappy, lz4 and zstd", p.Compression)
	}
	opts = append(opts, kgo.ProducerBatchCompression(codec))
	switch {
	case p.Partition >= 0:
		opts = append(opts, kgo.RecordPartitioner(kgo.ManualPartitioner()))
	case p.Partitioner == "roundrobin":
		opts = append(opts, kgo.RecordPartitioner(kgo.RoundRobinPartitioner()))
	case p.Partitioner == "sticky":
		opts = append(opts, kgo.RecordPartitioner(kgo.StickyPartitioner()))
	case p.Partitioner != "default":
		return nil, fmt.Errorf("--partitioner %s: there are default (murmur2 of the key, sticky without one), roundrobin and sticky", p.Partitioner)
	}
	return opts, nil
}

var codecs = map[string]kgo.CompressionCodec{
	"none": kgo.NoCompression(), "gzip": kgo.GzipCompression(), "snappy": kgo.SnappyCompression(),
	"lz4": kgo.Lz4Compression(), "zstd": kgo.ZstdCompression(),
}

// Produce sends each line of in as a record and waits for the acknowledgements. It returns the number of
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
	lines.Buffer(make([]byte, 64<<10), lineMost)
	var tick <-chan time.Time
	if p.Rate > 0 {
		ticker := time.NewTicker(time.Duration(float64(time.Second) / p.Rate))
		defer ticker.Stop()
		tick = ticker.C
	}
	var results acknowledgements
	for number := 1; lines.Scan() && results.failed() == nil; number++ {
		record, err := p.record(lines.Bytes(), number)
		if err != nil {
			return results.wait(c, err)
		}
		record.Headers = headers
		if tick != nil {
			select {
			case <-tick:
			case <-ctx.Done():
				return results.wait(c, ctx.Err())
			}
		}
		results.add()
		c.client.Produce(ctx, record, results.done)
	}
	err = lines.Err()
	if errors.Is(err, bufio.ErrTooLong) {
		err = fmt.Errorf("a line of the input is longer than %d MiB", lineMost>>20)
	}
	return results.wait(c, err)
}

func (p Production) headers() (list []kgo.RecordHeader, err error) {
	for _, text := range p.Headers {
		name, value, ok := strings.Cut(text, "=")
		if !ok {
			return nil, fmt.Errorf("--header %s: write it as name=value", text)
		}
		list = append(list, kgo.RecordHeader{Key: name, Value: []byte(value)})
	}
	return list, nil
}

// record converts one input line to a record. number is the line number, for errors.
func (p Production) record(line []byte, number int) (*kgo.Record, error) {
	r := &kgo.Record{Topic: p.Topic, Partition: max(p.Partition, 0)}
	value := bytes.Clone(line)
	if value == nil {
		value = []byte{}
	}
	if p.HasKey {
		r.Key = []byte(p.Key)
	}
	if p.KeySeparator != "" {
		key, rest, ok := bytes.Cut(value, []byte(p.KeySeparator))
		if !ok {
			return nil, fmt.Errorf("line %d has no %q between a key and a value", number, p.KeySeparator)
		}
		r.Key, value = key, rest
		if p.isNull(key) {
			r.Key = nil
		}
	}
	if !p.isNull(value) {
		r.Value = value
	}
	return r, nil
}

func (p Production) isNull(b []byte) bool { return p.NullMarker != "" && string(b) == p.NullMarker }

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

// checkPartition returns an error if the topic has no partition part; -1 always passes. A missing topic also
// passes, because the broker may auto-create it.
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
