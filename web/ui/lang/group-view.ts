import { say } from "./lang.ts";

/** Texts around the picture of a live room. The texts in its picture come from Go. */
export const words = {
  actions: say("What to try"),
  isReplay: say("This is a replay: the group goes on meanwhile."),
  copied: say("The link to this replay is in the clipboard."),
  liveRoom: say("Try it in a live room"),
  backToNow: say("Back to now"),
  nextBackToNow: say("Next: back to now"),
  waitsForPresenter: say("Waits for a presenter"),
};
