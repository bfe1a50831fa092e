import "../testing/dom.ts";
import assert from "node:assert/strict";
import { test } from "node:test";
import { Commands } from "../console/commands.ts";
import type { Frame } from "../source/frame.ts";
import { show, until } from "../testing/page.ts";
import { PartitaSettings } from "./settings.ts";
import { choicesOf, lineOfSetting, parseSettings } from "./settings-lines.ts";

test("settings come with their defaults", () => {
  assert.deepEqual(
    parseSettings(
      "acks\t1\tall\t[0, 1, all]\tk\tA\nthreads\t1\t1\t[1,...,100]\t\tB\nclient.id\tp1\t\t\tkl\tC\n",
    ),
    [
      {
        name: "acks",
        value: "1",
        standard: "all",
        valid: "[0, 1, all]",
        kafka: true,
        locked: false,
        meaning: "A",
      },
      {
        name: "threads",
        value: "1",
        standard: "1",
        valid: "[1,...,100]",
        kafka: false,
        locked: false,
        meaning: "B",
      },
      { name: "client.id", value: "p1", standard: "", valid: "", kafka: true, locked: true, meaning: "C" },
    ],
  );
  assert.deepEqual(choicesOf("[0, 1, all]"), ["0", "1", "all"]);
  assert.deepEqual(choicesOf("[1,...]"), []);
  assert.deepEqual(choicesOf(""), []);
});

test("a change is one line", () => {
  assert.equal(
    lineOfSetting("consumer", "c1", "session.timeout.ms", "10s"),
    "consumer set c1 session.timeout.ms=10s",
  );
  assert.equal(lineOfSetting("topic", "orders", "retention.ms", ""), "topic config orders retention.ms=");
  assert.equal(
    lineOfSetting("broker", "all", "log.cleaner.backoff.ms", "5"),
    "broker config all log.cleaner.backoff.ms=5",
  );
});

test("the open drawer shows a value that the console has changed", async (t) => {
  let linger = "0";
  const drawer = new PartitaSettings();
  drawer.commands = new Commands(
    async () => [],
    async () => ({ failed: false, text: `linger.ms\t${linger}\t0\t\tk\tA\n` }),
  );
  drawer.frame = { producers: [{ name: "p1" }] } as Frame;
  const shown = (): string | undefined => drawer.querySelector<HTMLInputElement>("li input")?.value;
  show(t, drawer);
  await until("the first value", () => shown() === "0");
  linger = "50";
  await drawer.commands.run("producer set p1 linger.ms=50");
  drawer.version = drawer.commands.finished;
  await until("the new value", () => shown() === "50");
});
