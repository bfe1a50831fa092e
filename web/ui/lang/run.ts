import { say } from "./lang.ts";

/** Texts for the menu that acts on a whole run, for example to share it as a link, a file or a picture. */
export const words = {
  look: say("Look closer"),
  lookHint: say("Events, lost records, tables and settings."),
  save: say("Save as"),
  link: say("Link|save"),
  embed: say("Make a figure"),
  embedHint: say("What you have just done, as steps for your own text or slides."),
  script: say("Script|save"),
  openFile: say("Open a saved run or script"),
  run: say("Recording"),
  runHint: say("A file with all that happened here. The playground opens it: go to any moment, and ask why."),
  runCut: (from: string, to: string) =>
    say("The file has what happened from {0} to {1}. The rest did not fit.", from, to),
  picture: say("Picture"),
  pictureHint: say("One file for a README, a page or a slide."),
  events: say("Events|save"),
  eventsHint: say("What happened inside the brokers, as a table for a spreadsheet."),
  askClass: say("Ask the class a question"),
  askClassHint: say("A lesson for everybody in the room, with votes"),
  compare: say("Compare two runs"),
  compareHint: say("Side by side, with one setting changed."),
  notText: (name: string) => say("{0} is not a script: it is not text.", name),
  tooLarge: (name: string) => say("{0} is too large for a script: 32 MB at most.", name),
};
