import { pick } from "./lang.ts";

/** Texts for the menu that acts on a whole run, for example to share it as a link, a file or a picture. */
export const words = pick("run", {
  title: "This run",
  close: "Close",
  tryIt: "Try",
  look: "Look closer",
  take: "Share and save",
  link: "Copy a link to this run",
  embed: "Copy embed code",
  embedHint: "A figure with this run, for your own text.",
  script: "Save as a script file",
  openFile: "Open a saved run or script",
  run: "Take this run home",
  runHint: "A file with all that happened here. The playground opens it: go to any moment, and ask why.",
  runCut: (from: string, to: string) =>
    `The file has what happened from ${from} to ${to}. The rest did not fit.`,
  picture: "Save a picture",
  png: "PNG",
  svg: "SVG",
  events: "Save every event",
  eventsHint: "A table with tabs between its columns, for a spreadsheet.",
  askClass: "Ask the class a question",
  askClassHint: "A lesson for everybody in the room, with votes",
  compare: "Compare two runs",
  compareHint: "Side by side, with one setting changed.",
  brokers: "Begin again with three brokers",
  brokersHint: "Three brokers keep a copy of each record. Crash one, and see which takes over.",
  notText: (name: string) => `${name} is not a script: it is not text.`,
  tooLarge: (name: string) => `${name} is too large for a script: 32 MB at most.`,
  noPicture: "This browser cannot draw the page into a picture. Save it as SVG, or take a screenshot.",
});
