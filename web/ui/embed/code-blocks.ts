// This file turns Markdown code blocks in the language "partita" into figures. Each Markdown tool has its own way
// to mark the language and to wrap the text, and some tools render the page again later.

/**
 * Selectors for the code blocks of mdBook, GitHub Pages, Hugo, VitePress, Docusaurus, Sphinx, Pandoc, Reveal,
 * Astro and Gatsby.
 */
const marked = [
  ".language-partita",
  ".lang-partita",
  ".highlight-partita",
  "pre.partita",
  "pre code.partita",
  '[data-lang="partita"]',
  '[data-language="partita"]',
].join();

/**
 * Selects the wrappers that tools put around a code block. They would be empty boxes if only the block were
 * hidden.
 */
const wrappers = '[class*="highlight"], [class*="code" i], .frame';
/** Selects the extras that tools add to a code block: line numbers, buttons and the language's name. */
const extras = "button, .lang, .linenos, .lnt, .hljs-ln-numbers, .copy";
/** Selects the elements that each hold one line, for tools that write no newline characters. */
const lines = ".token-line, .ec-line, tr";

/** Returns the outermost wrapper element of a code block, or null for inline code. */
function blockWithWrappers(found: Element): HTMLElement | null {
  let block = (found.closest("pre") ?? found) as HTMLElement;
  if (!block.matches("pre") && !block.querySelector("pre")) return null; // inline code, not a block
  for (let up = block.parentElement; up?.matches("div, figure"); up = up.parentElement) {
    if (up.textContent!.trim() !== block.textContent!.trim() || !up.matches(wrappers)) break;
    block = up;
  }
  return block;
}

/** Returns the text of a code block as its author wrote it, without line numbers and buttons. */
export function textOf(block: Element): string {
  const copy = (block.querySelector("pre code") ?? block).cloneNode(true) as Element;
  for (const extra of copy.querySelectorAll(extras)) extra.remove();
  if (!copy.textContent!.trim().includes("\n")) {
    for (const end of copy.querySelectorAll("br")) end.replaceWith("\n");
    for (const line of copy.querySelectorAll(lines)) line.append("\n");
  }
  return copy.textContent!.replace(/\n{2,}/g, "\n").trim();
}

const figures = new Map<HTMLElement, HTMLElement>(); // maps each code block to the figure that replaces it

const hide = (element: Element): void =>
  (element as HTMLElement).style.setProperty("display", "none", "important");

/**
 * Shows a figure instead of a code block. The block is hidden but stays in the DOM, because its framework may want
 * to remove it later. The figure goes inside the block's wrapper, if the block has a wrapper. This keeps the
 * number of sibling elements unchanged, as Vue and React expect.
 */
function place(figure: HTMLElement, block: HTMLElement): void {
  if (block.matches("pre")) {
    hide(block);
    block.after(figure);
    return;
  }
  for (const child of block.children) hide(child);
  block.style.cssText = "all: unset !important; display: block !important"; // remove the code box styling
  block.append(figure);
}

/** Creates a figure for each code block that has none, and removes the figures of blocks that are gone. */
function updateFigures(): void {
  let changed = false;
  for (const [block, figure] of figures) {
    if (block.isConnected && figure.isConnected) continue;
    figure.remove(); // the site's framework has rendered the page again
    figures.delete(block);
  }
  for (const found of document.querySelectorAll(marked)) {
    const block = [...figures.keys()].some((known) => known.contains(found))
      ? null
      : blockWithWrappers(found);
    if (!block || block.closest("partita-embed, [contenteditable]")) continue;
    const figure = document.createElement("partita-embed");
    const text = document.createElement("pre");
    text.textContent = textOf(block);
    figure.append(text);
    figures.set(block, figure);
    place(figure, block);
    changed = true;
  }
  // Other scripts, such as a slide deck, may have measured the page. Make them measure it again.
  if (changed) dispatchEvent(new Event("resize"));
}

/** Turns the page's code blocks into figures, including blocks that are added later. */
export function replaceBlocksWithFigures(): void {
  let planned = false;
  const soon = (): void => {
    if (planned) return;
    planned = true;
    requestAnimationFrame(() => {
      planned = false;
      updateFigures();
    });
  };
  new MutationObserver(soon).observe(document.body, { childList: true, subtree: true });
  updateFigures();
}
