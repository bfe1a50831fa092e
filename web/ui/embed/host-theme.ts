// This file detects the theme (light or dark) and the background colour of the page, so that a figure can match
// them.

import type { Look } from "./messages.ts";

/**
 * A figure uses the page's background only if its luminance is outside the range between these two limits. A
 * background inside the range would make the figure hard to read.
 */
const lightFrom = 0.7;
const darkTo = 0.25;

const pixel = document.createElement("canvas").getContext("2d", { willReadFrequently: true });

/** Converts any CSS colour to red, green, blue and alpha, each from 0 to 255. */
function channels(colour: string): Uint8ClampedArray {
  if (!pixel) return new Uint8ClampedArray(4);
  pixel.clearRect(0, 0, 1, 1);
  pixel.fillStyle = colour;
  pixel.fillRect(0, 0, 1, 1);
  return pixel.getImageData(0, 0, 1, 1).data;
}

/** Returns the background colour of an element or of its nearest ancestor that has one, or null. */
function backgroundOf(element: Element | null): Uint8ClampedArray | null {
  for (let at = element; at; at = at.parentElement ?? (at.getRootNode() as ShadowRoot).host ?? null) {
    const found = channels(getComputedStyle(at).backgroundColor);
    if (found[3]! > 127) return found;
  }
  return null;
}

/**
 * Returns the theme and background for a figure. The parameter `wanted` is "light" or "dark"; with any other
 * value, the figure follows the page's theme.
 */
export function lookAt(element: Element, wanted: string | null): Look {
  const found = backgroundOf(element);
  const dark = getComputedStyle(document.documentElement).colorScheme.includes("dark");
  const light = found
    ? (0.2126 * found[0]! + 0.7152 * found[1]! + 0.0722 * found[2]!) / 255
    : dark && matchMedia("(prefers-color-scheme: dark)").matches
      ? 0
      : 1;
  const theme = wanted === "light" || wanted === "dark" ? wanted : light < 0.5 ? "dark" : "light";
  const fits = theme === "dark" ? light <= darkTo : light >= lightFrom;
  const hex = (n: number): string => n.toString(16).padStart(2, "0");
  // A light page without a background colour is white.
  const paper = found ? [...found].slice(0, 3) : light === 1 ? [255, 255, 255] : null;
  const prints = getComputedStyle(document.body).printColorAdjust === "exact";
  return { theme, prints, paper: paper && fits ? `#${paper.map(hex).join("")}` : "" };
}

/** Calls the given callback whenever the page's theme may have changed. Returns a function that stops the calls. */
export function watchLook(changed: () => void): () => void {
  const system = matchMedia("(prefers-color-scheme: dark)");
  const switches = new MutationObserver(changed);
  // Watch all attributes, because each site tool uses its own: class, data-theme, data-bs-theme,
  // data-md-color-scheme.
  for (const element of [document.documentElement, document.body])
    switches.observe(element, { attributes: true });
  system.addEventListener("change", changed);
  document.addEventListener("load", changed, true); // a dark style sheet may replace the light one
  document.addEventListener("transitionend", changed); // the background colour may change in a transition
  return () => {
    switches.disconnect();
    system.removeEventListener("change", changed);
    document.removeEventListener("load", changed, true);
    document.removeEventListener("transitionend", changed);
  };
}
