import assert from "node:assert/strict";
import { test } from "node:test";
import frameBytes from "../../../engine/explain/frame/testdata/frame.bin";
import seatBytes from "../../../engine/explain/frame/testdata/seat.bin";
import { FrameError } from "./field-reader.ts";
import { BrokerState, CellKind, RangeKind, ReplicaState } from "./frame.ts";
import { FrameReader } from "./frame-reader.ts";

/** Returns a copy of bytes that starts at the given offset in its buffer. */
function shifted(bytes: Uint8Array, by: number): Uint8Array {
  const copy = new Uint8Array(new ArrayBuffer(bytes.length + by), by);
  copy.set(bytes);
  return copy;
}

test("a frame that Go encoded", () => {
  const frame = new FrameReader().frame(frameBytes);
  assert.equal(frame.room, "main");
  assert.equal(frame.time, 48);
  assert.deepEqual(frame.brokers, [
    {
      id: 101,
      up: true,
      cut: false,
      state: BrokerState.suspended,
      fenced: false,
      controller: true,
      rack: "a",
      slowMs: 0,
      diskFull: false,
    },
  ]);
  assert.equal(frame.producers[0]?.txn, "IN_TRANSACTION");
  assert.deepEqual(frame.logs[0]?.replicas[1], {
    broker: 102,
    leo: 11,
    inSync: false,
    state: ReplicaState.catchesUp,
    diverged: 8,
  });
  assert.deepEqual(
    frame.logs[0]?.ranges.map((r) => r.kind),
    [RangeKind.aborted, RangeKind.acquired],
  );
  assert.equal(frame.flights[0]?.to, 102);
  assert.equal(frame.flights[0]?.lasts, 5);
  assert.equal(frame.ledger.alarms[0]?.setting, "acks=1");
  assert.equal(frame.stage.shapes[0]?.x, -3);
  assert.equal(frame.topics[0]?.name, "<script>alert(1)</script>");
  assert.equal(frame.topics[1]?.name, "später-Ελλάδα-주문");
  assert.equal(frame.logs.length, 2);
  const log = frame.logs[1]!;
  assert.equal(log.cells.length, log.leo - log.first);
  assert.deepEqual(
    log.ranges.map((r) => [r.kind, r.first - log.first, r.count]),
    [[RangeKind.repeated, 2, 2]],
  );
  assert.equal(log.cells[4]!.kind, CellKind.gap);
  const group = frame.groups[0]!;
  assert.equal(group.name, "<b>bold</b>");
  assert.equal(group.members[1]?.status, "idle: 2 partitions for 3 members");
  assert.deepEqual(group.members[2]?.session, { left: 0, total: 0 });
  assert.equal(frame.marks[1]?.committed, -1);
  assert.equal(frame.notes[0]?.text, "<img src=x onerror=alert(1)> joined the group.");
  assert.equal(frame.lastNote, 1);
  assert.deepEqual(frame.goals, [
    { says: "Three consumers share the partitions", reached: -1, missing: "2 of 3 members" },
    { says: "<i>All</i> is read", reached: 40, missing: "" },
  ]);
});

test("a seat that Go encoded", () => {
  const seat = new FrameReader().seat(seatBytes);
  assert.equal(seat.name, "c2");
  assert.equal(seat.title, "You own 2 of 6 partitions. 4 other tabs share the rest.");
  assert.deepEqual(seat.partitions, ["orders-1, lag 2", "orders-4, lag 2"]);
  assert.equal(seat.stage.shapes[1]!.offset, 40);
});

test("strings are kept from frame to frame, and still right when they move", () => {
  const reader = new FrameReader();
  const one = reader.frame(shifted(frameBytes, 0));
  assert.deepEqual(reader.frame(shifted(frameBytes, 0)), one);
  assert.equal(reader.seat(shifted(seatBytes, 0)).group, "billing");
  assert.deepEqual(reader.frame(shifted(frameBytes, 0)), one);
});

test("bytes that are no frame", () => {
  const reader = new FrameReader();
  assert.throws(
    () => reader.frame(new Uint8Array([9, 0, 0])),
    (error) => error instanceof FrameError && /Reload/.test(error.message),
  );
  assert.throws(() => reader.frame(new Uint8Array()), FrameError);
  for (let size = 1; size < frameBytes.length; size += 7) {
    assert.throws(
      () => reader.frame(shifted(frameBytes.slice(0, size), 0)),
      FrameError,
      `cut after ${size} bytes`,
    );
  }
});
