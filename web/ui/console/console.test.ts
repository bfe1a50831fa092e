import "../testing/dom.ts";
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { LineResult } from "../source/packets.ts";
import { key, show, textOf, type, until } from "../testing/page.ts";
import { Commands } from "./commands.ts";
import { PartitaConsole } from "./console.ts";

/** Shows a console connected to a fake room. room.goesOn returns completions, and room.run returns results. */
async function consoleOf(
  t: TestContext,
  room: { goesOn: (line: string) => string | Promise<string>; run?: (line: string) => LineResult },
): Promise<{ element: PartitaConsole; input: HTMLInputElement; options: () => string[] }> {
  const element = new PartitaConsole();
  element.commands = new Commands(
    async (lines) => (room.run ? [room.run(lines)] : []),
    async (question) => {
      const line = /^complete (.*)$/s.exec(question)?.[1];
      return line === undefined
        ? { failed: true, text: "" }
        : { failed: false, text: await room.goesOn(line) };
    },
  );
  element.commands.onchange = () => {
    element.entries = element.commands.entries;
    element.version++;
  };
  show(t, element);
  await element.updateComplete;
  const input = element.querySelector("input")!;
  input.focus();
  await until("what completes is loaded", () => !document.documentElement.hasAttribute("data-busy"));
  return { element, input, options: () => Array.from(element.querySelectorAll(".options b"), textOf) };
}

const verbs = ["consumer", "consume", "topic"];
const goesOn = (line: string): string => {
  const word = /\S*$/.exec(line)![0];
  return [word, ...verbs.filter((verb) => verb.startsWith(word))].join("\n");
};

test("a line is completed by what the room knows, and Enter sends it", async (t) => {
  const sent: string[] = [];
  const { element, input, options } = await consoleOf(t, {
    goesOn,
    run: (text) => {
      sent.push(text);
      return { failed: true, text: "which consumer?" } as LineResult;
    },
  });
  type(input, "con");
  await until("there are ways to go on", () => options().length > 0);
  assert.deepEqual(options(), ["consumer", "consume"]);
  key(input, "ArrowDown");
  assert.ok(key(input, "Tab"));
  await until("the first one is taken", () => input.value === "consumer ");
  assert.equal(input.selectionStart, "consumer ".length);
  key(input, "Escape");
  assert.deepEqual(options(), []);
  input.form!.requestSubmit();
  await until("the field is empty", () => input.value === "");
  await until("the room has answered", () => textOf(element).includes("which consumer?"));
  assert.deepEqual(sent, ["consumer"]);
  key(input, "ArrowUp");
  assert.equal(input.value, "consumer", "the arrow brings back what was sent");
});

test("an answer that comes after a newer one completes nothing", async (t) => {
  const late: (() => void)[] = [];
  const { input, options } = await consoleOf(t, {
    goesOn: (line) =>
      line === "t" ? new Promise((done) => late.push(() => done(goesOn(line)))) : goesOn(line),
  });
  type(input, "t");
  await until("the room is asked", () => late.length > 0);
  input.value = "";
  type(input, "consume");
  await until("the newer answer is there", () => options().length > 0);
  for (const answer of late) answer();
  await new Promise((resolve) => setTimeout(resolve));
  assert.deepEqual(options(), ["consumer", "consume"]);
});

test("Enter right after Tab sends what Tab asked for, also when the same line is typed again", async (t) => {
  const sent: string[] = [];
  const { input } = await consoleOf(t, {
    goesOn: (line) => new Promise((done) => setTimeout(() => done(goesOn(line)))),
    run: (text) => {
      sent.push(text);
      return { failed: false, text: "" } as LineResult;
    },
  });
  for (let times = 1; times <= 3; times++) {
    type(input, "top");
    assert.ok(key(input, "Tab"), "Tab is not given to the browser while the room is asked");
    input.form!.requestSubmit();
    await until("it is sent", () => sent.length === times);
  }
  assert.deepEqual(sent, ["topic", "topic", "topic"]);
});

test("Enter takes a way that was chosen, and sends nothing", async (t) => {
  const { element, input, options } = await consoleOf(t, { goesOn });
  type(input, "con");
  await until("there are ways to go on", () => options().length > 0);
  key(input, "ArrowDown");
  key(input, "ArrowDown");
  input.form!.requestSubmit();
  await until("the second one is taken", () => input.value === "consume ");
  assert.deepEqual(element.entries, []);
});

test("the example names a topic of the cluster", async (t) => {
  const { element, input } = await consoleOf(t, { goesOn });
  element.topic = "rides";
  await element.updateComplete;
  assert.match(input.placeholder, /topics=rides$/);
});

test("a line is marked until its result arrives", async (t) => {
  const { element } = await consoleOf(t, { goesOn });
  element.entries = [{ lines: "show events", results: null }];
  await element.updateComplete;
  assert.ok(element.querySelector("[data-running]"));
  element.entries = [{ lines: "show events", results: [] }];
  await element.updateComplete;
  assert.ok(!element.querySelector("[data-running]"));
});
