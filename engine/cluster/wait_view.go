package cluster

import (
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
	"partita/engine/kernel"
)

// The methods in this file show what fetches and records wait for. They change nothing.

// WaitingFetch is a Fetch that a broker has not answered yet, as far as it concerns one partition.
type WaitingFetch struct {
	From                protocol.Session
	Offset              protocol.Offset // the offset that the fetch asks for
	MinBytes, MaxWaitMs int32
	ReadCommitted       bool
	Until               protocol.Time // when MaxWaitMs has passed
}

// WaitingFetches returns the waiting fetches for a partition whose sessions the function accepts.
func (e *Engine) WaitingFetches(id protocol.TopicID, index protocol.Partition, accepts func(protocol.Session) bool) (list []WaitingFetch) {
	for i := range e.fetches.delayed {
		f := &e.fetches.delayed[i]
		if !accepts(f.From) {
			continue
		}
		for _, p := range f.cmd.Parts {
			if p.Topic == id && p.Partition == index {
				list = append(list, WaitingFetch{f.From, p.Offset, f.cmd.MinBytes, f.cmd.MaxWaitMs, f.cmd.Committed, f.until})
			}
		}
	}
	return list
}

// Storage holds the facts by which retention and compaction decide about one offset.
type Storage struct {
	Config      config.Topic
	Newest      int64           // the largest timestamp in the offset's segment and in the older segments
	BytesAfter  int64           // the size of the later segments
	Active      protocol.Offset // the base offset of the active segment
	CleanableTo protocol.Offset // the offset at which compaction would stop now
	IsDirty     bool            // the log cleaner compacts the log in its next round
	NextCheck   protocol.Time   // when the leader next applies retention.ms; 0 if no check is planned
}

// Storage returns the facts about an offset of a partition. They are empty if the partition does not exist.
func (e *Engine) Storage(id protocol.TopicID, index protocol.Partition, o protocol.Offset) (s Storage) {
	p := e.partitionAt(id, index)
	if p == nil {
		return s
	}
	c, now, bases := p.config(), int64(e.k.Wall()), e.Segments(id, index)
	cleanable := p.Cleanable(p.lastStable(), c, now)
	s = Storage{Config: *c, Active: protocol.Offset(bases[len(bases)-1]), CleanableTo: cleanable.To, IsDirty: cleanable.Worthwhile(c, now)}
	s.Newest, s.BytesAfter = p.MeasureThrough(o)
	check := kernel.TimerKind(timerLogRetention)
	if c.Has(config.Compact) {
		check = timerLogCleaner
	}
	for _, t := range e.k.Timers.All() {
		if t.Kind == check && int32(t.Owner) == p.actingLeader() && !e.isStale(&t) {
			s.NextCheck = t.At
		}
	}
	return s
}
