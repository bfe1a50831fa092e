const worn = new Set<string>();

/** Adds the CSS of a lazily loaded module to the page, unless it was already added. */
export function addStyles(css: string): void {
  if (worn.has(css)) return;
  worn.add(css);
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(css);
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
}
