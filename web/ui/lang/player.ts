import { say } from "./lang.ts";

/** Texts of the player of steps. */
export const words = {
  player: say("Steps"),
  back: say("Previous step"),
  next: say("Next step"),
  play: say("Play"),
  pause: say("Pause"),
  step: (step: number, steps: number) => say("Step {0} of {1}.", step, steps),
};
