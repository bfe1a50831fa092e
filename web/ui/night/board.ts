import { html, nothing, svg, type TemplateResult } from "lit";
import { goalList } from "../app/goals.ts";
import { addStyles } from "../common/add-styles.ts";
import { count } from "../lang/lang.ts";
import { words } from "../lang/night.ts";
import type { Frame, Metric } from "../source/frame.ts";
import css from "./board.lazy.css";

addStyles(css);

const width = 240;
const height = 56;

/** Formats the newest value of a metric. */
export function newest({ rate, values }: Metric): string {
  const now = values.at(-1) ?? -1;
  if (now < 0) return words.noValue;
  return rate
    ? words.perSecond(now < 9950 ? (now / 1000).toFixed(1) : String(Math.round(now / 1000)))
    : count(now);
}

/** Returns the SVG path of a metric's values. The line has a gap where no value was reported. */
export function curve(values: number[]): string {
  const maxValue = Math.max(1, ...values);
  const x = (i: number): string => ((i / Math.max(1, values.length - 1)) * width).toFixed(1);
  const y = (value: number): string => (height - 2 - (value / maxValue) * (height - 6)).toFixed(1);
  return values
    .map((value, i) => (value < 0 ? "" : `${(values[i - 1] ?? -1) < 0 ? "M" : "L"}${x(i)} ${y(value)}`))
    .join("");
}

/** Renders the dashboard of an on-call exercise: each metric with its Kafka name, newest value and curve. */
export const board = (metrics: Metric[]): TemplateResult =>
  html`<ul class="board" aria-label=${words.figures}>${metrics.map(
    (
      metric,
    ) => html`<li><code>${metric.name}${metric.of ? html`, ${metric.of}` : nothing}</code> <b>${newest(metric)}</b>
      <svg viewBox="0 0 ${width} ${height}" preserveAspectRatio="none" aria-hidden="true">${svg`<path d=${curve(metric.values)}></path>`}</svg></li>`,
  )}</ul>`;

/** Renders the service's promises (the goals of the exercise), each marked as kept or broken. */
export const promises = (frame: Frame | null): TemplateResult =>
  goalList(
    (frame?.goals ?? []).map((goal) => ({ ...goal, met: goal.reached >= 0 })),
    { goals: words.promises, reached: words.kept, open: words.broken },
    () => {},
  );

/** Formats milliseconds as minutes and seconds, such as "4:10". */
export const clock = (ms: number): string =>
  `${Math.floor(ms / 60_000)}:${String(Math.floor(ms / 1000) % 60).padStart(2, "0")}`;

/**
 * Renders labelled buttons for the alert, the user's changes and the repair. All times are in ms since the alert.
 * Changes within the same second share a button.
 */
export function moments(changes: number[], repaired: number, goTo: (ms: number) => void): TemplateResult {
  const button = (ms: number): TemplateResult =>
    html`<button type="button" class="quiet" @click=${() => goTo(ms)}>${clock(ms)}</button>`;
  const group = (label: string, times: number[]): TemplateResult | typeof nothing =>
    times.length > 0 ? html` <span>${label} ${times.map(button)}</span>` : nothing;
  const seconds = new Map(changes.map((ms) => [clock(ms), ms]));
  return html`${group(words.alertAt, [0])}${group(words.changesAt, [...seconds.values()])}${group(words.repairAt, [repaired])}`;
}
