let shown = "";

/** Gives the browser tab an icon in the consumer's colour, with the first letter of its name. */
export function showIcon(color: number, name: string): void {
  const link = document.querySelector<HTMLLinkElement>("link[rel=icon]");
  if (!link || shown === color + name) return;
  shown = color + name;
  const token = (key: string): string => getComputedStyle(document.documentElement).getPropertyValue(key);
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 16 16">
    <rect width="16" height="16" rx="4" fill="${token(`--k${color}`)}"/>
    <text x="8" y="12.5" text-anchor="middle" font-family="sans-serif" font-size="12" font-weight="700"
      fill="${token(color ? "--on-k" : "--ink")}">&#${name.codePointAt(0) ?? 32};</text></svg>`;
  link.href = `data:image/svg+xml,${encodeURIComponent(svg)}`;
}
