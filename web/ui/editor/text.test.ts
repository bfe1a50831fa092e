import assert from "node:assert/strict";
import { test } from "node:test";
import { partAt, replaceButtons, subjectOf } from "./text.ts";

test("new buttons take the place of the old ones", () => {
  assert.equal(replaceButtons("a\n#button: x\nb\n# button: y\n\n", ["z"]), "a\n# button: z\nb\n");
  assert.equal(replaceButtons("a", ["x", "y"]), "a\n# button: x\n# button: y\n");
  assert.equal(replaceButtons("a\n# button: x", []), "a\n# button: none\n");
});

test("each line of a lesson belongs to one part", () => {
  const lines = [
    "---",
    "minutes: 3",
    "---",
    "So.",
    "```partita ask",
    "? No.",
    "```",
    "> [!TIP]",
    "> Try.",
    "",
    "```sh",
    "```",
  ];
  assert.deepEqual(
    lines.map((_, i) => partAt(lines, i + 1)),
    ["front", "front", "front", "text", "ask", "ask", "ask", "hint", "hint", "text", "text", "text"],
  );
});

test("a line names the object that gets the ring", () => {
  for (const [line, subject] of [
    ["consumer add c1 group=billing topics=orders", "expect name c1"],
    ["producer add p1 topic=orders", "expect name orders"],
    ["send orders hello", "expect name orders"],
    ['goal "Three share the work" group billing members=3', "expect group billing members=3"],
    ["# button: consumer add", ""],
    ["advance 12s", ""],
  ])
    assert.equal(subjectOf(line!), subject);
});
