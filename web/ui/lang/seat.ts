import { say } from "./lang.ts";

/** Texts for the page of a seat, a browser tab that is a consumer. */
export const words = {
  seat: say("Seat"),
  /**
   * The document title. The second argument is the number of partitions that the tab reads, or the reason why it
   * reads none.
   */
  title: (name: string, what: string, room: string) => say("{0} ({1}) · room {2}", name, what, room),
  isFrozen: say("frozen"),
  isAway: say("no network"),
  yourName: say("What is your name?"),
  whereItStands: say("It appears on the big screen, beside the partitions that you own."),
  join: say("Join|seat"),
  rename: say("Another name|button"),
  reload: say("Reload"),
  tryingAgain: say("Reconnecting. Without heartbeats, your session times out."),
  frozen: say(
    "Frozen: this consumer does nothing, so no heartbeats go out. When its session ends, the others take its partitions.",
  ),
  frozenOut: say(
    "Frozen, and its session has run out: the others have its partitions. When it goes on, it joins the group again.",
  ),
  room: say("Room"),
  group: say("group"),
  generation: say("generation"),
  comes: say("Your consumer starts."),
  you: say("You"),
  wait: say("Please wait at the door."),
  // The heading appends one of these texts to the seat's name.
  joins: say(": joining the group."),
  hasNone: say(", no partition is left for you."),
  hasOne: (partition: string) => say(", partition {0} is yours.", partition),
  hasSome: (partitions: string[]) =>
    say(", partitions {0} and {1} are yours.", partitions.slice(0, -1).join(", "), partitions.at(-1)!),
  hasMany: (partitions: number) => say(", {0} partitions are yours.", partitions),
  isOut: say(" is not in the group."),
  cutOff: say(" hears nothing from the room."),
  frozenNow: say(" is frozen."),
  session: say("session: a heartbeat renews it"),
  poll: say("until it must poll again"),
  runOut: say("run out"),
  partitions: say("Partitions of this tab"),
  noMember: say("This tab is no member of the group now."),
  noPartition: say("No partition is yours now."),
  processed: (records: string) => say("{0} processed in this tab.", records),
  download: say("Download them (CSV)"),
  watch: say("Watch the room"),
  another: say("One more seat"),
  actions: say("What this consumer does"),
  whatHappened: say("What happened"),
  nothingYet: say("Nothing has happened yet."),
  timeToProcess: say("Time to process a record:"),
  thaw: say("Thaw"),
  restart: say("Start again"),
  commit: say("Commit"),
  commitSome: (n: number) => say("Commit {0}", n),
  stopPolling: say("Stop polling"),
  pollAgain: say("Poll again"),
  freeze: say("Freeze"),
  leave: say("Leave"),
  crash: say("Crash"),
  committed: (offset: number) => say("⚑ committed {0}", offset),
  processedTo: (offset: number) => say("◆ processed up to {0}", offset),
};
