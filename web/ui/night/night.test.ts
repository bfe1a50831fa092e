import "../testing/dom.ts";
import assert from "node:assert/strict";
import { test } from "node:test";
import { html } from "lit";
import { unbroken } from "../learn/lines.ts";
import { refusalOf } from "../learn/refusal.ts";
import { show, textOf, until } from "../testing/page.ts";
import { board, curve, moments } from "./board.ts";
import { colleagueOf, linkOf, repairedAt } from "./result.ts";

test("a curve has gaps where nobody reported anything", () => {
  assert.equal(curve([10, 20, -1, 20]).match(/M/g)?.length, 2);
  assert.equal(curve([]), "");
  assert.doesNotMatch(curve([0]), /NaN/);
});

test("a figure is the newest, and says so when there is none", (t) => {
  const metric = { name: "records-lag-max", of: "billing", rate: false, values: [3, 1271] };
  const page = show(
    t,
    board([metric, { ...metric, values: [5, -1] }, { ...metric, rate: true, values: [12_400] }]),
  );
  assert.match(textOf(page), /billing 1,271 .*no value.*12 \/s/);
});

test("a link tells what somebody did, and when", async () => {
  const link = await linkOf("/learn/x", 90_000, 60_000, [
    { at: 60_000, line: 'send orders "한 \\" b"' },
    { at: 75_500, line: "consumer crash c1" },
  ]);
  assert.deepEqual(await colleagueOf(link.slice(link.indexOf("#"))), {
    took: 90_000,
    lines: ['send orders "한 \\" b"', "advance 15500ms", "consumer crash c1"],
  });
});

test("other links tell nothing, and those that were cut off neither", async () => {
  const link = await linkOf("", 90_000, 0, [{ at: 1, line: "consumer crash c1" }]);
  for (const other of ["", "#script=topic create orders", link.slice(0, -3), "#run=x"])
    assert.equal(await colleagueOf(other), null, other);
});

test("a repair is not earlier than the last change", () => {
  const trick = { at: 100_000, line: "acl allow * All group:*" };
  assert.equal(repairedAt(143_000, [trick]), 143_000);
  assert.equal(repairedAt(143_000, [trick, { at: 494_000, line: "acl remove * All group:*" }]), 494_000);
});

test("each time of a night has a label", (t) => {
  const textFor = (changes: number[]): string =>
    textOf(
      show(
        t,
        moments(changes, 70_000, () => {}),
      ),
    );
  assert.equal(textFor([5100, 5900]), "Alert: 0:00 Your changes: 0:05 Repaired: 1:10");
  assert.equal(textFor([]), "Alert: 0:00 Repaired: 1:10");
});

test("a refusal scrolls into view", async (t) => {
  const refusal = show(t, html`${refusalOf("Too many rights.")}`).querySelector(".refusal")!;
  const scroll = t.mock.method(refusal, "scrollIntoView", () => {});
  await until("the refusal is scrolled into view", () => scroll.mock.callCount() === 1);
});

test("a command wraps only between its words", (t) => {
  const page = show(t, unbroken("kafka-acls --add"));
  assert.equal(page.textContent, "kafka-acls --add");
  assert.deepEqual(Array.from(page.querySelectorAll(".unbroken"), textOf), ["kafka-acls", "--add"]);
});
