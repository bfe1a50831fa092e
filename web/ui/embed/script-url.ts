// The script tag of embed.js; the figure pages are in the same folder as that script. `document.currentScript` is
// set only while the script first runs, and never in a module.

const script =
  (document.currentScript as HTMLScriptElement | null) ??
  document.querySelector<HTMLScriptElement>('script[src*="embed.js"]');

/** The URL of the folder that contains embed.js, on the server or in the static export. */
export const home = new URL(".", script?.src || document.baseURI).href;

/** Defaults for all figures, from the data attributes of the script tag, such as data-height="300". */
export const usual: DOMStringMap = { ...script?.dataset };
