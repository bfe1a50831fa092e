// Functions that format numbers, durations and times for display.

import { words } from "../lang/numbers.ts";

export { count } from "../lang/lang.ts";

const dayS = 86_400;

/** Formats milliseconds as "0.4 s", "38 s", "1 min 34 s" or "10 days". */
export function duration(ms: number): string {
  if (ms < 0) ms = 0;
  if (ms < 10_000) return words.seconds((Math.floor(ms / 100) / 10).toFixed(1));
  const s = Math.floor(ms / 1000);
  if (s < 60) return words.seconds(String(s));
  if (s >= dayS) return words.days(Math.floor(s / dayS));
  return s % 60 === 0 ? words.minutes(Math.floor(s / 60)) : words.minutesSeconds(Math.floor(s / 60), s % 60);
}

/** Formats a rate that is given in thousandths of a record per second. */
export function rate(thousandths: number): string {
  const perSecond = thousandths / 1000;
  if (perSecond >= 1 || perSecond === 0) return words.perSecond(Math.round(perSecond * 10) / 10);
  return words.every(Math.round(10 / perSecond) / 10);
}

/** The ms that the page's live room has skipped; see Frame.skipped. */
export const liveClock = { skippedMs: 0 };

/** Formats a point in time: as wall-clock time in a live room, otherwise as the time since the run started. */
export function formatTime(ms: number, live: boolean): string {
  if (live) {
    const d = new Date(ms + liveClock.skippedMs);
    return [d.getHours(), d.getMinutes(), d.getSeconds()].map((n) => String(n).padStart(2, "0")).join(":");
  }
  const s = ms / 1000;
  return s < 100
    ? words.seconds(s.toFixed(2))
    : `${Math.floor(s / 60)}:${String(Math.floor(s % 60)).padStart(2, "0")}`;
}

/** Returns the first of the names base1, base2, … that is not in use. */
export function freeName(base: string, taken: Iterable<string>): string {
  const all = new Set(taken);
  for (let n = 1; ; n++) if (!all.has(base + n)) return base + n;
}
