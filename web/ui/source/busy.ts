// The page's one signal that it has not yet drawn the result of an action: the attribute data-busy of <html>.
// Programs that drive the page, such as the browser tests, wait until the attribute is gone.
//
// The page is busy while it starts, while it loads code for an action, and from a script line, a resize or a change
// of the view until it has painted the result. The frames of a running room and repeated queries do not make it busy.
//
// The attribute is not aria-busy, because screen readers can hold back the announcements of a busy element.

let unfinished = 0;

function count(change: number): void {
  unfinished += change;
  document.documentElement.toggleAttribute("data-busy", unfinished > 0);
}

/** Marks the page as busy. Call the returned function once, when the result is in the document. */
export function beginBusy(): () => void {
  count(1);
  // The timer fires after the browser has painted. Work that follows from the result has begun by then.
  return () => requestAnimationFrame(() => setTimeout(count, 0, -1));
}

/** Marks the page as busy until a promise has settled, and the page has painted what follows at once. */
export const busy = <T>(work: Promise<T>): Promise<T> => work.finally(beginBusy());
