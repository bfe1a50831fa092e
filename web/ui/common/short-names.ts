// Shortens names so that they stay different. Applications make long names that differ in a few characters, such as
// shop-KSTREAM-AGGREGATE-STATE-STORE-0000000003-changelog. A name that is cut at its end would lose those.

/** Returns the number of characters that two texts have in common at their start. */
function commonStart(a: string, b: string): number {
  let n = 0;
  while (n < a.length && a[n] === b[n]) n++;
  return n;
}

/** Returns the kept characters of a name, with an ellipsis for each gap between them. */
const spell = (name: string, kept: Set<number>): string =>
  [...kept]
    .sort((a, b) => a - b)
    .map((i, n) => (n === 0 || kept.has(i - 1) ? "" : "…") + name[i])
    .join("");

/**
 * Returns a name with at most `maxLength` characters, if the names in `all` can still be told apart then. The result
 * keeps, in this order: each character in which the name first differs from another name, the words around these
 * characters, the first word, and the other words from the end.
 */
export function shortName(name: string, all: string[], maxLength: number): string {
  if (name.length <= maxLength) return name;
  const others = all.filter((other) => other !== name);
  // If another name is the start of this name, the separator behind it tells nothing.
  const forkFrom = (other: string): number => commonStart(name, other) + Number(name.startsWith(other));
  const forks = [...new Set(others.map((other) => Math.min(name.length - 1, forkFrom(other))))];
  const kept = new Set(forks);
  const keep = (from: number, to: number): boolean => {
    const added = Array.from({ length: to - from }, (_, i) => from + i).filter((i) => !kept.has(i));
    if (spell(name, new Set([...kept, ...added])).length > maxLength) return false;
    for (const i of added) kept.add(i);
    return true;
  };
  const words = [...name.matchAll(/[^-._ ]+/g)].map((m) => [m.index, m.index + m[0].length] as const);
  const wordAt = (i: number): readonly [number, number] => words.find(([, end]) => i < end) ?? [i, i + 1];
  // A word that does not fit keeps the four characters nearest to the difference.
  for (const fork of forks) {
    const [from, to] = wordAt(fork);
    const start = Math.max(from, Math.min(fork, to - 4));
    for (let i = start; i < Math.min(to, start + 4); i++) keep(i, i + 1);
  }
  for (const [from, to] of [...forks.sort((a, b) => b - a).map(wordAt), ...words.slice(0, 1)]) keep(from, to);
  for (const [from, to] of [...words].reverse()) if (!keep(from, to)) break;
  // If no word fits, keep the start of the name.
  for (let i = 0; kept.size < Math.min(maxLength, 4) && keep(i, i + 1); ) i++;
  // A separator is as short as an ellipsis.
  for (let i = 1; i < name.length; i++) if (kept.has(i - 1) && kept.has(i + 1)) kept.add(i);
  const short = spell(name, kept);
  return kept.has(name.length - 1) || short.length >= maxLength - 1 ? short : `${short}…`;
}

/** A word of a sentence that is too long to read. The names of settings have no hyphen or underscore. */
const longWord = /(?=[\w.]*[-_])[\w.-]{39,}\w/g;

/** Shortens the long names in a sentence to `maxLength` characters. `known` lists further names from which they must differ. */
export function withShortNames(text: string, known: () => string[], maxLength = 36): string {
  return text.replace(longWord, (name) => shortName(name, [...known(), ...text.match(longWord)!], maxLength));
}
