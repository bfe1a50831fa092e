import "../testing/dom.ts";
import assert from "node:assert/strict";
import { test } from "node:test";
import { cluster } from "../testing/cluster.ts";
import { buttonsOf } from "./buttons.ts";

test("a crash button restarts its consumer after the frame has dropped that consumer", () => {
  const frame = cluster();
  const buttons = ["consumer crash c1", "consumer crash c7"];
  buttonsOf(frame, buttons);
  frame.groups[0]!.members = [];
  assert.deepEqual(buttonsOf(frame, buttons), [
    { label: "Start c1 again", line: "consumer restart c1" },
    { label: "Crash c7", line: "consumer crash c7" },
  ]);
});
