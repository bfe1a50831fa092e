import "../testing/dom.ts";
import assert from "node:assert/strict";
import { test } from "node:test";
import { ClassReader, type ClassView } from "../common/class-view.ts";
import type { Frame } from "../source/frame.ts";
import { partsOf } from "./lesson-picker.ts";
import { thingOf } from "./look-here.ts";
import { nextStep, otherSteps } from "./steps.ts";

const view = (more: Partial<ClassView>): ClassView => ({
  step: 3,
  phase: "vote",
  question: 1,
  questions: 2,
  ...more,
});

test("texts stay until there are others, and are in the page's language or in English", () => {
  const reader = new ClassReader();
  const text = { title: "t", told: "", asked: "What?", answers: ["a"] };
  document.documentElement.lang = "ko";
  reader.read(JSON.stringify(view({ texts: { en: text } })));
  assert.equal(reader.read(JSON.stringify(view({ voted: 4 })))?.text.asked, "What?");
  reader.read(JSON.stringify(view({ texts: { en: text, ko: { ...text, asked: "무엇?" } } })));
  assert.equal(reader.read(JSON.stringify(view({ voted: 5 })))?.text.asked, "무엇?");
  assert.equal(reader.read(""), null);
  document.documentElement.lang = "en";
});

test("the next step names the one that is on, and the last question ends it", () => {
  assert.deepEqual(nextStep(view({})), { label: "Now talk about it", order: "next 3" });
  assert.equal(nextStep(view({ phase: "seen" })).label, "Next question");
  assert.equal(nextStep(view({ phase: "seen", question: 2 })).label, "Finish");
  assert.deepEqual(
    otherSteps(view({ phase: "again", shown: true })).map((s) => s.order),
    ["hide"],
  );
  assert.deepEqual(otherSteps(view({ phase: "happens" })), []);
});

test("a list of lessons has its parts; lines that are none are left out", () => {
  assert.deepEqual(partsOf("# The log\nread-again\t3\tIs it gone?\nnonsense\n# Brokers"), [
    { title: "The log", lessons: [{ name: "read-again", minutes: 3, question: "Is it gone?" }] },
    { title: "Brokers", lessons: [] },
  ]);
  assert.deepEqual(partsOf(""), []);
});

test("what a presenter points at is found by its name, also with blanks", () => {
  const frame = {
    groups: [{ name: "billing", members: [{ name: "Hana K", id: "h-1" }] }],
  } as unknown as Frame;
  assert.deepEqual(thingOf("member billing Hana K", frame), {
    kind: "member",
    group: "billing",
    name: "Hana K",
    id: "h-1",
  });
  assert.deepEqual(thingOf("partition my-topic-12", frame), {
    kind: "log",
    topic: "my-topic",
    partition: 12,
  });
  assert.equal(thingOf("member billing Nobody", frame), null);
  assert.equal(thingOf("nonsense", frame), null);
});
