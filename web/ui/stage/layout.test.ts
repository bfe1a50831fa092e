import assert from "node:assert/strict";
import { test } from "node:test";
import { cellsWanted, layout, type Needs, xOf } from "./layout.ts";
import { besideRow } from "./record-popover.ts";

/** Returns the layout input for the stage of a 1280x720 window, with the given overrides. */
const needs = (over: Partial<Needs>): Needs => ({
  width: 1224,
  height: 470,
  unit: 1,
  topics: [3],
  groups: [2],
  followers: 0,
  ...over,
});

test("what is shown fits into the height, at any size: by showing less", () => {
  for (const [width, height] of [
    [1224, 470],
    [1104, 470],
    [968, 518],
    [366, 590],
    [1864, 830],
    [600, 300],
    [700, 400],
  ] as const) {
    for (const topics of [[1], [3], [6], [12], [16], [3, 4]]) {
      for (const groups of [[], [1], [2, 1], [5, 1, 3], Array(8).fill(2) as number[]]) {
        for (const followers of [0, 2]) {
          const l = layout(needs({ width, height, topics, groups, followers }));
          const what = `${topics} partitions, ${groups} members, ${followers} followers at ${width}x${height}`;
          if (l.form === "tapes" && l.rows.length > 2)
            assert.ok(l.height <= height + 1, `${what}: ${l.height}`);
          let y = 0;
          for (const row of l.rows) {
            assert.ok(
              row.top >= y &&
                row.cells >= row.top &&
                row.lines === row.cells + l.cellH &&
                row.lines <= row.bottom,
              what,
            );
            y = row.bottom;
          }
          assert.ok(l.left < l.right && l.right <= width, what);
          let x = l.right;
          for (const column of l.owners) {
            assert.ok(
              column.left >= x && column.left + column.width <= width + 1,
              `${what}: an owner at ${column.left}`,
            );
            x = column.left + column.width;
          }
        }
      }
    }
  }
});

test("beside a drawer names and the newest records stay in sight, and owners stand still", () => {
  const free = layout(needs({}));
  const beside = layout(needs({ covered: 400 }));
  assert.ok(beside.inset === 400 && beside.left === free.left + 400);
  assert.ok(beside.right === free.right && beside.cellW === free.cellW);
  assert.deepEqual(beside.owners, free.owners);
  // A drawer that covers the whole stage does not shift the names.
  assert.equal(layout(needs({ covered: 1200 })).inset, 0);
});

test("a handful of partitions have lines and rulers, many have neither, and a crowd is a list", () => {
  const opening = layout(needs({ groups: [2, 1] }));
  assert.ok(opening.rulers && opening.lineH > 0 && opening.cellW === 39);
  const dozen = layout(needs({ topics: [12], groups: [5, 1] }));
  assert.ok(dozen.form === "tapes" && !dozen.rulers && dozen.lineH === 0 && dozen.owners[0]!.members);
  assert.equal(layout(needs({ topics: [64] })).form, "list");
  assert.equal(layout(needs({ topics: [64] })).rows.length, 1);
});

test("the right edge is now: the newest record of every partition stands at the same place", () => {
  const l = layout(needs({}));
  assert.equal(xOf(9, 10, l), xOf(499, 500, l));
  assert.equal(xOf(10, 10, l) + l.cellW, l.right);
});

test("a projector shows the same, larger", () => {
  const l = layout(needs({ width: 1864, height: 830 }));
  assert.ok(l.unit >= 1.5 && l.cellW >= 58, `${l.unit}`);
});

test("as many cells are asked for as fit, and some that glide out", () => {
  const l = layout(needs({}));
  assert.ok(cellsWanted(l) > l.columns && cellsWanted(l) <= 200);
});

test("what tells of a record covers neither it nor its owners", () => {
  for (const topics of [[1], [3], [12], [64]]) {
    const l = layout(needs({ topics, groups: [2, 1] }));
    l.rows.forEach((row, i) => {
      const place = besideRow(l, i, 470);
      assert.ok(place, `${topics} partitions: there is no room beside the ${i}th`);
      assert.ok(
        place.top >= row.lines || place.top + place.height <= row.top,
        `it covers the ${i}th of ${topics}`,
      );
      assert.ok(place.left + place.width <= l.owners[0]!.left && place.height >= 150);
    });
  }
  // On a phone, the panel goes below the stage instead of beside the row.
  assert.equal(besideRow(layout(needs({ width: 376 })), 0, 500), null);
  assert.equal(besideRow(layout(needs({ height: 200 })), 1, 200), null);
});
