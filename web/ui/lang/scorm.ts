import { pick } from "./lang.ts";

/** Texts for a figure that runs as a SCORM package in a learning platform. */
export const words = pick("scorm", {
  alone: "No learning platform was found around this figure, so nobody counts what is reached here.",
  refused: "The learning platform did not take the result: {0}",
});
