/** The delay between retries (waitMs), and how old the page must be before it may reload (settledMs), in ms. */
const waitMs = 1000;
const settledMs = 10_000;

/**
 * Loads a script that the page needs, and retries until it succeeds. Some browsers never request a failed script
 * again, and after an update the server has different scripts. So the page also reloads itself as soon as the
 * server responds.
 */
export async function loadWithRetry<T>(
  load: () => Promise<T>,
  anew = (): void => location.reload(),
): Promise<T> {
  for (;;) {
    try {
      return await load();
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
