import assert from "node:assert/strict";
import { test } from "node:test";
import catalogue from "../../site/i18n/ko/ui.json";
import { glossary } from "./glossary.ts";

const korean: Record<string, string> = catalogue;

test("every word of Kafka's has one sentence, in both languages", () => {
  assert.ok(Object.keys(glossary).length >= 38);
  for (const [word, english] of Object.values(glossary)) {
    for (const meaning of [english, korean[english] ?? ""]) {
      assert.match(meaning, /^.{10,200}\.$/, `${word}: ${meaning}`);
      assert.ok(
        !/[.!?] ./.test(meaning.replaceAll("group.instance.id", "")),
        `${word} takes more than a sentence: ${meaning}`,
      );
    }
  }
  for (const word of ["message", "queue", "shard", "cursor", "node", "subscriber"]) {
    assert.ok(
      !Object.values(glossary).some((entry) => new RegExp(`\\b${word}`, "i").test(entry.join(" "))),
      `Kafka does not say ${word}`,
    );
  }
});
