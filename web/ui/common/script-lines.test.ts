import assert from "node:assert/strict";
import { test } from "node:test";
import { lineOf, word } from "./script-lines.ts";

test("words are quoted when a script would read them otherwise", () => {
  assert.equal(word("orders"), "orders");
  for (const name of ["a>b", "a|b", "a;", "&&", "$A"]) assert.equal(word(name), `"${name}"`);
  assert.equal(word("two words"), '"two words"');
  assert.equal(word(""), '""');
  assert.equal(word('say "hi" \\ a=b #c'), '"say \\"hi\\" \\\\ a=b #c"');
});

test("a line leaves out settings without a value", () => {
  assert.equal(
    lineOf(["consumer", "add", "c 1"], { group: "billing", commit: "", process: "200ms" }),
    'consumer add "c 1" group=billing process=200ms',
  );
});
