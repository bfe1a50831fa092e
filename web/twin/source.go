package twin

import (
	"slices"
	"time"

	"partita/engine/diagnosis"
	"partita/engine/protocol"
	"partita/web/remote"
)

// Source holds the facts that a watcher has read from a real cluster. This package does not modify them.
type Source struct {
	remote.Metadata
	Facts *diagnosis.Cluster
	Cause *diagnosis.Cause // the trouble to copy; one of the causes that Diagnose found in Facts
	// Groups has the description of each group that could be read, by the group's name in Facts. Its members are
	// in the same order as in Facts.
	Groups map[string]*remote.Group
	Paces  map[string]*Pace // the commits of each member, by member id
}

// Pace is the recent history of one member's commits. It is immutable.
type Pace struct {
	Since   time.Time // when the member was first seen
	Commits []Commit  // oldest first
}

// Commit is an observed advance of a member's committed offsets.
type Commit struct {
	At    time.Time
	Total int64 // the records that the member has committed since Pace.Since
}

// commitsMost is how many commits a Pace keeps.
const commitsMost = 16

// With returns the history after the member was seen at a time, with the given number of newly committed records.
// p is nil for a new member.
func (p *Pace) With(at time.Time, records int64) *Pace {
	switch {
	case p == nil:
		return &Pace{Since: at}
	case records <= 0:
		return p
	case len(p.Commits) > 0:
		records += p.Commits[len(p.Commits)-1].Total
	}
	kept := p.Commits[max(0, len(p.Commits)-commitsMost+1):]
	return &Pace{p.Since, append(slices.Clone(kept), Commit{at, records})}
}

// speed returns how many records the member commits in a second. It returns 0 if the member has stopped committing.
// The second result is false if one recent commit is all that is known, because a speed needs two.
func (p *Pace) speed(now time.Time) (perSecond float64, known bool) {
	if p == nil || len(p.Commits) == 0 {
		return 0, true
	}
	first, last := p.Commits[0], p.Commits[len(p.Commits)-1]
	span := last.At.Sub(first.At)
	usual := span / time.Duration(max(1, len(p.Commits)-1))
	switch {
	case now.Sub(last.At) > max(diagnosis.StalledMs*time.Millisecond, 3*usual):
		return 0, true
	case span == 0:
		return 0, false
	}
	return float64(last.Total-first.Total) / span.Seconds(), true
}

func (s *Source) now() time.Time { return time.UnixMilli(int64(s.Facts.Now)) }

// topic returns the topic with the given name, or nil.
func (s *Source) topic(name string) *remote.Topic {
	if i := slices.IndexFunc(s.Topics, func(t remote.Topic) bool { return t.Name == name }); i >= 0 {
		return &s.Topics[i]
	}
	return nil
}

// partition returns the metadata of a partition, or nil.
func (s *Source) partition(at protocol.TopicPartition) *remote.Partition {
	if t := s.topic(at.Topic); t != nil && int(at.Partition) < len(t.Partitions) {
		return &t.Partitions[at.Partition]
	}
	return nil
}

// broker returns the state of a broker. A broker that the facts do not list counts as down.
func (s *Source) broker(id int32) diagnosis.Broker {
	if i := slices.IndexFunc(s.Facts.Brokers, func(b diagnosis.Broker) bool { return b.ID == id }); i >= 0 {
		return s.Facts.Brokers[i]
	}
	return diagnosis.Broker{ID: id, State: diagnosis.BrokerDown}
}

func (s *Source) answers(id int32) bool { return s.broker(id).State == diagnosis.BrokerRunning }

// isAboutBrokers reports whether the cause is a fault of brokers. Otherwise the cause concerns a group.
func (s *Source) isAboutBrokers() bool { return s.Cause.Kind < diagnosis.Disconnected }
