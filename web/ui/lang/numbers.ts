import { count, say } from "./lang.ts";

/** Texts that format numbers and times with their units. */
export const words = {
  records: (n: number) => (n === 1 ? say("1 record") : say("{0} records", count(n))),
  duplicates: (n: number) => (n === 1 ? say("1 duplicate") : say("{0} duplicates", count(n))),
  members: (n: number) => (n === 1 ? say("1 member") : say("{0} members", count(n))),
  viewers: (n: number) => (n === 1 ? say("1 viewer") : say("{0} viewers", count(n))),
  tabs: (n: number) => (n === 1 ? say("1 tab") : say("{0} tabs", count(n))),
  perSecond: (n: number) => (n === 1 ? say("1 record/s") : say("{0} records/s", count(n))),
  every: (seconds: number) => say("1 record every {0} s", seconds),
  milliseconds: (n: number) => say("{0} ms", n),
  seconds: (n: string) => say("{0} s", n),
  minutes: (n: number) => say("{0} min", n),
  days: (n: number) => (n === 1 ? say("1 day") : say("{0} days", count(n))),
  minutesSeconds: (m: number, s: number) => say("{0} min {1} s", m, s),
};
