// Markdown treats <partita-embed><pre> as part of a paragraph. The browser closes a paragraph at <pre>, and with
// it the <partita-embed> element. The script then ends up after the paragraph, outside the element.

/** Returns a copy of the <pre> that the browser moved out of an empty element, and hides the original. */
export function linesOutside(element: Element): Node[] {
  const paragraph = element.closest("p");
  const next = element.nextSibling ?? paragraph?.nextSibling; // no whitespace node lies between the two
  if (!(next instanceof HTMLPreElement) || !paragraph) return [];
  const copy = next.cloneNode(true);
  next.style.setProperty("display", "none", "important"); // hide it only: its framework may want to remove it
  return [copy];
}
