import "../testing/dom.ts";
import assert from "node:assert/strict";
import { test } from "node:test";
import { load, loadJSON, save } from "./storage.ts";

test("a value is kept in its scope until it is removed", () => {
  assert.ok(save("tab", "key", "[1]"));
  assert.deepEqual([load("tab", "key"), loadJSON("tab", "key"), load("browser", "key")], ["[1]", [1], null]);
  save("tab", "key", "[1");
  assert.equal(loadJSON("tab", "key"), null);
  save("tab", "key", null);
  assert.equal(load("tab", "key"), null);
});

test("a browser that refuses storage causes no exception", () => {
  Object.defineProperty(globalThis, "localStorage", { get: () => assert.fail("refused") });
  assert.deepEqual([save("browser", "key", "1"), load("browser", "key")], [false, null]);
});
