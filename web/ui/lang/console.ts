import { count, language, say } from "./lang.ts";

/** Texts for the console, which shows script lines and their output. */
export const words = {
  title: say("Terminal"),
  empty: say("Every button sends one line. It shows up here."),
  error: say("Error:"),
  line: say("A line of script"),
  options: say("Suggestions"),
  reference: say("All lines"),
  keys: say("Tab completes, ↑ ↓ earlier, Ctrl+R searches"),
  stop: say("Stop|console"),
  /** The hint in the input field, by SequelKind. */
  sequels: {
    2: say("The line goes on here"),
    3: "",
    4: say("watch repeats the line"),
  },
  reads: say("Each line becomes a record"),
  prints: say("Records appear as they arrive"),
  terminal: (n: number) => say("Terminal {0}", n),
  closeTerminal: (n: number) => say("Close terminal {0}", n),
  another: say("+ Another terminal"),
  emptyTerminal: say("Type or paste Kafka's own commands. The lines of buttons show up here too."),
  same: say("The same in Kafka:"),
  long: (lines: number) =>
    lines === 1
      ? say("The answer has one long line. The console shows only the beginning.")
      : say("The answer has {0} lines. The console shows only the beginning.", count(lines)),
  save: say("Save all as a file"),
  /** Translates the output of script lines into a list of texts and tables. A table's first row is its header. */
  answer: (text: string, asked: string): (string | string[][])[] => language?.answer(text, asked) ?? [text],
};
