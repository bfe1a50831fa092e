// A <partita-embed> can contain the SVG file of its figure, as <img> or <picture>. Readers without JavaScript and
// forges show that picture. Everybody else sees it until the engine runs.

import { captionLine } from "../common/script-header.ts";

/**
 * Shows the picture of an element above its figure. It resolves with the time at which the picture began to move, in
 * Unix ms, and never without a picture. An <img> has no clock, but browsers start it when they first paint it.
 */
export function watchPicture(element: HTMLElement): Promise<number> {
  return new Promise((resolve) => {
    const image = element.querySelector("img");
    if (!image) return;
    (image.closest("picture") ?? image).slot = "picture";
    // The file has margins, which the figure has not. But without captions, the figure reserves a second line instead.
    const top = captionLine.test(element.textContent!) ? -12 : 0;
    image.style.cssText = `display: block; max-width: none; width: calc(100% + 32px); height: auto; margin: ${top}px -16px -8px`;
    const observer = new IntersectionObserver((entries) => {
      if (!entries.at(-1)!.isIntersecting) return;
      observer.disconnect();
      const begin = (): void => resolve(performance.timeOrigin + performance.now());
      if (image.complete) begin();
      else image.addEventListener("load", begin);
    });
    observer.observe(image);
  });
}
