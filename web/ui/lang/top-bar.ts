import { pick } from "./lang.ts";

/** Texts for the top bar of every page. */
export const words = pick("topBar", {
  toLight: "Switch to light",
  toDark: "Switch to dark",
  help: "Shortcuts and glossary",
});
