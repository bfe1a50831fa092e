package protocol

// A Command is one request to the cluster. The set is sealed: the types below, as
// pointers, so that a connection can reuse its own. The engine keeps no reference to
// a command or to its bytes after Apply returns, unless a field says otherwise.
// Strings may be kept.
type Command interface {
	dispatch(h Handler, r Request)
	about() Facts
}

type (
	// CreateTopic makes a topic (protocol key 19). Reply body: *CreateTopicReply.
	// Codes: TopicAlreadyExists, InvalidTopic, InvalidPartitions,
	// InvalidReplicationFactor, InvalidConfig.
	//wire:19 runs
	CreateTopic struct {
		Name              string
		Partitions        int32 // 1 to MaxPartitions; -1 for the broker's default
		ReplicationFactor int16 // -1 for the broker's default; at most the number of brokers
		// Replicas, when given, places each partition by hand: Partitions and
		// ReplicationFactor are then -1. The first of each is the preferred leader.
		Replicas [][]int32
		Config   []ConfigEntry
	}

	// DeleteTopic removes a topic and its records (protocol key 20).
	// Codes: UnknownTopicOrPartition, InvalidTopic for an internal topic.
	//wire:20 runs
	DeleteTopic struct{ Name string }

	// CreatePartitions raises a topic's partition count (protocol key 37).
	// Codes: UnknownTopicOrPartition, InvalidPartitions when Count does not grow,
	// InvalidReplicaAssignment.
	//wire:37 runs
	CreatePartitions struct {
		Name     string
		Count    int32     // the new total
		Replicas [][]int32 // of each new partition; nil: the cluster's choice
	}

	// AlterConfig changes topic settings (protocol key 44, IncrementalAlterConfigs).
	// All entries are applied, or none. Codes: UnknownTopicOrPartition, InvalidConfig.
	AlterConfig struct {
		Topic   string
		Entries []ConfigEntry
	}

	// DescribeConfigs lists a topic's settings (protocol key 32). Body: *DescribeConfigsReply.
	DescribeConfigs struct{ Topic string }

	// Metadata describes topics (protocol key 3). Body: *MetadataReply.
	//wire:3 tabs
	Metadata struct {
		All    bool     // every topic; Names is not read
		Names  []string // an unknown name is answered with its own code
		Create bool     // topics that are not there are made, if auto.create.topics.enable says so
	}

	// Produce appends one RecordBatch v2 to one partition (protocol key 0). The
	// caller has checked the CRC (batch.Verify); the engine copies the bytes.
	// Reply: Offset is the base offset, At the log append time or -1; no body.
	// With Acks 0 there is a reply only where the records are refused: NetworkException, as
	// the broker closes the connection. Codes: UnknownTopicOrPartition,
	// MessageTooLarge, CorruptMessage, InvalidRequiredAcks, InvalidTimestamp; with a
	// producer id OutOfOrderSequenceNumber, InvalidProducerEpoch, InvalidTxnState; in a
	// transaction what AddPartitionsToTxn answers. A batch that is one of the producer's
	// last five is acknowledged again with its old offset.
	//wire:0 tabs
	Produce struct {
		Topic     TopicID
		Partition Partition
		Acks      int16 // 0, 1 or -1 (all)
		Batch     []byte
		Keep      bool  `wire:"-"` // Batch is the engine's from now on: a large one is not copied
		TimeoutMs int32 // how long acks=all may wait for the ISR; 0 is 30 s
		// TransactionalID of a transactional producer.
		TransactionalID string
		// Version is the Produce version the client speaks: from 12 a transactional batch
		// enlists its partition (KIP-890), before it AddPartitionsToTxn must have come
		// first. 0 stands for the newest, 12.
		Version int16
	}

	// Fetch reads record batches (protocol key 1). It waits until MinBytes are
	// there or MaxWaitMs have passed. Body: *FetchReply.
	//wire:1 tabs
	Fetch struct {
		Parts     []FetchPart // kept while delayed
		MinBytes  int32
		MaxBytes  int32 // of the whole reply; the first batch is always sent
		MaxWaitMs int32
		Committed bool // isolation.level=read_committed
		// On reads on behind Records, into FetchedPart.More: the log lies in pieces.
		On   bool        `wire:"-"`
		Into *FetchReply `wire:"-"` // the reply's body, to be written over; nil: a new one
		Rack string      // client.rack: a follower in it may be preferred (KIP-392)
	}

	// FetchPart is one partition of a Fetch.
	FetchPart struct {
		Topic     TopicID
		Partition Partition
		Offset    Offset
		MaxBytes  int32
		// With CheckEpoch, LeaderEpoch is the one the client knows (KIP-320): an older one
		// is FencedLeaderEpoch, a newer one UnknownLeaderEpoch.
		CheckEpoch  bool
		LeaderEpoch int32

		denied bool // see Deny
	}

	// ListOffsets finds an offset by time (protocol key 2). Reply.Offset is the
	// offset or -1, Reply.At the timestamp or -1; no body.
	//wire:2 tabs
	ListOffsets struct {
		Topic     TopicID
		Partition Partition
		Timestamp int64 // TimestampLatest, TimestampEarliest, TimestampMax or Unix milliseconds
		Committed bool

		CheckEpoch  bool // as in FetchPart
		LeaderEpoch int32

		As Asker

		// Parts asks about several partitions at once, in place of Topic, Partition and the leader
		// epoch above. Body: *FoundOffsetsReply.
		Parts []AskedPart
	}

	// AskedPart is one partition of a ListOffsets or an OffsetForLeaderEpoch.
	AskedPart struct {
		Topic     TopicID
		Partition Partition
		Current   int32 // the leader epoch that the client knows; -1 is not checked
		Epoch     int32 // OffsetForLeaderEpoch: the epoch whose end is wanted
	}

	// JoinGroup enters or re-enters a classic group (protocol key 11). It waits
	// until the rebalance's join phase ends. Body: *JoinGroupReply.
	//wire:11 tabs
	JoinGroup struct {
		Group              string
		Member             string // empty for a new member
		Instance           string // group.instance.id: a static member (KIP-345)
		ClientID           string
		Host               string
		ProtocolType       string // "consumer" for consumers
		Protocols          []JoinProtocol
		SessionTimeoutMs   int32
		RebalanceTimeoutMs int32
		// Version is the JoinGroup version the client speaks; behaviour follows it:
		// from 4 a new member is first handed its id (KIP-394), from 9 a restarted
		// static group leader is told to skip the assignment (KIP-814).
		// 0 stands for the newest, 9; an older client sends 1 to 8.
		Version int16
	}

	// JoinProtocol is one assignor that a member offers, with its subscription.
	JoinProtocol struct {
		Name     string
		Metadata []byte // kept
	}

	// SyncGroup hands out or waits for assignments (protocol key 14). Body: *SyncGroupReply.
	//wire:14 tabs
	SyncGroup struct {
		Group        string
		Member       string
		Instance     string
		Generation   int32
		ProtocolType string // empty: not checked (before version 5)
		Protocol     string // empty: not checked
		Assignments  []MemberAssignment
	}

	// MemberAssignment is the group leader's decision for one member.
	MemberAssignment struct {
		Member string
		Bytes  []byte // kept
	}

	// Heartbeat keeps a member's session alive (protocol key 12). No body.
	//wire:12 tabs
	Heartbeat struct {
		Group      string
		Member     string
		Instance   string
		Generation int32
	}

	// LeaveGroup takes members out of a group (protocol key 13). Body: *LeaveGroupReply.
	//wire:13 tabs
	LeaveGroup struct {
		Group   string
		Members []LeavingMember
	}

	// LeavingMember names one member, by its id, its instance id, or both.
	LeavingMember struct {
		Member   string
		Instance string
		Reason   string // KIP-800: shown to people, otherwise without meaning
	}

	// OffsetCommit stores committed offsets (protocol key 8). Body: *OffsetCommitReply;
	// a code about the whole group is also that of the reply.
	// Generation -1 with an empty member is a client outside group management.
	//wire:8 tabs
	OffsetCommit struct {
		Group      string
		Member     string
		Instance   string
		Generation int32
		Offsets    []CommitOffset
		// Version is the OffsetCommit version the client speaks; from 9 an unknown
		// group is GroupIDNotFound, before it was IllegalGeneration. 0 stands for the
		// newest, 9.
		Version int16
	}

	// CommitOffset is the next offset to read of one partition.
	CommitOffset struct {
		Topic       string
		Partition   Partition
		Offset      Offset
		LeaderEpoch int32 // -1: not known
		Metadata    string
	}

	// OffsetFetch reads committed offsets (protocol key 9). Body: *OffsetFetchReply.
	//wire:9 tabs
	OffsetFetch struct {
		Group string
		// Member and Epoch come from version 9 on. Only a consumer group of KIP-848 checks them, and
		// only if Member is given (ConsumerGroup.validateOffsetFetch). Codes: UnknownMemberID,
		// StaleMemberEpoch; IllegalGeneration for a member that speaks the classic protocol.
		Member     string
		Epoch      int32
		All        bool // every partition with a committed offset
		Partitions []TopicPartition
		// RequireStable answers UnstableOffsetCommit for a partition whose offset is part
		// of an open transaction (KIP-447).
		RequireStable bool
	}

	// DescribeGroups shows groups whole (protocol key 15). Body: *DescribeGroupsReply.
	//wire:15 tabs
	DescribeGroups struct{ Groups []string }

	// ListGroups lists groups (protocol key 16). Body: *ListGroupsReply.
	ListGroups struct {
		States []string // Kafka's state names; empty for all
		Types  []string // Classic, Consumer, Share; empty for all
	}

	// DeleteGroups removes groups without members (protocol key 42). Body: *DeleteGroupsReply.
	DeleteGroups struct{ Groups []string }

	// Disconnect ends a session: its delayed requests are dropped. Members of
	// groups are not touched: as in Kafka only a leave or a timeout removes them.
	// There is no reply.
	//wire:255 runs
	Disconnect struct{}
)

// Deny notes whether the session may not read the topic. Brokers say so, and no client can.
func (p *FetchPart) Deny(denied bool) { p.denied = denied }

// Denied tells what Deny has noted.
func (p *FetchPart) Denied() bool { return p.denied }

// Asker is as whom a ListOffsets comes.
type Asker int8

// Consumers see a log up to the high watermark or the last stable offset, the others to its end.
const (
	AConsumer        Asker = iota // replica id -1
	AReplica                      // a broker's id
	DebuggingReplica              // -2: asks any broker for its own replica, leader or not
)

// Special values of ListOffsets.Timestamp.
const (
	TimestampLatest   int64 = -1
	TimestampEarliest int64 = -2
	TimestampMax      int64 = -3 // KIP-734: the record with the largest timestamp
)

// MaxTopics and MaxPartitions bound the topics of a cluster, and the partitions of all of
// them, unless Config says otherwise; one topic never has more than MaxPartitions. Kafka has
// no such limits; a picture does.
const (
	MaxTopics     = 64
	MaxPartitions = 10_000
)
