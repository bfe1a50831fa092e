import assert from "node:assert/strict";
import { test } from "node:test";
import { addLine, format, lineOfStep, parse, rename, type Story, setCluster } from "./steps.ts";

const scene = "# title: T\ntopic create orders partitions=2\n";
const edited = (text: string, edit: (story: Story) => unknown): string => {
  const story = parse(text);
  edit(story);
  return format(story);
};

test("steps and script are two views of one text", () => {
  for (const steps of [
    "",
    "# caption: A\n",
    "# start\nsend orders a\n\n# caption:\n# button: none\n",
    "# caption: A\nadvance 1s\n",
  ])
    assert.equal(format(parse(scene + steps)), scene + steps);
});

test("a first step that gets a line is no longer a still", () => {
  const text = edited(`${scene}# caption: A\n`, (story) => addLine(story, 1, -1, "send orders a"));
  assert.equal(text, `${scene}# start\nsend orders a\n# caption: A\n`);
  assert.deepEqual(
    [0, 1].map((step) => lineOfStep(parse(text), step)),
    [3, 5],
  );
});

test("a last step without a caption gets one when it moves up", () => {
  const text = edited(`${scene}# caption: A\nadvance 1s\n`, ({ steps }) => steps.push(...steps.splice(1, 1)));
  assert.equal(text, `${scene}# start\nadvance 1s\n# caption:\n# caption: A\n`);
});

test("a setting joins the line that creates its subject, but only in the same step", () => {
  const text = edited(`${scene}# caption:\n`, (story) => {
    addLine(story, 0, -1, "topic partitions orders 1");
    addLine(story, 1, -1, "topic partitions orders 3");
    setCluster(story, "brokers=3");
  });
  assert.equal(
    text,
    "# title: T\ncluster brokers=3\ntopic create orders partitions=1\n# start\ntopic partitions orders 3\n# caption:\n",
  );
});

test("a new name reaches partitions and settings, and no longer name", () => {
  const text = edited("consumer add c assign=orders-0 group=orders2 topics=a,orders\n", (story) =>
    rename(story, "orders", "rides"),
  );
  assert.equal(text, "consumer add c assign=rides-0 group=orders2 topics=a,rides\n");
});

test("an action does not overtake the record that the author has seen arrive", () => {
  const text = edited(`${scene}# caption:\n`, (story) => {
    for (const line of ["send orders a", "send orders b", "broker crash 101"]) addLine(story, 1, -1, line);
  });
  assert.match(text, /send orders a\nsend orders b\nsettle traffic\nbroker crash 101/);
});
