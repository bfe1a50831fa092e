import assert from "node:assert/strict";
import { test } from "node:test";
import { say } from "./lang.ts";
import { translate } from "./sentences.ts";

const joins = "\x01\x02c1\x03 joins \x02billing\x03.";
const idle = "\x01idle: \x02\x01\x021\x03 partition\x03, \x02\x01\x023\x03 members\x03";

test("a phrase without a translation is English", () => {
  assert.equal(translate(joins), "c1 joins billing.");
  assert.equal(translate(idle), "idle: 1 partition, 3 members");
  assert.equal(translate("not a phrase \x02"), "not a phrase \x02");
});

test("an English text is shown without its context", () => {
  assert.equal(say("{0} of {1}|time left", "a|b", 2), "a|b of 2");
});

test("plain output around phrases stays as it is", () => {
  assert.equal(translate(`\x01value {0}\n\x02${joins}\x03\nend`), "value {0}\nc1 joins billing.\nend");
});
