import type { Frame } from "../source/frame.ts";

/** The sampling interval and the number of samples kept. Together they cover one minute of the run. */
const everyMs = 2000;
const maxSamples = 30;

/** Records the recent lag of each group, so that the chart of "What helps?" can begin in the past. */
export class LagSamples {
  private seen = new Map<string, [at: number, lag: number][]>();

  add(frame: Frame): void {
    for (const { name, lag } of frame.groups) {
      // Drop samples from the future, which exist after the user has rewound the run.
      const list = this.of(name).filter(([at]) => at <= frame.time);
      const last = list.at(-1);
      if (!last || frame.time - last[0] >= everyMs) list.push([frame.time, lag]);
      this.seen.set(name, list.slice(-maxSamples));
    }
  }

  /** Returns a group's recent samples, oldest first. */
  of(group: string): [at: number, lag: number][] {
    return this.seen.get(group) ?? [];
  }
}
