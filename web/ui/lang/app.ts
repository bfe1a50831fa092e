import { say } from "./lang.ts";

/** Texts for the playground and the live room, outside the stage. */
export const words = {
  arrive: say("New records arrive on the right."),
  welcome: say("New records arrive on the right. The consumers of a group share the partitions."),
  about: say("This is a small Kafka cluster: it keeps records, for every program that wants to read them."),
  welcomeLive: say("Everybody here sees the same cluster. Take a seat, and your tab becomes a consumer."),
  welcomeTabs: say(
    "Take a seat: a new tab opens and joins as a consumer. Take another, and they share the work.",
  ),
  why: say("Why?"),
  helps: say("What helps?"),
  undo: say("Undo"),
  showView: { topic: say("Show the topic"), brokers: say("Show the brokers") } as Record<string, string>,
  lasts: (time: string) => say("The trouble began {0} ago.", time),
  console: say("Terminal"),
  settings: say("Settings"),
  noCopyShared: say("This browser does not let a page copy: the link is in the address bar instead."),
  linkCopied: say("The link to this run is in the clipboard."),
  share: say("Share"),
  reload: say("Reload"),
  partMissing: say("Part of this page could not be loaded. Is the server still running? Try again."),
  pageOld: say("The server has been updated since you opened this page. Reload it."),
  close: say("Close"),
  goBack: say("Back to your run"),
  scriptKept: say("Your script is kept."),
  mend: say("Show the script"),
  tryingAgain: say("Reconnecting. What you see is the last known state."),
};
