import assert from "node:assert/strict";
import { test } from "node:test";
import { keyFigures, pairs } from "./comparisons.ts";

const unread = "ms without a reader, over all partitions";
const figures = (rows: Record<string, [number, number]>) =>
  Object.entries(rows).map(([name, [here, there]]) => ({ name, here, there }));
const names = (...args: Parameters<typeof keyFigures>) => keyFigures(...args).map((f) => f.name);

test("two duplicates do not hide a much shorter pause", () => {
  const run = figures({ lost: [0, 0], duplicated: [0, 2], [unread]: [12000, 900] });
  assert.deepEqual(names(run, null), ["duplicated", unread]);
  assert.deepEqual(names(run, pairs.find((pair) => pair.id === "protocol")!), [unread]);
});

test("a run that is too slow to hand over does not win with 0 ms", () => {
  assert.deepEqual(names(figures({ "lag of all groups": [3, 240], [unread]: [800, 0] }), null), [
    "lag of all groups",
  ]);
});
