import assert from "node:assert/strict";
import { test } from "node:test";
import { synonyms } from "../lang/ko/synonyms.ts";
import { words } from "../lang/shelf.ts";
import { matchScores, names } from "./match.ts";

/** Returns the texts that match more than half of the query, best match first. */
function best(texts: string[], asked: string, known = words.alike): string[] {
  const all = matchScores(texts, asked, known);
  return texts
    .filter((_, i) => all[i]! > 0.5)
    .sort((a, b) => all[texts.indexOf(b)]! - all[texts.indexOf(a)]!);
}

test("a question is found by what people call it", () => {
  const text =
    "One record cannot be processed. A dead letter topic. min.insync.replicas=2 rebalance, twice; copies";
  const others = ["Compaction keeps the balance.", "Read letters"];
  for (const asked of [
    "dead letter",
    "dead-letter",
    "DLQ",
    "Rebalancing",
    "min.insync",
    "duplicates",
    "messages  topics",
    "copy",
  ])
    assert.deepEqual(best([...others, text], asked), [text], asked);
  for (const asked of ["xyzzy", "ad letter", "<i>xyzzy</i>"])
    assert.deepEqual(best([text], asked), [], asked);
});

test("a sentence finds what has most of its words", () => {
  const lag = "The lag grows. Do more consumers help?";
  const add = "If a group is too slow, add a consumer.";
  const others = [
    "Do two consumers both get every record?",
    "How soon does Kafka notice a crash?",
    "We added a broker",
  ];
  assert.deepEqual(best([...others, add, lag], "consumer lag grows although we added consumers"), [lag, add]);
  assert.deepEqual(best([...others, add, lag], "how do I bake bread in an oven?"), []);
  assert.deepEqual(
    best(others, "how"),
    ["How soon does Kafka notice a crash?"],
    "there is nothing else to go by",
  );
});

test("a Korean sentence, whatever its words end with", () => {
  const lag = "랙이 늘어날 때 컨슈머를 늘리면 될까요?";
  const others = ["컨슈머 둘이 모든 레코드를 똑같이 받을까요?", "브로커가 죽으면 누가 알려 줄까요?"];
  for (const asked of ["랙", "랙은 왜 늘어나나요", "컨슈머가 있는데 랙이 계속 늘어나요"])
    assert.equal(best([...others, lag], asked, synonyms)[0], lag, asked);
  assert.deepEqual(best([...others, lag], "빵을 굽고 싶어요", synonyms), []);
});

test("a Korean verb, whatever follows it", () => {
  const texts = ["컨슈머 하나가 느립니다.", "그룹 전체가 멈추는 이유", "레코드가 사라질 수 있을까요?"];
  for (const [i, all] of [
    ["왜 느려요", "느려졌어요"],
    ["멈춰요", "왜 멈췄어요"],
    ["사라져요", "자꾸 사라졌어요"],
  ].entries())
    for (const asked of all) assert.deepEqual(best(texts, asked), [texts[i]], asked);
});

test("an error is found by a line of a log that names it", () => {
  const known = "NOT_ENOUGH_REPLICAS,NotEnoughReplicasException,too few replicas";
  for (const line of [
    "org.apache.kafka.common.errors.NotEnoughReplicasException: Messages are rejected",
    "[Producer clientId=p1] Got error produce response (2147483646 attempts left). Error: NOT_ENOUGH_REPLICAS",
    "there are too few replicas.",
  ])
    assert.ok(names(line, known), line);
  for (const line of ["", "replicas", "TimeoutException"]) assert.ok(!names(line, known), line);
  assert.ok(!names("anything", ""));
});
