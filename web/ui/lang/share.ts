import { say } from "./lang.ts";

/** Error messages about links that contain a run. */
export const words = {
  tooLong: say("This run has too many lines for a link: save it as a script file instead."),
  noText: say("The script in this link cannot be read: a part of it was changed on the way and is no text."),
  oddLetter: (letter: string, at: number) =>
    say(
      "The run in this link cannot be read: its character {0}, “{1}”, cannot be part of a link.",
      at,
      letter,
    ),
  cutOff: say("The run in this link cannot be read: the end of the link is missing, it was cut off."),
  changed: say("The run in this link cannot be read: a part of the link was changed on the way."),
  longLink: say("The run in this link is too long: a script has at most 1 MB."),
};
