import "../testing/dom.ts";
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { type Frame, type Headline, Tone } from "../source/frame.ts";
import { cluster, trouble } from "../testing/cluster.ts";
import { buttonsIn, press, show, textOf } from "../testing/page.ts";
import { headline } from "./headline.ts";

const says = (change: Partial<Headline>): Frame => ({
  ...cluster(),
  troubles: [],
  headline: { tone: Tone.plain, text: "", why: "", cause: "", news: "", ...change },
});

const shown = (t: TestContext, frame: Frame | null, live = false): HTMLElement =>
  show(
    t,
    headline(frame, live, () => {}, null),
  );

test("the newest sentence can be asked about, where there is more to tell", (t) => {
  const asked: string[] = [];
  const news = says({ text: "c1 crashed.", why: "note 12", tone: Tone.bad });
  const place = show(
    t,
    headline(news, false, (question) => asked.push(question), null),
  );
  assert.match(textOf(place), /^c1 crashed\./);
  press(place, "Why?");
  assert.deepEqual(asked, ["note 12"]);
  assert.deepEqual(buttonsIn(shown(t, says({ text: "c1 crashed." }))), []);
});

test("what the engine says is text, whatever it looks like", (t) => {
  const place = shown(t, says({ text: "<b>c1</b> crashed" }));
  assert.equal(textOf(place), "<b>c1</b> crashed");
  assert.equal(place.querySelector("b"), null);
});

test("before anything has happened somebody is welcomed: alone, in a live room, and before the first picture", (t) => {
  const [alone, live, before] = [shown(t, says({})), shown(t, says({}), true), shown(t, null)].map(textOf);
  assert.ok(alone && live && before);
  assert.notEqual(alone, live);
});

test("the way back to the run before stands beside the news", (t) => {
  let back = 0;
  const place = show(
    t,
    headline(
      says({ text: "A record came." }),
      false,
      () => {},
      () => back++,
    ),
  );
  press(place, buttonsIn(place)[0]!);
  assert.equal(back, 1);
});

test("below what is wrong stands for how long, what happens next, what else is wrong, and the news", (t) => {
  const frame = says({ text: "c1 crashed.", tone: Tone.bad, news: "c3 joins." });
  frame.time = 20_400;
  frame.troubles = [
    trouble({
      since: 5000,
      text: "c1 crashed.",
      follows: "Nobody reads.",
      outlook: "The session ends in 6 s.",
    }),
    trouble({ text: "c4 is idle." }),
  ];
  const small = shown(t, frame).querySelector("small");
  assert.equal(
    small && textOf(small),
    "Nobody reads. The session ends in 6 s. The trouble began 15 s ago. c4 is idle. c3 joins.",
  );
  assert.equal(small?.querySelector("b")?.textContent, "Nobody reads.");
  assert.equal(shown(t, says({ text: "c3 joins." })).querySelector("small"), null);
});

test("the sentences after the first are set apart, for a projector", (t) => {
  const place = shown(t, says({ text: "c1 paused for 1.5 s. c2 took over. Nothing is lost." }));
  assert.equal(place.querySelector(".later")?.textContent, " c2 took over. Nothing is lost.");
});
