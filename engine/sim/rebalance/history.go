package rebalance

import (
	"maps"

	"partita/engine/base/lists"
	"partita/engine/base/size"
	"partita/engine/kafka/protocol"
)

// Cluster is what a History asks about the present state of the cluster.
type Cluster interface {
	Now() protocol.Time
	// Group reports whether a group is Stable or Empty, and returns its protocol.
	Group(name string) (settled bool, p Protocol)
	// Settings returns the settings of a member. They are zero if the member is not known.
	Settings(group string, member protocol.MemberID) Settings
	// Offsets returns a group's committed offset (-1: none) and the high watermark of a partition.
	Offsets(group string, k Key) (committed, end protocol.Offset)
	// Records counts the offsets from first up to end that hold a record which a consumer can get.
	Records(k Key, first, end protocol.Offset) int64
	// IsShown reports whether a presenter shows a rebalance with this number. The history then keeps its record.
	IsShown(number int32) bool
}

// Protocol is the way in which a group hands partitions over.
type Protocol uint8

// The values of Protocol.
const (
	Eager       Protocol = iota // classic: members give up all partitions before they join again
	Cooperative                 // classic: members give up only the partitions that move (KIP-429)
	Incremental                 // the coordinator moves partitions through heartbeats (KIP-848)
)

// ProtocolOf returns the protocol of a group. The assignor counts only for a classic group.
func ProtocolOf(classic bool, assignor string) Protocol {
	switch {
	case !classic:
		return Incremental
	case assignor == "cooperative-sticky" || assignor == "stream": // Kafka Streams is cooperative since 2.4
		return Cooperative
	}
	return Eager
}

// Settings is what the coordinator knows about the configuration of a member.
type Settings struct {
	SessionTimeoutMs int32
	PollIntervalMs   int32 // max.poll.interval.ms, which clients send as their rebalance timeout
	Protocol         Protocol
	Static           bool // the member has a group.instance.id
}

// MemberProtocol returns the protocol of a member that offers some assignors. As in Java's ConsumerCoordinator, a classic
// member is cooperative only if all its assignors are.
func MemberProtocol(classic bool, assignors []string) Protocol {
	p := ProtocolOf(classic, "")
	for _, name := range assignors {
		if p = ProtocolOf(classic, name); p == Eager {
			break
		}
	}
	return p
}

// Kind says where a consumer runs.
type Kind uint8

// The values of Kind.
const (
	Simulated Kind = iota
	Tab
	Client // a real Kafka client
)

// Colors is the number of colours for readers.
const Colors = 8

// Reader identifies a consumer across its restarts. It never changes, so pointers to it can be compared.
type Reader struct {
	Name  string
	Kind  Kind
	Color uint8 // from 1 to Colors
}

// State is the condition of a consumer's process, as far as it is known.
type State uint8

// The values of State.
const (
	Running State = iota
	Busy          // the application does not poll, but heartbeats go on
	Frozen
	Crashed
	Closed
	Slow      // the consumer exceeded max.poll.interval.ms
	Silent    // the coordinator removed the member, and the reason is not known
	Gone      // a poll of a real cluster has not found the member any more
	Closing   // the consumer has begun to close
	Zombified // the consumer runs, but the coordinator has removed its member
)

// Consumer is the present state of a reader.
type Consumer struct {
	*Reader
	State    State
	Since    protocol.Time     // when State began
	Member   protocol.MemberID // the newest member of this consumer
	Members  int               // its members in the group: 2 after a restart, until the old session times out
	Settings                   // of the newest member

	expelledID string // Kafka's id of the newest member, if a timeout has removed it
}

// member is a member of the group.
type member struct {
	id     protocol.MemberID
	name   string // Kafka's member id
	reader *Reader
	// The partitions that the member owns or holds, and possibly some that it has lost. Never changed in place.
	keys        []Key
	stopped     bool  // its process has crashed, frozen or closed, and the coordinator still waits for it
	stop        Cause // why it has stopped
	protocol    Protocol
	closes      bool          // its process has begun to close
	committedAt protocol.Time // its last commit; -1: none
	toldAt      protocol.Time // when it learned of the present round of a rebalance; -1: not yet
	joined      bool          // it has sent JoinGroup in this round
	synced      bool          // it has sent SyncGroup in this generation
	planned     bool          // the group leader has sent its assignment for this generation
}

// History is the history of one group. The zero value with Group set is ready to use. Callers only read the exported
// fields, which are valid until the next change.
type History struct {
	Group      string
	FirstColor int        // moves the colours of the consumers, so that those of two groups differ
	Polled     bool       // the history comes from polls of a real cluster; see Observe
	Consumers  []Consumer // in the order in which they first joined; includes some that have gone
	Topics     []Topic    // the topics that the group has been assigned, sorted by id
	Records    []Record   // the newest rebalances, oldest first
	// OutsideRuns has what consumers outside the rebalances have processed, oldest first.
	OutsideRuns []OutsideRun

	members    []member                     // sorted by id
	memberIDs  map[string]protocol.MemberID // by Kafka's member id
	consumerAt map[string]int               // index into Consumers, by name
	expelled   map[string]string            // the names of consumers, by Consumer.expelledID
	colors     [Colors]int                  // how many of Consumers have each colour
	leader     protocol.MemberID
	joined     int // members that have sent JoinGroup in this round
	stopped    int // members with the flag stopped
	unsettled  int // partitions that their owner does not read, or that another member still holds
	entries    int // spans and runs of all partitions, for Bytes
	keys       int // keys of all members, for Bytes
	partitions int

	mix         Mix
	migratesTo  Protocol
	isMigrating bool // a member has restarted with migratesTo, and the group has not settled on one protocol since

	polledMembers protocol.MemberID // the members that polls have found so far
	unreadMs      int64             // the finished pauses of all partitions
}

// Clone returns a copy that shares only data that never changes.
func (h *History) Clone() History {
	c := *h
	c.Consumers, c.members = append(h.Consumers[:0:0], h.Consumers...), append(h.members[:0:0], h.members...)
	c.OutsideRuns = append(h.OutsideRuns[:0:0], h.OutsideRuns...)
	c.memberIDs, c.consumerAt, c.expelled = maps.Clone(h.memberIDs), maps.Clone(h.consumerAt), maps.Clone(h.expelled)
	c.Topics, c.Records = append(h.Topics[:0:0], h.Topics...), append(h.Records[:0:0], h.Records...)
	for i := range c.Topics {
		parts := append(c.Topics[i].Partitions[:0:0], c.Topics[i].Partitions...)
		for j := range parts {
			p := &parts[j]
			p.Spans, p.runs = p.Spans[:len(p.Spans):len(p.Spans)], p.runs[:len(p.runs):len(p.runs)]
		}
		c.Topics[i].Partitions = parts
	}
	if r := c.Last(); r != nil { // older records never change
		r.Causes, r.Readers = append(r.Causes[:0:0], r.Causes...), append(r.Readers[:0:0], r.Readers...)
		r.Steps, r.Handovers = append(r.Steps[:0:0], r.Steps...), append(r.Handovers[:0:0], r.Handovers...)
		r.Zombies = append(r.Zombies[:0:0], r.Zombies...)
	}
	return c
}

// Bytes estimates the memory that the history holds.
func (h *History) Bytes() int64 {
	n := size.List(h.Consumers) + size.List(h.members) + size.List(h.Topics) + size.List(h.Records) + size.List(h.OutsideRuns)
	n += int64(len(h.Consumers)) * (size.Of[Reader]() + 2*size.Of[string]())
	n += int64(len(h.members)+len(h.expelled)) * 4 * size.Of[string]() // the member id and its entry in memberIDs
	n += int64(h.partitions)*size.Of[Partition]() + int64(h.entries)*size.Of[Run]() + int64(h.keys)*size.Of[Key]()
	for i := range h.Records {
		r := &h.Records[i]
		n += size.List(r.Causes) + size.List(r.Readers) + size.List(r.Steps) + size.List(r.Handovers) + size.List(r.Zombies) + size.List(r.Idle) + r.stepBytes
	}
	return n
}

// Last returns the newest record, or nil.
func (h *History) Last() *Record {
	if len(h.Records) == 0 {
		return nil
	}
	return &h.Records[len(h.Records)-1]
}

// Record returns the record with a number, or nil if it is not kept.
func (h *History) Record(number int32) *Record {
	if i := lists.Index(len(h.Records), func(i int) bool { return h.Records[i].Number == number }); i >= 0 {
		return &h.Records[i]
	}
	return nil
}

// Consumer returns the consumer with a name, or nil.
func (h *History) Consumer(name string) *Consumer {
	if i, ok := h.consumerAt[name]; ok {
		return &h.Consumers[i]
	}
	return nil
}

// stateOf returns the state of a reader's process. It is Gone if the history has forgotten the consumer.
func (h *History) stateOf(reader *Reader) State {
	if who := h.Consumer(reader.Name); who != nil {
		return who.State
	}
	return Gone
}

// HistoryOf returns a history that knows only the name and the colour of one consumer.
func HistoryOf(r *Reader) *History {
	return &History{Consumers: []Consumer{{Reader: r}}, consumerAt: map[string]int{r.Name: 0}}
}

// MemberID returns Kafka's member id of a consumer's newest member, or "" if that member has gone.
func (h *History) MemberID(who *Consumer) string {
	if m := h.member(who.Member); m != nil {
		return m.name
	}
	return ""
}

// ReaderOf returns the reader of a member of the group, or nil.
func (h *History) ReaderOf(id protocol.MemberID) *Reader {
	if m := h.member(id); m != nil {
		return m.reader
	}
	return nil
}

func (h *History) findMember(id protocol.MemberID) (index int, found bool) {
	return lists.Search(len(h.members), func(i int) int { return int(h.members[i].id) - int(id) })
}

func (h *History) member(id protocol.MemberID) *member {
	if i, found := h.findMember(id); found {
		return &h.members[i]
	}
	return nil
}
