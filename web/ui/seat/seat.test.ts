import "../testing/dom.ts";
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { MemberState, type Seat } from "../source/frame.ts";
import type { SeatSource } from "../source/seat-source.ts";
import type { SourceState } from "../source/source.ts";
import { seat } from "../testing/cluster.ts";
import { buttonsIn, press, show, textOf } from "../testing/page.ts";
import { PartitaSeat } from "./seat.ts";
import type { SeatPicture } from "./seat-picture.ts";

/**
 * A fake SeatSource without a worker. It records the commands in the field `orders`, and responds to each command
 * with the field `answer`.
 */
class Script {
  onseat: (seat: Seat) => void = () => {};
  onstate: (state: SourceState) => void = () => {};
  onasked: (json: string) => void = () => {};
  orders: string[] = [];
  answer = "";
  left = false;
  pulled = 0;
  pull = (): number => this.pulled++;
  bye = (): unknown => (this.left = true);
  async order(line: string): Promise<string> {
    this.orders.push(line);
    return this.answer;
  }
}

for (const name of ["room", "seat"]) {
  const address = document.head.appendChild(document.createElement("meta"));
  address.name = `partita-${name}`;
  address.content = "/room/main";
}

async function sit(t: TestContext, picture?: Seat): Promise<{ element: PartitaSeat; source: Script }> {
  const source = new Script();
  const element = new PartitaSeat();
  element.connect = () => source as unknown as SeatSource;
  show(t, element);
  if (picture) source.onseat(picture);
  await element.updateComplete;
  await element.querySelector<SeatPicture>("partita-seat-picture")?.updateComplete;
  return { element, source };
}

test("a tab says what it has, and its buttons are orders to its consumer", async (t) => {
  const { element, source } = await sit(t, seat());
  assert.match(textOf(element), /c5 closed\..*orders-1, lag 2/);
  assert.equal(element.querySelector(".shapes .is-processed.c1")?.textContent, "40");
  assert.match(document.title, /^mia/);
  assert.equal(source.pulled, 1, "the next picture is asked for when this one is there");
  press(element, "Commit");
  press(element, "Freeze");
  press(element, "Keep its name (static member)");
  source.onseat(seat({ state: MemberState.frozen, canThaw: true }));
  await element.updateComplete;
  press(element, "Let mia go on");
  assert.deepEqual(source.orders, ["commit", "freeze", "group.instance.id=mia", "thaw"]);
});

test("an order that is refused says why, until the next one is carried out", async (t) => {
  const { element, source } = await sit(t, seat());
  source.answer = "the group is rebalancing";
  press(element, "Crash");
  await new Promise((resolve) => setTimeout(resolve));
  assert.match(textOf(element), /the group is rebalancing/);
  source.answer = "";
  press(element, "Leave");
  await new Promise((resolve) => setTimeout(resolve));
  assert.doesNotMatch(textOf(element), /the group is rebalancing/);
});

test("who is out of the group can only come back", async (t) => {
  const { element, source } = await sit(t, seat({ state: MemberState.gone, partitions: [] }));
  assert.ok(!buttonsIn(element).includes("Leave"));
  press(element, "Start again");
  assert.deepEqual(source.orders, ["restart"]);
});

test("a connection that breaks leaves the last picture, and a page that goes leaves its group", async (t) => {
  const { element, source } = await sit(t, seat());
  source.onstate({ kind: "reconnecting", why: "The server does not answer.", inMs: 1000 });
  await element.updateComplete;
  assert.match(textOf(element), /The server does not answer\..*orders-1/);
  source.onstate({ kind: "failed", why: "This room is full." });
  await element.updateComplete;
  assert.match(textOf(element), /This room is full\..*orders-1/);
  dispatchEvent(new Event("pagehide"));
  assert.ok(source.left);
});

test("an answer that was lost with the network is sent again until the room has it", async (t) => {
  const { element, source } = await sit(t, seat());
  const text = { title: "t", told: "", asked: "What?", answers: ["a", "b"] };
  const view = (more: object): string =>
    JSON.stringify({ step: 2, phase: "vote", texts: { en: text }, ...more });
  const hear = async (more: object): Promise<void> => {
    source.onasked(view(more));
    await import("./ballot.ts");
    await new Promise((resolve) => setTimeout(resolve));
    await element.updateComplete;
  };
  await hear({});
  press(element, "2b");
  await element.updateComplete;
  assert.match(textOf(element), /Sending answer 2\./);
  await hear({ voted: 1 }); // the connection is back, but the room has not received the vote
  await hear({ mine: 2, sent: true });
  assert.match(textOf(element), /Sent: answer 2\./);
  await hear({ mine: 1, sent: true }); // another tab of the same browser has changed the vote
  assert.deepEqual(source.orders, ["class vote 2 2", "class vote 2 2"]);
});
