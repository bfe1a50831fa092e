package protocol

// Commands of the consumer group protocol of KIP-848 and of share groups (KIP-932).
type (
	// ConsumerGroupHeartbeat joins, stays in and leaves a consumer group (protocol key
	// 68). Body: *ConsumerGroupHeartbeatReply. Codes: UnknownMemberID, FencedMemberEpoch,
	// UnreleasedInstanceID, UnsupportedAssignor, GroupMaxSizeReached, InvalidRegularExpression.
	//wire:68 tabs
	ConsumerGroupHeartbeat struct {
		Group              string
		Member             string // made by the client from version 1 on
		Epoch              int32  // 0 joins, -1 leaves, -2 leaves for a while (static member)
		Instance           string
		Rack               string
		ClientID           string
		Host               string
		RebalanceTimeoutMs int32 // -1: unchanged
		Subscribed         bool  // Topics are given
		Topics             []string
		Matching           bool // Regex is given; an empty one ends the subscription by pattern
		Regex              string
		Assignor           string // empty: unchanged, or the broker's choice
		Owns               bool   // Owned is given
		Owned              []OwnedTopic
	}

	// OwnedTopic is partitions of one topic.
	OwnedTopic struct {
		Topic      TopicID
		Partitions []Partition
	}

	// ConsumerGroupDescribe shows groups of KIP-848 (protocol key 69). Body:
	// *ConsumerGroupDescribeReply.
	//wire:69 tabs
	ConsumerGroupDescribe struct{ Groups []string }

	// ShareGroupHeartbeat joins, stays in and leaves a share group (protocol key 76).
	// Body: *ConsumerGroupHeartbeatReply.
	//wire:76 tabs
	ShareGroupHeartbeat struct {
		Group    string
		Member   string
		Epoch    int32
		Rack     string
		ClientID string
		Host     string
		Topics   []string // nil: unchanged
	}

	// AlterGroupConfig changes settings of a group, which need not exist
	// (IncrementalAlterConfigs of a GROUP resource): consumer.session.timeout.ms,
	// consumer.heartbeat.interval.ms, share.session.timeout.ms,
	// share.heartbeat.interval.ms, share.record.lock.duration.ms, share.delivery.count.limit,
	// share.auto.offset.reset (latest, earliest, by_duration:PT1H), share.isolation.level. All entries are
	// applied, or none. Codes: InvalidRequest without a name, InvalidConfig.
	AlterGroupConfig struct {
		Group   string
		Entries []ConfigEntry
	}

	// DescribeGroupConfig lists the settings of a group. Body: *DescribeConfigsReply.
	DescribeGroupConfig struct{ Group string }

	// ShareFetch acquires records (protocol key 78), after it has taken the
	// acknowledgements that come with it. Body: *ShareFetchReply.
	//wire:78 tabs
	ShareFetch struct {
		Group        string
		Member       string
		SessionEpoch int32 // 0 opens the share session, -1 closes it
		MaxWaitMs    int32
		MinBytes     int32
		MaxBytes     int32
		MaxRecords   int32
		BatchSize    int32        // new records are split into in-flight batches of about this many; 0: they are not split
		Strict       bool         // never acquire more than MaxRecords, not even to the end of a batch (KIP-1206)
		Parts        []SharePart  // new in the session, or with acknowledgements
		Forget       []OwnedTopic // leave the session
	}

	// SharePart is one partition of a ShareFetch or ShareAcknowledge.
	SharePart struct {
		Topic     TopicID
		Partition Partition
		Acks      []ShareAck
	}

	// ShareAck settles records. Types has one entry for each offset, or one for all.
	ShareAck struct {
		First, Last Offset
		Types       []AckType
	}

	// ShareAcknowledge settles records without fetching (protocol key 79). Body:
	// *ShareAcknowledgeReply. Codes of a partition: InvalidRecordState,
	// InvalidShareSessionEpoch, ShareSessionNotFound.
	//wire:79 tabs
	ShareAcknowledge struct {
		Group        string
		Member       string
		SessionEpoch int32
		Parts        []SharePart
	}

	// ShareGroupDescribe shows share groups (protocol key 77). Body:
	// *ConsumerGroupDescribeReply.
	//wire:77 tabs
	ShareGroupDescribe struct{ Groups []string }
)

// AckType is how a share consumer settles a record.
type AckType int8

// The ways to settle a record.
const (
	AckGap     AckType = iota // there is no record at that offset
	AckAccept                 // processed
	AckRelease                // give it out again
	AckReject                 // never give it out again
	AckRenew                  // the member goes on with it: its lock lasts anew (KIP-1222)
)

type (
	// ConsumerGroupHeartbeatReply tells a member where it stands.
	//wire:68 tabs
	ConsumerGroupHeartbeatReply struct {
		Member              string
		Epoch               int32
		HeartbeatIntervalMs int32
		Assigned            bool // Assignment is given; else it is unchanged
		Assignment          []OwnedTopic
	}

	// ConsumerGroupDescribeReply has one entry for each group, in the order asked.
	//wire:69 tabs
	ConsumerGroupDescribeReply struct{ Groups []ConsumerGroupDescription }

	// ConsumerGroupDescription is one group.
	ConsumerGroupDescription struct {
		Code            Code
		Group           string
		State           string // Empty, Assigning, Reconciling, Stable, Dead
		Epoch           int32
		AssignmentEpoch int32
		Assignor        string
		Members         []ConsumerMemberDescription
	}

	// ConsumerMemberDescription is one member.
	ConsumerMemberDescription struct {
		Member     string
		Instance   string
		Rack       string
		ClientID   string
		Host       string
		Epoch      int32
		Topics     []string
		Regex      string
		Assignment []OwnedTopic // what it has
		Target     []OwnedTopic // what it is to have
		Classic    bool         // it speaks the classic protocol
	}

	// ShareFetchReply has one entry for each partition that has something to say.
	//wire:78 tabs
	ShareFetchReply struct {
		Parts         []SharedPart
		LockTimeoutMs int32
	}

	// SharedPart is what one partition gave. Records alias a log segment; only those in
	// Acquired are the member's.
	SharedPart struct {
		Topic     TopicID
		Partition Partition
		Code      Code
		AckCode   Code // of the acknowledgements that came with the fetch
		Records   []byte
		Acquired  []Acquired
	}

	// Acquired is a run of records that were given out.
	Acquired struct {
		First, Last Offset
		Deliveries  int16 // how often they have been given out, with this time
	}

	// ShareAcknowledgeReply has one code for each partition, in the order asked.
	//wire:79 tabs
	ShareAcknowledgeReply struct {
		Codes         []Code
		LockTimeoutMs int32 // of locks that begin now, renewed ones too
	}
)

type (
	// DescribeShareOffsets tells where a share group stands (protocol key 90). Body:
	// *ShareOffsetsReply. Codes: GroupIDNotFound.
	DescribeShareOffsets struct{ Group string }

	// AlterShareOffsets has a share group without members begin again at other offsets (protocol key 91);
	// one that is not there is made. -1 is as if it had never read the partition. Body: *CodesReply, a
	// code for each offset. Codes: NonEmptyGroup, GroupIDNotFound for a group of another kind.
	//wire:91 runs
	AlterShareOffsets struct {
		Group   string
		Offsets []CommitOffset // Topic, Partition and Offset
	}

	// DeleteShareOffsets forgets what a share group without members knows of topics (protocol key 92).
	// Body: *CodesReply, a code for each topic: UnknownTopicOrPartition also when there is nothing to
	// forget. Codes: NonEmptyGroup, GroupIDNotFound.
	DeleteShareOffsets struct {
		Group  string
		Topics []string
	}

	// ShareOffsetsReply lists the partitions that the group reads, or has read, by topic and
	// partition.
	ShareOffsetsReply struct{ Offsets []ShareOffset }

	// ShareOffset is where a share group stands in one partition.
	ShareOffset struct {
		TopicPartition
		Topic       TopicID
		Start       Offset // share-partition start offset: what lies before is done with; -1: nothing is stored yet
		LeaderEpoch int32
		Lag         int64 // readable records that are not done with (KIP-1226); -1 with Start
	}
)

// TypeAt is how the record at an offset, First to Last, is settled.
func (a *ShareAck) TypeAt(o Offset) AckType {
	if len(a.Types) == 1 {
		return a.Types[0]
	}
	return a.Types[o-a.First]
}
