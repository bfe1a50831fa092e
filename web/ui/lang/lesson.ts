import { say } from "./lang.ts";

/** Texts for the first part of a lesson, until its question is answered. */
export const words = {
  heard: say("You may have heard:"),
  whatElse: say("What else would have helped?"),
  watch: say("Watch what happens."),
  broken: (why: string) => say("It stops here: {0}", why),
};
