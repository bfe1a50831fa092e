// A blocking script in the <head>, so it must stay small. It applies the user's saved theme before the first
// paint. On pages that run the engine, it also starts the worker, so that the engine loads in parallel with the
// page's scripts.

import { load } from "./source/storage.ts";

const theme = load("browser", "partita-theme");
if (theme === "light" || theme === "dark") document.documentElement.dataset["theme"] = theme;

// Older links to a run lead to the home page. The server cannot see the fragment, so this script forwards them.
const playground = document.querySelector<HTMLMetaElement>("meta[name=partita-playground]")?.content;
function forwardRun(): void {
  if (playground && /^#(run|script)/.test(location.hash))
    location.replace(playground + location.search + location.hash);
}
forwardRun();
addEventListener("hashchange", forwardRun);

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
