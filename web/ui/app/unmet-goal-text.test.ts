import assert from "node:assert/strict";
import { test } from "node:test";
import { lacking } from "./unmet-goal-text.ts";

test("what is missing is said as people say it", () => {
  const said: Record<string, string> = {
    "times is 0, goal: 1": "Not read yet.",
    "times is 1, goal: >=2": "Read once so far.",
    "times is 2, goal: 1": "Done twice.",
    "end is 3, goal: >=5": "3 of 5 records so far.",
    "members is 2, goal: 4": "2 of 4 members so far.",
    "members is 2, goal: 1": "The group still has 2 members.",
    "idle is 1, goal: 0": "1 member has no partition.",
    "idle is 3, goal: <=1": "3 members have no partition. Goal: at most 1.",
    "lag is 58, goal: <=3": "58 records behind. Goal: at most 3.",
    "lag is 58, goal: 0": "58 records behind.",
    "lag is 58, goal: 3": "lag is 58, and should be 3.",
    "committed is none, goal: 8": "Nothing is committed yet.",
    "committed is 11, goal: >=24": "The committed offset is 11, and not 24 yet.",
    "lost is 10, goal: <=7": "3 more are lost.",
    "last-duplicate is 0, goal: >=60": "Records are being processed again right now.",
    "access is allowed, goal: denied": "The brokers allow it.",
    "lost is 1, goal: 0": "1 is lost.",
    "key is none, goal: 1": "This record does not exist yet.",
    "key is 0, goal: none": "Such a record is still there.",
    "leader is none, goal: 101": "It has no leader.",
    "type is Classic, goal: Consumer": "It still uses classic.",
    "epoch is 3, goal: <=2": "epoch is 3, and should be at most 2.",
    "owner is c2, goal: !=c2": "owner is c2, and should be something else than c2.",
    "No group is called audit. The only one is billing.": "The group audit does not exist yet.",
    "this is already true: it counts once it has changed and is true again":
      "this is already true: it counts once it has changed and is true again",
  };
  for (const [text, says] of Object.entries(said)) assert.equal(lacking(text), says);
});
