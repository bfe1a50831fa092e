import { say } from "./lang.ts";

/** Texts around the Group view. The texts in its picture come from Go. */
export const words = {
  picture: say("Partitions, and the consumers that read them"),
  legend: say("Legend"),
  actions: say("What to try"),
  more: say("More to try"),
  step: (step: number, steps: number) => say("Step {0} of {1}.", step, steps),
  isReplay: say("This is a replay: the group goes on meanwhile."),
  copied: say("The link to this replay is in the clipboard."),
  liveRoom: say("Try it in a live room"),
  backToNow: say("Back to now"),
  records: say("Show the records by key"),
  recordsHint: say("The other view: where each record goes, and how far each group is."),
};
