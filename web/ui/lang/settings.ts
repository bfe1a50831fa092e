import { pick } from "./lang.ts";

/** Texts for the settings drawer. */
export const words = pick("settings", {
  whose: "Whose settings",
  kinds: { producer: "Producer", consumer: "Consumer", topic: "Topic", broker: "Broker" },
  of: "Of",
  all: "all brokers",
  search: "Search",
  changedOnly: (n: number) => `only what is changed (${n})`,
  nobody: "There is none yet.",
  none: "No setting of that name.",
  newProcess: "A client reads its settings when it starts, so a change here restarts it.",
  application: "Your application, no Kafka settings",
  empty: "(empty)",
  changed: "changed",
  standard: (value: string) => `default ${value}`,
  locked: "read-only while it runs",
  reset: "Reset",
  compare: (value: string) => `Compare with ${value}`,
  resetOf: (name: string) => `Reset ${name} to its default`,

  // One-sentence descriptions of the settings that users often change.
  about: {
    acks: "How many replicas must have a record before it counts as sent: 0, 1, or all that are in sync.",
    "enable.idempotence": "Numbers each batch, so that a retry is not written a second time.",
    "partitioner.class":
      "What picks the partition: by default the hash of the key, and one partition at a time for records without one.",
    "linger.ms": "How long a batch waits for more records before it is sent.",
    "batch.size": "How many bytes a batch may have.",
    retries: "How often a send that failed is tried again.",
    "delivery.timeout.ms": "After this long, the producer gives up on a record that is not acknowledged.",
    "request.timeout.ms": "How long an answer may take before the request is tried again.",
    "transactional.id":
      "The name under which a producer writes transactions. A new one of that name ends what the old one left open.",
    "transaction.timeout.ms": "After this long the broker aborts a transaction that nobody ended.",
    "max.block.ms": "How long a send may wait for metadata or for room.",
    "session.timeout.ms": "After this long without a heartbeat, a member is out of its group.",
    "heartbeat.interval.ms": "How often a member says that it is alive.",
    "max.poll.interval.ms": "A consumer that does not poll within this time leaves its group.",
    "max.poll.records": "How many records a consumer gets from one poll, at most.",
    "auto.offset.reset":
      "Where a consumer starts if its group has committed nothing, or if that offset is deleted: at the oldest record, or at the end.",
    "enable.auto.commit": "The consumer commits automatically, from time to time.",
    "auto.commit.interval.ms": "How often it commits automatically.",
    "isolation.level": "read_committed leaves out what open and aborted transactions wrote.",
    "partition.assignment.strategy": "How the partitions are shared. All members need one in common.",
    "group.protocol":
      "classic: a member shares out the partitions, and all wait for it. consumer: a broker does.",
    "group.instance.id":
      "A fixed name for a member, which may be away for a short time and keep its partitions.",
    "metadata.max.age.ms": "How often a client asks for news about topics and brokers.",
    commit: "When your program commits: before it works on a record, after it, or by itself in between.",
    process: "How long your program works on a record.",
    "fail.key": "Records with this key make your program fail.",
    "fail.every": "Every so manieth record makes your program fail. 10: every tenth.",
    "fail.times": "So often a record fails, and then it works. 0: it always fails.",
    "on.error":
      "What your program does then. retry: it goes back to the record, after a pause. skip: it leaves it out. crash: it ends.",
    "on.error.backoff.ms": "How long the pause is before it tries again.",
    "on.error.copy": "Whether it writes the whole record there, or only where it is.",
    "on.error.topic": "Your program writes such a record to this topic, and goes on with the next one.",
    sink: "idempotent: your program knows what it did already, and does nothing twice.",
    threads: "How many records your program works on at the same time.",
    "threads.order": "What threads share: any record, or each thread its own partitions or keys.",
    "retention.ms": "Records older than this are deleted.",
    "retention.bytes": "The oldest records are deleted when a partition has more bytes.",
    "cleanup.policy": "delete: by age and size. compact: keep the newest record of each key.",
    "min.insync.replicas":
      "With acks=all, at least this many replicas must be in sync, or writes are refused.",
    "unclean.leader.election.enable":
      "A replica that lacks records may lead if no other can. What it lacks is lost.",
  } as Record<string, string>,
});
