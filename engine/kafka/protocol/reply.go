package protocol

import (
	"partita/engine/kafka/commitlog"
	"partita/engine/kafka/config"
)

// A Reply answers one command. It is valid only until the next Advance.
type Reply struct {
	To     Session `wire:"-"` // the receiver; not encoded, because a tab's connection implies it
	Token  Token
	Code   Code
	Offset Offset // Produce: base offset; ListOffsets: the offset found
	At     Time   // Produce: log append time or -1; ListOffsets: timestamp or -1
	// ThrottleMs is how long the client is throttled for exceeding its quota (KIP-124).
	ThrottleMs int32
	Reason     string // Kafka's error message, if the code alone is not enough; often empty
	Body       Body   `wire:"-"` // nil if the command has no reply body; the codec encodes it separately
}

// Body is the body of a reply. It is implemented only by pointers to the *Reply structs of this package, such as
// *FetchReply.
type Body interface{ body() }

type (
	// CreateTopicReply holds the id and the partition count of the new topic.
	CreateTopicReply struct {
		Topic      TopicID
		Partitions int32
	}

	// DescribeConfigsReply lists every setting of a topic, sorted by name.
	DescribeConfigsReply struct{ Entries []DescribedConfig }

	// DescribedConfig is one setting with its current value and its valid values.
	DescribedConfig = config.Described

	// MetadataReply describes topics, in request order, or sorted by name for Metadata.All.
	//wire:3 tabs
	MetadataReply struct {
		Topics     []TopicMetadata
		Brokers    []BrokerMetadata // the live brokers, sorted by id
		Controller int32            // the active controller, or -1
	}

	// TopicMetadata is one topic of a MetadataReply.
	TopicMetadata struct {
		Code       Code
		Name       string
		Topic      TopicID
		Internal   bool
		Partitions []PartitionMetadata
	}

	// PartitionMetadata holds the leader and the replicas of a partition.
	PartitionMetadata struct {
		Code        Code  // LeaderNotAvailable if the partition has no leader
		Leader      int32 // the leader's broker id, or -1
		LeaderEpoch int32
		Replicas    []int32
		ISR         []int32
		ELR         []int32 // eligible leader replicas
		LastELR     []int32 // the last known leader, while the partition has no leader
	}

	// FetchReply has one entry for each partition of the Fetch, in request order.
	//wire:1 tabs
	FetchReply struct{ Parts []FetchedPart }

	// FetchedPart is the result of a Fetch for one partition. The field Records shares memory with a log segment.
	// These bytes stay readable after Advance and must not be modified.
	FetchedPart struct {
		Topic            TopicID
		Partition        Partition
		Code             Code
		HighWatermark    Offset
		LastStableOffset Offset
		LogStartOffset   Offset
		From             Offset `wire:"-"` // the requested offset; the first batch can begin before it
		Records          []byte // whole record batches
		// More holds further batches that follow Records. It is filled only if the request set the field Fetch.On.
		More        [][]byte     `wire:"-"`
		Aborted     []AbortedTxn // aborted transactions that a read_committed consumer must skip
		Preferred   int32        // KIP-392: the replica to fetch from instead, or 0
		LeaderEpoch int32        // with NotLeaderOrFollower: the current leader epoch (KIP-951)
		Leader      int32        // with NotLeaderOrFollower: the current leader, or 0 if unknown
	}

	// AbortedTxn is an aborted transaction. A read_committed consumer skips the records of ProducerID from offset
	// First to the abort marker.
	AbortedTxn = commitlog.AbortedTxn

	// JoinGroupReply ends the join phase for one member.
	//wire:11 tabs
	JoinGroupReply struct {
		Member         string // the member id to use in later requests
		Generation     int32
		ProtocolType   string
		Protocol       string
		Leader         string
		SkipAssignment bool         // the group leader must not compute a new assignment (KIP-814)
		Members        []JoinMember // all members; set only in the group leader's reply
	}

	// JoinMember is one member as the group leader sees it.
	JoinMember struct {
		Member   string
		Instance string
		Metadata []byte
	}

	// SyncGroupReply holds a member's assignment.
	//wire:14 tabs
	SyncGroupReply struct {
		ProtocolType string
		Protocol     string
		Assignment   []byte
	}

	// LeaveGroupReply has one entry for each member that asked to leave.
	//wire:13 tabs
	LeaveGroupReply struct{ Members []LeftMember }

	// LeftMember is the result of a LeaveGroup for one member.
	LeftMember struct {
		Member   string
		Instance string
		Code     Code
	}

	// OffsetCommitReply has one code for each offset, in request order.
	//wire:8 tabs
	OffsetCommitReply struct{ Codes []Code }

	// OffsetFetchReply lists committed offsets in request order, or sorted by topic and partition for
	// OffsetFetch.All.
	//wire:9 tabs
	OffsetFetchReply struct{ Offsets []FetchedOffset }

	// FetchedOffset is the committed offset of one partition. Offset is -1 if nothing was committed.
	FetchedOffset struct {
		Topic       string
		Partition   Partition
		Code        Code
		Offset      Offset
		LeaderEpoch int32
		Metadata    string
	}

	// DescribeGroupsReply has one entry for each group, in request order.
	//wire:15 tabs
	DescribeGroupsReply struct{ Groups []DescribedGroup }

	// DescribedGroup describes one group. An unknown group has the state Dead, no members and the code
	// GroupIDNotFound. Kafka sends that code only since DescribeGroups version 6.
	DescribedGroup struct {
		Code         Code
		Group        string
		State        string // Empty, PreparingRebalance, CompletingRebalance, Stable, Dead
		ProtocolType string
		Protocol     string // the chosen assignor; empty unless the group is Stable
		Generation   int32
		Leader       string
		Members      []DescribedMember
	}

	// DescribedMember is one member of a DescribedGroup.
	DescribedMember struct {
		Member     string
		Instance   string
		ClientID   string
		Host       string
		Metadata   []byte
		Assignment []byte
	}

	// ListGroupsReply lists groups, sorted by name.
	ListGroupsReply struct{ Groups []ListedGroup }

	// ListedGroup is one entry of a ListGroupsReply.
	ListedGroup struct {
		Group        string
		ProtocolType string
		State        string
		Type         string // Classic, Consumer or Share
	}

	// DeleteGroupsReply has one code for each group, in request order.
	DeleteGroupsReply struct{ Codes []Code }
)

// RecordBytes returns the size of all record batches in the reply, in bytes.
func (r *FetchReply) RecordBytes() (n int64) {
	for i := range r.Parts {
		n += int64(len(r.Parts[i].Records))
		for _, more := range r.Parts[i].More {
			n += int64(len(more))
		}
	}
	return n
}

// RemoveRecords removes all records from the reply. Codes and offsets stay.
func (r *FetchReply) RemoveRecords() {
	for i := range r.Parts {
		p := &r.Parts[i]
		clear(p.More) // the slice is reused and must not keep deleted segments alive
		p.Records, p.More, p.Aborted = nil, p.More[:0], nil
	}
}
