import { say } from "./lang.ts";

/** Texts for the dialog that generates the code to embed a run in another site. */
export const words = {
  title: say("Put this run into your own text"),
  close: say("Close"),
  kind: say("For"),
  kinds: { block: "Markdown", element: "HTML", frame: say("Moodle, Canvas, a wiki") },
  size: say("Size"),
  whole: say("full width"),
  needed: say("as high as it needs"),
  theme: say("Look"),
  themes: { auto: say("as the text around it"), light: say("light"), dark: say("dark") },
  preview: say("As it will look"),
  code: say("The code"),
  once: say("Once a page:"),
  copy: say("Copy"),
  copied: say("Copied"),
  more: say("More ways, tool by tool"),
};
