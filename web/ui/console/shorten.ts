// Long answers are kept out of the DOM, because a browser lays out and paints all text of the console, even text
// that is scrolled out of view. The console shows the beginning and offers the whole answer as a file.

import type { LineResult } from "../source/packets.ts";
import type { Entry } from "./commands.ts";

/** The maximum number of lines and characters shown for one entry. Errors have a separate budget of the same size. */
export const maxShownLines = 300;
export const maxCharacters = 40_000;
/**
 * The console keeps the downloadable file of only this many long answers, the newest. `show events` can print 10
 * MB.
 */
export const maxFiles = 8;

/** The entries that shorten has already checked. An entry's results do not change after they have arrived. */
const examined = new WeakSet<Entry>();

/** Shortens the long answers among these entries, in place, and drops the oldest files. */
export function shorten(entries: Entry[]): void {
  for (const entry of entries) {
    if (entry.results && !examined.has(entry)) {
      examined.add(entry);
      shortenEntry(entry, entry.results);
    }
  }
  for (const entry of entries.filter((e) => e.file).slice(0, -maxFiles)) entry.file = undefined;
}

function shortenEntry(entry: Entry, results: LineResult[]): void {
  const forAnswers = { lines: maxShownLines, characters: maxCharacters };
  const forErrors = { ...forAnswers };
  const shown = results.map((r) => ({ ...r, text: cutToBudget(r.text, r.failed ? forErrors : forAnswers) }));
  if (shown.every((r, i) => r.text.length === results[i]!.text.length)) return;
  const texts = results.filter((r) => r.text).map((r) => r.text);
  entry.results = shown.filter((r) => r.text);
  entry.allLines = texts.reduce((sum, text) => sum + countLines(text), 0);
  entry.file = new Blob(texts.flatMap((text) => [text, "\n"]));
}

/**
 * Returns the longest prefix of the text that fits the remaining budget. The parameter `room` is that budget, and
 * the prefix is subtracted from it.
 */
function cutToBudget(text: string, room: { lines: number; characters: number }): string {
  if (!text || room.lines <= 0) return "";
  const lines = text.slice(0, room.characters).split("\n");
  if (text.length > room.characters && lines.length > 1) lines.pop(); // never show half of a table row
  const head = lines.slice(0, room.lines).join("\n");
  room.characters -= head.length;
  room.lines = head.length < text.length ? 0 : room.lines - lines.length;
  // Copy the shortened text, because a slice would keep the whole original string in memory.
  return head.length < text.length ? new TextDecoder().decode(new TextEncoder().encode(head)) : text;
}

function countLines(text: string): number {
  let lines = 1;
  for (let at = text.indexOf("\n"); at >= 0; at = text.indexOf("\n", at + 1)) lines++;
  return lines;
}
