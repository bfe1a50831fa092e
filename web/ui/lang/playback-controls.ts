import { say } from "./lang.ts";

/** Texts for the playback controls and the timeline below the stage. */
export const words = {
  clock: say("Clock of this page"),
  back: say("Back by one event"),
  previous: say("Back to the last notable event"),
  next: say("Forward to the next notable event"),
  on: say("Forward by one event"),
  play: say("Play"),
  pause: say("Pause"),
  speed: say("Speed"),
  instant: say("Instant"),
  instantOf: (now: string, end: string) => say("{0} of {1}", now, end),
};
