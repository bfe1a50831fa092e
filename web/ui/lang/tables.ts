import { say } from "./lang.ts";

/** Texts for the tables that show the stage's data. */
export const words = {
  partitions: say("Partitions"),
  position: say("position"),
  partition: say("Partition"),
  partitionLeader: say("Partition leader"),
  logStart: say("Log start"),
  highWatermarkHead: say("High watermark"),
  logEndHead: say("Log end"),
  groupCommitted: (group: string) => say("{0}: committed", group),
  lagHead: say("lag"),
  owner: say("owner"),
  notRead: say("does not read it"),
  nobody: say("nobody"),
  groupTable: (group: string, state: string, generation: number, assignor: string) =>
    assignor
      ? say("Group {0}: {1}, generation {2}, {3}", group, state, generation, assignor)
      : say("Group {0}: {1}, generation {2}", group, state, generation),
  member: say("Member"),
  state: say("State"),
  lagColumn: say("Lag"),
  memberId: say("Member id"),
  none: say("none"),
  noMembers: say("no members"),
};
