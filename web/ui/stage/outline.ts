import { words as numberWords } from "../lang/numbers.ts";
import { words } from "../lang/stage.ts";
import type { Frame } from "../source/frame.ts";
import { followers } from "./follower-bars.ts";

// The outline of a frame: its topics and groups, without their records.

/** Returns a text summary of the stage for screen readers. */
export function summary(frame: Frame): string {
  const topics = frame.topics
    .filter((t) => t.inView)
    .map((t) => words.topicIs(t.name, words.partitionCount(t.partitions)));
  const groups = frame.groups.map((g) =>
    words.groupIs(g.name, g.state, numberWords.members(g.members.length), g.lag),
  );
  return [...topics, ...groups].join(" ") || words.noTopicYet;
}

/** Returns the number of visible partitions of each topic. */
export function partitionsOf(frame: Frame): number[] {
  const counts = frame.topics.map(() => 0);
  for (const log of frame.logs) counts[log.topic] = (counts[log.topic] ?? 0) + 1;
  return counts;
}

/**
 * Returns a cache key built from all data that the layout depends on. The layout is kept while the key is
 * unchanged.
 */
export const structureOf = (frame: Frame): string =>
  [
    partitionsOf(frame).join(),
    frame.logs.map((s) => followers(s).length).join(),
    frame.groups.map((g) => `${g.name} ${g.members.length}`).join(),
  ].join("|");
