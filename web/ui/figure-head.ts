// A classic (non-module) script in the <head> of a figure. It applies the appearance that the URL specifies. It
// then loads the translation before the figure's script, which reads the translation at startup.

import { applyLook, askedLook, language } from "./figure/url-options.ts";

applyLook(askedLook());
const { figure = "", ...words } = (document.currentScript as HTMLScriptElement).dataset;
if (words[language]) document.documentElement.lang = language;
document.addEventListener("DOMContentLoaded", () => {
  for (const src of [words[language], figure]) {
    if (!src) continue;
    const script = document.createElement("script");
    script.async = false; // run the scripts in order
    script.src = src;
    document.head.append(script);
  }
});
