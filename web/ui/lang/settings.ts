import { say } from "./lang.ts";

/** Texts for the settings drawer. */
export const words = {
  whose: say("Whose settings"),
  kinds: { producer: say("Producer"), consumer: say("Consumer"), topic: say("Topic"), broker: say("Broker") },
  of: say("Of"),
  all: say("all brokers"),
  search: say("Search"),
  changedOnly: (n: number) => say("only what is changed ({0})", n),
  nobody: say("None exists yet."),
  none: say("No setting of that name."),
  newProcess: say("A client reads its settings when it starts, so a change here restarts it."),
  application: say("Your application, no Kafka settings"),
  empty: say("(empty)"),
  changed: say("changed"),
  standard: (value: string) => say("default {0}", value),
  locked: say("read-only while it runs"),
  reset: say("Reset"),
  compare: (value: string) => say("Compare with {0}", value),
  resetOf: (name: string) => say("Reset {0} to its default", name),

  // One-sentence descriptions of the settings that users often change.
  about: {
    acks: say(
      "How many replicas must have a record before it counts as sent: 0, 1, or all that are in sync.",
    ),
    "enable.idempotence": say("Numbers each batch, so that a retry is not written a second time."),
    "partitioner.class": say(
      "What picks the partition: by default the hash of the key, and one partition at a time for records without one.",
    ),
    "linger.ms": say("How long a batch waits for more records before it is sent."),
    "batch.size": say("How many bytes a batch may have."),
    retries: say("How often a send that failed is tried again."),
    "delivery.timeout.ms": say(
      "After this long, the producer gives up on a record that is not acknowledged.",
    ),
    "request.timeout.ms": say("How long an answer may take before the request is tried again."),
    "transactional.id": say(
      "The name under which a producer writes transactions. A new one of that name ends what the old one left open.",
    ),
    "transaction.timeout.ms": say("After this long the broker aborts a transaction that nobody ended."),
    "max.block.ms": say("How long a send may wait for metadata or for room."),
    "session.timeout.ms": say("After this long without a heartbeat, a member is out of its group."),
    "heartbeat.interval.ms": say("How often a member says that it is alive."),
    "max.poll.interval.ms": say("A consumer that does not poll within this time leaves its group."),
    "max.poll.records": say("How many records a consumer gets from one poll, at most."),
    "auto.offset.reset": say(
      "Where a consumer starts if its group has committed nothing, or if that offset is deleted: at the oldest record, or at the end.",
    ),
    "enable.auto.commit": say("The consumer commits automatically, from time to time."),
    "auto.commit.interval.ms": say("How often it commits automatically."),
    "isolation.level": say("read_committed leaves out what open and aborted transactions wrote."),
    "partition.assignment.strategy": say("How the partitions are shared. All members need one in common."),
    "group.protocol": say(
      "classic: a member shares out the partitions, and all wait for it. consumer: a broker does.",
    ),
    "group.instance.id": say(
      "A fixed name for a member, which may be away for a short time and keep its partitions.",
    ),
    "metadata.max.age.ms": say("How often a client asks for news about topics and brokers."),
    commit: say("When your program commits: before it works on a record, after it, or by itself in between."),
    process: say("How long your program works on a record."),
    "fail.key": say("Records with this key make your program fail."),
    "fail.every": say("Every so manieth record makes your program fail. 10: every tenth."),
    "fail.times": say("So often a record fails, and then it works. 0: it always fails."),
    "on.error": say(
      "What your program does then. retry: it goes back to the record, after a pause. skip: it leaves it out. crash: it ends.",
    ),
    "on.error.backoff.ms": say("How long the pause is before it tries again."),
    "on.error.copy": say("Whether it writes the whole record there, or only where it is."),
    "on.error.topic": say("Your program writes such a record to this topic, and goes on with the next one."),
    sink: say("idempotent: your program knows what it did already, and does nothing twice."),
    threads: say("How many records your program works on at the same time."),
    "threads.order": say("What threads share: any record, or each thread its own partitions or keys."),
    "retention.ms": say("Records older than this are deleted."),
    "retention.bytes": say("The oldest records are deleted when a partition has more bytes."),
    "cleanup.policy": say("delete: by age and size. compact: keep the newest record of each key."),
    "min.insync.replicas": say(
      "With acks=all, at least this many replicas must be in sync, or writes are refused.",
    ),
    "unclean.leader.election.enable": say(
      "A replica that lacks records may lead if no other can. What it lacks is lost.",
    ),
  } as Record<string, string>,
};
