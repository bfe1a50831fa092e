// A figure must not trap a reader who only wants to move past it. The mouse wheel scrolls the embedding page until
// the figure is clicked. For the keyboard, the figure is a single tab stop until Enter moves the focus into it.
// PageUp and PageDown go to the embedding page or slide deck, once the figure has no further step.

import { alone, notifyEmbedder } from "./embed-messaging.ts";

/**
 * Keys that are forwarded to the embedding page. After Enter moves into the figure, only the Page keys are
 * forwarded.
 */
const pageKeys = /^(Page|Arrow|Escape$)/;
const always = /^Page/;

/**
 * Makes the figure a single tab stop. The parameter `stop` is the element that fills the page, and `end` is an
 * empty element at the end of the page. The returned function reports whether the user moved into the figure with
 * Enter.
 */
export function makeSingleTabStop(stop: HTMLElement, end: HTMLElement): () => boolean {
  let keyed = false;
  let inside = false; // true while the reader uses the figure's controls
  let pointed = false; // true while a pointer is down, so a focus change comes from the pointer
  const enter = (on: boolean, byKey = false): void => {
    inside = on;
    keyed = byKey;
  };
  addEventListener("pointerdown", () => {
    pointed = true;
    enter(true);
  });
  addEventListener("pointerup", () => (pointed = false));
  stop.addEventListener("focusin", (event) => {
    // Shift+Tab from below lands on the last button. Move the focus to the figure as a whole instead.
    if (!inside && !pointed && event.target !== stop) stop.focus();
  });
  stop.addEventListener("keydown", (event) => {
    if (event.target === stop) {
      if (event.key === "Enter") {
        event.preventDefault();
        enter(true, true);
        stop.querySelector<HTMLElement>('button, a, [tabindex="0"]')?.focus();
      } else if (event.key === "Tab" && !event.shiftKey && !inside) {
        // Make the element `end` tabbable. Otherwise a browser may tab from there back to the first element.
        end.tabIndex = 0;
        end.focus(); // the browser's Tab then continues from here, out of the figure
      }
    } else if (event.key === "Escape") {
      enter(false);
      stop.focus();
    }
  });
  end.addEventListener("blur", () => (end.tabIndex = -1));
  addEventListener("blur", () => enter(false));
  return () => keyed;
}

/** Forwards navigation keys to the embedding page before the figure can handle them, unless the figure needs them. */
export function forwardPageKeys(keyed: () => boolean, isNeeded: (event: KeyboardEvent) => boolean): void {
  if (alone) return;
  const pass = (event: KeyboardEvent): void => {
    const { key, code, keyCode, shiftKey } = event;
    if (event.ctrlKey || event.metaKey || event.altKey || !(keyed() ? always : pageKeys).test(key)) return;
    if (isNeeded(event)) return;
    event.stopPropagation();
    notifyEmbedder({ partita: "key", key, code, keyCode, shiftKey });
  };
  addEventListener("keydown", pass, true);
}
