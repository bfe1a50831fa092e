package protocol

// Commands about brokers and the network between them. The first group are Kafka's admin requests. The second
// group simulates operator actions and failures of machines and networks, and has no protocol keys.
type (
	// ElectLeaders elects the preferred replica as leader (protocol key 43). With Unclean, it instead elects any
	// live replica if no in-sync replica is left. Body: *ElectLeadersReply. Error codes per partition:
	// ElectionNotNeeded, PreferredLeaderNotAvailable, EligibleLeadersNotAvailable.
	//wire:43 runs
	ElectLeaders struct {
		Unclean    bool
		Partitions []TopicPartition // empty means all partitions
	}

	// AlterReassignments moves partitions to other replicas (protocol key 45, KIP-455). Body:
	// *AlterReassignmentsReply. Error codes per partition: InvalidReplicaAssignment, NoReassignmentInProgress.
	//wire:45 runs
	AlterReassignments struct{ Partitions []Reassignment }

	// Reassignment holds the target replicas of one partition. If Replicas is nil, the ongoing reassignment is
	// cancelled.
	Reassignment struct {
		Topic     string
		Partition Partition
		Replicas  []int32
	}

	// ListReassignments lists the reassignments in progress (protocol key 46). Body: *ListReassignmentsReply.
	ListReassignments struct{ Partitions []TopicPartition } // empty means all partitions

	// OffsetForLeaderEpoch finds where an epoch ends in the leader's log (protocol key
	// 23). Body: *OffsetForLeaderEpochReply. Codes: FencedLeaderEpoch, UnknownLeaderEpoch.
	//wire:23 tabs
	OffsetForLeaderEpoch struct {
		Topic      TopicID
		Partition  Partition
		Epoch      int32
		CheckEpoch bool  // validate Current against the broker's leader epoch
		Current    int32 // the client's current leader epoch

		// Parts queries several partitions at once, and replaces the fields above. The reply then has the body
		// *FoundOffsetsReply.
		Parts []AskedPart
	}

	// DescribeCluster lists the brokers (protocol key 60). Body: *DescribeClusterReply.
	DescribeCluster struct{}

	// AlterBrokerConfig changes the settings of one broker, or of all brokers if Broker is 0 (protocol key 44).
	// All entries are applied, or none.
	//
	// With Static it changes server.properties on all brokers, which is the only way to change a read-only
	// setting. Kafka would need a restart of each broker; here the change applies immediately.
	//
	// Error codes: InvalidConfig, and InvalidRequest for an unknown broker or a setting that cannot be changed
	// this way.
	//wire:254 runs
	AlterBrokerConfig struct {
		Broker  int32
		Static  bool
		Entries []ConfigEntry
	}

	// DescribeBrokerConfigs lists a broker's settings (protocol key 32). Body:
	// *DescribeConfigsReply.
	DescribeBrokerConfigs struct{ Broker int32 }
)

type (
	// CrashBroker kills a broker's process without a controlled shutdown. With LoseUnsynced the machine loses
	// power, so the records since the last flush are lost.
	//
	// All commands in this group return BrokerNotAvailable if the broker does not exist or is in the wrong state.
	CrashBroker struct {
		Broker       int32
		LoseUnsynced bool
	}

	// AddBroker starts a new, empty broker with the next id. The broker registers with the controller at once
	// (KIP-631), and is not a voter of the quorum. Send the command to broker 0. It fails with InvalidRequest if
	// the cluster is at its maximum size or has no controller.
	AddBroker struct{ Rack string }

	// StopBroker performs a controlled shutdown, which first moves leadership to other brokers.
	StopBroker struct{ Broker int32 }

	// StartBroker starts a broker that is down.
	StartBroker struct{ Broker int32 }

	// PauseBroker freezes a broker's process, like SIGSTOP or a long GC pause. Requests to the broker wait until
	// ResumeBroker.
	PauseBroker struct{ Broker int32 }

	// ResumeBroker resumes a broker that PauseBroker froze.
	ResumeBroker struct{ Broker int32 }

	// SlowBroker adds DelayMs to a broker's handling of every message from a client or another broker. A DelayMs
	// of 0 removes the delay.
	SlowBroker struct {
		Broker  int32
		DelayMs int64
	}

	// FillDisk fills a broker's disk, or frees it again. Kafka stops using a log directory that it cannot write
	// to, and shuts down if it has no other directory. Until the disk is freed, starting the broker fails with
	// KafkaStorageError.
	FillDisk struct {
		Broker int32
		Full   bool
	}

	// CutLink breaks the network from one broker to another, in that direction only. Messages in flight are lost.
	// Broker id 0 means every broker.
	CutLink struct{ From, To int32 }

	// HealLink restores a link that CutLink broke.
	HealLink struct{ From, To int32 }
)

type (
	// ElectLeadersReply has one entry for each partition, in request order. If the request named no partitions,
	// the entries are sorted by name.
	ElectLeadersReply struct{ Partitions []PartitionResult }

	// PartitionResult is the result of a request for one partition.
	PartitionResult struct {
		Topic     string
		Partition Partition
		Code      Code
		Why       string // Kafka's error message, if the code alone is not enough
	}

	// AlterReassignmentsReply has one entry for each partition, in request order.
	AlterReassignmentsReply struct{ Partitions []PartitionResult }

	// ListReassignmentsReply lists the ongoing reassignments, sorted by topic and partition.
	ListReassignmentsReply struct{ Partitions []OngoingReassignment }

	// OngoingReassignment describes a partition whose reassignment is in progress.
	OngoingReassignment struct {
		Topic     string
		Partition Partition
		Replicas  []int32
		Adding    []int32
		Removing  []int32
	}

	// OffsetForLeaderEpochReply holds the largest epoch that is at most the requested epoch, and its end offset.
	// Both are -1 if no such epoch exists.
	//wire:23 tabs
	OffsetForLeaderEpochReply struct {
		Epoch int32
		End   Offset
	}

	// FoundOffsetsReply has one entry for each of the Parts of a ListOffsets or OffsetForLeaderEpoch request, in
	// request order.
	//wire:2 tabs
	FoundOffsetsReply struct{ Parts []FoundOffset }

	// FoundOffset is the answer for one AskedPart.
	FoundOffset struct {
		Code   Code
		Offset Offset // -1 if no offset was found
		Epoch  int32  // OffsetForLeaderEpoch: the epoch that ends at Offset
	}

	// DescribeClusterReply lists the live brokers by id.
	DescribeClusterReply struct {
		Controller int32
		Brokers    []BrokerMetadata
	}

	// BrokerMetadata is one broker as clients see it.
	BrokerMetadata struct {
		ID   int32
		Rack string
	}
)

type (
	// DescribeLogDirs returns the size of each replica on the broker that receives it (protocol key 35). If the
	// request names no broker, the controller answers. Body: *DescribeLogDirsReply.
	DescribeLogDirs struct{}

	// DescribeLogDirsReply lists the log directories of one broker. The engine's brokers have only DefaultLogDir.
	DescribeLogDirsReply struct{ Dirs []LogDir }

	// LogDir is one log directory of a broker.
	LogDir struct {
		Path     string
		Replicas []HeldReplica // sorted by topic and partition
	}

	// HeldReplica is one replica in a broker's log directory.
	HeldReplica struct {
		Topic     TopicID
		Partition Partition
		Bytes     int64 // total size of the replica's segments
		Lag       int64 // how far the replica's log end offset is behind the high watermark
	}
)

// DefaultLogDir is Kafka's default of log.dirs.
const DefaultLogDir = "/tmp/kafka-logs"
