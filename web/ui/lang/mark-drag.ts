import { say } from "./lang.ts";

/** Texts shown while the user drags a committed offset or a consumer's position. */
export const words = {
  committed: (group: string, partition: string) => say("Committed offset of {0} in {1}", group, partition),
  position: (owner: string, partition: string) => say("Position of {0} in {1}", owner, partition),
  now: (offset: number) => say("offset {0}", offset),
  to: (offset: number, line: string) => say("offset {0}: {1}", offset, line),
  fixed: say("This member is run from elsewhere: only its own program moves its position."),
  how: say("Left and right move it, Enter does it, M goes to the next mark, W asks why, Escape leaves it."),
};
