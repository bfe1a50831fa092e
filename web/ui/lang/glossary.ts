// The glossary of Kafka terms, with one sentence for each. This file is loaded when the user first looks up a
// term.

import { say } from "./lang.ts";

/** A term and its definition. */
export type Entry = [word: string, meaning: string];

export const glossary = {
  record: [
    say("record"),
    say("A key, a value, headers and a timestamp: the unit that producers write and consumers read."),
  ],
  key: [
    say("key"),
    say(
      "The part of a record that decides its partition, so that records with the same key stay together and in order.",
    ),
  ],
  batch: [
    say("record batch"),
    say(
      "Records that a producer sends together and that stay together in the log, with one header and one checksum.",
    ),
  ],
  topic: [say("topic|glossary"), say("A named stream of records, divided into partitions.")],
  partition: [
    say("partition"),
    say("One ordered log of a topic, the unit of order, of parallel reading and of replication."),
  ],
  offset: [
    say("offset"),
    say("The number of a record in its partition, given out in order and never again."),
  ],
  segment: [
    say("segment"),
    say(
      "A piece of a partition's log, closed when it is full or old enough, and deleted or compacted as a whole.",
    ),
  ],
  logStart: [
    say("log start offset"),
    say("The first offset that a partition still has: what was before it has been deleted."),
  ],
  logEnd: [say("log end offset"), say("The offset that the next record will get, one past the newest.")],
  highWatermark: [
    say("high watermark"),
    say(
      "The offset up to which every in-sync replica has the log: consumers can read only what is below it.",
    ),
  ],
  lastStable: [
    say("last stable offset"),
    say(
      "The offset below which every transaction is decided, which is as far as read_committed consumers may read.",
    ),
  ],
  leaderEpoch: [
    say("leader epoch"),
    say("A number that grows with each new partition leader, by which replicas find where their logs part."),
  ],
  broker: [
    say("broker|glossary"),
    say("A server of the cluster, which keeps partitions and answers clients."),
  ],
  controller: [
    say("controller|glossary"),
    say("The broker that keeps the cluster's metadata and decides who leads each partition."),
  ],
  replica: [say("replica"), say("One broker's copy of a partition.")],
  partitionLeader: [
    say("partition leader"),
    say("The replica to which producers write, and from which followers and usually consumers read."),
  ],
  follower: [
    say("follower"),
    say("A replica that copies its partition leader's log by fetching from it, as a consumer would."),
  ],
  isr: [
    "ISR",
    say(
      "The in-sync replicas: those that keep up with the partition leader, and of which the next one is chosen.",
    ),
  ],
  acks: [
    "acks",
    say(
      "How many replicas must have a batch before the producer is told: none, the partition leader, or all in the ISR.",
    ),
  ],
  producerId: [say("producer id"), say("The number under which brokers know an idempotent producer.")],
  producerEpoch: [
    say("producer epoch"),
    say(
      "A number that grows each time a transactional producer starts again, so that its older self is fenced off.",
    ),
  ],
  sequence: [
    say("sequence"),
    say(
      "The number of a producer's record in one partition, by which a broker recognises a batch that comes twice.",
    ),
  ],
  group: [
    say("consumer group"),
    say("Consumers that share the partitions of their topics, each partition read by one of them at a time."),
  ],
  member: [say("member"), say("A consumer as its group knows it.")],
  staticMember: [
    say("static member"),
    say(
      "A member with a group.instance.id, which may restart within its session timeout and keep its partitions.",
    ),
  ],
  coordinator: [
    say("group coordinator"),
    say("The broker that keeps a group's members, assignment and committed offsets."),
  ],
  groupLeader: [
    say("group leader"),
    say("The member that makes the assignment in the classic protocol, for all the others."),
  ],
  generation: [
    say("generation|glossary"),
    say(
      "The number of a classic group's assignment, one higher after each rebalance; a commit of an older one is refused.",
    ),
  ],
  memberEpoch: [
    say("member epoch|glossary"),
    say("The number of the assignment that a member follows in the protocol of KIP-848."),
  ],
  assignor: [
    say("assignor|glossary"),
    say(
      "The rule by which partitions are shared among the members of a group: range, roundrobin, sticky or cooperative-sticky.",
    ),
  ],
  range: [
    "range",
    say("The assignor that takes one topic after the other, and gives each member a run of neighbours."),
  ],
  roundrobin: [
    "roundrobin",
    say("The assignor that deals the partitions of all topics out one by one, like cards."),
  ],
  sticky: [
    "sticky",
    say("The assignor that shares partitions out evenly and lets members keep what they can."),
  ],
  cooperativeSticky: [
    "cooperative-sticky",
    say("The assignor that does as sticky, and stops only the partitions that move."),
  ],
  assignment: [say("assignment"), say("Which member of a group reads which partitions.")],
  rebalance: [
    say("rebalance"),
    say("A group assigning its partitions again, because a member came or went or its topics changed."),
  ],
  revoke: [
    say("revoke"),
    say("To take a partition away from a member, which may first commit what it has processed."),
  ],
  committed: [
    say("committed offset"),
    say("The next offset that a group will read, saved in Kafka so that it can go on there after a restart."),
  ],
  position: [say("position|glossary"), say("The offset of the next record that a consumer will poll.")],
  lag: [
    say("lag|glossary"),
    say(
      "How many records lie between what a group has committed and the newest that can be read: high watermark minus committed offset.",
    ),
  ],
  atMostOnce: [
    say("at most once"),
    say(
      "What you get by committing first and processing afterwards: a crash may lose records, but repeats none.",
    ),
  ],
  atLeastOnce: [
    say("at least once"),
    say(
      "What you get by processing first and committing afterwards: a crash may repeat records, but loses none.",
    ),
  ],
  exactlyOnce: [
    say("exactly once"),
    say(
      "What transactions give for records that are read from Kafka and written to Kafka, but not for a mail that was sent.",
    ),
  ],
  kafkaTopics: ["kafka-topics", say("The command line tool that makes, lists, changes and deletes topics.")],
  kafkaConfigs: [
    "kafka-configs",
    say("The command line tool that shows and changes settings of topics and brokers."),
  ],
  kafkaConsumerGroups: [
    "kafka-consumer-groups",
    say("The command line tool that shows who reads what and how far, and moves committed offsets."),
  ],
  kafkaConsoleProducer: [
    "kafka-console-producer",
    say("The command line tool that sends each line that you type as a record."),
  ],
  kafkaConsoleConsumer: [
    "kafka-console-consumer",
    say("The command line tool that prints the records of a topic."),
  ],
  heartbeat: [say("heartbeat|glossary"), say("A sign of life that a member sends to its group coordinator.")],
  sessionTimeout: [
    say("session timeout"),
    say("How long the group coordinator waits for a heartbeat before it takes a member out of the group."),
  ],
  isolation: [
    say("isolation level"),
    say("Whether a consumer reads the records of open and aborted transactions too, or committed ones only."),
  ],
  retention: [say("retention"), say("Deleting the oldest segments of a log by age or by size.")],
  compaction: [say("compaction"), say("Cleaning a log so that of each key only the newest record stays.")],
  tombstone: [
    say("tombstone"),
    say("A record whose value is null: compaction removes its key, and after a while the tombstone too."),
  ],
  poisonPill: [
    say("poison pill"),
    say("A record that a consumer can never process, so that everything behind it in its partition waits."),
  ],
  deadLetter: [
    say("dead letter topic"),
    say("A topic for records that a consumer could not process, so that those behind them need not wait."),
  ],
} satisfies Record<string, Entry>;

export type Term = keyof typeof glossary;
