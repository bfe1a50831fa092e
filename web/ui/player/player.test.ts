import "../testing/dom.ts";
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { key, press, show } from "../testing/page.ts";
import { PartitaPlayer, type Story } from "./player.ts";

/** Shows a player whose owner draws each step at once. Each step stays 1000 ms longer than the step before. */
async function playerOf(t: TestContext, playing: boolean, own: Partial<Story> = {}): Promise<PartitaPlayer> {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const player = new PartitaPlayer();
  const draw = (current: number): void => {
    const steps = [0, 1, 2].map((step) => ({ go: () => draw(step) }));
    player.story = { steps, current, stayMs: 1000 * (current + 1), ...own };
  };
  draw(0);
  player.playing = playing;
  await show(t, player).updateComplete;
  return player;
}

/** Lets time pass, and returns the name of the current dot. */
async function after(t: TestContext, player: PartitaPlayer, ms: number): Promise<string | null> {
  await player.updateComplete;
  t.mock.timers.tick(ms);
  await player.updateComplete;
  return player.querySelector("[aria-current=step]")!.getAttribute("aria-label");
}

test("each step stays for its own time, and Play after the last step begins again", async (t) => {
  const player = await playerOf(t, true);
  assert.equal(await after(t, player, 999), "Step 1 of 3.");
  assert.equal(await after(t, player, 1), "Step 2 of 3.");
  player.story = { ...player.story }; // a new drawing of the same step does not restart its time
  assert.equal(await after(t, player, 1000), "Step 2 of 3.");
  player.story = { ...player.story };
  assert.equal(await after(t, player, 1000), "Step 3 of 3.");
  assert.equal(await after(t, player, 3000), "Step 3 of 3.");
  press(player, "Play");
  assert.equal(await after(t, player, 0), "Step 1 of 3.");
  assert.equal(await after(t, player, 1000), "Step 2 of 3.");
});

for (const name of ["Next step", "Step 2 of 3."])
  test(`the button "${name}" pauses the player`, async (t) => {
    const player = await playerOf(t, true);
    press(player, name);
    assert.equal(await after(t, player, 60_000), "Step 2 of 3.");
  });

test("the arrow keys and a clicker go through the steps, and stop at both ends", async (t) => {
  const player = await playerOf(t, false);
  const steps: number[] = [];
  for (const name of ["PageUp", "PageDown", "ArrowRight", "PageDown", "ArrowLeft", "PageUp"]) {
    assert.ok(key(player.querySelector("button")!, name));
    steps.push(player.story.current);
  }
  assert.deepEqual(steps, [0, 1, 2, 2, 1, 0]);
});

test("a page can pass its keys, and its fields and buttons keep theirs", async (t) => {
  const player = await playerOf(t, false);
  const page = show(t, document.createElement("main"));
  page.innerHTML = "<input><button></button><select></select>";
  const [field, button, list] = page.children;
  assert.ok(!key(page, "PageDown"));
  page.addEventListener("keydown", player.handleKey);
  for (const name of [".", "b", " "]) {
    const was = player.playing;
    assert.ok(!key(field!, name) && key(page, name));
    assert.equal(player.playing, !was);
  }
  assert.ok(!key(button!, " ") && !key(list!, "ArrowRight"));
  assert.ok(key(list!, "PageDown"));
  page.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown", repeat: true }));
  assert.equal(player.story.current, 1);
});

test("only a press makes the owner's own move", async (t) => {
  let moves = 0;
  const player = await playerOf(t, true, { next: { label: "Next: crash", go: () => moves++ } });
  for (const ms of [1000, 2000, 3000, 60_000]) await after(t, player, ms);
  assert.deepEqual([player.story.current, moves], [2, 0]);
  press(player, "Next: crash");
  assert.equal(moves, 1);
});

test("a removed player stands still", async (t) => {
  const player = await playerOf(t, true);
  player.remove();
  assert.equal(await after(t, player, 1000), "Step 1 of 3.");
});
