import { count, pick } from "./lang.ts";

/** Texts for the console, which shows script lines and their output. */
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
  /** Translates a completion hint or the Kafka equivalent of a line. English returns the engine's text unchanged. */
  say: (text: string) => text,
  /** Translates the output of script lines into a list of texts and tables. A table's first row is its header. */
  answer: (text: string, _asked: string): (string | string[][])[] => [text],
});
