import assert from "node:assert/strict";
import { test } from "node:test";
import { sentences } from "./ko/sentences.ts";
import { translate } from "./sentences.ts";

const joins = "\x01\x02c1\x03 joins \x02billing\x03.";
const idle = "\x01idle: \x02\x01\x021\x03 partition\x03, \x02\x01\x023\x03 members\x03";

test("a phrase without a translation is English", () => {
  assert.equal(translate(joins), "c1 joins billing.");
  assert.equal(translate(idle), "idle: 1 partition, 3 members");
  assert.equal(translate("not a phrase \x02"), "not a phrase \x02");
});

test("a phrase in Korean, its arguments as they are", () => {
  const korean = (key: string, ...args: string[]): string | undefined => sentences.say(key, args);
  assert.equal(korean("{0} joins {1}.", "c1", "billing"), "c1이 billing에 들어왔습니다.");
  assert.equal(korean("{0} joins {1}.", "{1}", "c2"), "{1}이 c2에 들어왔습니다.");
  assert.equal(korean("nobody says this"), undefined);
});

test("an answer to why is a phrase too, whatever the order of its arguments", () => {
  assert.equal(sentences.say("{0} in {1}", ["c1", "billing"]), "billing에서 c1");
  assert.equal(sentences.say("Why is it in partition {0}?", ["2"]), "왜 파티션 2에 있나요?");
});

test("plain output around phrases stays as it is", () => {
  assert.equal(translate(`\x01value {0}\n\x02${joins}\x03\nend`), "value {0}\nc1 joins billing.\nend");
});
