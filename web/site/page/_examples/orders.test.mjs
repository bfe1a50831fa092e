import assert from "node:assert";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { createInterface } from "node:readline";
import { test } from "node:test";
import { Kafka } from "kafkajs";

test("an order is written once", withPartita(async (brokers, run) => {
  await run("topic create orders partitions=3");
  await run("link drop shop Produce direction=in"); // loses the next acknowledgement

  const producer = new Kafka({ brokers, clientId: "shop" }).producer({ idempotent: true });
  await producer.connect();
  await producer
    .send({ topic: "orders", messages: [{ key: "order-1", value: "two pizzas" }] })
    .finally(() => producer.disconnect());

  await run("expect topic orders records=1");
}));

// withPartita starts a cluster for one test, checks that its faults fired, and saves the run if the test fails.
function withPartita(body) {
  return async (t) => {
    const server = spawn("partita", ["serve", "--test"], { stdio: ["ignore", "pipe", "inherit"] });
    t.after(() => server.kill());
    const [ready] = await once(createInterface(server.stdout), "line");
    const [, , brokers, , url] = ready.split(/[ =]/);
    const room = `${url}/api/rooms/main`;
    const run = async (line) => {
      const headers = { "Content-Type": "text/x-partita" };
      const response = await fetch(`${room}/script`, { method: "POST", headers, body: line });
      assert(response.ok, await response.text());
    };
    try {
      await body(brokers.split(","), run);
      await run("expect fired");
    } catch (error) {
      await writeFile(`${t.name}.partita`, await (await fetch(`${room}/run`)).text());
      throw error;
    }
  };
}
