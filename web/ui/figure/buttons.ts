import type { Action } from "../app/actions.ts";
import { newConsumer } from "../common/new-consumer.ts";
import { words } from "../lang/actions.ts";
import { BrokerState, type Frame } from "../source/frame.ts";
import { choices } from "./choices.ts";

// The author of a figure can define its buttons by giving one script line for each button. As with the default
// buttons, a crash button turns into a restart button while its consumer or broker is down.

/** Matches a quoted button label followed by a script line, such as: "Send a ride" send rides hello */
const named = /^"([^"]+)"\s+(.+)$/;

function button(frame: Frame, text: string): Action {
  const [, label, line] = named.exec(text) ?? [];
  if (label && line) return { label, line };
  const [noun, verb, name] = text.split(/\s+/);
  if (text === "consumer add" && frame.topics[0])
    return { label: words.addConsumer, line: newConsumer(frame, frame.groups[0], frame.topics[0].name) };
  if (noun === "consumer" && (verb === "crash" || verb === "restart")) {
    const member = frame.groups.flatMap((g) => g.members).find((m) => m.name === name);
    return member ? choices(member)[0]! : { label: text, line: text };
  }
  if (noun === "broker" && (verb === "crash" || verb === "start")) {
    const id = Number(name);
    const broker = frame.brokers.find((b) => b.id === id);
    return broker?.state === BrokerState.down
      ? { label: words.startBroker(id), line: `broker start ${id}` }
      : { label: words.crashBroker(id), line: `broker crash ${id}` };
  }
  return { label: text, line: text };
}

/** Returns one button for each line in a semicolon-separated list of script lines. */
export const buttonsOf = (frame: Frame, lines: string): Action[] =>
  lines
    .split(";")
    .map((line) => line.trim())
    .filter((line) => line)
    .map((line) => button(frame, line));
