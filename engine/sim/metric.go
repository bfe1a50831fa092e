package sim

import (
	"partita/engine"
	"partita/engine/protocol"
)

// What an engineer on call looks at: figures over time, and what a service promises. Both are looked at
// as time goes on to another second, so they are the same however a run is cut into slices.
const (
	watchMs protocol.Time = 1000
	// MetricMs is the time from one value of a metric to the next, in ms.
	MetricMs protocol.Time = 5 * watchMs
	// MetricValuesMost bounds the values of a metric: the last ten minutes.
	MetricValuesMost = 120
	// MetricsMost bounds the metrics of a run.
	MetricsMost = 8
	// NoValue is the value of a metric while nobody reports it.
	NoValue = -1
)

// Metric is a figure that is followed over time, under the name by which Kafka's clients and brokers
// report it.
type Metric struct {
	Name   string
	Of     string  // a group, topic or producer; empty: the whole cluster
	Rate   bool    // its values are thousandths a second
	Values []int64 // oldest first, one every MetricMs; never written to: snapshots share them
	total  int64   // what a rate has counted up to the newest value
	since  protocol.Time
}

// measure is how a metric is taken. One that is a rate counts from the beginning.
type measure struct {
	name string
	of   string // what it is about: "group", "topic", "producer"; empty: the whole cluster
	rate bool
	take func(w *World, of string) int64
}

// Names and meanings: Kafka's documentation, "Monitoring". Lag and consumption are of all consumers of a
// group together.
var measures = [...]measure{
	{"records-lag-max", "group", false, (*World).lagMost},
	{"records-consumed-rate", "group", true, (*World).consumed},
	{"rebalance-total", "group", false, (*World).rebalances},
	{"MessagesInPerSec", "topic", true, (*World).written},
	{"record-send-rate", "producer", true, func(w *World, of string) int64 { return w.ofProducer(of, (*Producer).Sent) }},
	{"record-error-rate", "producer", true, func(w *World, of string) int64 { return w.ofProducer(of, (*Producer).Failed) }},
	{"UnderReplicatedPartitions", "", false, func(w *World, _ string) int64 {
		return w.partitions(func(_ *engine.TopicView, p *engine.PartitionView) bool { return p.InSync < p.Replicas })
	}},
	{"UnderMinIsrPartitionCount", "", false, func(w *World, _ string) int64 {
		return w.partitions(func(t *engine.TopicView, p *engine.PartitionView) bool { return int64(p.InSync) < int64(t.MinISR) })
	}},
	{"OfflinePartitionsCount", "", false, func(w *World, _ string) int64 {
		return w.partitions(func(_ *engine.TopicView, p *engine.PartitionView) bool { return p.Leader < 0 })
	}},
}

// MetricNames lists the metrics that can be followed.
func MetricNames() []string {
	names := make([]string, len(measures))
	for i := range measures {
		names[i] = measures[i].name
	}
	return names
}

// MetricOf is what a metric is about: "group", "topic" or "producer"; empty for the whole cluster. One of
// topics is also there for all of them together. It is false for a metric that there is not.
func MetricOf(name string) (of string, all, ok bool) {
	if m := measureNamed(name); m != nil {
		return m.of, m.of == "" || m.of == "topic", true
	}
	return "", false, false
}

func measureNamed(name string) *measure {
	for i := range measures {
		if measures[i].name == name {
			return &measures[i]
		}
	}
	return nil
}

// Follow follows a metric from now on.
func (w *World) Follow(name, of string) {
	m := measureNamed(name)
	n := len(w.metrics)
	w.metrics = append(w.metrics[:n:n], Metric{Name: name, Of: of, Rate: m.rate, total: m.take(w, of), since: w.now})
}

// Metrics lists what is followed, in the order in which that began; lent, and not to be written to.
func (w *World) Metrics() []Metric { return w.metrics }

// watch looks at metrics and promises at each second that has passed whole before a time.
func (w *World) watch(before protocol.Time) {
	if len(w.metrics) == 0 && len(w.goals.list) == 0 {
		return
	}
	for at := w.now - w.now%watchMs; at < before; at = at.Plus(watchMs) {
		if at <= w.watched {
			continue
		}
		w.watched = at
		w.keepPromises(at)
		if at%MetricMs == 0 {
			w.sampleMetrics(at)
		}
	}
}

// sampleMetrics adds a value to each metric that was followed for long enough.
func (w *World) sampleMetrics(now protocol.Time) {
	list := append([]Metric(nil), w.metrics...) // snapshots have the old one
	for i := range list {
		m := &list[i]
		if now-m.since < MetricMs {
			continue
		}
		value := measureNamed(m.Name).take(w, m.Of)
		if m.Rate {
			value, m.total = max(0, value-m.total)*1_000_000/int64(MetricMs), value
		}
		old := m.Values[max(0, len(m.Values)+1-MetricValuesMost):]
		m.Values = append(old[:len(old):len(old)], value)
	}
	w.metrics = list
}

// lagMost is how far the last consumer of a group is behind in one of its partitions.
func (w *World) lagMost(group string) int64 {
	most := int64(NoValue)
	for _, c := range w.consumers {
		if c.Group != group || c.state != Running {
			continue
		}
		for _, v := range c.View().Partitions {
			if p, ok := w.engine.Partition(v.ID, v.Partition); ok && v.Position >= 0 {
				most = max(most, p.Lag(v.Position))
			}
		}
	}
	return most
}

func (w *World) consumed(group string) (n int64) {
	for _, c := range w.consumers {
		if c.Group == group {
			n += c.processed
		}
	}
	return n
}

func (w *World) rebalances(group string) int64 {
	if g, ok := w.engine.Group(group); ok {
		return int64(g.Generation)
	}
	return NoValue
}

func (w *World) written(topic string) (n int64) {
	w.engine.Topics(func(t engine.TopicView) bool {
		for p := range protocol.Partition(t.Partitions) {
			if v, ok := w.engine.Partition(t.ID, p); ok && (topic == "" || t.Name == topic) {
				n += int64(v.LogEnd)
			}
		}
		return true
	})
	return n
}

func (w *World) ofProducer(name string, count func(*Producer) int64) int64 {
	if p := w.Producer(name); p != nil {
		return count(p)
	}
	return 0
}

// partitions counts those of all topics, Kafka's own too, for which something holds.
func (w *World) partitions(holds func(*engine.TopicView, *engine.PartitionView) bool) (n int64) {
	w.engine.Topics(func(t engine.TopicView) bool {
		for p := range protocol.Partition(t.Partitions) {
			if v, ok := w.engine.Partition(t.ID, p); ok && holds(&t, &v) {
				n++
			}
		}
		return true
	})
	return n
}
