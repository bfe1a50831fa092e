import { say } from "./lang.ts";

/** Texts around the picture of a live room. The texts in its picture come from Go. */
export const words = {
  actions: say("What to try"),
  step: (step: number, steps: number) => say("Step {0} of {1}.", step, steps),
  isReplay: say("This is a replay: the group goes on meanwhile."),
  copied: say("The link to this replay is in the clipboard."),
  liveRoom: say("Try it in a live room"),
  backToNow: say("Back to now"),
};
