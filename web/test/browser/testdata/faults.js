// Records a page's errors in partitaFaults, for browsers that do not report errors to the test. This script runs
// before all other scripts.
{
  const list = (globalThis.partitaFaults = []);
  const log = console.error;
  console.error = (...words) => {
    list.push(`logged an error: ${words.join(" ")}`);
    log.apply(console, words);
  };
  // Listen in the capture phase, because the error event of a file that fails to load does not bubble.
  addEventListener("error", (e) => list.push(e.message ? `threw: ${e.message}` : `could not load ${e.target.src ?? e.target.href}`), true);
  addEventListener("unhandledrejection", (e) => list.push(`left a rejection alone: ${e.reason}`));
  addEventListener("securitypolicyviolation", (e) => list.push(`broke the policy: ${e.violatedDirective} ${e.blockedURI}`));
}
