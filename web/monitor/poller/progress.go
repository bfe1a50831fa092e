package poller

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
	"partita/web/monitor/client"
)

// Kafka does not report how long a record has waited for a group. This file derives that time from samples of the
// high watermark. Once a sample is above a record's offset, the record is known to exist.

const (
	// commitsWithin is the longest time that a healthy group needs to commit a new record. By default, consumers
	// commit every five seconds (auto.commit.interval.ms).
	commitsWithin = 10 * time.Second
	// sampleEvery is the minimum interval between two stored samples. A full list of samples covers nearly three
	// minutes.
	sampleEvery = 10 * time.Second
)

// samples is the history of one partition's high watermark. It is immutable, because surveys read it.
type samples struct {
	topic [16]byte       // the topic id
	list  []offsetSample // oldest first; never empty
}

// belongTo reports whether the samples are still valid for log: the log was not recreated or truncated. s can be
// nil.
func (s *samples) belongTo(log *surveyedLog) bool {
	return s != nil && s.topic == log.topic && log.end >= s.list[len(s.list)-1].offset
}

// explains reports whether the samples are enough to tell how long the record at an offset has waited. The oldest
// sample must be older than the record, or old enough to prove a long wait. s can be nil.
func (s *samples) explains(log *surveyedLog, offset int64, now time.Time) bool {
	return s.belongTo(log) && now.Sub(s.list[len(s.list)-1].at) < surveyValid &&
		(s.list[0].offset <= offset || now.Sub(s.list[0].at) >= diagnosis.StalledMs*time.Millisecond)
}

// with returns the samples after a survey has read the log at the given time. s can be nil.
func (s *samples) with(log *surveyedLog, at time.Time) *samples {
	list := log.history
	if list == nil && s.belongTo(log) {
		list = s.list
		if n := len(list); n > 1 && list[n-1].at.Sub(list[n-2].at) < sampleEvery {
			list = list[:n-1]
		}
	}
	return &samples{log.topic, append(slices.Clone(list[max(0, len(list)-maxSamples+1):]), offsetSample{at, log.end})}
}

// firstSeen returns the earliest time at which the record at an offset is known to have existed. It returns false
// if the log does not reach the offset. s can be nil.
func (s *samples) firstSeen(offset int64) (diagnosis.StartTime, bool) {
	if s != nil {
		for _, sample := range s.list {
			if sample.offset > offset {
				return startTimeAt(sample.at, true), true
			}
		}
	}
	return diagnosis.StartTime{}, false
}

// groupPartition is a partition that a group reads.
type groupPartition struct {
	group string
	protocol.TopicPartition
}

// uncommitted describes a partition that a group owns but has never committed in.
type uncommitted struct {
	topic [16]byte  // the topic id
	end   int64     // the high watermark when this state was first seen
	since time.Time // when this state was first seen
	grew  time.Time // when a higher watermark was first seen; zero: never
	old   bool      // the state may be much older than the field since says
}

// progressTracker holds the facts about progress that need more than one survey.
type progressTracker struct {
	samples     map[protocol.TopicPartition]*samples
	uncommitted map[groupPartition]uncommitted
}

// record updates the tracker with a survey. A partition or group that could not be read keeps its history.
// followsGap is true if the previous survey was missing or incomplete.
func (t *progressTracker) record(s *survey, followsGap bool) {
	next := progressTracker{map[protocol.TopicPartition]*samples{}, map[groupPartition]uncommitted{}}
	for at, log := range s.logs {
		if next.samples[at] = t.samples[at]; log.err == nil {
			next.samples[at] = t.samples[at].with(log, s.at)
		}
	}
	for key, state := range t.uncommitted {
		if g, log := s.groups[key.group], s.logs[key.TopicPartition]; g != nil && (g.err != nil || log != nil && log.err != nil) {
			next.uncommitted[key] = state
		}
	}
	for name, g := range s.groups {
		for _, at := range g.partitions {
			log, key := s.logs[at], groupPartition{name, at}
			if _, committed := g.commits.Offsets[at]; committed || log == nil || log.err != nil {
				continue
			}
			state, known := t.uncommitted[key]
			if !known || state.topic != log.topic {
				state = uncommitted{topic: log.topic, end: log.end, since: s.at, old: followsGap}
			}
			if log.end > state.end {
				state.grew = cmp.Or(state.grew, s.at)
			}
			next.uncommitted[key] = state
		}
	}
	*t = next
}

// groupProgress holds the facts about one group that the diagnosis needs.
type groupProgress struct {
	protocol.ListedGroup
	read       bool          // the members and commits are known
	described  *client.Group // nil if the group was not read
	members    []diagnosis.Member
	partitions []diagnosis.Progress
	// cooperative is true if the members keep reading during a rebalance.
	cooperative bool
}

// addSurvey stores the progress of all groups in the snapshot next. It also stores what could not be read.
func (p *poller) addSurvey(next *snapshot) {
	s := p.surveyor.last
	if s != nil && next.at.Sub(s.at) > surveyValid {
		s = nil
	}
	for _, name := range slices.Sorted(maps.Keys(p.listed)) {
		if p.config.Ignored.Match(name) {
			continue
		}
		l := p.listed[name]
		progress := groupProgress{ListedGroup: l.ListedGroup}
		if g := s.group(name); g != nil && g.err == nil {
			// Use the group state from the survey, so that it matches the members. A change of the state starts a
			// new survey.
			if progress.ListedGroup, progress.read = g.ListedGroup, true; g.described != nil {
				progress.State = g.described.State
			}
			progress.addMembers(g.described, l.rest)
			progress.partitions = p.surveyor.tracker.progressOf(g, s)
		}
		next.progress = append(next.progress, progress)
	}
	if p.surveyor.last != nil {
		next.hidden = p.surveyor.last.hidden
	}
	if s != nil {
		next.surveyed = s.traffic
	}
	next.gaps = p.findGaps(next, s)
}

// addMembers sets the members of a group, and marks the members that may be blocking its rebalance. A KIP-848
// coordinator reports each member's current and target assignment, so these members are known exactly. A classic
// coordinator reports only the member list, so every member from before the rebalance is a candidate. The
// parameter rest is the group before the rebalance, or nil.
func (g *groupProgress) addMembers(now *client.Group, rest *group) {
	if now == nil {
		return
	}
	g.described = now
	g.cooperative = now.Type != client.Classic || rest != nil && strings.HasPrefix(rest.Assignor, "cooperative")
	for i := range now.Members {
		m := &now.Members[i]
		member := diagnosis.Member{ID: m.ID, Name: nameOf(now, i), Topics: m.Topics, Expects: len(m.Now) > 0 || isRebalancing(now.State)}
		switch {
		case now.State == "PreparingRebalance":
			member.Late = rest == nil || rest.hasMember(m.ID)
		case (now.Type == client.Consumer || now.Type == client.Streams) && isRebalancing(now.State):
			member.Revoking = slices.DeleteFunc(slices.Clone(m.Now), func(at protocol.TopicPartition) bool { return slices.Contains(m.Next, at) })
			member.Late = !slices.Equal(m.Now, m.Next)
		}
		g.members = append(g.members, member)
	}
}

// progressOf returns a group's position in each of its partitions.
func (t *progressTracker) progressOf(g *surveyedGroup, s *survey) (list []diagnosis.Progress) {
	owner := map[protocol.TopicPartition]int{}
	if g.described != nil {
		for i := range g.described.Members {
			for _, at := range g.described.Members[i].Now {
				owner[at] = i + 1
			}
		}
	}
	for _, at := range g.partitions {
		log := s.logs[at]
		if log == nil {
			continue
		}
		committed := g.commits.Position(at, log.end)
		one := diagnosis.Progress{TopicPartition: at, Owner: owner[at] - 1, Committed: protocol.Offset(committed), Processed: client.Unknown, End: client.Unknown}
		if log.err == nil {
			one.Start, one.End = protocol.Offset(max(0, log.start)), protocol.Offset(log.end)
			// A consumer without a commit may have started at the end of the log. So count only records that
			// arrived later, until one of them has waited for longer than a first commit takes. A short look and a
			// long watch then come to the same verdict.
			next := max(committed, log.start)
			if state := t.uncommitted[groupPartition{g.Group, at}]; state.grew.IsZero() || s.at.Sub(state.grew) < commitsWithin {
				next = max(next, state.end)
			}
			one.WaitingSince, one.Waiting = t.samples[at].firstSeen(next)
			if since, open := t.samples[at].firstSeen(log.stable); open && log.stable >= 0 {
				one.Open = &diagnosis.Transaction{First: protocol.Offset(log.stable), Since: since}
			}
		}
		list = append(list, one)
	}
	return list
}

// progressOf returns the progress of a group, or nil if the group is unknown or ignored.
func (p *snapshot) progressOf(group string) *groupProgress {
	if i, ok := slices.BinarySearchFunc(p.progress, group, func(g groupProgress, name string) int { return strings.Compare(g.Group, name) }); ok {
		return &p.progress[i]
	}
	return nil
}

// progressIn returns the position of a group in one partition, or nil if the position is unknown.
func (p *snapshot) progressIn(group string, at protocol.TopicPartition) *diagnosis.Progress {
	if g := p.progressOf(group); g != nil {
		if i := slices.IndexFunc(g.partitions, func(one diagnosis.Progress) bool { return one.TopicPartition == at }); i >= 0 {
			return &g.partitions[i]
		}
	}
	return nil
}

// keepsUp reports whether a group is known to have committed every record that is older than commitsWithin.
func (p *snapshot) keepsUp(group string) bool {
	g := p.progressOf(group)
	recent := protocol.Time(p.at.Add(-commitsWithin - surveyEvery).UnixMilli())
	return g != nil && g.read && !slices.ContainsFunc(g.partitions, func(one diagnosis.Progress) bool {
		return !one.HasLag() || one.Lag() > 0 && (one.Committed < 0 || one.WaitingSince.At < recent)
	})
}
