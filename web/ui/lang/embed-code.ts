import { pick } from "./lang.ts";

/** Texts for the dialog that generates the code to embed a run in another site. */
export const words = pick("embedCode", {
  title: "Put this run into your own text",
  close: "Close",
  kind: "For",
  kinds: { block: "Markdown", element: "HTML", frame: "Moodle, Canvas, a wiki" },
  size: "Size",
  whole: "full width",
  needed: "as high as it needs",
  theme: "Look",
  themes: { auto: "as the text around it", light: "light", dark: "dark" },
  preview: "As it will look",
  code: "The code",
  once: "Once a page:",
  copy: "Copy",
  copied: "Copied",
  more: "More ways, tool by tool",
});
