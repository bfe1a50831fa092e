package cluster

import "partita/engine/kafka/protocol"

// Config holds the parameters of a new Engine. The same Config and the same commands always produce the same
// events.
type Config struct {
	// Seed is the seed of the engine's random numbers, which are used for member ids.
	Seed uint64

	// Defaults holds the broker settings that differ from Kafka's defaults, under Kafka's names. Examples are
	// group.initial.rebalance.delay.ms, group.min.session.timeout.ms, group.max.session.timeout.ms,
	// group.max.size, offsets.topic.num.partitions, num.partitions and log.retention.ms. New panics on an unknown
	// name.
	Defaults []protocol.ConfigEntry

	// Brokers is the number of brokers, 1 to 9; 0 means 1. Broker ids count up from FirstBroker. Racks holds the
	// broker.rack of each broker and can have fewer entries than the cluster has brokers.
	Brokers int
	Racks   []string

	// Controllers is the number of dedicated controllers (process.roles=controller), 0 to MaxControllers. Their ids
	// count up from 1. They never fail, and they reach every running broker. With 0, the brokers are the
	// controllers.
	Controllers int

	// Topics and Partitions limit the number of topics and partitions, not counting internal topics. 0 means
	// MaxTopics or MaxPartitions. A request that exceeds a limit fails with POLICY_VIOLATION, as with Kafka's
	// create.topic.policy.class.name.
	Topics, Partitions int

	// LatencyMs is the one-way latency between brokers.
	LatencyMs int64

	// Date is the brokers' wall-clock time at Time 0, in Unix milliseconds. The engine uses wall-clock time for
	// all stored times and for comparisons with record timestamps.
	Date protocol.Time

	// FirstProducerID is the producer id that the first producer gets, 0 or more.
	FirstProducerID int64

	// Live is for a cluster that runs in real time, has little memory, and replaces an earlier cluster
	// whose clients still run. It changes four rules:
	//   - A log.segment.bytes of 1 MiB does not limit the size of a batch. A live room has such small segments only
	//     to free memory early, and Kafka's default would accept the batch.
	//   - Each broker also deletes by size every 10 s.
	//   - A broker's first check of retention comes at most 30 s after its start, as in Kafka
	//     (log.initial.task.delay.ms). Without Live it comes after log.retention.check.interval.ms.
	//   - A member whose consumer group or share group does not exist gets UnknownMemberID and joins
	//     again. Kafka answers GroupIDNotFound, which ends Java's and librdkafka's consumers.
	Live bool

	// Open decompresses a record batch, or returns it unchanged. It must be deterministic. If Open is nil, the
	// engine never reads the records of compressed batches.
	Open func(bytes []byte) []byte

	// Regex compiles the regular expression of a subscription (KIP-848), as regex.Matcher does. It returns nil for
	// an invalid expression. If Regex is nil, every expression is invalid.
	Regex func(expression string) (matches func(topic string) bool)

	// Memory allocates a buffer for records: it returns an empty slice with a capacity of size bytes. It does not
	// affect the engine's behavior. If Memory is nil, the engine uses make.
	Memory func(size int) []byte
}
