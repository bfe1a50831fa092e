import assert from "node:assert/strict";
import { test } from "node:test";
import { josa } from "./ko/josa.ts";

// The same examples as in web/site/i18n/lang_test.go.
test("Korean particles follow the sound before them", () => {
  const examples: Record<string, string> = {
    plain: "plain",
    "c1[이/가] c2[을/를]": "c1이 c2를",
    "c3[은/는], c4[은/는], c0[은/는]": "c3은, c4는, c0은",
    "orders-7[으로/로]": "orders-7로",
    "orders-6[으로/로]": "orders-6으로",
    "topic[을/를]": "topic을",
    "orders[을/를]": "orders를",
    "billing[과/와]": "billing과",
    "audit[이/가] client[은/는]": "audit이 client는",
    "그룹[이/가] 컨슈머[이/가] 오프셋[으로/로]": "그룹이 컨슈머가 오프셋으로",
    '"truck-10"[은/는]': '"truck-10"은',
    "db[을/를] sql[은/는] task[이/가]": "db를 sql은 task가",
    "game[이/가] table[으로/로] pipeline[은/는]": "game이 table로 pipeline은",
    "web[을/를] sync[을/를] client-app[이/가]": "web을 sync를 client-app이",
    "Bo[이/가] Al[이/가] Ann[이/가]": "Bo가 Al이 Ann이",
    "[a, b] [not/this] [open": "[a, b] [not/this] [open",
  };
  for (const [text, want] of Object.entries(examples)) assert.equal(josa(text), want);
});
