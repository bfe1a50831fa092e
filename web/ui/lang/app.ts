import { pick } from "./lang.ts";

/** Texts for the playground and the live room, outside the stage. */
export const words = pick("app", {
  arrive: "New records arrive on the right.",
  welcome: "New records arrive on the right. Each consumer reads the partitions next to it.",
  about:
    "This is a small Kafka cluster: it keeps records in order, for every program that wants to read them.",
  newHere: "New to Kafka? Begin here",
  welcomeLive: "Everybody here sees the same cluster. Take a seat, and your tab becomes a consumer.",
  welcomeTabs: "Take a seat: a new tab opens and joins as a consumer. Take another, and they share the work.",
  why: "Why?",
  lasts: (time: string) => `It has been so for ${time}.`,
  lastsLonger: (time: string) => `It has been so for at least ${time}.`,
  console: "Console",
  settings: "Settings",
  noCopyShared: "This browser does not let a page copy: the link is in the address bar instead.",
  linkCopied: "Link copied",
  share: "Share",
  more: "More",
  reload: "Reload",
  partMissing: "Part of this page could not be loaded. Is the server still running? Try again.",
  pageOld: "The server has been updated since you opened this page. Reload it.",
  close: "Close",
  goBack: "Back to your run",
  mend: "Show the script",
  tryingAgain: "Reconnecting. What you see is the last known state.",
});
