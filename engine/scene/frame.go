// Package scene makes the frame: a picture of the visible part of a cluster, ready
// to draw. Go decides everything that a viewer shows; a page only draws.
//
// # Encoding
//
// AppendFrame writes a frame as little-endian bytes, field by field in the order of
// the structs below, without padding:
//
//   - bool and uint8 are one byte, uint16 two, int32 and uint32 four;
//   - times, offsets and counts of type int64 are float64, exact up to 2^53;
//   - string is a uint16 index into the table of strings;
//   - a slice is a uint16 count and its elements, one after another.
//
// A frame starts with FrameVersion, a uint32, then the table of strings: a uint16
// count and for each string a uint16 length and its UTF-8 bytes. Then comes Frame.
// The cells of a log, []uint32, start at a multiple of 4 bytes from the start of
// the frame (0 to 3 zero bytes before them), so that a page can read them in place.
//
// This file and seat.go are the only definition: the encoder (fields.go), the versions, and the page's
// types and decoder (web/ui/source) are made of it by go generate.
package scene

import (
	"partita/engine"
	"partita/engine/sim"
)

//go:generate go run partita/cmd/generate

// Now is the time of a frame, in ms. Its countdowns are told from it.
type Now = int64

// Frame is what a stage shows.
type Frame struct {
	Room      string
	Live      bool // wall clock: cannot be paused
	Paused    bool
	Speed     int32  // thousandths: 1000 is 1x
	Time      Now    // in a live room Unix time
	Viewers   int32  // pages that look at this room
	Tabs      int32  // browser tabs that are consumers
	Trouble   string // what keeps the room from going on as it should; empty: nothing does
	Brokers   []Broker
	Topics    []Topic
	Producers []Producer
	Logs      []Log // of the topics in view, by topic then partition
	Groups    []Group
	Marks     []Mark
	Flights   []Flight
	Notes     []Note // newest last; at most NotesMost
	LastNote  int64  // Seq of the newest note ever
	Ledger    Ledger
	Exchanges []Exchange // of group coordinators, oldest first; at most ExchangesMost

	Compared string       // how the run that stands beside this one differs; empty without one
	Figures  []Difference // what the two have come to; none without another run

	Headline Headline  // the first thing to read, for somebody who sees Kafka for the first time
	Troubles []Trouble // what is wrong in the cluster now, in view or not, the gravest first; at most TroublesMost
	Answers  []Answer  // what became of records that a person sent, newest last
	Key      Key       // one that is in view, to explain what stands in a cell
	Goals    []Goal    // in the order in which they were set
	Metrics  []Metric  // in the order in which one began to follow them
	Well     int64     // since when a service that was in trouble is well again, in ms; -1: it is not
}

// Metric is a figure over time, by the name that Kafka gives it. A value comes every 5 s.
type Metric struct {
	Name   string
	Of     string  // a group, topic or producer; empty: the whole cluster
	Rate   bool    // its values are thousandths a second
	Values []int64 // oldest first, the last ten minutes; -1: nobody reported it then
}

// Goal is something that people are to bring about.
type Goal struct {
	Says    string // for people, in the words of whoever has set it
	Reached int64  // ms; -1: it is open. A promise may be open again
	Missing string // until it is reached
}

// Headline is the one sentence that a stage says large: what is wrong now, for as long as that
// lasts; else what just happened, for as long as one reads; else the welcome. See Builder.headline.
type Headline struct {
	Seq     int64 // changes with the sentence; 0 is the welcome, which has no text
	Tone    sim.Tone
	Text    string
	Why     string // what to ask "why" of to be told more: "note 12"; else empty
	Cause   string // what permitted harm, in a sentence; empty: nothing did
	Instead string // what to try where a setting permitted harm: "acks=all"; else empty
	News    string // what just happened, where what is wrong now has the headline; else empty
}

// Trouble is something that is wrong now: see package trouble.
type Trouble struct {
	Since  int64  // ms
	Text   string // who suffers, and why
	Ends   string // what would end it
	Longer bool   // it was so already when one began to look at a real cluster
}

const TroublesMost = 16 // of a frame

// Answer explains one record where it stands.
type Answer struct {
	Log    uint16 // index into Logs
	Offset int64
	Text   string // "alice → partition 0: its hash % 3 is 0"
}

// Key is a record's key beside its cell.
type Key struct {
	Cell uint32
	Text string // empty: no record in view has a key
}

// Difference is one figure of two runs.
type Difference struct {
	Name        string
	Here, There int64
}

// ExchangesMost bounds the exchanges of a frame, ErasMost the eras of one group.
const (
	ExchangesMost = 64
	ErasMost      = 8
)

// NotesMost bounds the notes of a frame.
const NotesMost = 12

// Broker is one broker.
type Broker struct {
	ID         int32
	Up         bool
	Cut        bool // some broker or client does not reach it, since that link is cut
	State      engine.BrokerState
	Fenced     bool // the controller takes it for dead: it leads nothing
	Controller bool
	Rack       string // broker.rack
	SlowMs     int32  // how much longer it takes for everything
	DiskFull   bool   // it cannot be started
}

// Topic is one topic, in view or not. Internal topics are left out.
type Topic struct {
	Name       string
	Partitions int32
	InView     bool
	Records    int64 // in all partitions, from log start to log end
	Replicas   int32 // of each partition
	MinISR     int32 // min.insync.replicas
}

// Producer is one simulated producer.
type Producer struct {
	Name   string
	Topic  string
	Lines  []string // what stands on its card: "key truck-*", "acks=1"
	Rate   int32    // records a second, thousandths
	Sent   int64
	Failed int64
	Paused bool

	TransactionalID string      // empty: it is not transactional
	Txn             string      // where its transaction is, as Java's client says it; empty: none
	ProducerID      int64       // -1: none
	Epoch           int32       // of the producer id
	State           MemberState // active, frozen or crashed
}

// Log is one partition.
type Log struct {
	Topic       uint16 // index into Topics
	Partition   uint16
	Leader      int32 // broker id
	LeaderEpoch int32
	Led         int32 // which broker led it before, for some seconds after that changed; -1 none
	LogStart    int64
	HW          int64 // high watermark
	LSO         int64 // last stable offset
	LEO         int64 // log end offset
	First       int64 // offset of the first cell
	Cells       []uint32
	Replicas    []Replica // the preferred leader first
	Ranges      []Range   // of offsets from First on
}

// Replica is one replica of a partition, as its broker knows it.
type Replica struct {
	Broker   int32
	LEO      int64
	LogStart int64
	InSync   bool // in the ISR
	State    ReplicaState
	Diverged int64 // its log differs from the leader's from here on; -1 nowhere
}

// ReplicaState is how a replica stands to its partition leader.
type ReplicaState uint8

// States of a replica.
const (
	ReplicaFollows ReplicaState = iota
	ReplicaLeads
	ReplicaCatchesUp // not in the ISR
	ReplicaOffline   // its broker is down
	ReplicaAdded     // by a reassignment under way
	ReplicaRemoved   // likewise
	ReplicaSilent    // its broker does not answer who looks at a real cluster
	ReplicaDiskless  // its broker runs, and the disk has failed
)

// Range is offsets of a log that have something in common.
type Range struct {
	Kind   RangeKind
	First  int64
	End    int64  // one past the last
	Group  uint16 // of what a group did: index into Groups
	Member int32  // RangeAcquired: index into the group's Members, -1
	Count  int32  // RangeAcquired and RangeAvailable: how often they were given out; RangeRepeated: processed; RangeFailed: tried; RangeHandedOver: index into Topics of that topic, -1 when it is not there
}

// RangeKind is what the offsets of a range have in common.
type RangeKind uint8

// Kinds of range.
const (
	RangeOpen         RangeKind = iota // of a transaction under way
	RangeAborted                       // of one that was aborted
	RangeLost                          // acknowledged records that the log has lost; later ones may stand there now
	RangeAcquired                      // a share group's member has them
	RangeAvailable                     // given out before, and to be given out again
	RangeAcknowledged                  // settled, behind records that are not
	RangeArchived                      // rejected, or given out too often
	RangeCommitted                     // of a transaction that was committed
	RangeRepeated                      // processed several times in a group
	RangeMissed                        // committed by a group, and processed by nobody in it
	RangeOvertaken                     // processed by a group after a later record of the same key
	RangeUnread                        // deleted before a group had read that far: before the log start offset
	RangeDuplicated                    // in the log already: their producer sent them again
	RangeReordered                     // written after later records of the same key
	RangeFailed                        // a group's consumer cannot process it, and goes back to it again and again
	RangeHandedOver                    // nor this one: it was written to another topic
	RangeArchiving                     // its dead letter is under way
	RangeGivenUp                       // nor a share group these, and their dead letters could not be written
)

// A cell is one offset of a log: bits 0-15 the end of its key, bits 16-19 the hue 1-6
// (0 for a record without a key), bits 20-27 flags. The end of a key is a character (a
// UTF-16 code unit, 0 for none) or, from CellNumber on, where no character is, a number of
// two digits.
const (
	CellLetter   uint32 = 0xffff // the end of the key
	CellNumber   uint32 = 0xd800 // and 0 to 99
	CellHueShift uint32 = 16
	CellHueMask  uint32 = 0xf // after the shift

	CellGap       uint32 = 1 << 20 // no record at this offset any more
	CellBusy      uint32 = 1 << 21 // being processed by a consumer now
	CellDone      uint32 = 1 << 22 // processed (seat only)
	CellTombstone uint32 = 1 << 24 // null value
	CellCommit    uint32 = 1 << 25 // no record: a transaction's commit marker
	CellAbort     uint32 = 1 << 26 // no record: an abort marker
)

// Group is one consumer group.
type Group struct {
	Name       string
	State      string // Kafka's word
	Generation int32
	Protocol   string // the assignor; empty unless Stable
	Hue        uint8  // 1-6
	Lag        int64
	Detail     string // one line in plain words, may be empty
	Members    []Member

	Kind       GroupKind
	Duplicates int64 // records processed again
	Lost       int64 // committed past, processed by nobody
	Disorder   int64 // processed after a later one of the same key
	Effects    int64 // outside the cluster, of consumers with a sink
	Repeats    int64 // effects of a record that had one before
	Eras       []Era // who owned what, oldest first; at most ErasMost
}

// GroupKind is the type of a group, in Kafka's word. Real clusters have others besides.
type GroupKind string

// Kinds of groups.
const (
	KindClassic  GroupKind = "Classic"
	KindConsumer GroupKind = "Consumer" // KIP-848
	KindShare    GroupKind = "Share"    // KIP-932
)

// Era is one generation of a group, or one epoch: who owned what.
type Era struct {
	Epoch int32
	At    int64
	Cells []EraCell
}

// EraCell is the owner of one partition that is in view.
type EraCell struct {
	Log    uint16 // index into Logs
	Owner  string // empty: nobody
	Moved  bool   // it was somebody else before
	Paused int32  // ms that nobody read it before this owner did; in the newest era it may still grow
}

// Member is one member, or a consumer of ours that is not a member now.
type Member struct {
	Name     string // client id, or what a person called it
	ID       string // Kafka's member id, may be empty
	Instance string // group.instance.id, may be empty
	Host     string
	Rack     string // client.rack, may be empty
	Leader   bool   // group leader
	Kind     MemberKind
	State    MemberState
	Status   string // "reading", "caught up", "idle: 6 partitions for 7 members", "timed out"
	Lag      int64
	Session  Countdown // until the session times out
	Poll     Countdown // until max.poll.interval.ms has passed
	Awaited  Countdown // its group waits for its next poll, and goes on without it then
	InHand   int32     // records of the last poll not yet processed
	Chips    []Chip    // its partitions
	Settings string    // script settings for people: "commit=auto process=200ms"

	Epoch    int32  // member epoch (KIP-848, share groups); -1 none
	Revoking []Chip // what it is to give up
	Awaiting []Chip // what it is to have, and others have not given up yet
	Pending  int64  // records processed and not committed
	RanOut   Clock  // which one took it out of the group

	Processed int64 // records in all, those that came again too; 0 for who is not simulated
	Muted     bool  // a presenter refuses the records of whoever sits there
}

// MemberKind is where a member's process runs.
type MemberKind uint8

// Kinds of member.
const (
	MemberSim     MemberKind = iota // a consumer of the script
	MemberTab                       // a browser tab
	MemberForeign                   // somebody else's client
)

// Clock is one of a member's clocks that may run out.
type Clock uint8

// Clocks of a member.
const (
	ClockNone Clock = iota
	ClockSession
	ClockPoll
)

// MemberState is the state of a member, for its look.
type MemberState uint8

// States of a member.
const (
	MemberActive  MemberState = iota
	MemberJoining             // waits for the rebalance
	MemberIdle                // in the group, without a partition
	MemberFrozen              // not running, its session runs out
	MemberCrashed             // gone without a goodbye, as far as anybody knows: its session runs out
	MemberGone                // left, timed out or fenced; shown for a while
)

// Countdown is a draining clock; Total 0 means there is none. What is encoded instead of Left
// is the time when it will be 0, as float64: that stays the same from frame to frame.
type Countdown struct {
	Left  int32 // ms
	Total int32 // ms
}

// Chip is one assigned partition on a member.
type Chip struct {
	Topic     uint16 // index into Topics
	Partition uint16
	Paused    bool
}

// Mark is where one group stands in one partition that is in view.
type Mark struct {
	Log       uint16 // index into Logs
	Group     uint16 // index into Groups
	Member    int32  // owner, index into the group's Members; -1 nobody
	Committed int64  // -1 none
	Position  int64  // -1 not known
	Lag       int64  // see engine.PartitionView.Lag
	Processed int64  // one past the last record that the owner finished; -1 not known
	From      string // who owned it before, for some seconds after that changed
}

// Flight is one record batch between two places.
type Flight struct {
	Kind     FlightKind
	Producer uint16 // FlightProduce: index into Producers, or ByHand
	Log      uint16 // index into Logs
	Group    uint16 // FlightFetch: index into Groups
	Member   uint16 // FlightFetch: index into the group's Members
	Progress uint16 // 0 at the start to 65535 at the goal
	Records  uint16 // in the batch
	Cell     uint32 // its first record
	Broker   int32  // that it comes from or goes to; FlightReplica: the leader's; 0 not known
	To       int32  // FlightReplica: the follower's
	Lasts    uint32 // ms from the start to the goal, so that a viewer draws it between two frames
}

// ByHand is the producer of a flight when a person sent the record.
const ByHand uint16 = 65535

// FlightKind is what is on its way.
type FlightKind uint8

// Kinds of flight.
const (
	FlightProduce FlightKind = iota
	FlightFetch
	FlightReplica // from the partition leader to a follower
)

// Ledger is the custody of all records: what went wrong in logs and in groups together.
type Ledger struct {
	Sent       int64 // records that left producers
	Acked      int64
	Failed     int64 // given up by producers
	Lost       int64
	Skipped    int64 // by groups that started to read behind them
	Duplicated int64
	Disordered int64
	Alarms     []Alarm  // newest last; at most NotesMost
	Clean      bool     // it is known that nothing was lost, skipped, duplicated or out of order
	Doubts     []string // sentences on what cannot be known; with any, the counts are lower bounds
}

// Alarm is a verdict that turned bad.
type Alarm struct {
	At        int64
	Verdict   string // lost, duplicated or disordered
	Client    string // whose settings permitted it
	Group     string // empty: it is about the log
	Partition string // orders-0
	Offset    int64  // -1: never had one
	Records   int64
	Setting   string // that permitted it
}

// Exchange is one request to a group coordinator, or its answer.
type Exchange struct {
	Client string
	Group  string
	What   string // join, sync, heartbeat, commit, leave, offsets
	Reply  bool
	Code   string // of a reply, empty when all is well
	Sent   int64
	Due    int64 // when it arrives, or has arrived
	Broker int32
}

// Note is one plain sentence about something that happened.
type Note struct {
	Seq  int64 // counts from 1
	At   int64 // ms
	Tone sim.Tone
	Text string
}
