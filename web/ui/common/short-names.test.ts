import assert from "node:assert/strict";
import { test } from "node:test";
import { shortName, withShortNames } from "./short-names.ts";

const topics = [
  "orders",
  "shop-KSTREAM-AGGREGATE-STATE-STORE-0000000003-changelog",
  "shop-KSTREAM-AGGREGATE-STATE-STORE-0000000003-repartition",
  "shop-KSTREAM-AGGREGATE-STATE-STORE-0000000013-changelog",
  "shop-KSTREAM-JOINTHIS-0000000010-store-changelog",
  "shop-KSTREAM-JOINOTHER-0000000011-store-changelog",
];
const threads = ["1a2b3c4d-0f6e-4b1d-9d55-7c1f0e2a9b11", "9e8d7c6b-11aa-4c2e-8f00-3b4c5d6e7f80"].flatMap(
  (id) => [1, 2].map((n) => `shop-${id}-StreamThread-${n}-consumer`),
);
const retries = [
  "payments.card.events-retry-1000",
  "payments.card.events-retry-2000",
  "payments.card.events",
];

test("short names stay different at every length", () => {
  for (const all of [topics, threads, retries, ["x".repeat(60), `${"x".repeat(59)}y`, `${"x".repeat(30)}z`]])
    for (let maxLength = 10; maxLength < 70; maxLength++) {
      const short = all.map((name) => shortName(name, all, maxLength));
      assert.equal(new Set(short).size, all.length, short.join(" "));
      for (const name of short)
        assert.ok(name.length <= maxLength, `${name} has more than ${maxLength} characters`);
    }
});

test("a short name keeps the words in which it differs", () => {
  assert.equal(shortName(threads[1]!, threads, 18), "shop-1a2b3c4d…2…");
  assert.equal(shortName(topics[4]!, topics, 24), "shop…JOINTHIS…changelog");
  assert.equal(shortName(retries[1]!, retries, 20), "payments…retry-2000");
  assert.equal(shortName("orders", topics, 6), "orders");
});

test("a sentence loses the middle of long names, but keeps settings and counts", () => {
  const kept = "Raise group.consumer.heartbeat.interval.ms for orders-0.";
  assert.equal(
    withShortNames(kept, () => topics),
    kept,
  );
  const text = withShortNames(`${threads[0]} takes ${topics[1]}-2.`, () => [...topics, ...threads]);
  assert.ok(text.length < 80 && /1a2b3c4d.*1-consumer takes .*changelog-2\.$/.test(text), text);
});
