import { busy } from "../source/busy.ts";

/**
 * waitMs is the delay between retries. settledMs is the minimum time after page load before the page reloads
 * itself.
 */
const waitMs = 1000;
const settledMs = 10_000;

/**
 * Loads a script that the page needs, and retries until it succeeds. After a failure, the page also reloads itself
 * as soon as the server responds. Retries alone are not enough: some browsers never request a failed script again,
 * and an updated server has different scripts.
 */
export async function loadWithRetry<T>(
  load: () => Promise<T>,
  anew = (): void => location.reload(),
): Promise<T> {
  for (;;) {
    try {
      return await busy(load());
    } catch {
      await new Promise((again) => setTimeout(again, waitMs));
    }
    const answers = await fetch(location.href, { method: "HEAD" }).then(
      ({ ok }) => ok,
      () => false,
    );
    if (answers && performance.now() > settledMs) anew();
  }
}
