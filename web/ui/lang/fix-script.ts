import { say } from "./lang.ts";

/** Texts for the dialog in which the user fixes a script that has an error. */
export const words = {
  title: say("A script that does not work"),
  close: say("Close"),
  script: say("The script"),
  line: (n: number) => say("Line {0}:", n),
  hint: say("Fix it here, or paste the whole link. Until this one plays, your run stays as it is."),
  play: say("Play it"),
};
