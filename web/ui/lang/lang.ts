// Translation of the page's texts. Each area of the UI has a file with its English texts in this folder. No other
// TypeScript file may contain text for users. Another language is a separate script (ko.ts), which the page loads
// before its module. That script stores its texts on globalThis, so no code waits for them and English pages do
// not download them.

/** globalThis with the texts of all areas in the page's language. English pages do not set them. */
interface Given {
  partitaWords?: Record<string, unknown>;
}

/** Returns the texts of an area in the page's language. The English object is the fallback and defines the type. */
export function pick<T extends object>(area: string, english: T): T {
  return ((globalThis as Given).partitaWords?.[area] as T | undefined) ?? english;
}

/** Registers the texts of a language for pick. The script of that language calls it. */
export function give(words: Record<string, unknown>): void {
  (globalThis as Given).partitaWords = words;
}

/** Formats an offset or a lag. A frame uses -1 for an unknown value, which is shown as "?" and never as 0. */
export const known = (n: number): string => (n < 0 ? "?" : String(n));

/** Formats 1234567 as "1,234,567". All supported languages use this format. */
export function count(n: number): string {
  return String(n).replace(/\B(?=(\d{3})+$)/g, ",");
}
