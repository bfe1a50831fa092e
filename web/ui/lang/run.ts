import { say } from "./lang.ts";

/** Texts for the menu that acts on a whole run, for example to share it as a link, a file or a picture. */
export const words = {
  title: say("This run"),
  close: say("Close"),
  tryIt: say("Try"),
  look: say("Look closer"),
  take: say("Share and save"),
  link: say("Copy a link to this run"),
  embed: say("Copy embed code"),
  embedHint: say("A figure with this run, for your own text."),
  script: say("Save as a script file"),
  openFile: say("Open a saved run or script"),
  run: say("Take this run home"),
  runHint: say("A file with all that happened here. The playground opens it: go to any moment, and ask why."),
  runCut: (from: string, to: string) =>
    say("The file has what happened from {0} to {1}. The rest did not fit.", from, to),
  picture: say("Save a picture"),
  png: "PNG",
  svg: "SVG",
  events: say("Save every event"),
  eventsHint: say("A table with tabs between its columns, for a spreadsheet."),
  askClass: say("Ask the class a question"),
  askClassHint: say("A lesson for everybody in the room, with votes"),
  compare: say("Compare two runs"),
  compareHint: say("Side by side, with one setting changed."),
  brokers: say("Begin again with three brokers"),
  brokersHint: say("Three brokers keep a copy of each record. Crash one, and see which takes over."),
  notText: (name: string) => say("{0} is not a script: it is not text.", name),
  tooLarge: (name: string) => say("{0} is too large for a script: 32 MB at most.", name),
  noPicture: say("This browser cannot draw the page into a picture. Save it as SVG, or take a screenshot."),
};
