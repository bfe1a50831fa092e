import "../testing/dom.ts";
import assert from "node:assert/strict";
import { test } from "node:test";
import frameBytes from "../../../engine/explain/frame/testdata/frame.bin";
import { FrameReader } from "../source/frame-reader.ts";
import { describe, nextCell, partitionItems, walk } from "./describe-item.ts";
import type { Thing } from "./item.ts";
import { questionOf } from "./why-question.ts";

const frame = new FrameReader().frame(frameBytes);

test("the keyboard walks over all that is at a partition, and round", () => {
  for (const [index, log] of frame.logs.entries()) {
    const all = partitionItems(frame, index);
    assert.deepEqual(
      all.slice(0, 4).map((t) => t.kind === "edge" && t.edge),
      ["start", "lso", "hw", "leo"],
    );
    assert.equal(
      all.filter((t) => t.kind === "mark").length,
      frame.marks.filter((m) => m.log === index).length,
    );
    assert.equal(
      all.filter((t) => t.kind === "flight").length,
      frame.flights.filter((f) => f.log === index).length,
    );
    const first = nextCell(frame, null, [0, 0]) as Thing & { kind: "cell" };
    const start: Thing = { ...first, partition: log.partition, topic: frame.topics[log.topic]!.name };
    let at: Thing | null = start;
    const seen: (Thing | null)[] = [];
    for (let i = 0; i < all.length; i++) seen.push((at = walk(frame, at, 1)));
    assert.deepEqual(seen, all);
    assert.deepEqual(walk(frame, at, 1), all[0]);
    assert.deepEqual(walk(frame, start, -1), all.at(-1));
    for (const thing of all) {
      assert.ok(describe(frame, thing).length > 1, JSON.stringify(thing));
      assert.ok(questionOf(thing).length > 0);
    }
  }
});

test("a flight is asked about by when it left and when it is due", () => {
  const flights = frame.logs.flatMap((_, i) => partitionItems(frame, i)).filter((t) => t.kind === "flight");
  assert.ok(flights.length > 0);
  for (const f of flights)
    assert.match(questionOf(f), new RegExp(`^flight ${f.what} .* ${f.sent} ${f.due}$`));
});

test("arrow keys go from a mark to the newest record of its partition", () => {
  const log = frame.logs[1]!;
  const topic = frame.topics[log.topic]!.name;
  const from: Thing = { kind: "edge", topic, partition: log.partition, edge: "hw" };
  assert.deepEqual(nextCell(frame, from, [0, -1]), {
    kind: "cell",
    topic,
    partition: log.partition,
    offset: log.leo - 1,
  });
  assert.deepEqual(nextCell(frame, nextCell(frame, from, [0, -1]), [0, -1]), {
    kind: "cell",
    topic,
    partition: log.partition,
    offset: log.leo - 2,
  });
});

const topic = "<script>alert(1)</script>";

test("things are told in words", () => {
  const log = frame.logs[1]!;
  const tell = (offset: number) => describe(frame, { kind: "cell", topic, partition: 1, offset }).join("; ");
  assert.match(tell(log.leo), /the next record goes here/);
  assert.match(tell(log.leo - 1), /not readable yet: the high watermark is/);
  assert.match(tell(log.first + 4), /record at this offset no longer exists/);
  assert.match(tell(log.first + 5), /tombstone/);
  assert.match(tell(log.first + 2), /processed twice/);
  assert.match(tell(log.first), /<b>bold<\/b>: still to read/);
  assert.match(
    describe(frame, { kind: "mark", topic, partition: 1, group: "<b>bold</b>" }).join("; "),
    /nothing committed yet; lag .*; nobody in the group owns it/,
  );
  assert.deepEqual(describe(frame, { kind: "cell", topic: "gone", partition: 0, offset: 1 }), []);
});
