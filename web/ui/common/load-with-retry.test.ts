import "../testing/dom.ts";
import assert from "node:assert/strict";
import { test } from "node:test";
import { loadWithRetry } from "./load-with-retry.ts";

test("a part that did not come is asked for again, and the page loads itself anew when the server answers", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  t.mock.method(performance, "now", () => 60_000);
  let tried = 0;
  let anew = 0;
  let online = false;
  t.mock.method(globalThis, "fetch", async () => {
    if (!online) throw new TypeError("Failed to fetch");
    return { ok: true };
  });
  const load = async (): Promise<string> => {
    tried++;
    if (anew === 0) throw new TypeError("Failed to fetch dynamically imported module");
    return "it";
  };
  const loaded = loadWithRetry(load, () => anew++);
  const wait = async (): Promise<void> => {
    for (let i = 0; i < 10; i++) await Promise.resolve();
    t.mock.timers.tick(1000);
    for (let i = 0; i < 10; i++) await Promise.resolve();
  };
  await wait();
  assert.deepEqual([tried, anew], [2, 0], "without a network the page stays as it is");
  online = true;
  await wait();
  assert.equal(anew, 1);
  assert.equal(await loaded, "it");
});
