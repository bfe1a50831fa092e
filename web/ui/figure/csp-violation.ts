// The site that serves a figure may have a content security policy that blocks the engine. Browsers report that
// only in their console, so the figure shows what must be added to the policy.

import { words } from "../lang/figure.ts";

let missing = "";

document.addEventListener("securitypolicyviolation", ({ effectiveDirective, blockedURI }) => {
  const [kind] = /^(script|worker|connect)-src/.exec(effectiveDirective) ?? [];
  if (!kind) return;
  const source = /eval/.test(blockedURI)
    ? "'self' 'wasm-unsafe-eval'"
    : blockedURI.startsWith("blob")
      ? "blob:"
      : "'self'";
  missing ||= words.policy(location.host, kind, source);
});

/** Returns a message that says what the site's policy blocked and how to allow it, or "" if nothing was blocked. */
export const policyViolation = (): string => missing;
