package protocol

// Commands of the consumer group protocol of KIP-848 and of share groups (KIP-932).
type (
	// ConsumerGroupHeartbeat joins a consumer group, keeps the membership alive, or leaves the group (protocol key
	// 68). Body: *ConsumerGroupHeartbeatReply. Error codes: UnknownMemberID, FencedMemberEpoch,
	// UnreleasedInstanceID, UnsupportedAssignor, GroupMaxSizeReached, InvalidRegularExpression.
	//wire:68 tabs
	ConsumerGroupHeartbeat struct {
		Group              string
		Member             string // member id; the client generates it since version 1
		Epoch              int32  // 0 to join, -1 to leave, -2 to leave temporarily (static member)
		Instance           string
		Rack               string
		ClientID           string
		Host               string
		RebalanceTimeoutMs int32 // -1 if unchanged
		Subscribed         bool  // true if Topics is set
		Topics             []string
		Matching           bool // true if Regex is set; an empty Regex ends the pattern subscription
		Regex              string
		Assignor           string // empty keeps the current assignor or lets the broker choose
		Owns               bool   // true if Owned is set
		Owned              []OwnedTopic
	}

	// OwnedTopic is a set of partitions of one topic.
	OwnedTopic struct {
		Topic      TopicID
		Partitions []Partition
	}

	// ConsumerGroupDescribe describes KIP-848 consumer groups (protocol key 69). Body:
	// *ConsumerGroupDescribeReply.
	//wire:69 tabs
	ConsumerGroupDescribe struct{ Groups []string }

	// ShareGroupHeartbeat joins a share group, keeps the membership alive, or leaves the group (protocol key 76).
	// Body: *ConsumerGroupHeartbeatReply.
	//wire:76 tabs
	ShareGroupHeartbeat struct {
		Group    string
		Member   string
		Epoch    int32
		Rack     string
		ClientID string
		Host     string
		Topics   []string // subscribed topics; nil if unchanged
	}

	// AlterGroupConfig changes the settings of a group, which need not exist (IncrementalAlterConfigs for a GROUP
	// resource). All entries are applied, or none. Error codes: InvalidConfig, and InvalidRequest for an empty
	// group name.
	//
	// The settings include consumer.session.timeout.ms, consumer.heartbeat.interval.ms, share.session.timeout.ms,
	// share.heartbeat.interval.ms, share.record.lock.duration.ms, share.delivery.count.limit,
	// share.isolation.level and share.auto.offset.reset (latest, earliest, by_duration:PT1H).
	//wire:253 runs
	AlterGroupConfig struct {
		Group   string
		Entries []ConfigEntry
	}

	// DescribeGroupConfig lists the settings of a group. Body: *DescribeConfigsReply.
	DescribeGroupConfig struct{ Group string }

	// ShareFetch applies the acknowledgements in the request and then acquires records (protocol key 78). Body:
	// *ShareFetchReply.
	//wire:78 tabs
	ShareFetch struct {
		Group        string
		Member       string
		SessionEpoch int32 // 0 opens the share session, -1 closes it
		MaxWaitMs    int32
		MinBytes     int32
		MaxBytes     int32
		MaxRecords   int32
		BatchSize    int32        // approximate number of records per in-flight batch; 0 disables splitting
		Strict       bool         // never exceed MaxRecords, even to complete a batch (KIP-1206)
		Parts        []SharePart  // partitions that are new in the session or have acknowledgements
		Forget       []OwnedTopic // partitions to remove from the session
	}

	// SharePart is one partition of a ShareFetch or ShareAcknowledge.
	SharePart struct {
		Topic     TopicID
		Partition Partition
		Acks      []ShareAck
	}

	// ShareAck acknowledges the records from First to Last. Types has one entry per offset, or a single entry for
	// all offsets.
	ShareAck struct {
		First, Last Offset
		Types       []AckType
	}

	// ShareAcknowledge acknowledges records without fetching (protocol key 79). Body: *ShareAcknowledgeReply.
	// Error codes per partition: InvalidRecordState, InvalidShareSessionEpoch, ShareSessionNotFound.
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

// AckType is the type of a share consumer's acknowledgement.
type AckType int8

// The values of AckType.
const (
	AckGap     AckType = iota // the offset has no record
	AckAccept                 // the record was processed
	AckRelease                // deliver the record again
	AckReject                 // never deliver the record again
	AckRenew                  // the member is still processing the record: renew its lock (KIP-1222)
)

type (
	// ConsumerGroupHeartbeatReply holds a member's id, epoch and assignment.
	//wire:68 tabs
	ConsumerGroupHeartbeatReply struct {
		Member              string
		Epoch               int32
		HeartbeatIntervalMs int32
		Assigned            bool // true if Assignment is set; otherwise the assignment is unchanged
		Assignment          []OwnedTopic
	}

	// ConsumerGroupDescribeReply has one entry for each group, in request order.
	//wire:69 tabs
	ConsumerGroupDescribeReply struct{ Groups []ConsumerGroupDescription }

	// ConsumerGroupDescription describes one consumer group or share group.
	ConsumerGroupDescription struct {
		Code            Code
		Group           string
		State           string // Empty, Assigning, Reconciling, Stable, Dead
		Epoch           int32
		AssignmentEpoch int32
		Assignor        string
		Members         []ConsumerMemberDescription
	}

	// ConsumerMemberDescription describes one member of a consumer group or share group.
	ConsumerMemberDescription struct {
		Member     string
		Instance   string
		Rack       string
		ClientID   string
		Host       string
		Epoch      int32
		Topics     []string
		Regex      string
		Assignment []OwnedTopic // the member's current assignment
		Target     []OwnedTopic // the member's target assignment
		Classic    bool         // the member uses the classic protocol
	}

	// ShareFetchReply has one entry for each partition with a result to report.
	//wire:78 tabs
	ShareFetchReply struct {
		Parts         []SharedPart
		LockTimeoutMs int32
	}

	// SharedPart is the result of a ShareFetch for one partition. The field Records shares memory with a log
	// segment. Of these records, the member has acquired only the ranges in the field Acquired.
	SharedPart struct {
		Topic     TopicID
		Partition Partition
		Code      Code
		AckCode   Code // the result of the acknowledgements in the request
		Records   []byte
		Acquired  []Acquired
	}

	// Acquired is a range of records that a member has acquired.
	Acquired struct {
		First, Last Offset
		Deliveries  int16 // delivery count, including this delivery
	}

	// ShareAcknowledgeReply has one code for each partition, in request order.
	//wire:79 tabs
	ShareAcknowledgeReply struct {
		Codes         []Code
		LockTimeoutMs int32 // duration of new and renewed record locks
	}
)

type (
	// DescribeShareOffsets returns a share group's start offsets and lag (protocol key 90). Body:
	// *ShareOffsetsReply. Error codes: GroupIDNotFound.
	DescribeShareOffsets struct{ Group string }

	// AlterShareOffsets resets the start offsets of a share group that has no members (protocol key 91). It
	// creates the group if necessary. Offset -1 resets a partition as if the group had never read it. Body:
	// *CodesReply, with one code per offset. Error codes: NonEmptyGroup, and GroupIDNotFound for a group of
	// another type.
	//wire:91 runs
	AlterShareOffsets struct {
		Group   string
		Offsets []CommitOffset // only Topic, Partition and Offset are used
	}

	// DeleteShareOffsets deletes a share group's state for the given topics (protocol key 92). The group must have
	// no members. Body: *CodesReply, with one code per topic. A topic gets UnknownTopicOrPartition if it is
	// unknown or the group has no state for it. Error codes: NonEmptyGroup, GroupIDNotFound.
	//wire:92 runs
	DeleteShareOffsets struct {
		Group  string
		Topics []string
	}

	// ShareOffsetsReply lists the partitions that the group reads or has read, sorted by topic and partition.
	ShareOffsetsReply struct{ Offsets []ShareOffset }

	// ShareOffset is a share group's progress in one partition.
	ShareOffset struct {
		TopicPartition
		Topic TopicID
		// Start is the share-partition start offset: all earlier records are finished. It is -1 if no offset is
		// stored yet.
		Start       Offset
		LeaderEpoch int32
		Lag         int64 // number of readable, unfinished records (KIP-1226); -1 if Start is -1
	}
)

// TypeAt returns the acknowledgement type for offset o, which must be between First and Last.
func (a *ShareAck) TypeAt(o Offset) AckType {
	if len(a.Types) == 1 {
		return a.Types[0]
	}
	return a.Types[o-a.First]
}
