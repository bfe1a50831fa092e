import { say } from "./lang.ts";

/** Texts for a figure that runs as a SCORM package in a learning platform. */
export const words = {
  alone: say("No learning platform was found around this figure, so nobody counts what is reached here."),
  refused: (error: string) => say("The learning platform did not take the result: {0}", error),
};
