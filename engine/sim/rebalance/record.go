package rebalance

import (
	"cmp"
	"slices"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// Limits of the records of one group.
const (
	maxRecords   = 8
	maxHandovers = 4096 // of all records but the newest
	maxCauses    = 8
	maxSteps     = 120
	maxSameSteps = 8 // steps of one kind in one round; Step.More counts the others
	// MaxRows is the number of partitions whose state a step keeps, and that a step names.
	MaxRows = 16
	// MaxReaders is the number of consumers that a record lists.
	MaxReaders = 12
)

// Record describes one rebalance, from its cause until each assigned partition has a reader again. Whatever happens
// meanwhile belongs to the same record. A record also describes a pause that ends without a rebalance, such as the
// restart of a static member.
type Record struct {
	Number     int32 // from 1, within the group
	Protocol   Protocol
	Switched   bool // the previous record has another protocol
	Rebalanced bool // the coordinator began a rebalance, or raised the group epoch
	Rounds     int  // generations of a classic group
	Done       bool
	Began      protocol.Time
	Ended      protocol.Time // 0 until Done
	Members    int           // members of the group at the end
	Mix        Mix           // their protocols
	Idle       []*Reader     // members without a partition at the end; at most MaxReaders
	MoreIdle   int

	Causes     []Cause // in order; never empty
	MoreCauses int     // causes that are not listed
	Readers    []*Reader
	Steps      []Step
	Handovers  []Handover
	Zombies    []Zombie

	// WaitedFor is the member whose JoinGroup ended the longest round of a classic group. WaitedMs is the length of
	// that round. WaitedFor is nil if no member had to be waited for.
	WaitedFor *Reader
	WaitedMs  int64
	// HeldUpBy is a member that a round waited for, until the coordinator removed it. It can be nil.
	HeldUpBy *Reader

	roundAt       protocol.Time // when the present round began
	fromEmpty     bool          // the present round began in a group without members
	delayed       bool          // the coordinator has waited for group.initial.rebalance.delay.ms
	round         int           // index of the first step of the present round
	hasGeneration bool          // all members of a classic group have joined in the present round
	hasRepeats    bool          // the group has repeated a record since this record began, for any reason
	stepBytes     int64
}

// CauseKind says what began a rebalance.
type CauseKind uint8

// The values of CauseKind.
const (
	Joined        CauseKind = iota
	Left                    // the consumer closed, or a tool removed its member
	Crash                   // the consumer has told that it crashed
	Freeze                  // the consumer has told that it froze
	WentSilent              // its session timed out, and nothing else is known
	TooSlow                 // it exceeded max.poll.interval.ms or the rebalance timeout
	Restarted               // it left or crashed, and joined again
	Requested               // it sent JoinGroup to a stable group, or changed its subscription
	TopicsChanged           // subscribed topics or their partitions changed
	Other
	Vanished // a poll of a real cluster has not found the member any more
	Woke     // it ran again after the coordinator had removed it
)

// Cause is one reason for a rebalance.
type Cause struct {
	Kind   CauseKind
	Reader *Reader       // nil if no member caused it
	At     protocol.Time // for WentSilent, the last heartbeat
	// TimeoutMs is the session timeout, if the coordinator had to wait for it or still waits. Otherwise it is 0.
	TimeoutMs int32
	TimedOut  protocol.Time // when the session timed out; 0: it has not
	Change    Change
	Protocol  Protocol // the consumer's protocol after the Change
	// SlowMs is the consumer's max.poll.interval.ms, if it has just exceeded that time or joins after that. Otherwise it is 0.
	SlowMs int32

	isStatic bool // the consumer has joined with a group.instance.id
}

// Handover describes what happened to one partition. From and To are equal if the partition only paused.
type Handover struct {
	Key
	TopicName        string
	From, To         *Reader       // nil: nobody
	Via              *Reader       // another consumer that read the partition in between; nil: none
	Stopped, Resumed protocol.Time // the newest time without a reader; Resumed counts only if To is set
	UnreadMs         int64         // the time without a reader, not counting a pause that still lasts
	Pauses           int           // the pauses that UnreadMs sums up
	Asked            bool          // To began at Offset; if false, it went on where it had stopped
	Offset           protocol.Offset
	Again            int64 // records that are processed again, or fetched again by a real client
	// Repeats has the offsets of these records, sorted, each with the consumer that had processed them without a commit.
	// It is never changed in place.
	Repeats []Run
	Missed  int64 // records before Offset that From committed and did not process
}

// Moved reports whether the partition has a new reader.
func (x *Handover) Moved() bool { return x.To != nil && x.To != x.From }

// UnreadAt returns the time without a reader in ms, including a pause that lasts until now.
func (x *Handover) UnreadAt(now protocol.Time) int64 {
	if x.To == nil {
		return x.UnreadMs + int64(now-x.Stopped)
	}
	return x.UnreadMs
}

// SortedHandovers returns the hand-overs of a record by topic and partition.
func (r *Record) SortedHandovers() []Handover {
	list := append(r.Handovers[:0:0], r.Handovers...)
	lists.SortBy(len(list), func(i, j int) bool { return list[i].Key.less(list[j].Key) }, func(i, j int) { list[i], list[j] = list[j], list[i] })
	return list
}

// open returns the record that has not ended, or nil.
func (h *History) open() *Record {
	if r := h.Last(); r != nil && !r.Done {
		return r
	}
	return nil
}

// begin adds a cause to the open record, or to a new record. It returns that record.
func (h *History) begin(c Cluster, cause Cause) *Record {
	r := h.open()
	if r != nil && r.isStale(c.Now()) && h.stopped == 0 {
		h.end(r, r.Steps[len(r.Steps)-1].At)
		r = nil
	}
	if last := h.Last(); r == nil && last != nil && cause.Kind == Joined {
		if left := last.causeOf(cause.Reader); left != nil && (left.Kind == Left || left.Kind == Woke) && c.Now()-left.At < restartMs {
			r, last.Done, last.Ended = last, false, 0
		}
	}
	if r == nil {
		r = h.addRecord(c, cause.At)
	}
	r.Began = min(r.Began, cause.At)
	if len(r.Readers) < MaxReaders && cause.Reader != nil && !slices.Contains(r.Readers, cause.Reader) {
		r.Readers = append(r.Readers, cause.Reader)
	}
	switch known := r.causeOf(cause.Reader); {
	case known != nil:
		known.follow(cause)
	case len(r.Causes) < maxCauses:
		r.Causes = append(r.Causes, cause)
	default:
		r.MoreCauses++
	}
	return r
}

// follow updates a consumer's cause with its next cause in the same record.
func (c *Cause) follow(next Cause) {
	hasEnded := c.Kind == Left || c.Kind == Crash
	switch {
	case next.Kind == Woke:
		c.Kind = Woke
	case next.Kind == Joined && (c.Kind == Woke || c.Kind == Restarted):
		// The join is a part of that cause.
	case next.Kind == Joined && (hasEnded || c.Kind == Freeze || c.Kind == Vanished):
		c.Kind = Restarted
	case next.Kind != Joined && (hasEnded || c.Kind == TooSlow):
		// The first cause stays: a crash, and not the timeout that follows it.
	default:
		*c = next
	}
}

// restartMs is the longest time between a consumer's leave and its join for which both belong to one record, even if
// the group was stable in between. All members may restart at once, for example to change the protocol.
const restartMs = 3000

// staleMs is how long a record waits for the owners of partitions to start reading, before a new cause begins a new
// record. A client can own a partition and never read it, and a zombie may never join again.
const staleMs = 30_000

func (r *Record) isStale(now protocol.Time) bool {
	n := len(r.Steps) - 1
	return n >= 0 && (r.Steps[n].Kind == StepAssigned || r.Steps[n].Kind >= StepOffsets) && now-r.Steps[n].At > staleMs
}

// MemberCause returns the cause of the first member that went, or else of the last member that joined. It returns nil
// if no member came or went. A restart that changes the protocol counts only if nothing else happened.
func (r *Record) MemberCause() (found *Cause) {
	for i := range r.Causes {
		switch c := &r.Causes[i]; c.Kind {
		case Requested, TopicsChanged, Other:
		case Joined, Woke:
			found = c
		case Restarted:
			if c.Change != NewProtocol {
				return c
			}
			found = cmp.Or(found, c)
		default:
			return c
		}
	}
	return found
}

func (r *Record) causeOf(reader *Reader) *Cause {
	if i := lists.Index(len(r.Causes), func(i int) bool { return r.Causes[i].Reader == reader }); i >= 0 {
		return &r.Causes[i]
	}
	return nil
}

func (h *History) addRecord(c Cluster, at protocol.Time) *Record {
	r := Record{Number: 1, Began: at, roundAt: at}
	if _, r.Protocol = c.Group(h.Group); h.Last() != nil {
		r.Number, r.Protocol = h.Last().Number+1, h.Last().Protocol
	}
	for i := 0; i < len(h.Consumers) && i < 4*MaxReaders && len(r.Readers) < MaxReaders; i++ {
		if h.Consumers[i].Members > 0 {
			r.Readers = append(r.Readers, h.Consumers[i].Reader)
		}
	}
	from := len(h.Records)
	for handovers := 0; from > 0 && len(h.Records)-from < maxRecords-1; from-- {
		if handovers += len(h.Records[from-1].Handovers); handovers > maxHandovers && from < len(h.Records) {
			break
		}
	}
	shown := lists.RemoveFunc(h.Records[:from], func(old Record) bool { return !c.IsShown(old.Number) })
	h.Records = append(slices.Delete(h.Records, len(shown), from), r)
	return h.Last()
}

// settle ends the open record if the group is stable and each assigned partition has its reader.
func (h *History) settle(c Cluster) {
	r := h.open()
	if r == nil || h.unsettled > 0 || h.stopped > 0 || h.awaitsZombie(r) {
		return
	}
	if settled, _ := c.Group(h.Group); settled {
		h.end(r, c.Now())
	}
}

// end ends a record, and notes the members at that time.
func (h *History) end(r *Record, at protocol.Time) {
	r.Done, r.Ended, r.Members, r.Mix = true, at, len(h.members), h.mix
	h.isMigrating = h.isMigrating && (h.mix.IsMixed() || r.Causes[0].Kind == Left)
	r.Idle, r.MoreIdle = nil, 0
	for i := range h.members {
		switch m := &h.members[i]; {
		case len(h.owned(m)) > 0 || h.partitions == 0:
		case len(r.Idle) < MaxReaders:
			r.Idle = append(r.Idle, m.reader)
		default:
			r.MoreIdle++
		}
	}
}

// noteProtocol sets the protocol of the open record, once the members have agreed on it.
func (h *History) noteProtocol(c Cluster) {
	if r := h.open(); r != nil {
		if _, r.Protocol = c.Group(h.Group); r.Protocol == Cooperative && h.mix[Eager] > 0 {
			r.Protocol = Eager // The assignor is cooperative, but some members still give up all partitions.
		}
		r.Switched = len(h.Records) > 1 && h.Records[len(h.Records)-2].Protocol != r.Protocol
	}
}
