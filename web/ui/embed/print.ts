// A printout must show every figure, even figures that the user has not scrolled to. The browser does not wait for
// them when it prints. So the figures are drawn in advance, one at a time, while the page is idle.

import { keepSlideCentred, slidesForPrint } from "./slides.ts";

interface Drawable extends HTMLElement {
  drawAhead(): Promise<void>;
}

/**
 * The maximum number of figures to draw in advance, because each uses 14 MB. For further figures, a placeholder
 * sentence is printed. Slides that are laid out for printing have no other purpose, so more are drawn.
 */
const maxFigures = slidesForPrint ? 50 : 12;

const waiting: Drawable[] = [];
let begun = 0;
let busy = false;

const { saveData = false } = (navigator as { connection?: { saveData?: boolean } }).connection ?? {};

/**
 * Adds a figure to the queue of figures to draw in advance. A figure with steps starts the queue even if the user has
 * seen no figure, because its stills are a part of the text.
 */
export function queueForPrint(figure: Drawable, hasSteps: boolean): void {
  waiting.push(figure);
  keepSlideCentred(figure);
  if (slidesForPrint || hasSteps) drawNext();
}

/**
 * Draws the next queued figure when the page is idle. It is called after a figure was shown: the engine is loaded
 * by then, so further figures cost only memory.
 */
export function drawNext(): void {
  if (busy || (saveData && !slidesForPrint) || begun >= maxFigures) return;
  const next = waiting.shift();
  if (!next) return;
  begun++;
  busy = true;
  const draw = async (): Promise<void> => {
    if (next.isConnected) await Promise.race([next.drawAhead(), drawTimeout()]);
    busy = false;
    drawNext();
  };
  if ("requestIdleCallback" in globalThis) requestIdleCallback(() => void draw());
  else setTimeout(() => void draw(), 200);
}

/** Resolves after 10 s. This timeout keeps a figure that does not respond from blocking the queue. */
const drawTimeout = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 10_000));
