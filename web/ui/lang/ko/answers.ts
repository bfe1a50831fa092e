// Turns the tables in the output of `show` and `help` into rows and cells, with Korean column titles. The columns of
// the English text would not line up, because Korean letters are wider.

import catalogue from "../../../site/i18n/ko/sentences.json";

/** Korean column titles and help texts for Kafka's tools. The catalogue has all but the two titles added here. */
const korean = new Map(Object.entries({ ...catalogue, Option: "옵션", Description: "설명" }));

/** For each column header, the English word that the engine prints when a cell has no value. */
const absent: Record<string, string> = {
  owner: "nobody",
  "permitted by": "nothing",
  assignor: "none",
  committed: "none",
  position: "none",
  processed: "none",
  "high watermark": "none",
  "diverges at": "none",
  offset: "none",
  start: "none",
  end: "none",
};

/** Matches the rows of a table. A sentence after a table has no gap between columns. */
const tableRow = / {2}|^--/;

/** Translates the output of `show` or `help` into a list of texts and tables. A table's first row is its header. */
export function answer(text: string, asked: string): (string | string[][])[] {
  if (!/^\s*(show|help)\b|--help\b/m.test(asked)) return [text];
  const parts: (string | string[][])[] = [];
  let told: string[] = [];
  const lines = text.split("\n");
  for (let i = 0; i < lines.length; i++) {
    const heads = lines[i]!.split(/ {2,}/);
    if (heads.length < 2 || !heads.every((head) => korean.has(head))) {
      told.push(sentence(lines[i]!));
      continue;
    }
    let end = i + 1;
    while (end < lines.length && tableRow.test(lines[end]!)) end++;
    if (told.length > 0) parts.push(told.join("\n"));
    told = [];
    parts.push(table(lines.slice(i, end), heads));
    i = end - 1;
  }
  return told.length > 0 ? [...parts, told.join("\n")] : parts;
}

function sentence(line: string): string {
  const [, tool, what] = /^([\w-]+): (.+)$/.exec(line) ?? [];
  const said = what && korean.get(what);
  return said ? `${tool}: ${said}` : (korean.get(line) ?? line);
}

function table(lines: string[], heads: string[]): string[][] {
  const rows = heads[0] === "Option" ? lines.slice(1).map(option) : cells(lines, heads).slice(1);
  return [
    heads.map((head) => korean.get(head)!),
    ...rows.map((row) => row.map((cell, c) => (cell === absent[heads[c]!] ? "없음" : cell))),
  ];
}

function option(line: string): string[] {
  const [, name = line, what = ""] =
    /^(--[\w-]+(?: <value>| \[value\])?(?:, again)?) +(.+)$/.exec(line) ?? [];
  return [name.replace(/(?<=[<[])value/, "값").replace(", again", ", 여러 번"), korean.get(what) ?? what];
}

/** Splits lines into cells at positions where all lines have two spaces. A cell may contain single spaces. */
function cells(lines: string[], heads: string[]): string[][] {
  const rows = lines.map((line) => [...line]);
  const blank = (at: number): boolean => rows.every((row) => (row[at] ?? " ") === " ");
  const starts = [0];
  let at = 0;
  for (const head of heads.slice(1)) {
    at = lines[0]!.indexOf(`  ${head}`, at) + 2;
    let start = at; // a right-aligned number may start to the left of its header
    while (start > starts[starts.length - 1]! && !(blank(start - 1) && blank(start - 2))) start--;
    starts.push(start);
  }
  return rows.map((row) =>
    starts.map((start, c) =>
      row
        .slice(start, starts[c + 1])
        .join("")
        .trim(),
    ),
  );
}
