package client

import (
	"math/rand/v2"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/console/tools"
)

// MeasureProducer sends the records of kafka-producer-perf-test. As in Kafka's tool, each value consists of random
// capital letters.
func (t *ToolClients) MeasureProducer(l *tools.Load) (m tools.Measured, err error) {
	opts, err := Production{Production: l.Production, Partitioner: "default", Idempotent: true}.Options()
	if err != nil {
		return m, err
	}
	c, err := t.dial(opts)
	if err != nil {
		return m, err
	}
	defer c.Close()
	if err := c.checkPartition(t.ctx, l.Topic, -1); err != nil {
		return m, err
	}
	var results acknowledgements
	var mu sync.Mutex
	var latencies []int32
	began := time.Now()
	for i := int64(0); i < l.Records && results.failed() == nil && t.ctx.Err() == nil; i++ {
		if ahead := time.Duration(i)*time.Second/time.Duration(l.Rate) - time.Since(began); l.Rate > 0 && ahead > 0 {
			time.Sleep(ahead) // at most a second
		}
		value := make([]byte, l.Size)
		for j := range value {
			value[j] = 'A' + byte(rand.IntN(26))
		}
		sent := time.Now()
		results.add()
		c.client.Produce(t.ctx, &kgo.Record{Topic: l.Topic, Value: value}, func(r *kgo.Record, err error) {
			mu.Lock()
			if err == nil {
				latencies = append(latencies, int32(time.Since(sent).Milliseconds()))
			}
			mu.Unlock()
			results.done(r, err)
		})
	}
	acked, err := results.wait(c, t.ctx.Err())
	mu.Lock()
	defer mu.Unlock()
	return tools.Measured{Records: int64(acked), Ms: max(1, time.Since(began).Milliseconds()), LatenciesMs: append([]int32(nil), latencies...)}, err
}

// MeasureConsumer reads the records of kafka-consumer-perf-test. It counts the time before the first record as the
// time of the rebalance.
func (t *ToolClients) MeasureConsumer(s *tools.Consumption) (m tools.Measured, err error) {
	began, counting := time.Now(), *s
	counting.Format = func(dst []byte, r *tools.Record) []byte {
		if m.Records++; m.Records == 1 {
			m.JoinMs = time.Since(began).Milliseconds()
		}
		m.Bytes += int64(len(r.Key) + len(r.Value))
		return dst
	}
	_, err = t.Follow(&counting)
	m.Ms = max(m.JoinMs+1, time.Since(began).Milliseconds())
	return m, err
}
