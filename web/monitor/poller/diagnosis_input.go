package poller

import (
	"cmp"
	"iter"
	"maps"
	"slices"
	"time"

	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
	"partita/web/monitor/client"
)

// This file converts a snapshot to the input of package diagnosis, which alone decides what is wrong. It also
// stores when each state began, because a cluster reports only its present state.

// state identifies a condition, such as "broker 1 is down", whose start time is stored. Unused fields are zero.
type state struct {
	name      string // such as "down" or "leader"
	number    int32  // a broker id or a gapKind
	group     string
	partition protocol.TopicPartition
}

// startTimes maps each present state to the time at which a poll first saw it.
type startTimes map[state]diagnosis.StartTime

func startTimeAt(t time.Time, longer bool) diagnosis.StartTime {
	return diagnosis.StartTime{At: protocol.Time(t.UnixMilli()), Longer: longer}
}

// collector builds the facts of one snapshot.
type collector struct {
	*snapshot
	before startTimes          // the start times of the states in the previous snapshot
	now    diagnosis.StartTime // the start time for a state that is new in this snapshot
}

// since stores and returns the time at which a current state began.
func (c collector) since(s state) diagnosis.StartTime {
	startTime, continues := c.before[s]
	if !continues {
		startTime = c.now
	}
	c.startTimes[s] = startTime
	return startTime
}

// diagnose sets the facts and the report of a snapshot. was is the previous successful snapshot, or nil.
func (p *snapshot) diagnose(was *snapshot) {
	c := collector{snapshot: p, now: startTimeAt(p.at, was == nil || p.at.Sub(was.at) > awayAfter)}
	if p.startTimes = (startTimes{}); was != nil {
		c.before = was.startTimes
	}
	p.facts = diagnosis.Cluster{Now: c.now.At, Live: true, Brokers: c.collectBrokers(), NoController: p.headless}
	if p.headless {
		p.facts.ControllerSince = c.since(state{name: "no controller"})
	}
	for i := range p.topics {
		t := &p.topics[i]
		topic := diagnosis.Topic{Name: t.Name, Partitions: int32(len(t.Partitions)), Internal: t.Internal}
		if traffic := p.surveyed[t.Name]; traffic.complete {
			if topic.Empty = traffic.Offsets == 0; !topic.Empty {
				topic.LastWrite = protocol.Time(cmp.Or(traffic.grew, traffic.first).UnixMilli())
			}
		}
		p.facts.Topics = append(p.facts.Topics, topic)
	}
	for at, part := range p.allPartitions() {
		if _, moves := p.moving[at]; moves || !p.isHealthy(part) {
			p.facts.Partitions = append(p.facts.Partitions, c.collectPartition(at, part))
		}
	}
	for i := range p.progress {
		p.facts.Groups = append(p.facts.Groups, c.collectGroup(&p.progress[i]))
	}
	for _, g := range p.gaps {
		p.facts.Gaps = append(p.facts.Gaps, diagnosis.Gap{Text: g.text, Advice: g.advice, Since: c.since(state{name: "gap", number: int32(g.kind)})})
	}
	p.report = diagnosis.Diagnose(&p.facts)
	if was != nil {
		keepStartTimes(&p.report, &was.report)
	}
}

// keepStartTimes copies the start time of each continuing cause from the previous report. A recomputed start time
// would drift, because the oldest unread record of a slow group gets newer, and old samples are dropped.
func keepStartTimes(now, before *diagnosis.Report) {
	type identity struct {
		kind diagnosis.Kind
		why  string
	}
	began := map[identity]diagnosis.StartTime{}
	for _, c := range slices.Backward(before.Causes) {
		began[identity{c.Kind, c.Why}] = c.Since
	}
	for i := range now.Causes {
		c := &now.Causes[i]
		if startTime, continues := began[identity{c.Kind, c.Why}]; continues && c.Kind != diagnosis.Unknown {
			c.Since = startTime
		}
	}
}

// diagnoseFailure sets the report of a snapshot whose poll failed. Only the failure is known, so the report has no
// other cause.
func (p *snapshot) diagnoseFailure() {
	total := diagnosis.Gap{Total: true, Since: startTimeAt(p.at, false), Text: texts.Say("The cluster does not answer. This is how it was."),
		Advice: texts.Say("It is asked again and again, and shown as soon as it answers.")}
	if p.unread != nil {
		total.Text, total.Advice = texts.Say("Partita could not read the cluster."), texts.Say("Partita keeps asking. The server's log has the details.")
	} else if p.neverAnswered() {
		total.Text = texts.Say("The cluster does not answer yet.")
	}
	p.report = diagnosis.Diagnose(&diagnosis.Cluster{Now: protocol.Time(p.time().UnixMilli()), Live: true, Gaps: []diagnosis.Gap{total}})
}

// collectBrokers returns the live brokers and all other brokers that have a replica, sorted by id.
func (c collector) collectBrokers() (list []diagnosis.Broker) {
	ids := map[int32]bool{}
	for _, b := range c.brokers {
		ids[b.ID] = true
	}
	for _, part := range c.allPartitions() {
		for _, id := range part.Replicas {
			ids[id] = true
		}
	}
	for _, id := range slices.Sorted(maps.Keys(ids)) {
		b := diagnosis.Broker{ID: id}
		switch {
		case !c.isBrokerLive(id):
			b.State = diagnosis.BrokerDown
		case slices.Contains(c.silent, id):
			b.State = diagnosis.BrokerSilent
		case c.slow[id] > 0:
			b.DelayMs, b.SlowSince = c.slow[id].Milliseconds(), c.since(state{name: "slow", number: id})
		}
		// A killed broker is first silent and then down. Both states share one start time.
		if b.State != diagnosis.BrokerRunning {
			b.Since = c.since(state{name: "away", number: id})
		}
		list = append(list, b)
	}
	return list
}

// isHealthy reports whether a partition has a leader, and all its replicas are in sync on healthy brokers.
func (p *snapshot) isHealthy(part *client.Partition) bool {
	return part.HasLiveLeader(p.brokers) && len(part.InSync) >= len(part.Replicas) && len(part.Offline) == 0 &&
		!slices.ContainsFunc(part.Replicas, func(id int32) bool {
			return !p.isBrokerLive(id) || slices.Contains(p.silent, id) || p.slow[id] > 0
		})
}

func (c collector) collectPartition(at protocol.TopicPartition, part *client.Partition) diagnosis.Partition {
	moving, moves := c.moving[at]
	out := diagnosis.Partition{TopicPartition: at, Leader: part.Leader, MinISR: int32(c.minISRs[at.Topic]), Moving: moves}
	if !part.HasLiveLeader(c.brokers) {
		out.Leader = client.Unknown
	}
	out.LeaderSince = c.since(state{name: "leader", number: out.Leader, partition: at})
	out.ISRSince = c.since(state{name: "ISR size", number: int32(len(part.InSync)), partition: at})
	if moves {
		out.MovingSince = c.since(state{name: "moving", partition: at})
	}
	for _, id := range part.Replicas {
		r := diagnosis.Replica{Broker: id, InSync: slices.Contains(part.InSync, id), Adding: slices.Contains(moving.Adding, id)}
		r.Awaited = out.Leader < 0 && r.InSync && !c.isBrokerLive(id)
		// An offline replica on a live broker means a failed disk. The broker must also have been live when the
		// metadata was fetched, or it may just have restarted.
		r.Offline = slices.Contains(part.Offline, id) && c.isBrokerLive(id) && slices.Contains(c.lived, id)
		out.Replicas = append(out.Replicas, r)
	}
	return out
}

func (c collector) collectGroup(in *groupProgress) diagnosis.Group {
	g := diagnosis.Group{Name: texts.Name(in.Group), Share: in.Type == client.Share, Cooperative: in.cooperative, Unsure: in.Type == client.Classic,
		Streams: in.Type == client.Streams, Members: slices.Clone(in.members), Progress: slices.Clone(in.partitions)}
	if t := c.topic(protocol.OffsetsTopic); t != nil && len(t.Partitions) > 0 {
		g.Coordinator = protocol.Partition(protocol.CoordinatorPartition(in.Group, int32(len(t.Partitions))))
	}
	if !in.read {
		return g
	}
	switch in.State {
	case "PreparingRebalance":
		g.Phase = diagnosis.Joining
	case "CompletingRebalance":
		g.Phase = diagnosis.Syncing
	case "NotReady":
		g.NotReady = &diagnosis.NotReady{MissingSource: c.missingSource(in.described)}
	}
	// If the previous poll could not read this group, the start time of the group's state is unknown.
	read := state{name: "read", group: in.Group}
	_, known := c.before[read]
	c.now.Longer = c.now.Longer || !known // c is a copy
	c.since(read)
	g.Since = c.since(state{name: in.State, group: in.Group})
	for i := range g.Members {
		m := &g.Members[i]
		if j := slices.IndexFunc(m.Topics, func(name string) bool { return c.topic(name) == nil }); j >= 0 && !c.hidden.Topics {
			m.MissingTopic = texts.Name(m.Topics[j])
		}
	}
	for i := range g.Progress {
		if one := &g.Progress[i]; one.End >= 0 && one.Committed > one.End {
			one.AheadSince = c.since(state{name: "ahead", group: in.Group, partition: one.TopicPartition})
		}
	}
	return g
}

// missingSource returns a source topic of a streams group that the cluster does not list, or "". A coordinator
// describes the group only to users that are allowed to see all of its topics. g can be nil.
func (c collector) missingSource(g *client.Group) string {
	if g == nil || g.Streams == nil {
		return ""
	}
	for _, s := range g.Streams.Topology.Subtopologies {
		if i := slices.IndexFunc(s.Sources, func(name string) bool { return c.topic(name) == nil }); i >= 0 {
			return texts.Name(s.Sources[i])
		}
	}
	return ""
}

// allPartitions yields every partition of every topic, sorted.
func (p *snapshot) allPartitions() iter.Seq2[protocol.TopicPartition, *client.Partition] {
	return func(yield func(protocol.TopicPartition, *client.Partition) bool) {
		for i := range p.topics {
			t := &p.topics[i]
			for j := range t.Partitions {
				if !yield(protocol.TopicPartition{Topic: t.Name, Partition: protocol.Partition(j)}, &t.Partitions[j]) {
					return
				}
			}
		}
	}
}

// partition returns the metadata of a partition, or nil if the partition does not exist.
func (p *snapshot) partition(at protocol.TopicPartition) *client.Partition {
	if t := p.topic(at.Topic); t != nil && at.Partition >= 0 && int(at.Partition) < len(t.Partitions) {
		return &t.Partitions[at.Partition]
	}
	return nil
}

// hasWorkingLeader reports whether a partition's leader is a live broker that responds.
func (p *snapshot) hasWorkingLeader(part *client.Partition) bool {
	return part.HasLiveLeader(p.brokers) && !slices.Contains(p.silent, part.Leader)
}

func (p *snapshot) isBrokerLive(id int32) bool {
	return slices.ContainsFunc(p.brokers, func(b protocol.BrokerMetadata) bool { return b.ID == id })
}

// isBrokerDown reports whether a broker has replicas but is not live.
func (p *snapshot) isBrokerDown(id int32) bool {
	return slices.ContainsFunc(p.facts.Brokers, func(b diagnosis.Broker) bool { return b.ID == id && b.State == diagnosis.BrokerDown })
}
