import { known, say } from "./lang.ts";

/**
 * Texts that describe the object under the pointer: partition offsets, records, messages in flight and group
 * offsets.
 */
export const words = {
  start: (partition: string, offset: number) => say("{0}, log start offset {1}", partition, offset),
  lso: (partition: string, offset: number) => say("{0}, last stable offset {1}", partition, offset),
  hw: (partition: string, offset: number) => say("{0}, high watermark {1}", partition, offset),
  leo: (partition: string, offset: number) => say("{0}, log end offset {1}", partition, offset),
  underway: (partition: string) => say("records on their way, {0}", partition),
  produced: (records: string, producer: string, broker: number) =>
    say("{0} from {1} to broker {2}", records, producer, broker),
  fetched: (records: string, broker: number, member: string) =>
    say("{0} from broker {1} to {2}", records, broker, member),
  replicated: (records: string, leader: number, follower: number) =>
    say("{0} from partition leader {1} to follower {2}", records, leader, follower),
  far: (done: number, all: number) => say("{0} of {1} ms on the way", done, all),

  at: (partition: string, offset: number) => say("{0}, offset {1}", partition, offset),
  forMore: say("Click or press Enter for details"),
  nextHere: say("Log end offset: the next record goes here."),
  recordGone: say("The record at this offset no longer exists."),
  key: (key: string) => say("key {0}", key),
  withValue: (key: string, value: string) => say("{0}, value {1}", key, value),
  marker: say("the marker that ends a transaction"),
  aRecord: say("a record"),
  tombstone: say("tombstone: its value is null"),
  notReadable: (hw: number) => say("not readable yet: the high watermark is {0}", hw),
  ofGroup: (group: string, standing: string) => `${group}: ${standing}`,
  isCommitted: say("committed"),
  isProcessed: say("processed, not committed"),
  isRead: say("taken, not processed"),
  isUnread: say("still to read"),
  isRepeated: (times: number) => (times === 2 ? say("processed twice") : say("processed {0} times", times)),
  isSkipped: say("skipped: the group started later"),
  isMissed: say("committed, and never processed"),
  isHandedOver: (topic: string) => (topic ? say("written to {0}", topic) : say("written to another topic")),
  isGivenUp: say("given up, without a dead letter"),
  isOvertaken: say("processed after a newer record of its key"),
  groupIn: (group: string, partition: string) => say("{0} in {1}", group, partition),
  nothingCommitted: say("nothing committed yet"),
  committedAt: (offset: number) => say("▲ committed {0}: a restart reads on from there", offset),
  positionAt: (offset: number) => say("◆ position {0}: the next record to poll", offset),
  lagOf: (lag: number, end: number) =>
    say("lag {0}: records before {1} can be read (high watermark)", lag, end),
  lagFrom: (lag: number, end: number, committed: number) =>
    say(
      "lag {0}: records before {1} can be read (high watermark), those before {2} are committed",
      lag,
      end,
      committed,
    ),
  ownedBy: (member: string) => say("owned by {0}", member),
  notOwned: say("nobody in the group owns it now"),
  noKey: say("no key"),
  inSync: say("in sync"),
  outOfSync: say("out of sync"),
  offline: say("down"),
  added: say("joins"),
  removed: say("leaves"),
  bounds: (start: number, hw: number, end: number) =>
    say("log start {0}, high watermark {1}, log end {2}", start, hw, end),
  noLeader: say("no partition leader: nobody may write or read here now"),
  leader: (broker: number, epoch: number) => say("partition leader {0}, leader epoch {1}", broker, epoch),
  ownRecords: (offset: number) => say("has its own records from {0} on", offset),
  behind: (n: number) => say("out of sync, {0} behind", n),
  inSyncBehind: (n: number) => say("in sync, {0} behind", n),
  follower: (broker: number, end: number, standing: string) =>
    say("follower {0}: log end {1}, {2}", broker, known(end), standing),
};
