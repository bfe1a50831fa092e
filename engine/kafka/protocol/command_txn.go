package protocol

// Commands of idempotent producers and transactions (KIP-98, KIP-360, KIP-890).
type (
	// FindCoordinator asks which broker coordinates a group or a transactional id
	// (protocol key 10). Body: *FindCoordinatorReply. Codes: CoordinatorNotAvailable.
	//wire:10 tabs
	FindCoordinator struct {
		Key           string
		Transactional bool
	}

	// InitProducerID assigns a producer id and epoch (protocol key 22). Without a TransactionalID, the producer is
	// only idempotent. With a TransactionalID, the coordinator fences the previous producer with that id and ends
	// its open transaction. Body: *InitProducerIDReply. Error codes: InvalidTransactionTimeout,
	// ConcurrentTransactions, ProducerFenced.
	//wire:22 runs
	InitProducerID struct {
		TransactionalID string
		// Transactional is true if the request's transactional id is not null. An empty id then gets
		// InvalidRequest.
		Transactional bool
		TimeoutMs     int32 // transaction.timeout.ms
		ProducerID    int64 // when a producer recovers (KIP-360): its current id; otherwise -1
		Epoch         int16 // the current epoch, or -1 if ProducerID is -1
	}

	// AddPartitionsToTxn adds partitions to a transaction (protocol key 24). Body: *CodesReply, with one code per
	// partition. Error codes: InvalidProducerIDMapping, ProducerFenced, ConcurrentTransactions,
	// OperationNotAttempted.
	//wire:24 runs
	AddPartitionsToTxn struct {
		TransactionalID string
		ProducerID      int64
		Epoch           int16
		Partitions      []TopicPartition
		// VerifyOnly checks that the partitions are in the transaction, without adding them. Partition leaders use
		// it (KIP-890). A missing partition gets TransactionAbortable.
		VerifyOnly bool
	}

	// AddOffsetsToTxn adds a group's offsets to a transaction (protocol key 25).
	//wire:25 runs
	AddOffsetsToTxn struct {
		TransactionalID string
		ProducerID      int64
		Epoch           int16
		Group           string
	}

	// EndTxn commits or aborts a transaction (protocol key 26). Body: *EndTxnReply. From version 5, every EndTxn
	// bumps the producer epoch (KIP-890). If the field Version is 0, the engine uses version 5.
	//wire:26 runs
	EndTxn struct {
		TransactionalID string
		ProducerID      int64
		Epoch           int16
		Commit          bool
		Version         int16
	}

	// TxnOffsetCommit stores offsets that become visible when the transaction commits
	// (protocol key 28). Body: *OffsetCommitReply.
	//wire:28 runs
	TxnOffsetCommit struct {
		TransactionalID string
		Group           string
		ProducerID      int64
		Epoch           int16
		Member          string
		Instance        string
		Generation      int32
		Offsets         []CommitOffset
		// Version is the client's TxnOffsetCommit version; 0 means 5. From version 5, the request adds the group's
		// offsets to the transaction (KIP-890). Older clients must send AddOffsetsToTxn first.
		Version int16
	}

	// DescribeProducers shows the producers of one partition (protocol key 61). Body:
	// *DescribeProducersReply.
	DescribeProducers struct {
		Topic     TopicID
		Partition Partition
	}

	// DescribeTransactions shows transactions by their ids (protocol key 65). Body:
	// *DescribeTransactionsReply.
	DescribeTransactions struct{ TransactionalIDs []string }

	// ListTransactions lists transactional ids (protocol key 66). Body:
	// *ListTransactionsReply.
	ListTransactions struct {
		States      []string // filter by state; empty for all states
		ProducerIDs []int64  // filter by producer id; empty for all producers
		OlderThanMs int64    // if positive, list only transactions open longer than this (KIP-994)
	}
)

type (
	// FindCoordinatorReply holds the coordinator's broker id.
	//wire:10 tabs
	FindCoordinatorReply struct{ Broker int32 }

	// InitProducerIDReply holds the id and epoch that the producer writes into its batches.
	InitProducerIDReply struct {
		ProducerID int64
		Epoch      int16
	}

	// CodesReply has one code for each item of the request, in request order.
	CodesReply struct{ Codes []Code }

	// EndTxnReply holds the producer's id and epoch for its next transaction.
	EndTxnReply struct {
		ProducerID int64
		Epoch      int16
	}

	// DescribeProducersReply lists producers by id.
	DescribeProducersReply struct{ Producers []DescribedProducer }

	// DescribedProducer is a producer's state in one partition.
	DescribedProducer struct {
		ProducerID       int64
		Epoch            int16
		LastSequence     int32
		LastTimestamp    int64
		CoordinatorEpoch int32
		TxnStart         Offset // first offset of the open transaction, or -1
	}

	// DescribeTransactionsReply has one entry for each id, in request order.
	DescribeTransactionsReply struct{ Transactions []DescribedTransaction }

	// DescribedTransaction describes the state of one transactional id.
	DescribedTransaction struct {
		Code            Code
		TransactionalID string
		State           string // Empty, Ongoing, PrepareCommit, PrepareAbort, CompleteCommit, CompleteAbort, PrepareEpochFence, Dead
		TimeoutMs       int32
		Start           Time // when the transaction began, or -1
		ProducerID      int64
		Epoch           int16
		Partitions      []TopicPartition
	}

	// ListTransactionsReply lists transactional ids, sorted by name.
	ListTransactionsReply struct{ Transactions []ListedTransaction }

	// ListedTransaction is one entry of a ListTransactionsReply.
	ListedTransaction struct {
		TransactionalID string
		ProducerID      int64
		State           string
	}
)
