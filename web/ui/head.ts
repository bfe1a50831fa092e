// A blocking script in the <head>, so it must stay small. It applies the user's saved theme before the first
// paint. On pages that run the engine, it also starts the worker, so that the engine loads in parallel with the
// page's scripts.

import { load } from "./source/storage.ts";

const theme = load("browser", "partita-theme");
if (theme === "light" || theme === "dark") document.documentElement.dataset["theme"] = theme;

// The server cannot see a link to a run, and a static export cannot see the cookie. In both cases this attribute
// hides the picture of the first view, and the page opens the whole playground.
try {
  if (/^#(run|script)/.test(location.hash) || document.cookie.includes("partita-whole=1"))
    document.documentElement.dataset["whole"] = "";
} catch {
  // A sandboxed page has no cookies.
}

// Browsers do not load modules from file: URLs. This attribute makes the page show an explanation.
if (location.protocol === "file:") document.documentElement.dataset["file"] = "";

const { worker, engine } = (document.currentScript as HTMLScriptElement).dataset;
if (typeof WebAssembly === "object" && worker && engine) {
  try {
    const made = new Worker(worker, { name: new URL(engine, document.baseURI).href });
    (globalThis as { partitaEarly?: Worker }).partitaEarly = made;
  } catch {
    // The page starts the worker later, or shows an error if that fails too.
  }
}
