package client

import (
	"slices"
	"strings"

	"partita/engine/kafka/protocol"
)

// ConsumerConfig holds a consumer's settings. Set changes a setting by its Kafka name. Times are in milliseconds.
type ConsumerConfig struct {
	ClientID string   // client.id; shown as the consumer's name
	Host     string   // host in group descriptions; a real broker reads it from the socket
	Topics   []string // subscribed topics
	// Pattern replaces Topics: it subscribes to all current and future topics whose whole name matches this
	// regular expression. Matches is the compiled form of Pattern.
	Pattern string
	Matches func(topic string) bool

	// Assigned lists the partitions that the application chose with assign(). The consumer then does not join the
	// group, and reads them even if other consumers do. It still commits offsets under the group id. Topics lists
	// the topics of these partitions.
	Assigned []protocol.TopicPartition

	GroupID              string   // group.id
	GroupInstanceID      string   // group.instance.id; empty for a dynamic member
	Assignors            []string // partition.assignment.strategy, in order of preference
	AutoOffsetReset      string   // auto.offset.reset: earliest, latest, none or by_duration:PT1H (KIP-1106)
	EnableAutoCommit     bool     // enable.auto.commit
	AutoCommitIntervalMs int64    // auto.commit.interval.ms
	MaxPollRecords       int64    // max.poll.records
	MaxPollIntervalMs    int64    // max.poll.interval.ms; also used as the rebalance timeout
	SessionTimeoutMs     int64    // session.timeout.ms
	HeartbeatIntervalMs  int64    // heartbeat.interval.ms
	FetchMinBytes        int64    // fetch.min.bytes
	FetchMaxWaitMs       int64    // fetch.max.wait.ms
	FetchMaxBytes        int64    // fetch.max.bytes
	PartitionFetchBytes  int64    // max.partition.fetch.bytes
	MetadataMaxAgeMs     int64    // metadata.max.age.ms: how soon new partitions are detected
	AllowAutoCreate      bool     // allow.auto.create.topics
	RetryBackoffMs       int64    // retry.backoff.ms
	RequestTimeoutMs     int64    // request.timeout.ms
	ReadCommitted        bool     // isolation.level=read_committed
	GroupProtocol        string   // group.protocol: classic or consumer (KIP-848)
	GroupRemoteAssignor  string   // group.remote.assignor; if empty, the coordinator chooses
	Share                bool     // share=true: the consumer joins a share group (KIP-932)
	ShareExplicit        bool     // share.acknowledgement.mode=explicit
	// Bit set of the settings in protocolOnly that the user has set explicitly.
	given       uint8
	notForShare string // the last setting of the user that CheckShareSetting refuses
	ClientRack  string // client.rack: allows fetching from a follower in this rack (KIP-392)
	Seed        uint64 // seed for random values, such as backoff jitter

	// Process is a number that differs for each start of a consumer. The member id of a KIP-848 or share consumer
	// is derived from it. With 0, a KIP-848 consumer lets the coordinator choose its member id.
	Process uint64

	// Runs allows the consumer to report several consecutive records of one batch (a "run") in a single
	// FactProcessed event. The consumer does so only if processing takes no time and has no effect per record.
	Runs bool

	App AppConfig
}

// Subscribes reports whether the consumer subscribes to an existing topic. A pattern never matches internal topics
// (exclude.internal.topics). A consumer that uses assign() has no subscription.
func (c *ConsumerConfig) Subscribes(topic string) bool {
	if c.Pattern == "" {
		return c.Assigned == nil && slices.Contains(c.Topics, topic)
	}
	return c.Matches != nil && c.Matches(topic) && !strings.HasPrefix(topic, "__")
}

// QuickProcessMs and SlowProcessMs are the times for one record of a live room's consumers and tabs: normally, and
// after a user has made them slow. The slow time exceeds the room's max.poll.interval.ms.
const QuickProcessMs, SlowProcessMs = 100, 40_000

// AppConfig configures the simulated application that runs the consumer's poll loop.
type AppConfig struct {
	ProcessMs int64        // processing time per record
	Commit    CommitPolicy // when offsets are committed

	OnAssignedMs int64 // on.assigned: time in onPartitionsAssigned, for each new partition
	OnRevokedMs  int64 // on.revoked: time in onPartitionsRevoked or onPartitionsLost, for each partition

	// Output is a topic to which the application writes one record for each processed record. If it is set, the
	// application has a producer and commits offsets itself.
	Output               string
	ExactlyOnce          bool       // processing.guarantee=exactly_once: use transactions
	TransactionalID      string     // the producer's transactional.id; defaults to the client id
	TransactionTimeoutMs int64      // transaction.timeout.ms
	CrashAt              CrashPoint // crash.at: the step at which the application crashes

	Threads       int64 // threads: above 1, a worker pool processes while polling continues
	ByRecord      bool  // threads.order=record: any free thread takes the next record
	CommitHighest bool  // threads.commit=highest: commit past unfinished records (unsafe)
	SpreadMs      int64 // process.spread: maximum random extra processing time in a thread

	FailKey        string // fail.key: processing fails for records with this key
	FailEvery      int64  // fail.every: processing fails for every n-th offset of a partition
	FailTimes      int64  // fail.times: failures before a record succeeds; 0: it always fails
	OnError        Remedy // on.error: reaction to a failed record, unless ErrorTopic is set
	ErrorBackoffMs int64  // on.error.backoff.ms
	ErrorTopic     string // on.error.topic: dead-letter topic for failed records
	// ErrorCopy (on.error.copy) copies the key and value to the dead-letter record. Otherwise that record has only
	// headers that locate the original.
	ErrorCopy bool

	MaxRecords int64           // the application closes after this many records; 0: never
	IdleMs     int64           // the application closes if no record arrives for this long; 0: never
	Seeks      bool            // the application chooses the start with a seek, so the consumer fetches no committed offsets
	SeekTo     protocol.Offset // the start in the one partition of Assigned; 0: as auto.offset.reset says

	DeployMs     int64 // deploy.every: interval between restarts of the process; 0: never
	DeployCloses bool  // deploy.close: close the old process instead of killing it

	// Acknowledge is the protocol.AckType that a share consumer sends for processed records (the setting
	// "acknowledge"). With 0, the consumer sends no acknowledgement.
	Acknowledge uint8
}

// CommitPolicy defines when an application commits offsets.
type CommitPolicy uint8

// The commit policies. All except CommitAuto imply enable.auto.commit=false.
const (
	CommitAuto   CommitPolicy = iota // enable.auto.commit=true: inside poll, every auto.commit.interval.ms
	CommitAfter                      // commitSync after processing a poll's records: at least once
	CommitBefore                     // commitSync before processing a poll's records: at most once
	CommitNone                       // commit only when Consumer.Commit is called
)

// ProducerConfig holds a producer's settings. Set changes a setting by its Kafka name.
type ProducerConfig struct {
	ClientID              string // client.id
	Acks                  int16  // acks: 0, 1 or -1 (all)
	LingerMs              int64  // linger.ms
	BatchSize             int64  // batch.size, bytes
	MaxRequestSize        int64  // max.request.size, bytes
	BufferMemory          int64  // buffer.memory, bytes; Send fails when it is used up
	MaxInFlight           int64  // max.in.flight.requests.per.connection
	Retries               int64  // retries
	RetryBackoffMs        int64  // retry.backoff.ms
	RequestTimeoutMs      int64  // request.timeout.ms
	DeliveryTimeoutMs     int64  // delivery.timeout.ms
	MetadataMaxAgeMs      int64  // metadata.max.age.ms
	Partitioner           string // partitioner.class: one of the names in Partitioners
	PartitionerIgnoreKeys bool   // partitioner.ignore.keys
	EnableIdempotence     bool   // enable.idempotence
	IdempotenceSet        bool   // whether enable.idempotence was set explicitly
	TransactionalID       string // transactional.id; empty disables transactions
	TransactionTimeoutMs  int64  // transaction.timeout.ms
}
