package diagnosis

import (
	"partita/engine/base/lists"
	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/ledger"
)

// Cluster is the input of Diagnose: plain facts about a cluster at one time. Observer fills it. The zero value of a
// field means "healthy or not known", unless its comment says otherwise. A field whose name ends in Since is the time
// at which a state began.
type Cluster struct {
	Now     protocol.Time // in ms, on the same clock as all other times in this struct
	Brokers []Broker      // all brokers that host a replica, including stopped brokers
	Topics  []Topic
	// Partitions must contain every partition that lacks a leader or an in-sync replica, is being reassigned, or
	// has a replica on an unhealthy broker. Other partitions may be left out if Links is empty.
	Partitions []Partition
	Groups     []Group
	Producers  []Producer
	Links      []Link  // faulty networks of clients
	Quotas     []Quota // quotas that throttle a client now

	MissingTopics []cluster.MissingTopic // internal topics that cannot be created

	Live bool // the cluster runs in real time, so no remedy can skip a wait
}

// BrokerState says whether a broker serves requests.
type BrokerState uint8

// The states of a broker.
const (
	BrokerRunning BrokerState = iota
	BrokerDown                // the process has ended, or the cluster no longer lists the broker
	BrokerFrozen              // the process is suspended
)

// SlowMs is the response time, in milliseconds, at or above which a broker counts as slow.
const SlowMs = 500

// Broker is the state of one broker.
type Broker struct {
	ID       int32
	State    BrokerState
	Since    protocol.Time // when the broker entered State
	DiskFull bool          // the broker is down and cannot start, because its disk is full

	DelayMs   int64 // the time that each response takes; see SlowMs
	SlowSince protocol.Time
	CutFrom   []int32 // the brokers to which this broker cannot send
	CutSince  protocol.Time
}

// Topic is one topic.
type Topic struct {
	Name        string
	Partitions  int32
	Internal    bool
	RetentionMs int64 // retention.ms; -1: no limit; 0: not known
	LimitsBytes bool  // retention.bytes is set
	Trims       bool  // retention has deleted records since the topic's settings last changed

	Empty     bool          // no record was ever written
	LastWrite protocol.Time // the latest time at which the topic is known to have got a record; 0: none

	// Replaced is the number of partitions of a deleted topic with the same name. It is 0 unless the cluster has
	// created this topic automatically, at the time Created.
	Replaced int32
	Created  protocol.Time

	number protocol.TopicID // higher for a newer topic
}

// Partition is the replication state of one partition.
type Partition struct {
	protocol.TopicPartition
	Leader     int32 // the leader's broker id; -1: no leader
	MinISR     int32 // min.insync.replicas; 0: not known
	Replicas   []Replica
	Unreadable int64 // the number of records between the high watermark and the log end offset

	LeaderSince protocol.Time // the last change of the leader
	ISRSince    protocol.Time // the last change of the ISR
	Moving      bool          // a reassignment is running
	MovingSince protocol.Time
}

// Replica is one replica of a partition.
type Replica struct {
	Broker  int32
	InSync  bool
	Awaited bool // the partition has no leader, and this replica can become leader when its broker returns
	Adding  bool // a reassignment is adding this replica
}

// Phase is the step of a classic rebalance that a group is in.
type Phase uint8

// The phases of a group.
const (
	Settled Phase = iota // no classic rebalance is running
	Joining              // PreparingRebalance: the coordinator waits for members to join
	Syncing              // CompletingRebalance: the coordinator waits for the group leader's assignment
)

// Group is the state of one consumer group or share group.
type Group struct {
	Name        string
	Share       bool
	Cooperative bool // members keep reading during a rebalance
	Phase       Phase
	// Since is when Phase began. In a settled group it is the time of the last assignment, or the time when the
	// last member left.
	Since protocol.Time
	// Retired is true if the last member is known to have left on its own. Unread records are then less urgent.
	Retired bool
	// Coordinator is the group's partition of __consumer_offsets; see protocol.CoordinatorPartition.
	Coordinator protocol.Partition
	Broker      int32 // the broker that is the group coordinator; needed only if Cluster.Links is not empty
	Members     []Member
	Progress    []Progress // one entry for each partition that has an owner or a committed offset
}

// MemberState says whether a member's process does its work.
type MemberState uint8

// The states of a member.
const (
	MemberRunning  MemberState = iota
	MemberCrashed              // the process ended without leaving the group
	MemberReplaced             // the process ended without leaving the group, and a new process has started
	MemberFrozen               // the process is suspended
	MemberUnheard              // heartbeats have stopped for an unknown reason
	MemberHung                 // heartbeats continue, but the application has stopped polling
	MemberFailed               // an error ended the process; see Member.Error
	MemberClosed               // the process left the group and ended
)

// Member is a member of a group, or a known consumer of the group that is not a member now.
type Member struct {
	ID      string // Kafka's member id; empty if the consumer is not a member
	Name    string // the name to show in messages, such as the client id
	State   MemberState
	Since   protocol.Time // when the member entered State
	Error   protocol.Code // the error of a failed member
	Late    bool          // the group's rebalance waits for this member
	Session protocol.Time // when the session times out; 0: not known
	// RebalanceMs is how long a rebalance waits for the member; 0: not known.
	RebalanceMs int64
	// Leaves is when a tab that has stopped polling exceeds max.poll.interval.ms and leaves by itself; 0: not known.
	Leaves       protocol.Time
	Revoking     []protocol.TopicPartition // the partitions that the member must give up (KIP-848)
	Expects      bool                      // the member is about to get partitions, or needs none
	Topics       []string                  // the subscribed topics; nil for a pattern, or if they are not known
	MissingTopic string                    // the first of Topics that does not exist; empty: none
	App          *App                      // nil unless the consumer is simulated
}

// App holds the facts about a consumer's application that no broker can see.
type App struct {
	Settings      string // the settings in script syntax, for starting another consumer of the same kind
	User          string // the principal as which the consumer logs in
	DeniedTopic   string // a subscribed topic that the ACLs hide from User; set only for a consumer without partitions
	Assigns       bool   // the consumer uses assign()
	Seeks         bool   // the consumer needs no committed offsets
	Transactional bool   // the application writes its output in transactions
	ReadCommitted bool
	Static        bool  // the consumer has a group.instance.id
	Modern        bool  // the consumer uses the protocol of KIP-848
	Deployed      bool  // simulated deployments kill and replace the process
	ProcessMs     int64 // the time to process one record
	Threads       int64

	MaxPollRecords int64
	MaxPollMs      int64         // max.poll.interval.ms
	Polled         protocol.Time // the time of the last poll; 0: none
	Batch          int64         // the record count of the last poll, while these records are being processed

	// The following fields describe the recent batches that took longer than MaxPollMs.
	Overruns     int64 // how often the consumer has left its group because of such a batch
	OverrunSince protocol.Time
	OverrunBatch int64 // the number of records in the newest such batch
	Repeated     int64 // the number of records that the group has processed again since OverrunSince
}

// Progress is the position of a group in one partition.
type Progress struct {
	protocol.TopicPartition
	Owner     int             // index into Group.Members; -1: no owner
	Committed protocol.Offset // the start offset in a share group; -1: none
	Processed protocol.Offset // the offset after the last record that the owner has processed; -1: not known

	Skipped int64 // the number of skipped offsets after Committed; they do not count as lag
	Paused  bool  // the owner has paused the partition on purpose

	Leader int32           // the partition leader; needed only if Cluster.Links is not empty
	Start  protocol.Offset // the log start offset
	End    protocol.Offset // the high watermark; -1: not known
	// Unreadable is the number of records between the high watermark and the log end offset. A committed offset in
	// this range is still valid.
	Unreadable int64

	// Waiting is true if the partition has had uncommitted records continuously since WaitingSince.
	Waiting      bool
	WaitingSince protocol.Time
	// Growing is true if the lag has grown from commit to commit since GrowingSince.
	Growing      bool
	GrowingSince protocol.Time
	AheadSince   protocol.Time // when Committed was first seen beyond the end of the log

	// The following fields are needed only if the lag grows in some partition of the group.
	Rate     int64  // the recent write rate, in thousandths of a record per second
	TopKey   string // the key that more than half of the newest records have; empty: none
	KeyShare int64  // the percentage of the newest records that have TopKey

	Open    *Transaction // the oldest open transaction; nil: none
	Failure *Failure     // the oldest record on which the group's application keeps failing; nil: none

	Missed  ledger.Skips     // the skipped records that are still in the log
	Deleted ledger.Deletions // the records that the group has passed over because they were deleted
}

// Lag returns the number of offsets from the committed offset to the high watermark, without skipped records.
// It returns 0 if the high watermark is not known.
func (p *Progress) Lag() int64 {
	part := cluster.PartitionView{LogStart: p.Start, HighWatermark: p.End}
	return max(0, part.Lag(p.Committed)-p.Skipped)
}

// Lag returns the sum of the group's lag over all partitions.
func (g *Group) Lag() (lag int64) {
	for i := range g.Progress {
		lag += g.Progress[i].Lag()
	}
	return lag
}

// DeletedUnowned returns the number of records that were deleted beyond the committed offsets, in the partitions that
// no running member owns. No consumer has noticed that loss yet.
func (g *Group) DeletedUnowned() (records int64) {
	for i := range g.Progress {
		if p := &g.Progress[i]; p.Committed >= 0 && (p.Owner < 0 || p.Owner >= len(g.Members) || g.Members[p.Owner].State != MemberRunning) {
			records += int64(max(0, p.Start-p.Committed))
		}
	}
	return records
}

// HasLag reports whether Lag is meaningful: the end of the log is known, and the commit is not beyond it.
func (p *Progress) HasLag() bool {
	return p.End >= 0 && p.Committed <= p.End+protocol.Offset(p.Unreadable)
}

// HasLag reports whether Lag is meaningful in all partitions of the group.
func (g *Group) HasLag() bool {
	return !lists.Has(g.Progress, func(p Progress) bool { return !p.HasLag() })
}

// Transaction is an open transaction in a partition.
type Transaction struct {
	ID    string          // transactional.id; empty: not known
	First protocol.Offset // where the open transaction begins; the last stable offset stays there
	Since protocol.Time
	Until protocol.Time // when transaction.timeout.ms expires; 0: not known
}

// Failure is a record that a consumer's application cannot process.
type Failure struct {
	Offset  protocol.Offset
	Crashes bool // the failure ends the process; otherwise the application retries
	Since   protocol.Time
}

// Producer is the state of one simulated producer.
type Producer struct {
	Name            string
	Topic           string
	Keys            []string // the keys of its records, if the producer chooses them from a list
	Rate            int64    // thousandths of a record per second
	AcksAll         bool
	Running         bool
	TransactionalID string
	Commits         bool          // the producer ends its transactions by itself
	Ending          bool          // the producer is committing or aborting its transaction
	FencedBy        string        // the producer that has taken over TransactionalID; empty: none
	Error           protocol.Code // the error that stops the producer or makes all its writes fail
	Since           protocol.Time // when the producer was fenced, or the error began
}

// Link is a faulty network between a client and one broker or all brokers.
type Link struct {
	Client string // the Name of a member or a producer
	Broker int32  // 0: all brokers
	Cut    bool   // no packet arrives; otherwise some packets are lost or arrive late
	Since  protocol.Time
}

// Quota is a quota that throttles a client.
type Quota struct {
	Client string         // the Name of a member or a producer
	Rule   protocol.Quota // the quota as it is configured
	Since  protocol.Time
}
