import assert from "node:assert/strict";
import { test } from "node:test";
import { Commands } from "./commands.ts";

test("commands keep what was sent and what came of it", async () => {
  const commands = new Commands(async (lines) => [
    { line: 1, failed: lines === "bad", text: lines === "bad" ? "no such verb" : "" },
  ]);
  let changes = 0;
  commands.onchange = () => changes++;
  assert.equal(await commands.run("play"), "");
  assert.equal(await commands.run("bad"), "no such verb");
  assert.equal(changes, 4);
  assert.deepEqual(
    commands.entries.map((e) => e.results?.[0]?.failed),
    [false, true],
  );
  for (let i = 0; i < 300; i++) void commands.run("play");
  assert.equal(commands.entries.length, 200);
});

test("a line that asks why is passed on when there is an answer", async () => {
  const commands = new Commands(async (lines) => [
    {
      line: 1,
      failed: lines.includes("nobody"),
      text: lines.includes("nobody") ? "there is no group nobody" : "",
    },
  ]);
  const asked: string[] = [];
  commands.onwhy = (question) => asked.push(question);
  for (const lines of [
    "why group billing",
    "why group nobody",
    " why record orders-0 5 ",
    "whyever",
    "why",
    "topic create a\nwhy topic a",
  ])
    await commands.run(lines);
  assert.deepEqual(asked, ["group billing", "record orders-0 5"]);
});
