import { html } from "lit";
import { words } from "../lang/stage.ts";

// An error in one part of the page must not stop the rendering. The failed part is replaced with a warning sign,
// and the other parts are still drawn, in this frame and in later frames.

/** The sign that replaces a part that could not be drawn. */
export const brokenSign = "⚠";

/** The maximum number of errors to log. A limit is needed because the page is drawn 60 times a second. */
const maxLoggedErrors = 50;
const told = new Set<string>();

/** Logs a drawing error to the browser's console. Each distinct error is logged only once. */
export function logDrawError(error: unknown): void {
  const why = String(error);
  if (told.has(why) || told.size >= maxLoggedErrors) return;
  told.add(why);
  console.error(error);
}

/** Returns the result of draw, or a warning sign if draw throws. */
export function safely(draw: () => unknown): unknown {
  try {
    return draw();
  } catch (error) {
    logDrawError(error);
    return html`<span title=${words.broken}>${brokenSign}</span>`;
  }
}
