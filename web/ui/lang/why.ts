import { fill } from "./fill.ts";
import { pick } from "./lang.ts";

/** Texts for the panel that answers `why` questions. */
export const words = pick("why", {
  title: "Why",
  why: "Why?",
  back: "Back",
  asking: "Asking …",
  steps: "How it is calculated",
  settings: "Settings behind it",
  standard: (value: string) => `default ${value}`,
  isStandard: "as by default",
  empty: "(empty)",
  further: "Ask further",
  chain: "How it came about",
  youWrote: "Line of script",
  goTo: (time: string) => `Go to ${time}`,
  asOf: (time: string) => `This was the answer at ${time}.`,
  again: "Ask again now",
  return: (time: string) => `Back to ${time}`,
  cannotGo: "A live room runs in real time: it cannot go back to these moments.",
  bad: "bad",
  warn: "warning",
  good: "good",
  /** Formats a sentence from the engine, given its English template and its arguments. */
  say: (template: string, args: string[]) => fill(template, ...args),
});
