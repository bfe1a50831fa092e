// Entry point of embed.js, which third-party pages load. It defines <partita-embed> and converts fenced code
// blocks to that element. It must stay small and must work with any other content on the page.

import { replaceBlocksWithFigures } from "./embed/code-blocks.ts";
import { PartitaEmbed } from "./embed/element.ts";

/**
 * Defines the element and converts the code blocks. Call it after the document is parsed, so that their text is
 * complete.
 */
function begin(): void {
  if (customElements.get("partita-embed")) return; // the page includes this script twice
  customElements.define("partita-embed", PartitaEmbed);
  // Wait until the browser is idle: by then, frameworks such as React or Vue have usually finished hydrating the
  // page. The timeout is for animated pages, which are never idle.
  const calm = (): void => {
    if ("requestIdleCallback" in globalThis) requestIdleCallback(replaceBlocksWithFigures, { timeout: 1000 });
    else setTimeout(replaceBlocksWithFigures);
  };
  if (document.readyState === "complete") calm();
  else addEventListener("load", calm, { once: true });
}

if (document.readyState === "loading") document.addEventListener("DOMContentLoaded", begin, { once: true });
else begin();
