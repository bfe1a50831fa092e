import { pick } from "./lang.ts";

/** Texts for the drawer that shows the live output of a Kafka command-line tool. */
export const words = pick("describe", {
  which: "What to print",
  wide: "Wide",
  nothing: "(it prints nothing)",
});
