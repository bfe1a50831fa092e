// Markdown treats <partita-embed><pre> as part of a paragraph. At <pre>, the browser closes the paragraph, and so
// also closes <partita-embed>. The <pre> with the script then ends up after the paragraph, outside the element.

/** Returns a copy of the <pre> that the browser moved out of an empty element, and hides the original. */
export function linesOutside(element: Element): Node[] {
  const paragraph = element.closest("p");
  // The moved <pre> follows directly, without a whitespace node before it.
  const next = element.nextSibling ?? paragraph?.nextSibling;
  if (!(next instanceof HTMLPreElement) || !paragraph) return [];
  const copy = next.cloneNode(true);
  // Hide the <pre> but do not remove it: the site's framework may want to remove it later.
  next.style.setProperty("display", "none", "important");
  return [copy];
}
