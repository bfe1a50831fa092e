import { known, pick } from "./lang.ts";

/**
 * Texts that describe the object under the pointer: partition offsets, records, messages in flight and group
 * offsets.
 */
export const words = pick("aim", {
  start: (partition: string, offset: number) => `${partition}, log start offset ${offset}`,
  lso: (partition: string, offset: number) => `${partition}, last stable offset ${offset}`,
  hw: (partition: string, offset: number) => `${partition}, high watermark ${offset}`,
  leo: (partition: string, offset: number) => `${partition}, log end offset ${offset}`,
  underway: (partition: string) => `records on their way, ${partition}`,
  produced: (records: string, producer: string, broker: number) =>
    `${records} from ${producer} to broker ${broker}`,
  fetched: (records: string, broker: number, member: string) =>
    `${records} from broker ${broker} to ${member}`,
  replicated: (records: string, leader: number, follower: number) =>
    `${records} from partition leader ${leader} to follower ${follower}`,
  far: (done: number, all: number) => `${done} of ${all} ms on the way`,

  at: (partition: string, offset: number) => `${partition}, offset ${offset}`,
  forMore: "Click or press Enter for details",
  nextHere: "Log end offset: the next record goes here.",
  recordGone: "There is no record at this offset any more.",
  keyEnds: (letter: string) => `key ${letter}`,
  tombstone: "tombstone: its value is null",
  notReadable: (hw: number) => `not readable yet: the high watermark is ${hw}`,
  beingProcessed: "being processed now",
  ofGroup: (group: string, standing: string) => `${group}: ${standing}`,
  isCommitted: "committed",
  isRead: "read, not committed",
  isUnread: "still to read",
  isRepeated: (times: number) => (times === 2 ? "processed twice" : `processed ${times} times`),
  isMissed: "committed, and never processed",
  isHandedOver: (topic: string) => (topic ? `written to ${topic}` : "written to another topic"),
  isGivenUp: "given up, without a dead letter",
  isOvertaken: "processed after a newer record of its key",
  groupIn: (group: string, partition: string) => `${group} in ${partition}`,
  nothingCommitted: "nothing committed yet",
  committedAt: (offset: number) => `⚑ committed ${offset}: a restart reads on from there`,
  positionAt: (offset: number) => `◆ position ${offset}: the next record to poll`,
  lagOf: (lag: number, end: number) =>
    `lag ${known(lag)}: records before ${end} can be read (high watermark)`,
  lagFrom: (lag: number, end: number, committed: number) =>
    `lag ${known(lag)}: records before ${end} can be read (high watermark), those before ${committed} are committed`,
  ownedBy: (member: string) => `owned by ${member}`,
  notOwned: "nobody in the group owns it now",
  bounds: (start: number, hw: number, end: number) =>
    `log start ${known(start)}, high watermark ${known(hw)}, log end ${known(end)}`,
  noLeader: "no partition leader: nobody may write or read here now",
  leader: (broker: number, epoch: number) => `partition leader ${broker}, leader epoch ${epoch}`,
  follower: (broker: number, end: number, standing: string) =>
    `follower ${broker}: log end ${known(end)}, ${standing}`,
});
