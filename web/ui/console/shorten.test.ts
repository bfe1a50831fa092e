import assert from "node:assert/strict";
import { test } from "node:test";
import type { Entry } from "./commands.ts";
import { maxCharacters, maxFiles, maxShownLines, shorten } from "./shorten.ts";

const rows = (n: number, width = 10): string =>
  Array.from({ length: n }, (_, i) => String(i).padEnd(width, ".")).join("\n");

function shortened(...texts: string[]): Entry {
  const entry = { lines: "x", results: texts.map((text, line) => ({ failed: text[0] === "!", line, text })) };
  shorten([entry]);
  return entry;
}
const shown = (entry: Entry): string => entry.results!.map((r) => r.text).join("\n");

test("an answer that fits stays as it is, without a file", () => {
  const entry = shortened(rows(maxShownLines), "");
  assert.equal(entry.results![0]!.text, rows(maxShownLines));
  assert.equal(entry.file, undefined);
});

test("the same beginning is shown however long the answer is, and the file has all of it", async () => {
  for (const n of [maxShownLines + 1, 3_000, 30_000]) {
    const entry = shortened(rows(n));
    assert.equal(shown(entry), rows(maxShownLines));
    assert.equal(entry.allLines, n);
    assert.equal(await entry.file!.text(), `${rows(n)}\n`);
  }
});

test("wide rows stay whole, and a single long line is cut", () => {
  assert.equal(shown(shortened(rows(100, 999))), rows(maxCharacters / 1000, 999));
  assert.equal(shown(shortened("x".repeat(1_000_000))).length, maxCharacters);
});

test("many short answers share the room, and an error after them is still shown", () => {
  const entry = shortened(...rows(2_000).split("\n"), "!no such topic");
  assert.equal(shown(entry), `${rows(maxShownLines)}\n!no such topic`);
});

test("only the newest long answers keep their files", () => {
  const entries = Array.from({ length: maxFiles + 2 }, () => shortened(rows(1_000)));
  shorten(entries);
  assert.deepEqual(
    entries.map((e) => e.file !== undefined),
    [false, false, ...Array(maxFiles).fill(true)],
  );
  assert.equal(entries[0]!.allLines, 1_000);
});
