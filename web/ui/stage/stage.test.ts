import "../testing/dom.ts";
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { brokenSign } from "../common/error-boundary.ts";
import { type Frame, MemberState, type Range, RangeKind } from "../source/frame.ts";
import { drawnOn, textsOf } from "../testing/canvas.ts";
import { cluster, member } from "../testing/cluster.ts";
import { show, textOf } from "../testing/page.ts";
import { PartitaStage } from "./stage.ts";

/** The result of drawing one frame on a stage. */
interface Picture {
  texts: string[]; // the texts on the canvas
  cells: number[]; // the number of cells of each appearance, in drawing order
  around: string; // the text of the DOM elements around the canvas
}

/** Creates a stage, and returns a function that draws a frame on it and returns the result. */
function stageOf(t: TestContext): (frame: Frame) => Picture {
  const stage = show(t, new PartitaStage());
  return (frame) => {
    // Toggle a property to request an update of the DOM text, which is otherwise throttled.
    stage.legend = !stage.legend;
    stage.draw(frame, true);
    const drawn = drawnOn(stage.querySelector("canvas")!);
    const looks = drawn.filter((d) => d.method === "drawImage").map((d) => d.args[0]);
    return {
      texts: textsOf(drawn),
      cells: [...new Set(looks)].map((look) => looks.filter((l) => l === look).length),
      around: textOf(stage),
    };
  };
}

/** Returns how many partitions were redrawn, by counting the labels for offset 0. */
const rowsOf = ({ texts }: Picture): number => texts.filter((text) => text === "0").length;

/** Returns a copy of an object in which reading the given field throws an error. */
const broken = <T extends object>(thing: T, field: keyof T & string): T =>
  Object.defineProperty({ ...thing }, field, {
    enumerable: true,
    get: () => {
      throw new Error(`planted in ${field}`);
    },
  });

/** Captures console.error, and returns the list to which the messages are added. */
function captureErrors(t: TestContext): string[] {
  const errors: string[] = [];
  t.mock.method(console, "error", (error: unknown) => errors.push(String(error)));
  return errors;
}

test("what a group has committed looks different from what it has yet to read", (t) => {
  const { texts, cells, around } = stageOf(t)(cluster());
  assert.deepEqual(cells, [4, 16]);
  assert.deepEqual(texts.slice(0, 10), ["0", "1", "2", "3", "4", "5", "6", "7", "8", "9"]);
  assert.match(around, /c1 lag 6/);
});

test("of several groups each has a line, with the name of who reads", (t) => {
  const frame = cluster();
  frame.groups.push({ ...frame.groups[0]!, name: "audit", members: [member({ name: "a1" })] });
  frame.marks.push({ ...frame.marks[0]!, group: 1, committed: 9, position: 9 });
  const { texts } = stageOf(t)(frame);
  assert.ok(texts.includes("a1"), texts.join());
});

test("a partition of which something cannot be drawn keeps the rest, and so do the others", (t) => {
  const errors = captureErrors(t);
  const draw = stageOf(t);
  const frame = cluster();
  const aborted: Range = {
    kind: RangeKind.aborted,
    first: 1,
    end: 3,
    group: 0,
    member: 0,
    count: 0,
  };
  frame.logs[0]!.ranges = [broken(aborted, "count")];
  const picture = draw(frame);
  assert.equal(picture.texts.filter((text) => text === brokenSign).length, 1);
  assert.deepEqual(picture.cells, [4, 16]);
  // Change the partition, so that it is drawn again.
  frame.logs[0]!.leo = frame.logs[0]!.hw = 9;
  draw(frame);
  assert.deepEqual(errors, ["Error: planted in count"], "the console is told once");
  const mended = draw(cluster());
  assert.ok(!mended.texts.includes(brokenSign));
  assert.equal(rowsOf(mended), 1, "only the mended one is drawn anew");
});

test("a partition of which nobody can tell whether it changed is drawn in each frame", (t) => {
  const errors = captureErrors(t);
  const draw = stageOf(t);
  const frame = cluster();
  frame.logs[0] = broken(frame.logs[0]!, "lso");
  assert.deepEqual(draw(frame).cells, [4, 16]);
  draw(frame); // after this draw, unchanged rows are no longer redrawn
  assert.equal(rowsOf(draw(frame)), 1);
  assert.deepEqual(errors, ["Error: planted in lso"]);
});

test("an owner that cannot be drawn leaves the names and the other owners", (t) => {
  const errors = captureErrors(t);
  const frame = cluster();
  const ill = broken(member({ state: MemberState.crashed }), "session");
  frame.groups[0]!.members = [ill, member({ name: "c2" })];
  frame.marks.push({ ...frame.marks[0]!, log: 1, member: 1 });
  const { around, cells } = stageOf(t)(frame);
  assert.match(around, new RegExp(`orders.*billing.*${brokenSign}.*c2`));
  assert.deepEqual(cells, [8, 12]);
  assert.deepEqual(errors, ["Error: planted in session"]);
});

test("a log of which nobody knows the end is not drawn as an empty one", (t) => {
  const frame = cluster();
  const unknown = { hw: -1, lso: -1, leo: -1, logStart: -1, first: -1, cells: new Uint32Array() };
  const { texts, cells, around } = stageOf(t)({
    ...frame,
    logs: frame.logs.map((log) => ({ ...log, ...unknown })),
    marks: frame.marks.map((mark) => ({ ...mark, lag: -1 })),
  });
  assert.deepEqual(cells, []);
  assert.match(texts.join(), /Not known/);
  assert.match(around, /c1 lag \?/);
});

test("above a list of partitions stands the topic of the one that is drawn", (t) => {
  const frame = cluster();
  const [topic] = frame.topics;
  const [log] = frame.logs;
  const around = stageOf(t)({
    ...frame,
    topics: [topic!, { ...topic!, name: "payments" }],
    logs: Array.from({ length: 20 }, (_, i) => ({
      ...log!,
      topic: i < 10 ? 0 : 1,
      partition: i % 10,
    })),
    // This partition has the largest lag, so it is drawn in full.
    marks: [{ ...frame.marks[0]!, log: 12, lag: 7 }],
  }).around;
  assert.match(around, /payments\s*topic, /);
  assert.doesNotMatch(around, /orders\s*topic, /);
});
