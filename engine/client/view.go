package client

import "partita/engine/kafka/protocol"

// ConsumerState is the lifecycle state of a consumer.
type ConsumerState uint8

// The values of ConsumerState.
const (
	Starting   ConsumerState = iota // the consumer is looking up its topics and its coordinator
	Joining                         // a JoinGroup request is in flight or delayed
	Syncing                         // a SyncGroup request is in flight or delayed
	Stable                          // the consumer has an assignment, possibly empty or from assign()
	OutOfGroup                      // max.poll.interval.ms expired; the consumer rejoins at the next poll
	Fenced                          // fatal: another process uses the same group.instance.id
	Closing                         // the consumer is leaving its group
	Closed                          // the consumer has left its group and stopped
	Failed                          // poll threw an error and the application ended; see ConsumerView.Fatal
	Crashed                         // crash.at or on.error=crash ended the process, without leaving the group
)

// ConsumerView is a snapshot of a consumer's state, for display. Times are absolute.
type ConsumerView struct {
	State           ConsumerState
	Member          string        // member id, empty before the first join
	Generation      int32         // group generation; -1 outside a group
	Protocol        string        // the assignor in use
	Polling         bool          // false if the application was told to stop polling
	InHand          int32         // number of polled records that are not yet processed
	Committing      bool          // the application is waiting for commitSync
	Fatal           protocol.Code // the error that caused the state Fenced or Failed
	SessionDeadline protocol.Time // the consumer's estimate of when its session expires
	PollDeadline    protocol.Time // when max.poll.interval.ms expires; 0 before the first poll
	NextCommit      protocol.Time // when auto.commit.interval.ms has passed
	NextMetadata    protocol.Time // when metadata.max.age.ms has passed
	Partitions      []PartitionView
}

// PartitionView describes one assigned partition. A ConsumerView lists them sorted by topic and partition.
type PartitionView struct {
	Topic         string
	ID            protocol.TopicID
	Partition     protocol.Partition
	Position      protocol.Offset // the next offset that poll returns; -1 if not yet known
	Processed     protocol.Offset // the offset after the last record that the application processed
	Committed     protocol.Offset // the committed offset known to the consumer, or -1
	HighWatermark protocol.Offset // the high watermark from the last fetch; -1 if not yet known
	Paused        bool
}

// Fact is an event that a consumer or producer reports to its caller, for display or counting.
type Fact struct {
	At        protocol.Time
	Kind      FactKind
	Code      protocol.Code
	Topic     string
	ID        protocol.TopicID
	Partition protocol.Partition
	Offset    protocol.Offset // the first offset
	End       protocol.Offset // the offset after the last record
	Epoch     int32           // the group generation, unless the FactKind says otherwise
	CRC       uint32          // FactSendFailed: CRC of the batch as last sent; 0 if never sent
	Key       []byte          // FactProcessed: the record's key, valid until ClearFacts
	Value     []byte          // FactProcessed: the record's value, valid until ClearFacts
	// Batch is set only if a FactProcessed covers several records (ConsumerConfig.Runs). It is the uncompressed
	// batch that contains these records, and is valid until ClearFacts.
	Batch []byte
}

// FactKind is the type of a Fact.
type FactKind uint8

// The values of FactKind. Each comment lists the fields of Fact that the kind sets.
const (
	// FactPolled means that poll returned records of a partition. Fields: ID, Topic, Partition, Offset, End.
	FactPolled FactKind = iota + 1
	// FactProcessed means that the application processed a record. Fields: Topic, ID, Partition, Offset,
	// End=Offset+1, Key, Value, Epoch (in a share group, the delivery count). A fact that covers several records
	// has Batch instead of Key and Value.
	FactProcessed
	// FactAssigned means that a partition was assigned. Fields: Offset=start position or -1, Epoch.
	FactAssigned
	// FactRevoked means that a partition was revoked normally. Fields: Epoch.
	FactRevoked
	// FactLost means that the consumer lost a partition without a chance to commit. Fields: Epoch.
	FactLost
	// FactCommitted means that a partition's offset was committed. Fields: Offset.
	FactCommitted
	// FactCommitFailed means that an offset commit failed. Fields: Code.
	FactCommitFailed
	// FactOffsetReset means that auto.offset.reset was applied. Offset is the new position. End is the old
	// position, which was outside the log, or -1 if the consumer had no position.
	FactOffsetReset
	// FactPollTimeout means that the consumer left its group because max.poll.interval.ms expired.
	FactPollTimeout
	// FactJoined means that the consumer joined its group. Fields: Epoch=generation.
	FactJoined
	// FactRejoining means that the consumer must join its group again. Fields: Code=the coordinator's error.
	FactRejoining
	// FactFatal means that the consumer or producer stops because of an error. Fields: Code.
	FactFatal
	// FactSent means that a producer's batch was acknowledged. It sets ID and Partition. Offset is the base
	// offset, or -1 if unknown. End is Offset plus the number of records.
	FactSent
	// FactSendFailed means that a producer failed to send records. Fields: Code, ID, Partition, End=number of
	// records, CRC.
	FactSendFailed
	// FactProducerID means that a producer received its id. Fields: Offset=producer id, Epoch.
	FactProducerID
	// FactTxnBegun means that a producer began a transaction. Fields: Offset=producer id, Epoch.
	FactTxnBegun
	// FactTxnOffset means that a consumer offset was added to the transaction. Fields: Topic, Partition, Offset,
	// Epoch.
	FactTxnOffset
	// FactTxnCommitted means that a transaction was committed. Fields: Offset=producer id, Epoch.
	FactTxnCommitted
	// FactTxnAborted means that a transaction was aborted. Fields: Offset=producer id, Epoch.
	FactTxnAborted
	// FactTxnError means that the producer must abort its transaction. Fields: Code.
	FactTxnError
	// FactCrashed means that the process crashed at the step that the setting crash.at names. Offset holds the
	// CrashPoint.
	FactCrashed
	// FactAcknowledged means that a share consumer acknowledged records. It sets ID, Topic, Partition, Offset and
	// End. Epoch holds the protocol.AckType. Code is INVALID_RECORD_STATE if the record lock was lost.
	FactAcknowledged
	// FactFailed means that the application could not process a record; see AppConfig.Remedy. Fields: ID, Topic,
	// Partition, Offset, End, Key, Epoch=number of failed attempts so far.
	FactFailed
	// FactTruncated means that the log was truncated below the consumer's position (KIP-320). It sets ID, Topic
	// and Partition. Offset is the old position. End is the offset where the logs diverge; the consumer continues
	// there. End is -1 if auto.offset.reset chooses the new position.
	FactTruncated
)
