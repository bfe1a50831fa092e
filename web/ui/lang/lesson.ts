import { pick } from "./lang.ts";

/** Texts for the first part of a lesson, until its question is answered. */
export const words = pick("lesson", {
  heard: "You may have heard:",
  watch: "Watch what happens.",
  broken: (why: string) => `It stops here: ${why}`,
});
