// A page has a picture that moves before the engine has loaded (web/site/page/first_picture.go).

import type { Head } from "../source/messages.ts";

/** Returns the visible picture of a page, unless it stands still. */
export function movingPicture(root: Element): SVGSVGElement | undefined {
  const all = [...root.querySelectorAll<SVGSVGElement>(".first-stage")];
  return all.find((svg) => svg.querySelector(".moving")?.getClientRects().length);
}

/** Returns the head start of a page's picture. */
export function headStart(root: Element): Head | undefined {
  const svg = movingPicture(root);
  const now = performance.timeOrigin + performance.now();
  return svg && { since: now - 1000 * svg.getCurrentTime(), maxMs: Number(svg.dataset["ms"]) };
}

/** Decodes the base64 frame that the server put into the page. Returns null if the page has none. */
export function firstFrame(text: string | null): Uint8Array | null {
  return text ? Uint8Array.from(atob(text), (c) => c.charCodeAt(0)) : null;
}
