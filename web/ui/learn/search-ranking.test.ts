import assert from "node:assert/strict";
import { test } from "node:test";
import * as english from "../lang/search/en.ts";
import * as korean from "../lang/search/ko.ts";
import { Index } from "./search-ranking.ts";
import { Vocabulary } from "./search-terms.ts";

const vocabulary = new Vocabulary([english, korean]);

/** Returns the texts that match the query, best match first. */
function best(texts: string[], asked: string): string[] {
  const pages = texts.map((text) => ({ phrases: text.split(";"), text: "" }));
  const all = new Index(pages, vocabulary).scores(asked);
  return texts
    .filter((_, i) => all[i]! > 0.3)
    .sort((a, b) => all[texts.indexOf(b)]! - all[texts.indexOf(a)]!);
}

test("a page is found by a synonym, a part of a name, an unfinished word and a typo", () => {
  const text = "A dead letter topic; min.insync.replicas; rebalance; twice; copies; ZooKeeper; RangeAssignor";
  const others = ["Compaction keeps the balance.", "Read letters"];
  for (const asked of "dead-letter,Rebalancing,min.insync,duplicates,copy,zookeeper,range assignor,rebal,reblance".split(
    ",",
  ))
    assert.equal(best([...others, text], asked)[0], text, asked);
  for (const asked of ["xyzzy", "bread", "<i>xyzzy</i>", "", "?!"])
    assert.deepEqual(best([...others, text], asked), [], asked);
});

test("a sentence finds the page with the closest phrase", () => {
  const lag = "The lag grows. Do more consumers help?";
  const others = [
    "If a group is too slow, add a consumer.",
    "How soon does Kafka notice a crash?",
    "We added a broker",
  ];
  assert.equal(best([...others, lag], "consumer lag grows although we added consumers")[0], lag);
  assert.deepEqual(best([...others, lag], "how do I bake bread in an oven?"), []);
});

test("a Korean sentence, whatever its words end with", () => {
  const lag = "랙이 늘어날 때 컨슈머를 늘리면 될까요?";
  const others = ["컨슈머 둘이 모든 레코드를 똑같이 받을까요?", "브로커가 죽으면 누가 알려 줄까요?"];
  for (const asked of [
    "랙",
    "랙은 왜 늘어나나요",
    "컨슈머가 있는데 랙이 계속 늘어나요",
    "lag이 쌓여요",
    "컨슈머랙증가",
  ])
    assert.equal(best([...others, lag], asked)[0], lag, asked);
  assert.deepEqual(best([...others, lag], "빵을 굽고 싶어요"), []);
});

test("a Korean verb, whatever follows it", () => {
  const texts = ["컨슈머가 느립니다.", "그룹이 멈추는 이유", "레코드가 사라질 수 있나요?"];
  for (const [i, all] of [
    ["왜 느려요", "느려졌어요"],
    ["멈춰요", "왜 멈췄어요"],
    ["사라져요", "자꾸 사라졌어요"],
  ].entries())
    for (const asked of all) assert.deepEqual(best(texts, asked), [texts[i]], asked);
});
