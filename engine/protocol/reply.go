package protocol

import (
	"partita/engine/commitlog"
	"partita/engine/setting"
)

// A Reply answers one command. It is lent until Advance.
type Reply struct {
	To     Session `wire:"-"` // a tab's connection says whom the reply is for
	Token  Token
	Code   Code
	Offset Offset // Produce: base offset; ListOffsets: the offset found
	At     Time   // Produce: log append time or -1; ListOffsets: timestamp or -1
	// ThrottleMs is how long the client is over its quota (KIP-124).
	ThrottleMs int32
	Reason     string // what is wrong in Kafka's words, where the code alone does not say; often empty
	Body       Body   `wire:"-"` // nil where the command's comment names none; the codec writes it by its key
}

// Body is the sealed set of reply bodies: pointers to the structs whose names end in Reply.
type Body interface{ body() }

type (
	// CreateTopicReply says what was made.
	CreateTopicReply struct {
		Topic      TopicID
		Partitions int32
	}

	// DescribeConfigsReply lists every setting of a topic, sorted by name.
	DescribeConfigsReply struct{ Entries []DescribedConfig }

	// DescribedConfig is one setting with its value now, and what it may be.
	DescribedConfig = setting.Described

	// MetadataReply describes topics: in the order asked, or by name for All.
	//wire:3 tabs
	MetadataReply struct {
		Topics     []TopicMetadata
		Brokers    []BrokerMetadata // those that are up, by id
		Controller int32            // -1: none now
	}

	// TopicMetadata is one topic of a MetadataReply.
	TopicMetadata struct {
		Code       Code
		Name       string
		Topic      TopicID
		Internal   bool
		Partitions []PartitionMetadata
	}

	// PartitionMetadata says who leads a partition.
	PartitionMetadata struct {
		Code        Code  // LeaderNotAvailable while there is none
		Leader      int32 // -1: none now
		LeaderEpoch int32
		Replicas    []int32
		ISR         []int32
		ELR         []int32 // eligible leader replicas
		LastELR     []int32 // who led last, while nobody does
		UnknownELR  bool    // whoever was asked does not say
	}

	// FetchReply has one entry for each partition of the Fetch, in its order.
	//wire:1 tabs
	FetchReply struct{ Parts []FetchedPart }

	// FetchedPart is what one partition gave. Records alias a log segment: they
	// may be read after Advance and must not be written to.
	FetchedPart struct {
		Topic            TopicID
		Partition        Partition
		Code             Code
		HighWatermark    Offset
		LastStableOffset Offset
		LogStartOffset   Offset
		From             Offset       `wire:"-"` // the offset that was asked for; the first batch can begin before it
		Records          []byte       // whole record batches
		More             [][]byte     `wire:"-"` // and those after them, if Fetch.On
		Aborted          []AbortedTxn // for read_committed: what to leave out
		Preferred        int32        // KIP-392: the replica to fetch from instead, or 0
		LeaderEpoch      int32        // with NotLeaderOrFollower: the current one (KIP-951)
		Leader           int32        // and the current leader, or 0 when not known
	}

	// AbortedTxn is one aborted transaction: records of ProducerID from First on to its
	// abort marker are not for read_committed consumers.
	AbortedTxn = commitlog.AbortedTxn

	// JoinGroupReply ends the join phase for one member.
	//wire:11 tabs
	JoinGroupReply struct {
		Member         string // the id to use from now on
		Generation     int32
		ProtocolType   string
		Protocol       string
		Leader         string
		SkipAssignment bool         // KIP-814
		Members        []JoinMember // for the group leader only
	}

	// JoinMember is one member as the group leader sees it.
	JoinMember struct {
		Member   string
		Instance string
		Metadata []byte
	}

	// SyncGroupReply gives a member its assignment.
	//wire:14 tabs
	SyncGroupReply struct {
		ProtocolType string
		Protocol     string
		Assignment   []byte
	}

	// LeaveGroupReply has one entry for each member that asked to leave.
	//wire:13 tabs
	LeaveGroupReply struct{ Members []LeftMember }

	// LeftMember says how one leave went.
	LeftMember struct {
		Member   string
		Instance string
		Code     Code
	}

	// OffsetCommitReply has one code for each committed offset, in their order.
	//wire:8 tabs
	OffsetCommitReply struct{ Codes []Code }

	// OffsetFetchReply lists committed offsets: in the order asked, or by topic and
	// partition for All.
	//wire:9 tabs
	OffsetFetchReply struct{ Offsets []FetchedOffset }

	// FetchedOffset is one committed offset; Offset is -1 when there is none.
	FetchedOffset struct {
		Topic       string
		Partition   Partition
		Code        Code
		Offset      Offset
		LeaderEpoch int32
		Metadata    string
	}

	// DescribeGroupsReply has one entry for each group asked about, in that order.
	//wire:15 tabs
	DescribeGroupsReply struct{ Groups []DescribedGroup }

	// DescribedGroup is one group. An unknown group is Dead, has no members and has
	// the code GroupIDNotFound (which DescribeGroups before version 6 did not say).
	DescribedGroup struct {
		Code         Code
		Group        string
		State        string // Empty, PreparingRebalance, CompletingRebalance, Stable, Dead
		ProtocolType string
		Protocol     string // empty unless Stable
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

	// ListGroupsReply lists groups by name.
	ListGroupsReply struct{ Groups []ListedGroup }

	// ListedGroup is one line of a ListGroupsReply.
	ListedGroup struct {
		Group        string
		ProtocolType string
		State        string
		Type         string // Classic, Consumer or Share
	}

	// DeleteGroupsReply has one code for each group, in the order asked.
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
		clear(p.More) // the list is used again, and must not keep deleted segments alive
		p.Records, p.More, p.Aborted = nil, p.More[:0], nil
	}
}
