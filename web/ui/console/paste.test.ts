import "../testing/dom.ts";
import assert from "node:assert/strict";
import { test } from "node:test";
import { joinLines, lastOf, splitLines } from "./paste.ts";

test("several lines stand in a field of one, and are lines again", () => {
  const lines = "topic create a partitions=1\nsend a hello";
  assert.equal(splitLines(joinLines(`\n${lines.replace("\n", "\r\n\n  ")}\n`)), lines);
  assert.equal(joinLines("send a b"), "send a b");
  assert.equal(splitLines("  a record "), "  a record ");
  assert.equal(lastOf(joinLines(lines)), "send a hello");
  assert.equal(lastOf("sen"), "sen");
});
