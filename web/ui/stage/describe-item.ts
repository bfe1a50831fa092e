import { words } from "../lang/hover.ts";
import { words as numbers } from "../lang/numbers.ts";
import { byHand } from "../shared/constants.ts";
import {
  CellKind,
  type Flight,
  FlightKind,
  Form,
  type Frame,
  type Log,
  type Mark,
  RangeKind,
  type Replica,
  ReplicaState,
} from "../source/frame.ts";
import { logOf, recordOf, type Thing } from "./item.ts";

// Keyboard navigation and text descriptions for the items on the stage.

const samePlace = (a: Thing, b: Thing): boolean => {
  if (a.kind === "flight" && b.kind === "flight")
    return a.what === b.what && a.who === b.who && Math.abs(a.sent - b.sent) <= 1;
  return (
    a.kind === b.kind &&
    (a.kind === "edge"
      ? a.edge === (b as typeof a).edge
      : a.kind === "mark" && a.group === (b as typeof a).group)
  );
};

/** The maximum number of flights (records in transit) per partition that the keyboard visits. */
const maxFlights = 8;

/**
 * Returns the items of a partition other than its records, in keyboard order: log start, last stable offset, high
 * watermark, log end, each group, and the records in transit.
 */
export function partitionItems(frame: Frame, index: number): Thing[] {
  const log = frame.logs[index];
  if (!log) return [];
  const topic = frame.topics[log.topic]?.name ?? "";
  const { partition } = log;
  return [
    ...(["start", "lso", "hw", "leo"] as const).map(
      (edge): Thing => ({ kind: "edge", topic, partition, edge }),
    ),
    ...frame.marks
      .filter((mark) => mark.log === index)
      .map(
        (mark): Thing => ({ kind: "mark", topic, partition, group: frame.groups[mark.group]?.name ?? "" }),
      ),
    ...frame.flights
      .filter((f) => f.log === index && f.kind !== FlightKind.reply)
      .slice(0, maxFlights)
      .map((f) => flightOf(frame, f)),
  ];
}

/** Returns the next or previous item in the partition of `from`. The list of items wraps around. */
export function walk(frame: Frame, from: Thing | null, step: 1 | -1): Thing | null {
  const list = partitionItems(frame, Math.max(0, logOf(frame, from)));
  const at = from ? list.findIndex((thing) => samePlace(thing, from)) : -1;
  return list[at < 0 ? (step > 0 ? 0 : list.length - 1) : (at + step + list.length) % list.length] ?? null;
}

/**
 * Returns the record that is reached by moving from the item `from`. `logs` is the distance in partitions, and
 * `offsets` is the distance in offsets. Without a starting item, returns the newest record of the first partition.
 */
export function nextCell(frame: Frame, from: Thing | null, [logs, offsets]: [number, number]): Thing {
  const was = logOf(frame, from);
  const index = was < 0 ? 0 : Math.max(0, Math.min(frame.logs.length - 1, was + logs));
  const log = frame.logs[index]!;
  const wanted = was >= 0 && from?.kind === "cell" ? from.offset + offsets : log.leo - 1;
  return {
    kind: "cell",
    topic: frame.topics[log.topic]?.name ?? "",
    partition: log.partition,
    offset: Math.max(log.first, Math.min(log.leo, wanted)),
  };
}

const offsetOf = (s: Log, edge: "hw" | "lso" | "start" | "leo"): number =>
  ({ start: s.logStart, lso: s.lso, hw: s.hw, leo: s.leo })[edge];

/** Returns how far each group has got with one record. The list is empty if the offset has no record. */
export function readersOf(frame: Frame, thing: Thing): { group: string; done: string }[] {
  const index = logOf(frame, thing);
  const log = frame.logs[index];
  if (!log || thing.kind !== "cell" || thing.offset >= log.leo) return [];
  if (thing.offset < log.logStart || (log.cells[thing.offset - log.first]?.kind ?? 0) >= CellKind.gap)
    return [];
  return frame.marks
    .filter((mark) => mark.log === index)
    .map((mark) => ({
      group: frame.groups[mark.group]?.name ?? "",
      done: recordStatus(frame, log, mark, thing.offset),
    }));
}

/** Returns a short text that says what a group did with a record. */
function recordStatus(frame: Frame, log: Log, mark: Mark, offset: number): string {
  const here = log.ranges.filter((r) => r.group === mark.group && offset >= r.first && offset < r.end);
  const away = here.find((r) => r.kind === RangeKind.handedOver || r.kind === RangeKind.givenUp);
  if (away?.kind === RangeKind.givenUp) return words.isGivenUp;
  if (away) return words.isHandedOver(frame.topics[away.count]?.name ?? "");
  if (here.some((r) => r.kind === RangeKind.skipped || r.kind === RangeKind.beforeStart))
    return words.isSkipped;
  const harm = here.find(
    (r) => r.kind === RangeKind.repeated || r.kind === RangeKind.missed || r.kind === RangeKind.overtaken,
  );
  if (harm?.kind === RangeKind.overtaken) return words.isOvertaken;
  if (harm) return harm.kind === RangeKind.missed ? words.isMissed : words.isRepeated(harm.count);
  if (mark.committed > offset) return words.isCommitted;
  if (mark.reached > offset) return words.isProcessed;
  return mark.position > offset ? words.isRead : words.isUnread;
}

/** The last line of a record's tooltip: a hint that a click shows details. */
export const forMore = words.forMore;

/** Says what the picture knows of a record's key and value. */
function contentOf(frame: Frame, thing: Thing, kind: number | undefined): string {
  if (kind === CellKind.commit || kind === CellKind.abort) return words.marker;
  const box = recordOf(frame, thing);
  if (!box || kind === CellKind.unknown) return words.aRecord;
  const key = box.key ? words.key(box.key) : words.noKey;
  return box.form === Form.record && kind !== CellKind.tombstone ? words.withValue(key, box.text) : key;
}

/** Returns lines of text that describe an item on the stage. The first line is the item's name. */
export function describe(frame: Frame, thing: Thing): string[] {
  if (!("topic" in thing) || !("partition" in thing)) return [];
  const index = logOf(frame, thing);
  const log = frame.logs[index];
  if (!log) return [];
  const name = `${thing.topic}-${thing.partition}`;
  const marks = frame.marks.filter((mark) => mark.log === index);
  if (thing.kind === "cell") {
    if (thing.offset === log.leo) return [words.at(name, log.leo), words.nextHere];
    const kind = log.cells[thing.offset - log.first]?.kind;
    const lines = [words.at(name, thing.offset)];
    if (kind === CellKind.gap || thing.offset < log.logStart) return [...lines, words.recordGone];
    lines.push(contentOf(frame, thing, kind));
    if (kind === CellKind.tombstone) lines.push(words.tombstone);
    if (thing.offset >= log.hw) lines.push(words.notReadable(log.hw));
    for (const { group, done } of readersOf(frame, thing)) lines.push(words.ofGroup(group, done));
    return lines;
  }
  if (thing.kind === "mark") {
    const mark = marks.find((m) => frame.groups[m.group]?.name === thing.group);
    if (!mark) return [];
    const group = frame.groups[mark.group]!;
    const lines = [words.groupIn(thing.group, name)];
    lines.push(mark.committed < 0 ? words.nothingCommitted : words.committedAt(mark.committed));
    if (mark.position >= 0) lines.push(words.positionAt(mark.position));
    lines.push(
      mark.committed < 0 ? words.lagOf(mark.lag, log.hw) : words.lagFrom(mark.lag, log.hw, mark.committed),
    );
    const owner = group.members[mark.member];
    lines.push(owner ? words.ownedBy(owner.name) : words.notOwned);
    return lines;
  }
  if (thing.kind === "flight") return describeFlight(frame, thing, index, name);
  return [
    thing.kind === "edge" ? words[thing.edge](name, offsetOf(log, thing.edge)) : name,
    words.bounds(log.logStart, log.hw, log.leo),
    log.leader < 0 ? words.noLeader : words.leader(log.leader, log.leaderEpoch),
    ...log.replicas
      .filter((r) => r.broker !== log.leader)
      .map((r) => words.follower(r.broker, r.leo, followerStatus(r, log))),
  ];
}

/** Describes records in transit: their sender, their receiver and their progress. */
function describeFlight(frame: Frame, thing: Thing, index: number, name: string): string[] {
  const f = frame.flights.find(
    (one) => one.log === index && one.kind !== FlightKind.reply && samePlace(flightOf(frame, one), thing),
  );
  if (!f || thing.kind !== "flight") return [];
  const records = numbers.records(f.records);
  return [
    words.underway(name),
    thing.what === "produce"
      ? words.produced(records, thing.who, f.broker)
      : thing.what === "fetch"
        ? words.fetched(records, f.broker, thing.who)
        : words.replicated(records, f.broker, f.to),
    words.far(Math.min(f.lasts, frame.time - thing.sent), f.lasts),
  ];
}

/** Identifies records in transit by names and times, which stay valid in other frames. */
function flightOf(frame: Frame, f: Flight): Thing {
  const { topic, partition } = frame.logs[f.log]!;
  const sent = frame.time - Math.ceil((f.progress * f.lasts) / 65535);
  const place = {
    kind: "flight",
    topic: frame.topics[topic]?.name ?? "",
    partition,
    sent,
    due: sent + f.lasts,
  } as const;
  if (f.kind === FlightKind.replica) return { ...place, what: "replica", who: String(f.to) };
  if (f.kind === FlightKind.fetch)
    return { ...place, what: "fetch", who: frame.groups[f.group]?.members[f.member]?.name ?? "" };
  return {
    ...place,
    what: "produce",
    who: f.producer === byHand ? "console" : (frame.producers[f.producer]?.name ?? ""),
  };
}

/** The status of a follower whose state alone says what is wrong. */
const replicaStates: Record<number, string> = {
  [ReplicaState.offline]: words.offline,
  [ReplicaState.added]: words.added,
  [ReplicaState.removed]: words.removed,
};

/** Returns a short text that describes a follower's state relative to the partition leader. */
function followerStatus(r: Replica, log: Log): string {
  if (r.diverged >= 0 && r.leo > r.diverged) return words.ownRecords(r.diverged);
  const state = replicaStates[r.state];
  if (state) return state;
  // A negative log end offset means that it is unknown.
  const behind = r.leo < 0 ? 0 : log.leo - r.leo;
  if (r.inSync) return behind > 0 ? words.inSyncBehind(behind) : words.inSync;
  return behind > 0 ? words.behind(behind) : words.outOfSync;
}
