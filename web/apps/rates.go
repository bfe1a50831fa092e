package apps

import (
	"cmp"

	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
)

// This file derives rates from offsets, and measures how far a reader is behind. The lag alone cannot tell: Kafka
// Streams commits every 30 s by default, so the lag of a healthy application rises and falls. The lag that is left
// right after a commit is the reader's backlog. Only package diagnosis decides whether a reader is slow.

const (
	// A rate is an average over at least windowMs. The window grows up to maxWindowMs for an application that
	// commits rarely, because such an application also flushes its caches rarely.
	windowMs, maxWindowMs = 10_000, 60_000
	// A backlog is normal if it has fewer than minBacklog records, or arrives within normalMs.
	normalMs, minBacklog = 5000, 20
	// trendPercent is the difference between the rates of reading and writing below which a backlog counts as
	// steady.
	trendPercent = 5
	// minCommits is the number of commits that show how often a group commits. A rebalance causes extra commits, so
	// two are not enough.
	minCommits = 4
)

// meters holds the recent offsets of the topics and groups of all applications.
type meters struct {
	topics    map[string]*topicMeter
	readers   map[readerKey]*readerMeter
	intervals map[string]int64 // the shortest known commit interval of each group in any partition, in ms
	stepMs    int64            // the time between the last two observations
	at        int64            // the time of the last observation
}

type readerKey struct {
	group string
	protocol.TopicPartition
}

// topicMeter holds the samples of one topic, oldest first.
type topicMeter struct {
	samples []topicSample
}

// topicSample holds the sum of a topic's high watermarks, and the number of records since the first sample.
type topicSample struct{ at, end, records int64 }

// readerMeter follows the commits of one group in one partition.
type readerMeter struct {
	seenAt    int64          // the last observation that included the group
	committed int64          // -1 without a commit
	commits   []commitSample // the observations in which the committed offset had advanced, oldest first
	// waitingSince is the last time at which the group committed or had nothing to read.
	waitingSince int64
	intervalMs   int64 // see meters.intervals; 0 if not known
}

type commitSample struct{ at, offset, backlog int64 }

// advance begins a new observation, and drops the meters that the previous observation did not use.
func (m *meters) advance(c *Cluster) {
	if m.topics == nil {
		m.topics, m.readers, m.at = map[string]*topicMeter{}, map[readerKey]*readerMeter{}, c.At
	}
	for name, t := range m.topics {
		if t.samples[len(t.samples)-1].at < m.at {
			delete(m.topics, name)
		}
	}
	m.intervals = map[string]int64{}
	for key, r := range m.readers {
		if r.seenAt < m.at {
			delete(m.readers, key)
		} else if gap := r.gapMs(); len(r.commits) >= minCommits {
			m.intervals[key.group] = min(gap, cmp.Or(m.intervals[key.group], gap))
		}
	}
	m.stepMs, m.at = c.At-m.at, c.At
}

// sampleTopic adds the current observation to the meter of a topic. It returns nil if an offset is not known.
func (o *observation) sampleTopic(topic string) *topicMeter {
	t := o.meters.topics[topic]
	if t != nil && t.samples[len(t.samples)-1].at == o.At {
		return t
	}
	now := topicSample{at: o.At}
	for _, log := range o.Topics[topic] {
		if log.End < 0 {
			return nil
		}
		now.end += log.End
	}
	if t == nil || now.end < t.samples[len(t.samples)-1].end { // the topic is new, or was created again
		t = &topicMeter{}
		o.meters.topics[topic] = t
	} else if last := t.samples[len(t.samples)-1]; o.Counted {
		now.records = last.records + o.written[topic]
	} else {
		now.records = last.records + now.end - last.end
	}
	for len(t.samples) > 1 && o.At-t.samples[1].at >= maxWindowMs {
		t.samples = t.samples[1:]
	}
	t.samples = append(t.samples, now)
	return t
}

// rates returns the offsets and the records per second in a window, in thousandths. Both are -1 before the second
// sample. t can be nil.
func (t *topicMeter) rates(window int64) (offsets, records int64) {
	if t == nil || len(t.samples) < 2 {
		return unknown, unknown
	}
	first, last := t.samples[0], t.samples[len(t.samples)-1]
	for _, s := range t.samples {
		if last.at-s.at >= window {
			first = s
		}
	}
	return perSecond(last.end-first.end, last.at-first.at), perSecond(last.records-first.records, last.at-first.at)
}

// perSecond returns a rate in thousandths. It saturates, because a client can commit any offset.
func perSecond(n, ms int64) int64 { return min(n, 1<<40) * 1_000_000 / max(1, ms) }

// scale returns n * times / over without an overflow.
func scale(n, times, over int64) int64 {
	return int64(min(float64(n)*float64(times)/float64(max(1, over)), 1<<52))
}

// observe adds the current offsets of a partition to the meter.
func (r *readerMeter) observe(now, committed int64, log Log) {
	switch {
	case r.seenAt == now:
		return
	case r.seenAt == 0 || committed < r.committed:
		*r = readerMeter{waitingSince: now}
	case committed > r.committed:
		for len(r.commits) >= minCommits && now-r.commits[1].at >= windowMs {
			r.commits = r.commits[1:]
		}
		r.commits, r.waitingSince = append(r.commits, commitSample{now, committed, log.readable(committed)}), now
	}
	if r.seenAt, r.committed = now, committed; log.readable(committed) < diagnosis.MinWaitingLag {
		r.waitingSince = now
	}
}

// readable returns the number of offsets after a committed offset that no open transaction holds back.
func (l Log) readable(committed int64) int64 {
	if l.Stable >= 0 {
		l.End = l.Stable
	}
	return l.lag(committed)
}

// lag returns the number of offsets after a committed offset. Without a commit, it counts from the log start.
func (l Log) lag(committed int64) int64 {
	if committed < 0 {
		committed = max(0, l.Start)
	}
	return max(0, l.End-committed)
}

// gapMs returns the longest recent time between two commits, or 0 before the second commit.
func (r *readerMeter) gapMs() (ms int64) {
	for i := 1; i < len(r.commits); i++ {
		ms = max(ms, r.commits[i].at-r.commits[i-1].at)
	}
	return ms
}

// isOverdue reports whether records have waited much longer for a commit than usual.
func (r *readerMeter) isOverdue() bool {
	patience := int64(diagnosis.StalledMs)
	if r.intervalMs > 0 {
		patience = min(patience, max(windowMs, 2*r.intervalMs, 2*r.gapMs()))
	}
	return r.seenAt-r.waitingSince > patience
}

// backlog returns the part of the lag that the reader is known not to have processed.
func (r *readerMeter) backlog(log Log) int64 {
	switch readable := log.readable(r.committed); {
	case r.isOverdue():
		return readable
	case len(r.commits) > 0:
		return min(readable, r.commits[len(r.commits)-1].backlog)
	}
	return 0
}

// rate returns the committed offsets per second, in thousandths. It is -1 until the reader has committed twice,
// unless the reader has had nothing to do or has got stuck.
func (r *readerMeter) rate(log Log) int64 {
	if len(r.commits) < 2 {
		if r.isOverdue() || log.readable(r.committed) < diagnosis.MinWaitingLag {
			return 0
		}
		return unknown
	}
	first, last, gap := r.commits[0], r.commits[len(r.commits)-1], r.gapMs()
	if r.seenAt-last.at > max(gap, r.intervalMs)+windowMs && (r.isOverdue() || log.readable(r.committed) < diagnosis.MinWaitingLag) {
		return 0
	}
	return perSecond(last.offset-first.offset, max(last.at, r.seenAt-gap)-first.at)
}
