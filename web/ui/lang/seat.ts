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
  room: say("Room"),
  group: say("group"),
  comes: say("Your consumer starts."),
  wait: say("Please wait at the door."),
  partitions: say("Partitions of this tab"),
  download: (records: string) => say("Download {0} (CSV)", records),
  watch: say("Watch the room"),
  another: say("One more seat"),
  actions: say("What this consumer does"),
  timeToProcess: say("Time to process a record:"),
  thaw: (name: string) => say("Let {0} go on", name),
  restart: say("Start again"),
  commit: say("Commit"),
  stopPolling: say("Stop polling"),
  pollAgain: say("Poll again"),
  freeze: say("Freeze"),
  leave: say("Leave"),
  crash: say("Crash"),
  beSlow: say("Be slow"),
  beQuick: say("Be quick"),
  more: say("More"),
  restartNow: say("Restart"),
  beStatic: say("Keep its name (static member)"),
  beDynamic: say("Be a dynamic member again"),
  joinGroup: say("Join this group"),
};
