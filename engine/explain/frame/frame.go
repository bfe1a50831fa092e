// Package frame builds the frame: the data for one picture of the visible part of a cluster. The Go code decides
// everything that a viewer shows, and the page only draws it.
//
// # Encoding
//
// AppendFrame writes a frame as little-endian bytes, field by field in the order of the structs below, without
// padding:
//
//   - bool and uint8 are one byte, uint16 two, int32 and uint32 four;
//   - times, offsets and counts of type int64 are float64, exact up to 2^53;
//   - string is a uint16 index into the string table;
//   - a slice is a uint16 count followed by its elements;
//   - a field with the tag wire:"-" is left out, because only package stage and other Go code read it.
//
// A frame starts with FrameVersion, a uint32. The string table follows: a uint16 count, and for each string a
// uint16 length and its UTF-8 bytes. The fields of Frame come last.
//
// This file, stage.go and seat.go are the only definition of the format. go generate derives the encoder (fields.go), the
// versions, and the page's types and decoder (web/ui/source) from them.
package frame

import (
	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
	"partita/engine/sim/picture"
)

//go:generate go run partita/cmd/generate

// Now is the time of a frame, in ms. The frame's countdowns are relative to this time.
type Now = int64

// Frame is the data for one picture of the stage.
type Frame struct {
	Room    string
	Live    bool // the room follows the wall clock and cannot be paused
	Paused  bool
	Speed   int32  // playback speed in thousandths: 1000 is 1x
	Time    Now    // simulated time; Unix time in a live room, except for Skipped
	Skipped int64  // the ms that a live room has skipped, because its server did not run
	Run     uint32 // changes when the cluster begins anew, so that its rebalances are numbered from 1 again
	Viewers int32  // number of pages that show this room
	Tabs    int32  // number of browser tabs that are consumers
	Trouble string // a problem of the room itself, such as full memory; may be empty
	Brokers []Broker
	Topics  []Topic
	// Partitions counts the partitions of all topics, in view or not. An internal topic counts only if it is in view.
	Partitions int32
	Producers  []Producer
	Logs       []Log // the partitions in view, sorted by topic and partition
	Groups     []Group
	Marks      []Mark
	Flights    []Flight
	Choices    []Choice `wire:"-"` // at most one for each producer
	Notes      []Note   // newest last; at most MaxNotes, except while a shared run opens
	LastNote   int64    // Seq of the newest note
	Ledger     Ledger

	Compared string       // how the comparison run differs from this run; empty without one
	Figures  []Difference // statistics of this run and the comparison run; empty without one

	Headline  Headline   // the main message, written for a user who is new to Kafka
	Troubles  []Trouble  // current problems of the whole cluster, most severe first; at most MaxTroubles
	Answers   []Answer   // the record that a user has just sent, if any
	Goals     []Goal     // the conditions that users must reach, in the order in which they were set
	Terminals []Terminal // the terminals that have a program, by number
	Metrics   []Metric   // the tracked metrics, in the order in which they were added
	// Well is used in the on-call exercise: the time at which the broken service recovered, in ms. It is -1 if the
	// service has not recovered.
	Well int64

	Story Story

	Picture picture.Choice `wire:"-"`
	Stage   Stage
}

// Story is the reader's place among the steps of a script. See script.Step.
type Story struct {
	Captions []string // of each step; empty for a step without a caption. A run without steps has none
	Step     int32    // the step that plays or stands, from 1; 0: the start
	Caption  string   // the caption of the picture; empty while lines play
	Moves    bool     // the lines of the step play
	Left     bool     // the run has gone on without the story
}

// Metric is a time series with one value every 5 s. Name is Kafka's name for the metric.
type Metric struct {
	Name   string
	Of     string  // the group, topic or producer that is measured; empty: the whole cluster
	Rate   bool    // if true, Values are rates in thousandths per second
	Values []int64 // the last ten minutes, oldest first; -1: no value was reported
}

// Goal is a condition that the users must reach.
type Goal struct {
	Says string // the description for users, as written by the goal's author
	// Reached is when the goal was reached, in ms, or -1 if it is not reached. A goal that must stay true (a
	// promise) returns to -1 when its condition fails again.
	Reached int64
	Missing string // the part of the condition that is not met yet; empty once reached
}

// Headline is the large sentence on the stage. It shows a current problem, or else a recent event, or else a
// welcome message. See Builder.buildHeadline.
type Headline struct {
	Seq   int64 `wire:"-"` // changes when the headline changes; 0 means the welcome message (Text is empty)
	Tone  history.Tone
	Text  string
	Why   string // the argument of a "why" question for more details, such as "note 12"; may be empty
	Cause string // names the setting that allowed records to be lost, duplicated or reordered
	News  string // a recent event, shown below a headline about a current problem; may be empty
}

// Trouble is the cause of a current problem, with its consequences. See diagnosis.Cause.
type Trouble struct {
	Since   int64  // when the problem began, in ms
	Text    string // names the problem
	Follows string // says what the consequences of the problem are; may be empty
	Outlook string // says what happens without intervention; may be empty
	Harms   bool   // true if the problem does harm, so that remedies can be tried for it
	View    string // the view of the stage that shows the problem best; see Stage.View
}

const MaxTroubles = 16 // maximum number of troubles in a frame

// Answer says where a record is that a user sent.
type Answer struct {
	Log    uint16 // index into Logs
	Offset int64
}

// Choice is the partition to which a producer has given a recent record. See client.Choice.
type Choice struct {
	Producer uint16 // index into Producers, or ByHand
	Log      uint16 // index into Logs
	AgeMs    int64
	Of       int32  // the partitions among which the partitioner chose; 0 if the application chose
	Key      string // see Cell.Key
	Refusal  string // see Producer.Refusal
}

// Difference is one statistic with two values. The field Here is its value in the main simulation, and the field
// There is its value in the comparison run.
type Difference struct {
	Name        string
	Here, There int64
}

// MaxNotes is the maximum number of event sentences (notes) in a frame.
const MaxNotes = 12

// Broker is the displayed state of one broker.
type Broker struct {
	ID         int32
	Up         bool
	Cut        bool // a link to a client is cut, or no broker has more cut links to other brokers
	State      cluster.BrokerState
	Fenced     bool // the controller considers the broker dead, so it leads no partition
	Controller bool
	Rack       string // broker.rack
	SlowMs     int32  // extra delay of everything that the broker does, in ms
	DiskFull   bool   // the disk is full, so the broker cannot start
}

// Topic is one topic, whether in view or not. An internal topic is included only if the viewport selects it.
type Topic struct {
	ID         protocol.TopicID `wire:"-"` // 0 if it is not known
	Compacted  bool             `wire:"-"`
	Name       string
	Partitions int32
	InView     bool
	Records    int64 // sum of log end offset minus log start offset over all partitions
	Replicas   int32 // the replication factor
	MinISR     int32 // min.insync.replicas
}

// Producer is one simulated producer.
type Producer struct {
	Name   string
	Topic  string
	Lines  []string // the text lines on the producer's card: "key truck-*", "acks=1"
	Rate   int32    // records per second, in thousandths
	Sent   int64
	Failed int64
	Paused bool
	Acks   int32 `wire:"-"` // 0, 1, or -1 for all
	// Queued counts the records that are not sent yet. InFlight counts the sent records that have no reply yet.
	Queued, InFlight int64  `wire:"-"`
	Refusal          string `wire:"-"` // the error with which a broker keeps refusing its records; may be empty

	TransactionalID string      // empty if the producer is not transactional
	Txn             string      // the transaction state, named as in the Java client; empty if not transactional
	ProducerID      int64       // -1 if the producer has no id
	Epoch           int32       // the producer epoch
	State           MemberState // active, frozen or crashed
	Problem         string      `wire:"-"` // a few words about the fault of this producer, such as "fenced"; may be empty
}

// Log is one partition.
type Log struct {
	Topic       uint16 // index into Topics
	Partition   uint16
	Leader      int32 // the id of the leader broker
	LeaderEpoch int32
	Led         int32 `wire:"-"` // the previous leader, for a few seconds after a change; otherwise -1
	LogStart    int64
	HW          int64     // high watermark
	LSO         int64     // last stable offset
	LEO         int64     // log end offset
	First       int64     // offset of the first record that is drawn
	Cells       []Cell    // from First on
	Segments    []int64   `wire:"-"` // the base offsets of the newest segments, if the picture can show them
	Cleaned     int64     `wire:"-"` // the offset up to which the log is compacted
	Replicas    []Replica // all replicas, with the preferred leader first
	Ranges      []Range   // marked offset ranges, such as transactions or lost records
	Problem     string    `wire:"-"` // a few words that name the problem here, such as "no leader"; may be empty
}

// Replica is the state of one replica of a partition on its broker.
type Replica struct {
	Broker   int32
	LEO      int64
	LogStart int64 `wire:"-"`
	InSync   bool  // the replica is in the ISR
	State    ReplicaState
	Diverged int64  // the first offset at which the log differs from the leader's log; -1: none
	Own      []Cell `wire:"-"` // its first records from that offset on
}

// ReplicaState is the role or condition of a replica in its partition.
type ReplicaState uint8

// States of a replica.
const (
	ReplicaFollows ReplicaState = iota
	ReplicaLeads
	ReplicaCatchesUp // the replica is not in the ISR
	ReplicaOffline   // the replica's broker is down
	ReplicaAdded     // a running reassignment is adding the replica
	ReplicaRemoved   // a running reassignment is removing the replica
)

// Range marks consecutive offsets of a log. Kind says what the mark means.
type Range struct {
	Kind   RangeKind
	First  int64
	End    int64  // the offset after the last one in the range
	Group  uint16 // index into Groups, for the kinds that concern a group
	Member int32  `wire:"-"` // for RangeAcquired, the index into the group's Members; otherwise -1
	// Count depends on Kind. For RangeAcquired and RangeAvailable it is the delivery count. For RangeRepeated it
	// says how often the records were processed. For RangeFailed it is the number of attempts. For RangeHandedOver
	// it is the target topic's index in Topics, or -1 if that topic is missing.
	Count int32
}

// RangeKind says why a range of offsets is marked.
type RangeKind uint8

// Kinds of range.
const (
	RangeOpen         RangeKind = iota // records of an open transaction
	RangeAborted                       // records of an aborted transaction
	RangeLost                          // acknowledged records that the log lost; newer records may have these offsets now
	RangeAcquired                      // records that a member of a share group has acquired
	RangeAvailable                     // records that a share group delivered before and will deliver again
	RangeAcknowledged                  // records that a share group has acknowledged while older records are still open
	RangeArchived                      // records that a share group rejected or delivered too often
	RangeCommitted                     // records of a committed transaction
	RangeRepeated                      // records that a group processed more than once
	RangeMissed                        // records that a group committed but never processed
	RangeOvertaken                     // records that a group processed after a later record with the same key
	RangeUnread                        // records that were deleted before a group read them; below the log start offset
	RangeDuplicated                    // duplicates in the log, because the producer sent the records again
	RangeReordered                     // records that were written after later records with the same key
	RangeFailed                        // a record that a consumer cannot process and keeps retrying
	RangeHandedOver                    // a record that a group could not process and wrote to another topic
	RangeArchiving                     // records whose dead letter is being written
	RangeGivenUp                       // records that a share group gave up on, and whose dead letters could not be written
	RangeSkipped                       // records that a group has not read, because it started at a later offset
	RangeBeforeStart                   // records that were in the log when a new group started at its end; they are no harm
)

// Cell is one offset of a log.
type Cell struct {
	Kind CellKind
	// Key and Value are short, and safe to show; see CellText. Key is empty if the record has none.
	Key, Value string `wire:"-"`
}

// CellKind says what an offset holds.
type CellKind uint8

// Kinds of cell.
const (
	CellUnknown CellKind = iota // a record that Partita has not read
	CellRecord
	CellTombstone // a record whose value is null
	CellGap       // the offset no longer has a record
	CellCommit    // a transaction's commit marker
	CellAbort     // a transaction's abort marker
	CellPassed    // a consumer has passed the offset without a record, and does not know why
)

// Group is one consumer group.
type Group struct {
	Name       string
	State      string // Kafka's name for the group's state, such as "Stable"
	Generation int32
	Protocol   string // the assignor; empty unless Stable
	Lag        int64
	Detail     string // one line that explains the group's state; may be empty
	Members    []Member

	Kind       GroupKind
	Duplicates int64 // number of records processed more than once
	Lost       int64 // number of records committed but never processed
	Disorder   int64 // number of records processed after a later record with the same key
	Effects    int64 // number of side effects outside the cluster; only consumers with sink= have them
	Repeats    int64 // number of side effects that were repeated for the same record
}

// GroupKind is Kafka's name for the type of a group.
type GroupKind string

// Kinds of groups.
const (
	KindClassic  GroupKind = "Classic"
	KindConsumer GroupKind = "Consumer" // KIP-848
	KindShare    GroupKind = "Share"    // KIP-932
)

// Member is a member of a group, or a known consumer that is currently not a member.
type Member struct {
	Name     string // the client id, or the name that a user gave to the consumer
	ID       string // Kafka's member id, may be empty
	Instance string // group.instance.id, may be empty
	Host     string
	Rack     string // client.rack, may be empty
	Leader   bool   // the member is the group leader
	Color    uint8  // the consumer's colour, from 1 to 8
	Kind     MemberKind
	State    MemberState
	Status   string // such as "reading", "caught up", "idle: 6 partitions for 7 members", "timed out"
	Lag      int64
	Session  Countdown // time until the session timeout
	Poll     Countdown // time until max.poll.interval.ms expires
	Awaited  Countdown `wire:"-"` // time until the group stops waiting for this member and continues without it
	InHand   int32     // number of records from the last poll that are not yet processed
	Chips    []Chip    // the assigned partitions
	Settings string    // the consumer's script settings, for display: "commit=auto process=200ms"

	Epoch    int32  // the member epoch in a KIP-848 or share group; otherwise -1
	Revoking []Chip // partitions that the member must revoke
	Awaiting []Chip `wire:"-"` // partitions that the member will get once other members have revoked them
	Pending  int64  // number of records processed but not committed
	RanOut   Clock  // the timeout that removed the member from the group

	Processed int64 // number of records processed, including repeats; 0 unless simulated
	Muted     bool  // a presenter has forbidden this tab's user to send records

	// Output is the topic to which the application writes its results or else its failed records; may be empty.
	Output  string `wire:"-"`
	HasSink bool   `wire:"-"` // each record has an effect outside the cluster

	Running bool   // a simulated consumer's process is running, even if it is not a member now
	Closing bool   `wire:"-"` // a simulated member closes, and its LeaveGroup has not arrived yet
	Problem string `wire:"-"` // a few words about the fault of this member, such as "over its quota"; may be empty
}

// MemberKind says where a member's process runs.
type MemberKind uint8

// Kinds of member.
const (
	MemberSim     MemberKind = iota // a simulated consumer, created by a script
	MemberTab                       // a browser tab
	MemberForeign                   // an external Kafka client
)

// Clock identifies a timeout that can remove a member from its group.
type Clock uint8

// Timeouts of a member: none, the session timeout, and max.poll.interval.ms.
const (
	ClockNone Clock = iota
	ClockSession
	ClockPoll
)

// MemberState is the state that decides how a member is drawn.
type MemberState uint8

// States of a member.
const (
	MemberActive  MemberState = iota
	MemberJoining             // the member is waiting for a rebalance to finish
	MemberIdle                // the member is in the group but has no partition
	MemberFrozen              // the process is suspended, and its session will time out
	MemberCrashed             // the process seems to have died without leaving, and its session will time out
	MemberGone                // the member has left, timed out or was fenced; it is still shown for a while
)

// Countdown is the time left until a timeout. Total is 0 if no timeout is running. The encoded frame holds the end
// time (a float64) instead of the field Left, because the end time stays the same from frame to frame.
type Countdown struct {
	Left  int32 // remaining time, in ms
	Total int32 // full length of the timeout, in ms
}

// Chip is one partition that is assigned to a member, shown as a small label on the member's card.
type Chip struct {
	Topic     uint16 // index into Topics
	Partition uint16
	Paused    bool
}

// Mark is the progress of one group in one partition that is in view.
type Mark struct {
	Log       uint16 // index into Logs
	Group     uint16 // index into Groups
	Member    int32  // the owner's index into the group's Members; -1: no owner
	Committed int64  // the committed offset; -1: none
	Position  int64  // the owner's position; -1: not known
	Lag       int64  // see ledger.Ledger.Lag
	Processed int64  // the offset after the last record that the owner processed; -1: not known
	Reached   int64  // the offset after the newest record that the group has processed; if that is not known, Committed
	Work      []Work `wire:"-"` // the records that members process right now
}

// Work is a record that a member processes right now.
type Work struct {
	Offset int64
	Name   string // of the member
}

// Flight is one record batch in transit between a client and a broker, or between two brokers.
type Flight struct {
	Kind     FlightKind
	Producer uint16 // for FlightProduce and FlightReply: index into Producers, or ByHand if a user sent the record
	Log      uint16 // index into Logs
	Group    uint16 // FlightFetch: index into Groups
	Member   uint16 // FlightFetch: index into the group's Members
	Progress uint16 // from 0 at the sender to 65535 at the receiver
	Records  uint16 // number of records in the batch
	Cell     Cell   `wire:"-"` // the batch's first record
	Broker   int32  // the broker that sends or receives the batch (FlightReplica: the leader); 0: not known
	To       int32  // FlightReplica: the follower's broker id
	Lasts    uint32 // total transit time in ms, so that a page can animate between two frames
}

// ByHand is the value of Flight.Producer for a record that a user sent.
const ByHand uint16 = 65535

// FlightKind says whether a batch is being produced, fetched, replicated or answered.
type FlightKind uint8

// Kinds of flight.
const (
	FlightProduce FlightKind = iota
	FlightFetch
	FlightReplica // from the partition leader to a follower
	FlightReply   // from the partition leader to a producer; Cell has the kind CellCommit, or CellAbort for an error
)

// Ledger holds the record counts (sent, lost, duplicated and so on) over all logs and groups.
type Ledger struct {
	Sent       int64 // number of records that producers have sent
	Acked      int64
	Failed     int64 // number of records that producers gave up on
	Lost       int64
	Skipped    int64 // number of records that groups skipped by starting at a later offset
	Duplicated int64
	Disordered int64
	Alarms     []Alarm // newest last; at most MaxNotes
	Clean      bool    // true if it is certain that nothing was lost, skipped, duplicated or reordered
	// Doubts has sentences about records whose fate is unknown. If it is not empty, the counts are lower bounds.
	Doubts []string
}

// Alarm reports records that were lost, duplicated or reordered.
type Alarm struct {
	At        int64
	Verdict   string // lost, duplicated or disordered
	Client    string // the client whose settings allowed the problem
	Group     string // the affected group; empty if the problem is in the log itself
	Partition string // topic and partition, such as "orders-0"
	Offset    int64  // the first affected offset; -1 if the records never had an offset
	Records   int64
	Setting   string // the setting that allowed the problem
}

// Note is one plain sentence about something that happened.
type Note struct {
	Seq  int64 // sequence number, starting at 1
	At   int64 // time of the event, in ms
	Tone history.Tone
	Text string
}
