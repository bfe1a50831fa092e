import { type Log, type Mark, RangeKind } from "../source/frame.ts";
import { clamp } from "./layout.ts";

/** A group's offsets in one partition, with the names and the colour that are needed to draw them. */
export interface NamedMark extends Mark {
  groupName: string;
  owner: string; // the owning member's name; empty without an owner
  hue: number;
}

/** The time constant of a row's scrolling, in ms: the row covers 63 % of the distance to the log end in this time. */
const followMs = 70;
/** The maximum number of cells shown beyond the log end, for records that were lost in a leader election. */
const maxTailCells = 4;
/** The maximum distance between a row's scroll position and the log end, in cells. */
const maxScrollLag = 1.4;

/**
 * The scroll state of one partition's row of cells. `end` is the offset at the right edge, and it moves smoothly
 * when records arrive. A Tape also remembers the data that was drawn last, so that only changed rows are redrawn.
 */
export class Tape {
  end = NaN;
  private cells: Uint32Array = new Uint32Array();
  private problem = "";
  private numbers: number[] = [];

  /** Advances the scrolling by one animation frame, and reports whether the row moved. */
  step(log: Log, ms: number, still: boolean): boolean {
    const goal = log.leo + Math.min(maxTailCells, lostBeyondEnd(log));
    if (still || Number.isNaN(this.end) || Math.abs(goal - this.end) > 30) {
      const moved = this.end !== goal;
      this.end = goal;
      return moved;
    }
    if (this.end === goal) return false;
    this.end += (goal - this.end) * (1 - Math.exp(-ms / followMs));
    this.end = clamp(this.end, goal - maxScrollLag, goal + maxScrollLag);
    if (Math.abs(goal - this.end) < 0.02) this.end = goal;
    return true;
  }

  /** Stores the data that is about to be drawn, and reports whether it differs from the previous data. */
  changed(log: Log, marks: NamedMark[]): boolean {
    let n = 0;
    let changed = false;
    const put = (value: number): void => {
      if (this.numbers[n] !== value) {
        this.numbers[n] = value;
        changed = true;
      }
      n++;
    };
    for (const value of [log.logStart, log.hw, log.lso, log.leo, log.first, log.leader]) put(value);
    changed ||= log.problem !== this.problem;
    this.problem = log.problem;
    for (const r of log.replicas) {
      put(r.broker);
      put(r.leo);
      put(r.diverged);
      put(r.state * 2 + (r.inSync ? 1 : 0));
    }
    for (const r of log.ranges) {
      put(r.first);
      put(r.end);
      put(r.kind);
      put(r.member);
      put(r.group);
      put(r.count);
    }
    for (const mark of marks) {
      put(mark.group * 100 + mark.hue);
      put(mark.member);
      put(mark.committed);
      put(mark.position);
      put(mark.processed);
    }
    if (n !== this.numbers.length) {
      this.numbers.length = n;
      changed = true;
    }
    const { cells } = log;
    changed ||= this.cells.length !== cells.length || cells.some((cell, i) => cell !== this.cells[i]);
    this.cells = cells;
    return changed;
  }
}

/**
 * Counts the offsets beyond the log end that once held acknowledged records. Those records were lost in a leader
 * election.
 */
export function lostBeyondEnd(log: Log): number {
  let end = log.leo;
  for (const range of log.ranges) if (range.kind === RangeKind.lost) end = Math.max(end, range.end);
  return end - log.leo;
}
