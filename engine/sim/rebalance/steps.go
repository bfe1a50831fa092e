package rebalance

import (
	"slices"

	"partita/engine/base/size"
	"partita/engine/kafka/protocol"
)

// StepKind is the kind of a Step.
type StepKind uint8

// The values of StepKind.
const (
	StepStopped    StepKind = iota // the consumer's process stopped; see Step.State
	StepResumed                    // a frozen consumer went on
	StepRemoved                    // the coordinator removed the member; see Step.State
	StepLeave                      // LeaveGroup, or a heartbeat with epoch -1 or -2
	StepTold                       // a Heartbeat was answered with REBALANCE_IN_PROGRESS
	StepJoin                       // JoinGroup, or a first heartbeat; Keys has the partitions that it gave up
	StepReplace                    // a static member took the place of its former process
	StepGeneration                 // the replies to JoinGroup; Reader is the group leader
	StepSync                       // SyncGroup
	StepAssigned                   // the reply to SyncGroup with all the member's Keys, or to a heartbeat with new Keys
	StepTarget                     // the coordinator computed a target assignment (KIP-848)
	StepRevoke                     // the reply to a heartbeat asked for the partitions in Keys
	StepRevoked                    // a heartbeat confirmed that the member gave up the partitions in Keys
	StepOffsets                    // OffsetFetch for the partitions in Keys
	StepWoke                       // a consumer ran again after the coordinator had removed it
	StepStale                      // a consumer without a member processed Records records of the partitions in Keys
	StepRefused                    // the coordinator refused a commit or a heartbeat of a removed member with Code
)

// IsRequest reports whether a step is a message between a member and the coordinator.
func (k StepKind) IsRequest() bool { return k > StepRemoved && k != StepWoke && k != StepStale }

// Step is one request of a rebalance, or one decision of the coordinator.
type Step struct {
	Kind       StepKind
	At         protocol.Time
	Reader     *Reader
	State      State    // of Reader; for StepJoin and StepTold, of Missing
	Protocol   Protocol // of Reader
	Code       protocol.Code
	Records    int64
	New        bool  // StepJoin: the member is new
	Leader     bool  // the member is the group leader
	Committed  bool  // the member committed just before this request
	Generation int32 // the generation or epoch, for StepGeneration and StepTarget
	Keys       []Key // at most MaxRows
	KeyCount   int
	More       int // further steps of this kind in this round that are not listed

	// While a classic group waits for JoinGroup requests: how many members have joined, of how many, and the first
	// that has not. Missing is a stopped member only if all others have joined.
	Joined, Members int
	Missing         *Reader

	Rows []Row // the first MaxRows partitions after this step
}

// Row is the state of a partition at a step.
type Row struct {
	Key
	Reader         *Reader // nil: nobody reads
	Committed, End protocol.Offset

	runCount int
	runEnd   protocol.Offset
}

// addStep adds a step to the open record, if there is one.
func (h *History) addStep(c Cluster, s Step) {
	r := h.open()
	if r == nil {
		return
	}
	same, last := 0, 0
	for i := r.round; i < len(r.Steps); i++ {
		if r.Steps[i].Kind == s.Kind && r.Steps[i].New == s.New {
			same, last = same+1, i
		}
	}
	switch {
	case same >= maxSameSteps:
		r.Steps[last].absorb(&s)
		r.Steps[last].Rows = h.rows(c)
		return
	case len(r.Steps) == maxSteps:
		return
	}
	sortKeys(s.Keys)
	s.At, s.Rows, s.KeyCount, s.Keys = c.Now(), h.rows(c), len(s.Keys), append(s.Keys[:0:0], s.Keys[:min(len(s.Keys), MaxRows)]...)
	if s.Reader != nil && h.Consumer(s.Reader.Name) != nil {
		s.Protocol = h.Consumer(s.Reader.Name).Protocol
	}
	if r.Protocol != Incremental && (s.Kind == StepJoin || s.Kind == StepTold) {
		s.Joined, s.Members = h.joined, len(h.members)
		if m := h.missing(); m != nil {
			s.Missing, s.State = m.reader, m.stop.state()
		}
	}
	r.Steps, r.stepBytes = append(r.Steps, s), r.stepBytes+size.List(s.Rows)+size.List(s.Keys)
}

// absorb counts a further step of the same kind. The partitions of an assignment belong to one member only.
func (s *Step) absorb(other *Step) {
	s.More++
	for i := 0; i < len(other.Keys) && s.Kind != StepAssigned; i++ {
		if !slices.Contains(s.Keys, other.Keys[i]) {
			s.Keys = withKey(s.Keys, other.Keys[i])
			s.KeyCount++
		}
	}
}

// missing returns a member of a classic group that has not joined in this round, or nil. It prefers one that runs.
func (h *History) missing() (found *member) {
	for i := range h.members {
		switch m := &h.members[i]; {
		case m.joined:
		case !m.stopped:
			return m
		case found == nil:
			found = m
		}
	}
	return found
}

// rows returns the present state of the first MaxRows partitions.
func (h *History) rows(c Cluster) []Row {
	rows := make([]Row, 0, min(h.partitions, MaxRows))
	for i := 0; i < len(h.Topics) && len(rows) < MaxRows; i++ {
		t := &h.Topics[i]
		for j := 0; j < len(t.Partitions) && len(rows) < MaxRows; j++ {
			p := &t.Partitions[j]
			row := Row{Key: Key{t.ID, protocol.Partition(j)}, Reader: p.Span().Reader, runCount: p.runCount, runEnd: p.run.End}
			row.Committed, row.End = c.Offsets(h.Group, row.Key)
			rows = append(rows, row)
		}
	}
	return rows
}
