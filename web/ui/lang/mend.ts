import { pick } from "./lang.ts";

/** Texts for the dialog in which the user fixes a script that has an error. */
export const words = pick("mend", {
  title: "A script that does not work",
  close: "Close",
  script: "The script",
  line: (n: number) => `Line ${n}:`,
  hint: "Fix it here, or paste the whole link. Until this one plays, your run stays as it is.",
  play: "Play it",
});
