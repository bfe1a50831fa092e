import { beginBusy } from "../source/busy.ts";

/** The maximum wait for the first paint, in ms. A page in a background tab is never painted. */
const patienceMs = 300;

/**
 * Calls the callback after the page's pre-rendered picture is painted. That picture is animated without
 * JavaScript, so the page's script can wait. Running the script earlier would only delay the paint.
 */
export function afterPicture(act: () => Promise<void>): void {
  const endBusy = beginBusy();
  let begun = false;
  const once = (): void => {
    if (begun) return;
    begun = true;
    void act().finally(endBusy);
  };
  setTimeout(once, patienceMs);
  requestAnimationFrame(() => setTimeout(once));
}
