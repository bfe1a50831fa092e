import "../lang/ko.ts";
import assert from "node:assert/strict";
import { test } from "node:test";
import { parseAnswer } from "./why-answer.ts";

test("an answer has translated questions with facts, formulas, settings and causes", () => {
  const answer = parseAnswer(
    [
      "t\t\x01\x02orders-0\x03, offset \x025\x03",
      "f\t\x01value\t\x01key",
      "f\t\x01key\ta\\tb\\\\n\\n",
      "h\t\x01Why is it in partition \x020\x03?",
      "=\t7 % 3 = 1",
      "n\tYes.",
      "s\tacks\tall\t1\tproducer p1",
      "c\tc1 crashes\t20\t3",
      "l\tconsumer crash c1\t10",
      "o\t\x01high watermark \x029\x03\thw orders-0",
      "",
    ].join("\n"),
  );
  assert.equal(answer.title, "orders-0, 오프셋 5");
  assert.deepEqual(answer.parts[0]!.facts, [
    { label: "값", value: "\x01key" }, // a record's value is never translated
    { label: "키", value: "a\tb\\n\n" },
  ]);
  const [, part] = answer.parts;
  assert.equal(part!.question, "왜 파티션 0에 있나요?");
  assert.deepEqual(part!.says, [
    { text: "7 % 3 = 1", formula: true },
    { text: "Yes.", formula: false },
  ]);
  assert.deepEqual(part!.settings, [{ name: "acks", value: "all", standard: "1", owner: "producer p1" }]);
  assert.deepEqual(part!.causes, [
    { text: "c1 crashes", at: 20, tone: 3, line: false },
    { text: "consumer crash c1", at: 10, tone: 0, line: true },
  ]);
  assert.deepEqual(answer.further, [{ text: "하이 워터마크 9", thing: "hw orders-0" }]);
});
