import { count, pick } from "./lang.ts";

/** The console: the lines of this page and what came of them. */
export const words = pick("console", {
  title: "Console",
  empty: "Every button sends one line. It shows up here.",
  emptyWatching: "Kafka's own commands work here, as long as they only read.",
  error: "Error:",
  line: "A line of script",
  options: "Suggestions",
  keys: "Tab completes, ↑ ↓ earlier, Ctrl+R searches",
  same: "The same in Kafka:",
  long: (lines: number) =>
    `The answer has ${lines === 1 ? "one long line" : `${count(lines)} lines`}. The console shows only the beginning.`,
  save: "Save all as a file",
  /** What the engine says of a line or a way to go on. */
  say: (text: string) => text,
  /** What came of the lines that were asked: texts and tables, whose first row is their titles. */
  answer: (text: string, _asked: string): (string | string[][])[] => [text],
});
