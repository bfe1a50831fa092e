package realkafka

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

const (
	// produceInterval is the time between two records. A partition of a new topic gets about one record a second.
	produceInterval = time.Second / topicPartitions
	// yieldTime is how long a producer pauses after it has seen a record of a server that goes first.
	yieldTime = 3 * time.Second
	// maxUnsent is the number of records that can wait for a broker. The producer drops further records.
	maxUnsent = 100
)

// producer writes the demo's records. If several servers run the demo, only the server with the smallest id writes.
// So the rate does not grow with the number of servers.
type producer struct {
	id string // this server's id, which is the value of its mark

	mu          sync.Mutex
	pausedUntil time.Time
	failure     error // why the last record was not written; nil if it was
}

// produce writes records until ctx ends. It rests while nobody looks or reads, because tabs are slow, and would need
// many minutes for the records of an idle hour.
func (r *Room) produce(ctx context.Context) {
	p := &r.producer
	ticker := time.NewTicker(produceInterval)
	defer ticker.Stop()
	for n := 1; ; n++ {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
		isUsed := r.hasSessions() || len(r.latest.Load().group.members) > 0
		if isUsed && !p.isPaused() {
			r.client.TryProduce(ctx, &kgo.Record{Topic: r.config.Topic, Key: fmt.Appendf(nil, "order-%d", n), Value: fmt.Appendf(nil, "%d pizza", 1+n%4),
				Headers: []kgo.RecordHeader{{Key: markHeader, Value: []byte(p.id)}}}, p.noteResult)
		}
	}
}

func (p *producer) noteResult(_ *kgo.Record, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.failure = err
}

// lastError returns why the last record was not written, or nil.
func (p *producer) lastError() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.failure
}

func (p *producer) isPaused() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return time.Now().Before(p.pausedUntil)
}

// yieldTo pauses the producer if a record comes from a server with a smaller id. A user can set the mark too, to any
// value, so a value of another length does not count.
func (p *producer) yieldTo(record *kgo.Record) {
	mark := markOf(record)
	if mark == nil || len(mark.Value) != len(p.id) || string(mark.Value) >= p.id {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.pausedUntil = time.Now().Add(yieldTime)
	p.failure = nil
}
