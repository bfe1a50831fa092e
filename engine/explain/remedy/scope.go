package remedy

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/explain/diagnosis"
	"partita/engine/sim"
	"partita/engine/sim/goal"
)

// A backlog is normal if it is at most minNormal records, plus the records that arrive in normalMs. A healthy
// group that commits every five seconds stays well below that limit.
const (
	normalMs  = 10_000
	minNormal = 10
)

// scope selects the parts of a cluster by which the remedies of one cause are judged. Other causes can exist at
// the same time. They must not count against a remedy.
type scope struct {
	cause     diagnosis.Cause
	others    []diagnosis.Cause // the other causes at the start
	groups    []string          // the groups whose lag counts
	topics    []string          // the topics that these groups read, or all topics if writes is true
	unrelated []string          // the producers whose waiting and refused records belong to another trouble
	promises  []goal.Goal       // the promises that hold at the start
	broken    string            // the condition of the broken promise that stands in for the cause; else empty
	writes    bool              // the cause lies with brokers or producers, so waiting writes count
	// The cause does not stop any records, like a dead broker whose partitions have other leaders. A remedy works
	// only if the cause disappears.
	strict bool
	// The cause lies in a tab or a real Kafka client. A copy cannot play that client, so no trial runs.
	hidden     bool
	normal     int64             // the largest backlog that is normal, in records
	sizes      []diagnosis.Topic // the topics with their partition counts at the start
	replicated []string          // the topics with more than one replica
}

func newScope(w *sim.World, cluster *diagnosis.Cluster, causes []diagnosis.Cause, index int) *scope {
	c := &causes[index]
	s := &scope{cause: *c, others: lists.RemoveAt(slices.Clone(causes), index), normal: minNormal, sizes: slices.Clone(cluster.Topics),
		writes: c.Kind < diagnosis.Disconnected || len(c.Groups) == 0}
	for i := range cluster.Groups {
		if g := &cluster.Groups[i]; s.includes(g) {
			s.groups = append(s.groups, g.Name)
			s.hidden = s.hidden || s.blamesExternalClient(g)
			s.addTraffic(w, g)
		}
	}
	if s.writes = s.writes || len(s.groups) == 0; s.writes {
		s.topics = nil
		for _, t := range cluster.Topics {
			s.topics = append(s.topics, t.Name)
		}
		s.normal = max(s.normal, minNormal+s.writeRate(w, false)*normalMs/1_000_000)
	}
	for _, p := range w.Producers() {
		if !slices.Contains(c.Producers, p.Name) && (!slices.Contains(s.topics, p.Generator().Topic) || lists.Has(s.others, func(o diagnosis.Cause) bool {
			return o.Kind >= diagnosis.Disconnected && o.Kind != diagnosis.OpenTxn && slices.Contains(o.Producers, p.Name)
		})) {
			s.unrelated = append(s.unrelated, p.Name)
		}
	}
	for _, name := range s.topics {
		t, _ := w.Engine().Topic(name)
		if v, _ := w.Engine().Partition(t.ID, 0); v.Replicas > 1 && !t.Internal {
			s.replicated = append(s.replicated, name)
		}
	}
	s.strict = !stopsRecords(c) && !isSlowness(c) && c.Kind != diagnosis.Deleted && c.Kind != diagnosis.Recreated
	return s
}

// isSlowness reports whether a cause says that a group is too slow. Such causes come and go with the commits, and
// turn into each other. Only the lag shows whether they have ended.
func isSlowness(c *diagnosis.Cause) bool {
	return c.Kind == diagnosis.Behind || c.Kind == diagnosis.HotKey || c.Kind == diagnosis.Busy
}

// existedBefore reports whether a cause in a copy is one of the other causes at the start. A group that loses
// records to retention is too slow in any case.
func (s *scope) existedBefore(c *diagnosis.Cause) bool {
	return isSlowness(c) && s.cause.Kind == diagnosis.Deleted || lists.Has(s.others, func(o diagnosis.Cause) bool {
		return isSameCause(c, &o) || isSlowness(c) && isSlowness(&o) && overlap(c.Groups, o.Groups)
	})
}

// includes reports whether a group's lag counts. For a cause in brokers or producers, these are the groups that
// have a running member and no trouble of their own.
func (s *scope) includes(g *diagnosis.Group) bool {
	if !s.writes {
		return slices.Contains(s.cause.Groups, g.Name)
	}
	return lists.Has(g.Members, func(m diagnosis.Member) bool { return m.State == diagnosis.MemberRunning }) &&
		!lists.Has(s.others, func(c diagnosis.Cause) bool {
			return c.Kind >= diagnosis.Disconnected && c.Kind.Harms() && slices.Contains(c.Groups, g.Name)
		})
}

// addTraffic adds the topics of a group, and the backlog that is normal for the rate of these topics.
func (s *scope) addTraffic(w *sim.World, g *diagnosis.Group) {
	var read scope
	if s.cause.Topic != "" {
		read.topics = []string{s.cause.Topic}
	}
	for i := range g.Progress {
		if topic := g.Progress[i].Topic; !slices.Contains(read.topics, topic) {
			read.topics = append(read.topics, topic)
		}
	}
	s.topics = append(s.topics, read.topics...)
	s.normal += read.writeRate(w, false) * normalMs / 1_000_000
}

// writeRate returns the rate at which producers create records for the scope's topics, in thousandths of a record
// per second. If able is true, it leaves out transactional producers that a fatal error has stopped. Such a
// producer creates no records, so its failed writes appear in no other count.
func (s *scope) writeRate(w *sim.World, able bool) (rate int64) {
	for _, p := range w.Producers() {
		if gen := p.Generator(); p.Busy() && slices.Contains(s.topics, gen.Topic) && !(able && p.IsStopped()) && !slices.Contains(s.unrelated, p.Name) {
			rate += gen.Rate
		}
	}
	return rate
}

// blamesExternalClient reports whether the cause lies in a running member of the group that is not simulated.
func (s *scope) blamesExternalClient(g *diagnosis.Group) bool {
	isExternalClient := func(m *diagnosis.Member) bool { return m.App == nil && m.State == diagnosis.MemberRunning }
	for i := range g.Members {
		m := &g.Members[i]
		if isExternalClient(m) && lists.Has(s.cause.Members, func(ref diagnosis.MemberRef) bool { return ref.ID == m.ID }) {
			return true
		}
	}
	slow := s.cause.Kind == diagnosis.Behind || s.cause.Kind == diagnosis.HotKey
	return slow && lists.Has(g.Progress, func(p diagnosis.Progress) bool {
		return p.Owner >= 0 && isExternalClient(&g.Members[p.Owner]) && slices.Contains(s.cause.Partitions, p.TopicPartition)
	})
}

// concerns reports whether a cause in a copy counts against the remedy. A new cause counts unless it is confined
// to groups outside the scope.
func (s *scope) concerns(c *diagnosis.Cause) bool {
	if isSameCause(c, &s.cause) {
		return true
	}
	if lists.Has(s.others, func(o diagnosis.Cause) bool { return isSameCause(c, &o) }) {
		return !s.writes && overlap(c.Groups, s.groups) // a second cause in the same group keeps records from flowing
	}
	return c.Kind < diagnosis.Disconnected || len(c.Groups) == 0 && !overlap(c.Producers, s.unrelated) || overlap(c.Groups, s.groups)
}

// persists reports whether a cause in a copy is the original cause. A cause that has lost all its effects no longer
// counts, such as a cut link to a broker that the remedy has stopped. A frozen broker that was killed still counts.
func (s *scope) persists(c *diagnosis.Cause) bool {
	if s.cause.Kind == diagnosis.Silent && c.Kind == diagnosis.Down {
		return true
	}
	return isSameCause(c, &s.cause) && (len(c.Effects) > 0 || len(s.cause.Effects) == 0)
}

// isSameCause reports whether two causes, diagnosed at different times, have the same kind and subject.
func isSameCause(a, b *diagnosis.Cause) bool {
	blamesBoth := func(m diagnosis.MemberRef) bool {
		return lists.Has(b.Members, func(o diagnosis.MemberRef) bool { return o.Name == m.Name })
	}
	if a.Kind == diagnosis.Stopped && !lists.Has(a.Members, blamesBoth) {
		return false
	}
	return a.Kind == b.Kind && (a.Kind < diagnosis.Disconnected || a.Text == b.Text || overlap(a.Groups, b.Groups) || overlap(a.Producers, b.Producers))
}

func overlap(a, b []string) bool {
	return lists.Has(a, func(name string) bool { return slices.Contains(b, name) })
}

// stopsRecords reports whether a cause keeps records from being written, read or committed. A group that is only
// too slow does not count: its lag shows whether it recovers.
func stopsRecords(c *diagnosis.Cause) bool {
	switch c.Kind {
	case diagnosis.Down, diagnosis.Silent, diagnosis.Cut, diagnosis.Slow, diagnosis.Late:
		return lists.Has(c.Effects, func(e diagnosis.Effect) bool { return e.Kind != diagnosis.Late })
	case diagnosis.Disconnected:
		return lists.Has(c.Effects, func(e diagnosis.Effect) bool {
			return e.Kind == diagnosis.Waiting || e.Kind == diagnosis.Unread || len(e.Partitions) > 0
		})
	case diagnosis.Behind, diagnosis.HotKey, diagnosis.Busy, diagnosis.Missed, diagnosis.Deleted, diagnosis.Recreated:
		return false
	}
	return c.Kind.Harms()
}
