import { say } from "./lang.ts";

/** Texts for the two drawers about a group: its rebalances, and the messages between members and coordinator. */
export const words = {
  group: say("Group"),

  // Texts for the table of rebalances.
  ribbon: say("Rebalances"),
  ribbonTable: (group: string) => say("Who owned what in {0}, a column for each generation", group),
  ribbonHow: say(
    "A ring marks a partition that moved. A hatched edge is a pause: nobody read the partition until its new owner did.",
  ),
  ribbonWhy: say("Select a cell to see why."),
  noGroup: say("No consumer group exists yet."),
  noEras: say("Nobody in this group has had a partition yet."),
  generation: (n: number) => say("generation {0}", n),
  moved: (n: number) => say("{0} moved", n),
  pausedFor: (seconds: string) => say("{0} partition-seconds paused", seconds),
  notPaused: say("no pause"),
  sum: (moves: number, seconds: string) =>
    say("{0} moved, {1} partition-seconds paused in all that is shown.", moves, seconds),
  nobody: say("nobody"),
  why: (partition: string, generation: string, text: string) =>
    say("{0}, {1}: {2}. Why?", partition, generation, text),
  cell: (owner: string, moved: boolean, pause: string) => {
    if (moved) return pause ? say("{0}, moved, paused {1}", owner, pause) : say("{0}, moved", owner);
    return pause ? say("{0}, paused {1}", owner, pause) : owner;
  },
  goTo: (moment: string) => say("Go to {0}", moment),

  // Texts for the coordinator's swimlane diagram.
  lane: say("Coordinator"),
  laneLabel: (group: string) =>
    say(
      "What the members of {0} and its coordinator say to each other. Arrow keys walk over it, Enter goes to the instant and says why.",
      group,
    ),
  laneHow: say("Time runs to the right, quiet times are shortened."),
  coordinator: (broker: number) => say("coordinator {0}", broker),
  noExchanges: say("Nothing was said between a member and the coordinator of this group lately."),
  kinds: {
    join: say("join"),
    sync: say("sync"),
    heartbeat: say("heartbeat"),
    commit: say("commit"),
    leave: say("leave"),
    offsets: say("fetch offsets"),
  } as Record<string, string>,
  asks: (client: string, what: string) => `${client}: ${what}`,
  answers: (client: string, what: string) => say("answer to {0}: {1}", client, what),
  wrong: (code: string) => `, ${code}`,
  lost: say(", lost on the way"),
  at: (text: string, moment: string) => `${text}, ${moment}`,
};
