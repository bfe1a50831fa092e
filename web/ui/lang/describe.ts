import { say } from "./lang.ts";

/** Texts for the drawer that shows the live output of a Kafka command-line tool. */
export const words = {
  which: say("What to print"),
  wide: say("Wide"),
  nothing: say("(it prints nothing)"),
};
