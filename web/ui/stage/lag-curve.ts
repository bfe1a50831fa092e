import { html, nothing, svg, type TemplateResult } from "lit";
import { words } from "../lang/stage.ts";
import type { Frame } from "../source/frame.ts";

/** The sampling interval and the number of samples kept. Together they cover one minute of the run. */
const everyMs = 2000;
const maxSamples = 30;
const width = 64;
const height = 18;
/** The smallest difference in lag, in records, that uses the full height of the chart. */
const minLagRange = 30;

/** Records the recent lag of each group, so that a small chart can show whether the group is falling behind. */
export class LagCurves {
  private seen = new Map<string, { at: number; lag: number }[]>();

  addSamples(frame: Frame): void {
    for (const { name, lag } of frame.groups) {
      // Drop samples from the future, which exist after the user has rewound the run.
      const list = (this.seen.get(name) ?? []).filter((sample) => sample.at <= frame.time);
      const last = list[list.length - 1];
      if (!last || frame.time - last.at >= everyMs) list.push({ at: frame.time, lag });
      this.seen.set(name, list.slice(-maxSamples));
    }
  }

  /** Returns a group's recent samples as pairs of time and lag, oldest first. */
  samplesOf(group: string): [number, number][] {
    return (this.seen.get(group) ?? []).map(({ at, lag }) => [at, lag]);
  }

  /** Renders a small chart of a group's lag. Renders nothing with too few samples or very little lag. */
  draw(group: string): TemplateResult | typeof nothing {
    const list = this.seen.get(group) ?? [];
    const maxLag = Math.max(...list.map((sample) => sample.lag));
    if (list.length < 3 || maxLag < 10) return nothing;
    // The chart starts at the smallest lag, so that growth is visible on top of a large lag. Its range is at least
    // minLagRange, so that a steady lag stays flat.
    const minLag = Math.max(0, Math.min(maxLag - minLagRange, ...list.map((sample) => sample.lag)));
    const first = list[0]!.at;
    const span = Math.max(1, list[list.length - 1]!.at - first);
    const points = list.map(
      ({ at, lag }) =>
        `${(((at - first) / span) * width).toFixed(1)},${(height - 1 - ((lag - minLag) / (maxLag - minLag)) * (height - 2)).toFixed(1)}`,
    );
    return html`<svg class="lag-curve" viewBox="0 0 ${width} ${height}" preserveAspectRatio="none" role="img"
      aria-label=${words.lagCurve(list[0]!.lag, list[list.length - 1]!.lag)}>${svg`<polyline points=${points.join(" ")}></polyline>`}</svg>`;
  }
}
