import { say } from "./lang.ts";

/** Texts of the dialog that saves a figure for its destination. */
export const words = {
  later: say("later|save"),
  laterHint: say("The script, as a file that “Open” reads."),
  saveFor: say("Save for"),
  destinations: {
    readme: say("a README"),
    slides: say("slides"),
    paper: say("paper"),
    page: say("a web page"),
    course: say("a course system"),
  },
  close: say("Close"),
  preview: say("What is saved"),
  painting: say("Painting the picture …"),
  writing: say("Writing the file …"),
  failed: (why: string) => say("The file could not be made. {0}", why),
  notOnSite: (url: string) => say("This site does not have {0}. Export it again.", url),
  lastPart: say("Show the last"),
  seconds: (n: number) => say("{0} seconds", n),
  moment: say("moment|picture"),
  copy: say("Copy"),
  copyCode: say("Copy the code"),
  copied: say("Copied"),
  copyYourself: say("The browser does not let this page copy. The code is selected: copy it yourself."),

  aboutReadme: say(
    "An SVG file that plays by itself, and a second one for phones. Both follow the reader's dark mode.",
  ),
  aboutOneFile: say("One SVG file, which follows the reader's dark mode."),
  onLaptop: (kB: number) => say("On a laptop, {0} kB", kB),
  onPhone: (kB: number) => say("On a phone, {0} kB", kB),
  downloadBoth: say("Download both files"),
  downloadSVG: say("Download the SVG"),
  pasteBoth: say("Unpack them beside your README, and paste this:"),
  pasteOne: say("Put the file beside your README, and paste this:"),
  shortWay: say("The short way: one file, one line"),

  aboutSlides: say(
    "One slide for each step. You can edit its caption in PowerPoint, Keynote, Google Slides or LibreOffice.",
  ),
  downloadSlides: say("Download the slides"),
  otherFiles: say("For slides of your own:"),
  pngs: say("PNG of each step"),
  gif: say("Moving GIF"),
  makingGif: (percent: number) => say("Making the GIF: {0} %", percent),

  aboutPaper: say("The still of each step, numbered, for A4 or Letter."),
  page: (number: number, of: number) => say("Page {0} of {1}", number, of),
  print: say("Print, or save as PDF"),
  oneSheet: say("All steps as one picture:"),

  aboutPage: say(
    "A live figure between your paragraphs. Readers can pause it, go back, and press your buttons.",
  ),
  format: say("Format of the code"),
  formats: { markdown: "Markdown", html: "HTML", iframe: say("iframe") },
  pasteInto: {
    markdown: say(
      "Paste this into your text. The editor's help has the steps for mdBook, MkDocs and other tools.",
    ),
    html: say("Paste this into any HTML page."),
    iframe: say("Paste this where scripts are not allowed, as in Moodle, Canvas or a wiki."),
  },
  downloadFolder: say("Download the folder"),
  unpackFolder: say("The code needs a folder beside your page. One folder serves all figures."),
  uploadPage: say("The code needs the HTML file beside your page."),
  onceWithFolder: say("Once a page. Correct the path if the folder is not beside this page."),
  once: say("Once a page:"),
  oneFile: say("Or as one file, which also works offline:"),
  htmlFile: say("HTML file"),
  script: say("Script|save"),

  aboutCourse: say(
    "A SCORM 1.2 package for Moodle, Canvas and others. It counts as completed when a student opens it.",
  ),
  aboutScore: say(
    "A SCORM 1.2 package for Moodle, Canvas and others. The goals that a student reaches become the score.",
  ),
  downloadPackage: say("Download the package"),
  repairFirst: say(
    "Repair what the editor has found first. Otherwise the score may not show what a student has done.",
  ),
  withoutScorm: say("Without SCORM, upload one file:"),
  handsIn: say(
    "“Hand in” gives each student a link that replays the run. If students open the file from their disk, add the part from # on to the address of your own copy.",
  ),

  download: say("Download"),
  saveAs: (file: string) => say("Download {0}. Then these commands publish it:", file),
};
