import "../testing/dom.ts";
import assert from "node:assert/strict";
import { test } from "node:test";
import { html, render } from "lit";
import frameBytes from "../../../engine/explain/frame/testdata/frame.bin";
import { BrokerState, type Frame, GroupKind, MemberKind, MemberState, Tone } from "../source/frame.ts";
import { FrameReader } from "../source/frame-reader.ts";
import { trouble } from "../testing/cluster.ts";
import { actions, actionsFor, lineNow } from "./actions.ts";

/**
 * Returns the test frame that Go encoded, with two changes: the brokers are healthy, and there are enough
 * partitions for all members.
 */
function roomy(): Frame {
  const frame = new FrameReader().frame(frameBytes);
  for (const topic of frame.topics) topic.partitions = 9;
  for (const broker of frame.brokers)
    Object.assign(broker, { state: BrokerState.running, up: true, cut: false, diskFull: false, slowMs: 0 });
  return frame;
}

const others = { view: "topic", stage: null, views: html``, form: () => {} };

test("a new consumer is like those that are there, under a name of its own, and one that reads may be crashed", () => {
  const frame = roomy();
  const member = frame.groups[0]!.members[1]!;
  member.settings = "group=x topics=y commit=after process=2s group.instance.id=one";
  member.running = true;
  member.chips = [{ topic: 0, partition: 0, paused: false }];
  frame.groups[0]!.members[0]!.kind = MemberKind.tab;
  for (const m of frame.groups.flatMap((g) => g.members))
    if (m.state >= MemberState.crashed) m.state = MemberState.idle;
  const lines = (): string[] => actionsFor(frame).map((a) => a.line);
  assert.ok(
    lines().includes(
      'consumer add c1 group="<b>bold</b>" topics="<script>alert(1)</script>" commit=after process=2s',
    ),
    lines().join("; "),
  );
  assert.ok(lines().includes("consumer crash c2"), lines().join("; "));
  // The member is out of its group, but its process comes back by itself.
  member.state = MemberState.gone;
  assert.ok(lines().includes("consumer crash c2"), lines().join("; "));
  Object.assign(member, { state: MemberState.crashed, running: false });
  assert.ok(
    !lines().includes("consumer crash c2") && lines().includes("consumer restart c2"),
    lines().join("; "),
  );
});

test("the first consumer of a group speaks the new protocol, unless its group speaks the older one", () => {
  const first = (kind?: GroupKind): string => {
    const frame = roomy();
    frame.groups = kind ? [{ ...frame.groups[0]!, name: "billing", kind, members: [] }] : [];
    return actionsFor(frame).find((a) => a.line.includes(" add "))!.line;
  };
  assert.match(first(), /^consumer add c1 group=billing .* group\.protocol=consumer /);
  assert.match(first(GroupKind.consumer), /group\.protocol=consumer/);
  assert.doesNotMatch(first(GroupKind.classic), /group\.protocol/);
  assert.match(first(GroupKind.share), /^share add s1 (?!.*group\.protocol)/);
});

test("who presses a button before it is drawn anew gets a name that is free", () => {
  const frame = roomy();
  const drawn = actionsFor(frame).find((a) => a.line.includes(" add "))!;
  const name = drawn.line.split(" ")[2]!;
  assert.equal(lineNow(frame, drawn), drawn.line);
  frame.groups[0]!.members.push({ ...frame.groups[0]!.members[0]!, name });
  assert.ok(!lineNow(frame, drawn).includes(` ${name} `), lineNow(frame, drawn));
});

test("where something is gravely wrong, one more record is not the first thing to do", () => {
  const frame = roomy();
  const first = (tone: Tone): boolean => {
    frame.headline.tone = tone;
    const page = document.createElement("div");
    render(
      actions({ frame, guest: false, taught: true, ...others }, () => {}),
      page,
    );
    return page.querySelector("form button")!.classList.contains("primary");
  };
  assert.ok(first(Tone.plain));
  assert.ok(!first(Tone.bad));
});

test("in a room records are made to come, to rest, and to come again, by the same place", () => {
  const frame = roomy();
  Object.assign(frame, { live: true, brokers: frame.brokers.slice(0, 1), groups: [] });
  const [p1] = frame.producers;
  const first = (...producers: Frame["producers"]): string => {
    frame.producers = producers;
    return actionsFor(frame)[0]!.line;
  };
  assert.match(first(), /^producer add shop /);
  assert.equal(
    first({ ...p1!, name: "p1", paused: false }, { ...p1!, name: "p2", paused: true }),
    "producer pause p1",
  );
  assert.equal(
    first({ ...p1!, name: "p1", paused: true }, { ...p1!, name: "p2", paused: true }),
    "producer resume p1\nproducer resume p2",
  );
  frame.live = false;
  assert.doesNotMatch(actionsFor(frame)[0]!.line, /^producer/);
});

test("during a trouble, the row can undo a crash but recommends no button", () => {
  const frame = roomy();
  Object.assign(frame.brokers[0]!, { state: BrokerState.down, up: false });
  frame.headline = { ...frame.headline, tone: Tone.plain };
  frame.troubles = [trouble({ harms: true })];
  assert.equal(actionsFor(frame)[0]!.line, `broker start ${frame.brokers[0]!.id}`);
  const page = document.createElement("div");
  render(
    actions({ frame, guest: false, taught: false, ...others }, () => {}),
    page,
  );
  assert.equal(page.querySelector(".primary"), null);
});
