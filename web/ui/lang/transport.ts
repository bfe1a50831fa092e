import { pick } from "./lang.ts";

/** Texts for the playback controls and the timeline below the stage. */
export const words = pick("transport", {
  clock: "Clock of this page",
  back: "Back by one event",
  previous: "Back to the last notable event",
  next: "Forward to the next notable event",
  on: "Forward by one event",
  play: "Play",
  pause: "Pause",
  speed: "Speed",
  instant: "Instant",
  instantOf: (now: string, end: string) => `${now} of ${end}`,
});
