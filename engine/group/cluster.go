package group

import (
	"partita/engine/kafka/batch"
	"partita/engine/kafka/commitlog"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// Cluster is everything that the coordinator needs from the brokers. Partitions are named by id, so the coordinator's
// state has no pointer into the cluster. Broker id 0 means the leader of the partition.
type Cluster interface {
	// Metadata (Kafka: MetadataImage, AutoTopicCreationManager, Authorizer).

	// Topic and TopicByID return the zero Topic if the topic does not exist.
	Topic(name string) Topic
	TopicByID(id protocol.TopicID) Topic
	// MetadataVersion changes when a topic is created, is deleted or gets more partitions.
	MetadataVersion() uint64
	// NextTopicID returns the id that the next topic gets. Ids count up.
	NextTopicID() protocol.TopicID
	// CreateTopic returns an error code and its message if it fails.
	CreateTopic(c *protocol.CreateTopic, from protocol.Session) (protocol.Code, string)
	// CreateInternalTopic creates OffsetsTopic or ShareStateTopic. It cannot fail.
	CreateInternalTopic(name string) protocol.TopicID
	// RefuseShareState reports whether ShareStateTopic cannot be created. Call it only for a request that needs the topic.
	RefuseShareState() bool
	// Authorize returns None if the session may perform the operation. With audit, a denial emits an event.
	Authorize(from protocol.Session, op, resource, name string, audit bool) protocol.Code

	// The coordinator's logs (Kafka: PartitionWriter, CoordinatorRuntime).

	// Partition returns the zero Partition if the partition does not exist.
	Partition(id PartitionID) Partition
	// CheckCoordinator returns None if a broker can serve as the coordinator of a group.
	CheckCoordinator(broker int32, group string) protocol.Code
	// Append writes a copy of a batch to an internal topic, and returns its base offset.
	Append(from protocol.Session, id PartitionID, bytes []byte, h *batch.Header) (protocol.Offset, protocol.Code)
	// AwaitReplication calls FinishWrite when the high watermark reaches the current log end offset, which can be at
	// once, or after WriteTimeoutMs. It forgets the write if the leader changes.
	AwaitReplication(id PartitionID, w *Write)
	// DeleteRecords moves the log start offset.
	DeleteRecords(id PartitionID, before protocol.Offset)
	// AddPartitionToTxn returns None if the partition is part of the producer's transaction (KIP-890).
	AddPartitionToTxn(req protocol.Request, id PartitionID, by *Producer) protocol.Code

	// Only share groups need the rest, because their records pass through this package (Kafka: ReplicaManager,
	// ClientQuotaManager).

	// CheckLeader returns None if a broker is the newest leader of a partition.
	CheckLeader(broker int32, id PartitionID) protocol.Code
	// Fetch reads up to part.MaxBytes. With first, it returns one batch even if that is larger.
	Fetch(broker int32, part protocol.FetchPart, first, readCommitted bool) protocol.FetchedPart
	// Watch changes the number of fetches that wait for a partition. While any waits, new records cause a call of
	// WakeShareFetches.
	Watch(id PartitionID, by int32)
	// Produce writes dead letters to the leader of a partition.
	Produce(id PartitionID, bytes []byte) protocol.Code
	// FetchLimits caps the MinBytes and MaxBytes of a fetch at the session's quota.
	FetchLimits(req protocol.Request, minBytes, maxBytes int32) (minimum, maximum int32)
	// AdmitFetch returns the bytes that the session's quota allows now, and the throttle time in milliseconds.
	AdmitFetch(req protocol.Request) (bytes int64, throttleMs int32)
	// RecordFetch counts the records of a reply against the session's quota.
	RecordFetch(req protocol.Request, body *protocol.ShareFetchReply)
	// CanReach reports whether two brokers are running and connected.
	CanReach(a, b int32) bool
	// IsPaused reports whether a broker's process is paused.
	IsPaused(broker int32) bool
	// SendReply sends a reply from a broker. A paused broker sends it when it resumes.
	SendReply(broker int32, r protocol.Reply)
}

// Topic is the metadata of a topic. ID is 0 if the topic does not exist.
type Topic struct {
	ID         protocol.TopicID
	Partitions protocol.Partition // the number of partitions
	Name       string
}

func (t Topic) has(p protocol.Partition) bool { return p >= 0 && p < t.Partitions }

// Partition is a partition as its most recent leader has it. The coordinator only reads it. The pointers follow later
// changes, and the other fields do not.
type Partition struct {
	*commitlog.Log // nil if the partition does not exist
	Producers      *commitlog.Producers
	Config         *config.Topic
	ID             PartitionID
	HighWatermark  protocol.Offset
	LeaderEpoch    int32
	Leader         int32 // the broker that became the leader most recently
	Leading        bool  // that broker has not resigned
	Serving        bool  // it is leading and running
	Confirmed      bool  // it is serving, and the controller has not elected another leader
	Lossy          bool  // an unclean election or a power failure may have removed replicated records
}

// Exists reports whether the partition exists.
func (p Partition) Exists() bool { return p.Log != nil }

// Producer is the producer of a transactional offset commit.
type Producer struct {
	TransactionalID string
	ID              int64
	Epoch           int16
	// Adds is true if the commit adds the group's partition of OffsetsTopic to the transaction. Otherwise that
	// partition must already be in the transaction.
	Adds bool
}

func (st *Store) topicID(name string) protocol.TopicID { return st.cluster.Topic(name).ID }
func (st *Store) topicName(id protocol.TopicID) string { return st.cluster.TopicByID(id).Name }

// isServed reports whether the group's coordinator is available.
func (st *Store) isServed(g *group) bool { return st.cluster.Partition(g.log).Serving }

// isDescribable reports whether a resource may appear in a listing for the session.
func (st *Store) isDescribable(from protocol.Session, resource, name string) bool {
	return st.cluster.Authorize(from, protocol.OpDescribe, resource, name, false) == protocol.None
}
