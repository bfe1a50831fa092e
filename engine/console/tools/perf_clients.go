package tools

import (
	"cmp"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim"
)

// This file runs the clients of the performance tests. A performance test is an ordinary simulated client. The timeline
// records the lines that add and remove this client, and not the tool's line, because time passes in between.

// measurement is a running performance test.
type measurement struct {
	*script.Runner
	began  protocol.Time
	worked int64 // the world's work at the start
}

// measurementMs is the longest performance test, in simulated time.
const measurementMs = 30 * 60_000

func (r *runner) beginMeasurement() *measurement {
	if !r.script.MayWait() {
		r.script.Fail(texts.Say("A performance test needs a clock that it can advance, as in the playground. To put load on this cluster, use: {0}", "producer add p9 topic=orders rate=1000/s"))
	}
	r.did.Scripted = true
	return &measurement{r.script, r.world.Now(), r.world.Worked()}
}

func (m *measurement) elapsed() int64 { return int64(m.World.Now() - m.began) }

// do runs a script command, unless the test has failed.
func (m *measurement) do(words ...string) bool {
	if m.Err() == nil {
		m.RunCommand(script.JoinWords(words))
	}
	return m.Err() == nil
}

// finish removes the test's client, even after an error.
func (m *measurement) finish(noun, name string) error {
	err := m.RunPart(func() {}) // takes the test's error, so that the next command runs
	m.do(noun, "remove", name)
	for noun == "consumer" && m.World.Consumer(name) != nil && m.tick() { // the consumer commits and leaves its group
	}
	m.do("advance", "0ms") // a second run catches up
	return cmp.Or(err, m.Err())
}

// tick advances time by a millisecond, and reports whether the test can go on.
func (m *measurement) tick() bool {
	to := m.World.Now().Plus(1)
	if m.Err() == nil && (m.World.Advance(to, m.Budget()) < to || m.elapsed() > measurementMs || m.World.Worked()-m.worked > int64(m.Budget())) {
		m.Fail(texts.Say("This test takes too long here. Ask for fewer records."))
	}
	return m.Err() == nil
}

// measureProducer sends the records of a load and waits for their acknowledgements. It assumes that records are
// acknowledged in the order of their creation. The average latency does not depend on that order.
func (r *runner) measureProducer(l *load) (result measured, err error) {
	const name, fastest = "perf-producer-client", sim.MaxRate / 1000
	m, rate := r.beginMeasurement(), min(l.Rate, fastest)
	if rate < 0 {
		rate = fastest
	}
	// Each whole millisecond before lastMs creates its share of the records, and the last one creates the rest.
	lastMs := (l.Records*1000 + rate - 1) / rate
	rest := l.Records - (lastMs-1)*rate/1000
	words := []string{"producer", "add", name, "topic=" + l.Topic, "rate=" + itoa(rate) + "/s", "value=" + strings.Repeat("x", int(min(l.Size, script.MaxValue)))}
	for _, s := range l.Settings {
		words = append(words, s.Name+"="+s.Value)
	}
	if l.Size > script.MaxValue {
		m.Fail(texts.Say("{0} can have at most 1024 bytes.", "--record-size"))
	}
	if m.WritableTopic(l.Topic); !m.do(words...) {
		return result, m.Err()
	}
	p := m.World.Producer(name)
	for m.elapsed() < lastMs || p.Sent()+p.Failed() < l.Records && m.elapsed() <= lastMs+p.Config().DeliveryTimeoutMs {
		if m.elapsed() == lastMs-1 && rate > 1000 {
			m.do("producer", "set", name, "rate="+itoa(rest*1000)+"/s")
		} else if m.elapsed() == lastMs {
			m.do("producer", "pause", name)
		}
		if !m.tick() {
			break
		}
		for ; result.Records < p.Sent(); result.Records++ {
			created := ((result.Records+1)*1000 + rate - 1) / rate
			result.LatenciesMs, result.Ms = append(result.LatenciesMs, int32(m.elapsed()-created)), m.elapsed()
		}
	}
	if result.Records < l.Records {
		m.Fail(texts.Say("{0} of {1} records were not acknowledged.", itoa(l.Records-result.Records), itoa(l.Records)))
	}
	return result, m.finish("producer", name)
}

// measureConsumer reads in s.Group until s.MaxOutput records have come, or no record has come for s.IdleMs.
func (r *runner) measureConsumer(s *consumption) (result measured, err error) {
	const name = "perf-consumer-client"
	m, reset := r.beginMeasurement(), "latest"
	if s.FromBeginning {
		reset = "earliest"
	}
	if !m.do("consumer", "add", name, "group="+s.Group, "topics="+strings.Join(s.Topics, ","), "process=0", "auto.offset.reset="+reset) {
		return result, m.Err()
	}
	c := m.World.Consumer(name)
	for heard := int64(0); result.Records < int64(s.MaxOutput) && m.elapsed()-heard < s.IdleMs && m.tick(); result.Ms = m.elapsed() {
		if result.JoinMs == 0 && len(c.View().Partitions) > 0 {
			result.JoinMs = m.elapsed()
		}
		if c.Processed() > result.Records {
			result.Records, heard = c.Processed(), m.elapsed()
		}
	}
	result.Bytes = r.estimateBytes(s.Topics, result.Records)
	return result, m.finish("consumer", name)
}

// estimateBytes returns the size of the keys and values of n records, from the first records of each partition.
func (r *runner) estimateBytes(topics []string, n int64) int64 {
	e, bytes, records := r.world.Engine(), int64(0), int64(0)
	for _, name := range topics {
		t, _ := e.Topic(name)
		for p := range protocol.Partition(t.Partitions) {
			v, _ := e.Partition(t.ID, p)
			it := batch.Records(r.script.Decompress(e.Peek(t.ID, p, v.LogStart, 1)))
			for in := (batch.Record{}); it.Next(&in); records++ {
				bytes += int64(len(in.Key) + len(in.Value))
			}
		}
	}
	return bytes * n / max(1, records)
}
