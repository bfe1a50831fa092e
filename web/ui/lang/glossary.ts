// The glossary of Kafka terms, with one sentence for each. This file is loaded when the user first looks up a
// term.

/** A term and its definition. */
export type Entry = [word: string, meaning: string];

export const english = {
  record: [
    "record",
    "A key, a value, headers and a timestamp: the unit that producers write and consumers read.",
  ],
  key: [
    "key",
    "The part of a record that decides its partition, so that records with the same key stay together and in order.",
  ],
  batch: [
    "record batch",
    "Records that a producer sends together and that stay together in the log, with one header and one checksum.",
  ],
  topic: ["topic", "A named stream of records, divided into partitions."],
  partition: [
    "partition",
    "One ordered log of a topic, the unit of order, of parallel reading and of replication.",
  ],
  offset: ["offset", "The number of a record in its partition, given out in order and never again."],
  segment: [
    "segment",
    "A piece of a partition's log, closed when it is full or old enough, and deleted or compacted as a whole.",
  ],
  logStart: [
    "log start offset",
    "The first offset that a partition still has: what was before it has been deleted.",
  ],
  logEnd: ["log end offset", "The offset that the next record will get, one past the newest."],
  highWatermark: [
    "high watermark",
    "The offset up to which every in-sync replica has the log: consumers can read only what is below it.",
  ],
  lastStable: [
    "last stable offset",
    "The offset below which every transaction is decided, which is as far as read_committed consumers may read.",
  ],
  leaderEpoch: [
    "leader epoch",
    "A number that grows with each new partition leader, by which replicas find where their logs part.",
  ],
  broker: ["broker", "A server of the cluster, which keeps partitions and answers clients."],
  controller: [
    "controller",
    "The broker that keeps the cluster's metadata and decides who leads each partition.",
  ],
  replica: ["replica", "One broker's copy of a partition."],
  partitionLeader: [
    "partition leader",
    "The replica to which producers write, and from which followers and usually consumers read.",
  ],
  follower: [
    "follower",
    "A replica that copies its partition leader's log by fetching from it, as a consumer would.",
  ],
  isr: [
    "ISR",
    "The in-sync replicas: those that keep up with the partition leader, and of which the next one is chosen.",
  ],
  acks: [
    "acks",
    "How many replicas must have a batch before the producer is told: none, the partition leader, or all in the ISR.",
  ],
  producerId: ["producer id", "The number under which brokers know an idempotent producer."],
  producerEpoch: [
    "producer epoch",
    "A number that grows each time a transactional producer starts again, so that its older self is fenced off.",
  ],
  sequence: [
    "sequence",
    "The number of a producer's record in one partition, by which a broker recognises a batch that comes twice.",
  ],
  group: [
    "consumer group",
    "Consumers that share the partitions of their topics, each partition read by one of them at a time.",
  ],
  member: ["member", "A consumer as its group knows it."],
  staticMember: [
    "static member",
    "A member with a group.instance.id, which may restart within its session timeout and keep its partitions.",
  ],
  coordinator: [
    "group coordinator",
    "The broker that keeps a group's members, assignment and committed offsets.",
  ],
  groupLeader: [
    "group leader",
    "The member that makes the assignment in the classic protocol, for all the others.",
  ],
  generation: [
    "generation",
    "The number of a classic group's assignment, one higher after each rebalance; a commit of an older one is refused.",
  ],
  memberEpoch: [
    "member epoch",
    "The number of the assignment that a member follows in the protocol of KIP-848.",
  ],
  assignor: [
    "assignor",
    "The rule by which partitions are shared among the members of a group: range, roundrobin, sticky or cooperative-sticky.",
  ],
  range: [
    "range",
    "The assignor that takes one topic after the other, and gives each member a run of neighbours.",
  ],
  roundrobin: [
    "roundrobin",
    "The assignor that deals the partitions of all topics out one by one, like cards.",
  ],
  sticky: ["sticky", "The assignor that shares partitions out evenly and lets members keep what they can."],
  cooperativeSticky: [
    "cooperative-sticky",
    "The assignor that does as sticky, and stops only the partitions that move.",
  ],
  assignment: ["assignment", "Which member of a group reads which partitions."],
  rebalance: [
    "rebalance",
    "A group assigning its partitions again, because a member came or went or its topics changed.",
  ],
  revoke: ["revoke", "To take a partition away from a member, which may first commit what it has processed."],
  committed: [
    "committed offset",
    "The next offset that a group will read, saved in Kafka so that it can go on there after a restart.",
  ],
  position: ["position", "The offset of the next record that a consumer will poll."],
  lag: [
    "lag",
    "How many records lie between what a group has committed and the newest that can be read: high watermark minus committed offset.",
  ],
  atMostOnce: [
    "at most once",
    "What you get by committing first and processing afterwards: a crash may lose records, but repeats none.",
  ],
  atLeastOnce: [
    "at least once",
    "What you get by processing first and committing afterwards: a crash may repeat records, but loses none.",
  ],
  exactlyOnce: [
    "exactly once",
    "What transactions give for records that are read from Kafka and written to Kafka, but not for a mail that was sent.",
  ],
  kafkaTopics: ["kafka-topics", "The command line tool that makes, lists, changes and deletes topics."],
  kafkaConfigs: [
    "kafka-configs",
    "The command line tool that shows and changes settings of topics and brokers.",
  ],
  kafkaConsumerGroups: [
    "kafka-consumer-groups",
    "The command line tool that shows who reads what and how far, and moves committed offsets.",
  ],
  kafkaConsoleProducer: [
    "kafka-console-producer",
    "The command line tool that sends each line that you type as a record.",
  ],
  kafkaConsoleConsumer: [
    "kafka-console-consumer",
    "The command line tool that prints the records of a topic.",
  ],
  heartbeat: ["heartbeat", "A sign of life that a member sends to its group coordinator."],
  sessionTimeout: [
    "session timeout",
    "How long the group coordinator waits for a heartbeat before it takes a member out of the group.",
  ],
  isolation: [
    "isolation level",
    "Whether a consumer reads the records of open and aborted transactions too, or committed ones only.",
  ],
  retention: ["retention", "Deleting the oldest segments of a log by age or by size."],
  compaction: ["compaction", "Cleaning a log so that of each key only the newest record stays."],
  tombstone: [
    "tombstone",
    "A record whose value is null: compaction removes its key, and after a while the tombstone too.",
  ],
  poisonPill: [
    "poison pill",
    "A record that a consumer can never process, so that everything behind it in its partition waits.",
  ],
  deadLetter: [
    "dead letter topic",
    "A topic for records that a consumer could not process, so that those behind them need not wait.",
  ],
} satisfies Record<string, Entry>;

export type Term = keyof typeof english;
export type Glossary = Record<Term, Entry>;
