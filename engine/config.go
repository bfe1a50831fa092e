package engine

import "partita/engine/protocol"

// Config is what an Engine is made from. Equal configs and equal commands give
// equal events.
type Config struct {
	// Seed feeds the engine's own random numbers (member ids).
	Seed uint64

	// Defaults are broker settings that differ from Kafka's defaults, by Kafka's
	// names: group.initial.rebalance.delay.ms, group.min.session.timeout.ms,
	// group.max.session.timeout.ms, group.max.size, offsets.topic.num.partitions,
	// num.partitions, log.retention.ms and the like. Unknown names panic in New.
	Defaults []protocol.ConfigEntry

	// Brokers is how many there are, 1 to 9; 0 stands for 1. Their ids count up from
	// FirstBroker. Racks has broker.rack of each, and may be shorter.
	Brokers int
	Racks   []string

	// Topics and Partitions are how many there may be, internal ones not counted; 0 stands
	// for MaxTopics and MaxPartitions. One more is refused with POLICY_VIOLATION, as by a
	// broker's create.topic.policy.class.name.
	Topics, Partitions int

	// LatencyMs is the one-way latency between brokers.
	LatencyMs int64

	// Date is what the brokers' wall clocks show when Time is 0, in Unix milliseconds: it is
	// in whatever is stored, and whatever is compared with a record's timestamp.
	Date protocol.Time

	// FirstProducerID is the producer id that the first producer gets, 0 or more.
	FirstProducerID int64

	// Live is for a cluster that runs in real time, has little memory, and replaces an earlier cluster
	// whose clients still run. It changes three rules:
	//   - Each broker also deletes by size every 10 s.
	//   - A broker's first check of retention comes at most 30 s after its start, as in Kafka
	//     (log.initial.task.delay.ms). Without Live it comes after log.retention.check.interval.ms.
	//   - A member whose consumer group or share group does not exist gets UnknownMemberID and joins
	//     again. Kafka answers GroupIDNotFound, which ends Java's and librdkafka's consumers.
	Live bool

	// Open gives a compressed record batch without its codec, or as it is; always the same
	// of the same. Nil: records of compressed batches are never looked at.
	Open func(bytes []byte) []byte

	// Memory gives room for records: an empty slice of that capacity, in bytes. It has no
	// part in what the engine does. Nil: make.
	Memory func(size int) []byte
}
