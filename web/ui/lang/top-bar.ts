import { say } from "./lang.ts";

/** Texts for the top bar of every page. */
export const words = {
  toLight: say("Switch to light"),
  toDark: say("Switch to dark"),
  help: say("Shortcuts and glossary"),
};
