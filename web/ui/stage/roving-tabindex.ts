// Makes a list of buttons a single Tab stop, with arrow keys to move between the buttons (a roving tabindex).
// Otherwise a keyboard user would press Tab fifty times to get past a consumer group.

/** The selector of the containers whose buttons share one Tab stop. */
const lists = "[data-stop]";

const buttonsOf = (root: ParentNode): HTMLElement[] => [...root.querySelectorAll<HTMLElement>("button")];

/** For each list, the button that was focused last. */
const last = new WeakMap<Element, EventTarget>();

/** Sets the Tab stop of each list to its last focused button, or else to its first button. */
export function oneStop(root: ParentNode): void {
  for (const list of root.querySelectorAll(lists)) {
    const buttons = buttonsOf(list);
    const stop = Math.max(0, buttons.indexOf(last.get(list) as HTMLElement));
    buttons.forEach((button, i) => {
      const index = i === stop ? 0 : -1;
      if (button.tabIndex !== index) button.tabIndex = index;
    });
  }
}

/**
 * Preserves the focus across a redraw. A redraw can remove the focused button or reuse it for another item. Call
 * saveFocus before the redraw, and call the returned function afterwards. The focus then goes to the button of the
 * same item, or else to the first button of the list.
 */
export function saveFocus(root: Element): () => void {
  const held = document.activeElement as HTMLElement | null;
  const list = held && root.contains(held) ? held.closest(lists) : null;
  const thing = held?.dataset["thing"];
  return () => {
    if (!list || (held!.isConnected && held!.dataset["thing"] === thing)) return;
    const same =
      thing === undefined ? null : root.querySelector<HTMLElement>(`[data-thing="${CSS.escape(thing)}"]`);
    (same ?? (list.isConnected ? list : root).querySelector<HTMLElement>("button"))?.focus();
  };
}

/** Handles focusin: makes the focused button the Tab stop of its list. */
export function rememberTabStop(event: FocusEvent): void {
  const list = (event.target as Element).closest(lists);
  if (!list) return;
  last.set(list, event.target!);
  oneStop(list.parentNode!);
}

/** Handles keydown. Arrow keys move between buttons, also across lists. Home and End move to the ends of a list. */
export function moveFocusByKey(event: KeyboardEvent): void {
  const list = (event.target as Element).closest(lists);
  const step = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1, Home: -Infinity, End: Infinity }[
    event.key
  ];
  if (!list || !step) return;
  event.preventDefault();
  const buttons = Number.isFinite(step)
    ? [...(event.currentTarget as Element).querySelectorAll(lists)].flatMap(buttonsOf)
    : buttonsOf(list);
  const seen = buttons.filter((button) => button.checkVisibility());
  const to = seen.indexOf(event.target as HTMLElement) + step;
  seen[Math.max(0, Math.min(seen.length - 1, to))]?.focus();
}
