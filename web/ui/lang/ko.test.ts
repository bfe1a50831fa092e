import "./ko.ts";
import assert from "node:assert/strict";
import { test } from "node:test";
import { say } from "./lang.ts";
import { translate } from "./sentences.ts";

/** Encodes a template and its arguments as texts.Say does. */
const phrase = (template: string, ...args: string[]): string =>
  `\x01${template.replace(/\{(\d)\}/g, (_, n: string) => `\x02${args[Number(n)]}\x03`)}`;

test("say translates a text and chooses its particles", () => {
  assert.equal(say("{0} is not here any more.", "c1"), "c1은 이제 화면에 없습니다.");
  assert.equal(say("{0} is not here any more.", "c2"), "c2는 이제 화면에 없습니다.");
  assert.equal(say("{0} has no translation|test", 1), "1 has no translation");
});

test("a context selects one of two translations", () => {
  assert.equal(say("Keys"), "키");
  assert.equal(say("Keys|keyboard"), "단축키");
});

test("a phrase is translated, and its arguments are not", () => {
  assert.equal(translate(phrase("{0} joins {1}.", "c1", "billing")), "c1이 billing에 들어왔습니다.");
  assert.equal(translate(phrase("{0} joins {1}.", "{1}", "c2")), "{1}이 c2에 들어왔습니다.");
  assert.equal(translate(phrase("nobody says this")), "nobody says this");
});

test("an answer to why is a phrase too, whatever the order of its arguments", () => {
  assert.equal(translate(phrase("{0} in {1}", "c1", "billing")), "billing에서 c1");
  assert.equal(translate(phrase("Why is it in partition {0}?", "2")), "왜 파티션 2에 있나요?");
});
