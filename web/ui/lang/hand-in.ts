import { say } from "./lang.ts";

/** Texts for the link that a student hands in. */
export const words = {
  handIn: say("Hand in"),
  close: say("Close"),
  about: say("Send this link to your teacher. It replays what you have done here."),
  aboutFile: say(
    "Send this link to your teacher. It names the file on your computer, so your teacher adds the part from # on to the address of their own copy.",
  ),
  copy: say("Copy the link"),
  copied: say("Copied"),
  handedIn: (title: string) => say("Handed in: {0}", title),
  run: say("a student's run"),
  replays: say("This link replays what a student has done."),
};
