import "../testing/dom.ts";
import assert from "node:assert/strict";
import { test } from "node:test";
import { show, textOf } from "../testing/page.ts";
import { labelHeight, plot } from "./plot.ts";
import { mergeWays } from "./review.ts";
import { table } from "./table.ts";
import { parseReport, type Report, type Row } from "./trials.ts";

/** Encodes records as engine/room/remedy_report.go does. */
const encode = (...records: (string | number)[][]): string =>
  records.map((fields) => `${fields.join("\x1f")}\x1f`).join("\x1e");

const report = (): Report =>
  parseReport(
    encode(
      ["h", 1, 60_000, 2000, "c1 is slow.", "Lag of billing", "billing"],
      [
        "r",
        2,
        "works",
        "Skip",
        "a\nb",
        "\x01works again after \x025 s\x03",
        "",
        1,
        5000,
        80_000,
        94,
        0,
        0,
        0,
        160,
        80,
        0,
      ],
      [
        "r",
        0,
        "no_help",
        "Do nothing",
        "",
        "the trouble stays",
        "",
        "",
        -1,
        -1,
        0,
        1424,
        0,
        1961,
        160,
        170,
        180,
      ],
      ["r", 1, "no_help", "Restart", "c", "doesn't help", 1, "", -1, -1, 0, 35, 0, 700, 160, 170, 190],
    ),
  );

const cellsOf = (row: Element): string[] => Array.from(row.querySelectorAll("td.count"), textOf);

test("the table marks losses and a single replica, and claims no total for a trial that ended early", (t) => {
  const place = show(t, table(report().rows, { pointed: 2, point: () => {}, buttonOf: () => null }));
  const rows = [...place.querySelectorAll("tbody tr")];
  assert.deepEqual(rows.map(cellsOf), [
    ["94", "0", "0"],
    ["0", "1,424", "1,961"],
    ["–", "35+", "–"],
  ]);
  assert.equal(textOf(rows[0]!.querySelector(".outcome b")!), "5 s");
  assert.equal(textOf(rows[0]!.querySelector(".count strong")!), "94");
  assert.equal(textOf(rows[0]!.querySelector(".warning")!), "leaves a single replica");
});

test("the verdict of an exercise wins, and a candidate with the same course is shown once", () => {
  const [skip, idle, restart] = report().rows as [Row, Row, Row];
  const ways = new Map([
    [3, { says: "Trap", lines: [], helps: false }],
    [4, { says: "Repair", lines: [], helps: true }],
  ]);
  const rows = mergeWays([skip, { ...skip, id: 3 }, idle, { ...restart, id: 4 }], ways);
  assert.deepEqual(
    rows.map((row) => `${row.label}: ${row.outcome}`),
    ["Repair: works", "Do nothing: no_help", "Trap: no_help"],
  );
});

test("the names in the chart stay inside it and apart, however many lines coincide", () => {
  const many = report();
  many.rows.push(...[5, 6, 7, 8].map((id) => ({ ...many.rows[0]!, id, label: `A long remedy ${id}` })));
  const { labels, bottom } = plot(many, [], 8, [312, 150], (text) => 7 * text.length);
  assert.equal(labels[0]?.row.id, 8);
  for (const a of labels) {
    assert.ok(a.x >= 0 && a.x + a.width <= 312 && a.y >= 0 && a.y + labelHeight <= bottom, a.text);
    for (const b of labels)
      assert.ok(
        a === b || a.x + a.width <= b.x || b.x + b.width <= a.x || Math.abs(a.y - b.y) >= labelHeight,
        `${a.text} covers ${b.text}`,
      );
  }
});
