// Merges the repairs and traps of an on-call exercise into the results of the trials. The exercise judges by the
// service's promises, which can be stricter or milder than the engine's diagnosis. `partita lesson check` has
// played each repair, each trap and doing nothing against these promises, so that verdict wins.

import { words } from "../lang/what-helps.ts";
import type { Row } from "./trials.ts";

/** A repair or a trap of an exercise. */
export interface Way {
  says: string;
  lines: string[];
  helps: boolean; // false for a trap
}

/** Reports whether two trials took the same course, as two names for one remedy do. */
const isSameCourse = (a: Row, b: Row): boolean =>
  a.outcome === b.outcome &&
  a.lost === b.lost &&
  a.twice === b.twice &&
  a.samples.join() === b.samples.join();

function judge(row: Row, helps: boolean): Row {
  if (row.outcome === "running" || helps === (row.outcome === "works")) return row;
  return {
    ...row,
    outcome: helps ? "works" : "no_help",
    text: helps ? words.keeps : words.breaks,
    stress: "",
  };
}

/** Returns the rows with the exercise's names and verdicts. `ways` maps the ids of rows to the exercise's entries. */
export function mergeWays(rows: Row[], ways: Map<number, Way>): Row[] {
  if (ways.size === 0) return rows;
  const authored = rows.filter((row) => ways.has(row.id));
  const merged = rows.flatMap((row) => {
    const way = ways.get(row.id);
    if (way) return [judge({ ...row, label: way.says }, way.helps)];
    if (row.id === 0) return [judge(row, false)];
    return row.outcome === "works" && authored.some((other) => isSameCourse(row, other)) ? [] : [row];
  });
  const rank = (row: Row): number => (row.outcome === "works" ? 0 : row.id === 0 ? 1 : 2);
  return rows.some((row) => row.outcome === "running") ? merged : merged.sort((a, b) => rank(a) - rank(b));
}
