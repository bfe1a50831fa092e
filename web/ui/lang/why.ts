import { say } from "./lang.ts";

/** Texts for the panel that answers `why` questions. */
export const words = {
  title: say("Why"),
  back: say("Back"),
  asking: say("Asking …"),
  steps: say("How it is calculated"),
  settings: say("Settings behind it"),
  standard: (value: string) => say("default {0}", value),
  isStandard: say("as by default"),
  empty: say("(empty)"),
  further: say("Ask further"),
  chain: say("How it came about"),
  youWrote: say("Line of script"),
  goTo: (time: string) => say("Go to {0}|moment", time),
  asOf: (time: string) => say("This was the answer at {0}.", time),
  again: say("Ask again now"),
  return: (time: string) => say("Back to {0}", time),
  cannotGo: say("A live room runs in real time: it cannot go back to these moments."),
};
