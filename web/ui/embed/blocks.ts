// Fenced blocks: what Markdown tools make of ```partita. Each has its own way to name the
// language and to wrap the text, and some draw the page again later.

/** mdBook, GitHub Pages, Hugo, VitePress, Docusaurus; Sphinx; Pandoc; Reveal; Astro and Gatsby. */
const marked = [
  ".language-partita",
  ".lang-partita",
  ".highlight-partita",
  "pre.partita",
  "pre code.partita",
  '[data-lang="partita"]',
  '[data-language="partita"]',
].join();

/** Boxes that tools put around a block, and that would be left empty. */
const wrappers = '[class*="highlight"], [class*="code" i], .frame';
/** What tools put beside the text of a block: line numbers, buttons, the language's name. */
const extras = "button, .lang, .linenos, .lnt, .hljs-ln-numbers, .copy";
/** What holds one line where no line break says so. */
const lines = ".token-line, .ec-line, tr";

/** The element that a block is on the page, with what its tool has put around it. */
function blockWithWrappers(found: Element): HTMLElement | null {
  let block = (found.closest("pre") ?? found) as HTMLElement;
  if (!block.matches("pre") && !block.querySelector("pre")) return null; // code within a sentence
  for (let up = block.parentElement; up?.matches("div, figure"); up = up.parentElement) {
    if (up.textContent!.trim() !== block.textContent!.trim() || !up.matches(wrappers)) break;
    block = up;
  }
  return block;
}

/** The lines of a block as they were written. */
export function textOf(block: Element): string {
  const copy = (block.querySelector("pre code") ?? block).cloneNode(true) as Element;
  for (const extra of copy.querySelectorAll(extras)) extra.remove();
  if (!copy.textContent!.trim().includes("\n")) {
    for (const end of copy.querySelectorAll("br")) end.replaceWith("\n");
    for (const line of copy.querySelectorAll(lines)) line.append("\n");
  }
  return copy.textContent!.replace(/\n{2,}/g, "\n").trim();
}

const figures = new Map<HTMLElement, HTMLElement>(); // by the block that each stands for

const hide = (element: Element): void =>
  (element as HTMLElement).style.setProperty("display", "none", "important");

/**
 * Shows a figure in place of a block, which stays in its place: whoever made it may want to
 * remove it. A tool that compares the page with its own picture of it (Vue, React) must find
 * as many elements in a row as it has written, so a figure goes into the box around a block.
 */
function place(figure: HTMLElement, block: HTMLElement): void {
  if (block.matches("pre")) {
    hide(block);
    block.after(figure);
    return;
  }
  for (const child of block.children) hide(child);
  block.style.cssText = "all: unset !important; display: block !important"; // it is no box for code now
  block.append(figure);
}

/** Gives each block a figure that has none. */
function turn(): void {
  let changed = false;
  for (const [block, figure] of figures) {
    if (block.isConnected && figure.isConnected) continue;
    figure.remove(); // the tool has drawn the page again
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
  if (changed) dispatchEvent(new Event("resize")); // whoever has measured the page, as for slides, does it again
}

/** Turns the blocks of the page into figures, and those that come later. */
export function turnBlocks(): void {
  let planned = false;
  const soon = (): void => {
    if (planned) return;
    planned = true;
    requestAnimationFrame(() => {
      planned = false;
      turn();
    });
  };
  new MutationObserver(soon).observe(document.body, { childList: true, subtree: true });
  turn();
}
