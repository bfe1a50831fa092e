package apps

import (
	"slices"

	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
)

// reading is the progress of a group in one topic.
type reading struct {
	Flow
	topic      string
	isMeasured bool // the offsets and both rates are known
	hasBacklog bool // the backlog is larger than a reader leaves that keeps up
	partitions []partitionReading
	backlog    int64 // the sum of the partitions' backlogs
	arriving   int64 // records written to the topic per second, in thousandths
	behindMs   int64 // how long the backlog took to arrive; 0 unless the reader is behind
	catchUpMs  int64 // when the backlog will be gone; 0 unless the reader is catching up
	gapMs      int64 // the longest time between two commits in a partition
}

type partitionReading struct {
	committed, lag int64
	isSlow         bool // the diagnosis says that the group reads the partition too slowly
	waiting        bool // the partition has records that the reader could process now
}

// measure returns the progress of a group in a topic. A reader that delays each record on purpose passes that
// delay in ms. The function isRead reports whether a running member owns a partition.
func (o *observation) measure(group, topic string, delayMs int64, isRead func(partition int32) bool) reading {
	g := reading{topic: topic, Flow: Flow{State: Fine}}
	var backlog, read int64
	unread, hasCommitted := 0, true
	for p, log := range o.Topics[topic] {
		key := readerKey{group, protocol.TopicPartition{Topic: topic, Partition: protocol.Partition(p)}}
		if log.End < 0 || o.meters.readers[key] == nil && len(o.meters.readers) >= maxCommits {
			return reading{topic: topic, Flow: Flow{Rate: unknown, Lag: unknown, State: Fine, Note: texts.Say("lag unknown")}}
		}
		r := o.sampleReader(key, log)
		isSlow := slices.ContainsFunc(o.Causes, func(c diagnosis.Cause) bool { return c.IsSlowReader(group, key.TopicPartition) })
		one := partitionReading{r.committed, log.lag(r.committed), isSlow, log.readable(r.committed) >= diagnosis.MinWaitingLag}
		g.partitions, g.Lag, g.gapMs = append(g.partitions, one), g.Lag+one.lag, max(g.gapMs, r.gapMs())
		switch rate := r.rate(log); {
		case !isRead(int32(p)):
			unread++
		case rate == unknown || read == unknown:
			read, backlog = unknown, backlog+r.backlog(log)
			hasCommitted = hasCommitted && (rate != unknown || r.commits != nil)
		default:
			read, backlog = read+rate, backlog+r.backlog(log)
		}
	}
	offsets, records := o.sampleTopic(topic).rates(rateWindow(g.gapMs))
	// A single commit gives no rate. But a reader that left no backlog has read the records as fast as they arrived.
	if read == unknown && hasCommitted && unread == 0 && backlog <= scale(offsets, normalMs, 1_000_000) {
		read = offsets
	}
	if g.Rate, g.arriving = read, records; read > 0 && offsets > 0 {
		g.Rate = scale(read, records, offsets) // leaves out the transaction markers
	}
	g.backlog, g.isMeasured = backlog, read != unknown && offsets != unknown
	g.describeBacklog(read, offsets, o.meters.stepMs, delayMs)
	if unread > 0 {
		g.State, g.Note = Stopped, texts.Say("{0} of {1} not read", itoa(unread), texts.Count(int64(len(g.partitions)), "{0} partition", "{0} partitions"))
	}
	return g
}

// sampleReader adds the current observation to the meter of a group in a partition.
func (o *observation) sampleReader(key readerKey, log Log) *readerMeter {
	r := o.meters.readers[key]
	if r == nil {
		r = &readerMeter{}
		o.meters.readers[key] = r
	}
	committed, ok := o.committed[key]
	if !ok {
		committed = unknown
	}
	r.observe(o.At, committed, log)
	r.intervalMs = o.meters.intervals[key.group]
	return r
}

// rateWindow returns the window for the rates of an application that commits every gapMs.
func rateWindow(gapMs int64) int64 { return min(max(windowMs, gapMs), maxWindowMs) }

// describeBacklog sets the state of a reading. The state is Slow only if the diagnosis says so. The rates are offsets
// per second, in thousandths. The time between two observations and the reader's delay add to a normal backlog.
func (g *reading) describeBacklog(read, written, stepMs, delayMs int64) {
	if g.backlog == 0 || !g.isMeasured {
		return
	}
	ms := scale(g.backlog, 1_000_000, max(read, written))
	switch g.hasBacklog = g.backlog >= minBacklog && (read == 0 || ms > normalMs+stepMs+delayMs); {
	case g.hasBacklog && read > scale(written, 100+trendPercent, 100):
		g.State, g.behindMs, g.catchUpMs = Catching, ms, scale(g.backlog, 1_000_000, read-written)
		g.Note = texts.Say("catching up")
	case !slices.ContainsFunc(g.partitions, func(p partitionReading) bool { return p.isSlow }):
	case delayMs > 0 && !g.hasBacklog: // the diagnosis does not know that the reader waits on purpose
	case read == 0:
		g.State, g.Note = Slow, texts.Say("no commits")
	default:
		g.State, g.behindMs, g.Note = Slow, ms, texts.Say("{0} wait", span(ms))
	}
}

// topicState returns the state of the topic and of its arrow. A stopped reader is no problem of the topic while no
// record waits.
func (g *reading) topicState() State {
	if g.State == Stopped && g.Lag == 0 {
		return Fine
	}
	return g.State
}

// addLag adds the lag of a partition to the chip of the partition's reader.
func (g *reading) addLag(chip *Chip, partition int32) {
	if partition < 0 || int(partition) >= len(g.partitions) {
		return
	}
	p := &g.partitions[partition]
	if chip.Lag = max(0, chip.Lag) + p.lag; g.State == Slow && p.isSlow {
		chip.State = Slow
	}
}

// writeFlow returns the flow of records into a topic, for an application that commits every gapMs.
func (o *observation) writeFlow(topic string, gapMs int64) Flow {
	_, records := o.sampleTopic(topic).rates(rateWindow(gapMs))
	return Flow{Rate: records, Lag: unknown, State: Fine}
}

// topicsOf returns the existing topics that a consumer group reads, sorted. The commits count only while the group
// is not stable, because they remain after the group has stopped reading a topic.
func (o *observation) topicsOf(g *Group) []string {
	if list, known := o.reads[g]; known {
		return list
	}
	var list []string
	add := func(at protocol.TopicPartition) {
		if i, found := slices.BinarySearch(list, at.Topic); !found && o.Topics[at.Topic] != nil {
			list = slices.Insert(list, i, at.Topic)
		}
	}
	for i := range g.Members {
		for _, at := range g.Members[i].Partitions {
			add(at)
		}
	}
	for i := 0; i < len(g.Commits) && (!g.Stable || len(g.Members) == 0); i++ {
		add(g.Commits[i].TopicPartition)
	}
	o.reads[g] = list
	return list
}

// measureGroup returns the progress of a consumer group in a topic. During a rebalance, all partitions count as read.
func (o *observation) measureGroup(g *Group, topic string, delayMs int64) reading {
	owned, running := map[int32]bool{}, false
	for i := range g.Members {
		m := &g.Members[i]
		running = running || m.SilentSince == 0
		for _, at := range m.Partitions {
			if at.Topic == topic && m.SilentSince == 0 {
				owned[int32(at.Partition)] = true
			}
		}
	}
	return o.measure(g.Name, topic, delayMs, func(partition int32) bool { return owned[partition] || running && !g.Stable })
}
