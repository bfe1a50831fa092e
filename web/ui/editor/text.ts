// Functions that read and change the text of a draft.

import { freeName } from "../common/format.ts";
import { words } from "../lang/editor.ts";

/** The kind of a draft. An on-call exercise counts as a lesson. */
export type Kind = "figure" | "lesson";

/** Returns the kind of a draft: a lesson begins with front matter. */
export const kindOf = (text: string): Kind => (text.startsWith("---") ? "lesson" : "figure");

/** Reports whether the draft of a lesson is an on-call exercise. */
export const isNight = (text: string): boolean => /^night:/m.test(text.split("\n---")[0]!);

const buttonLine = /^\s*#\s*button\s*:/;

/** Returns a figure's script with the given buttons. Their lines go where the old buttons were, or at the end. */
export function replaceButtons(text: string, buttons: string[]): string {
  const lines = text.trimEnd().split("\n");
  const first = lines.findIndex((line) => buttonLine.test(line));
  const kept = lines.filter((line) => !buttonLine.test(line));
  const added = (buttons.length > 0 ? buttons : ["none"]).map((button) => `# button: ${button}`);
  kept.splice(first < 0 ? kept.length : first, 0, ...added);
  return `${kept.join("\n")}\n`;
}

/** Returns the text with one line replaced. Lines are numbered from 1. */
export function replaceLine(text: string, number: number, replacement: string): string {
  const lines = text.split("\n");
  lines[number - 1] = replacement;
  return lines.join("\n");
}

/**
 * Returns the part of a lesson that contains a line: "front", "text", "hint", or the name of a script block such as
 * "ask". The line that opens or closes a block belongs to that block.
 */
export function partAt(lines: string[], number: number): string {
  let part = "front";
  let closed = false; // true if the previous line ended its part
  for (const line of lines.slice(1, number)) {
    if (closed || part === "hint") part = "text";
    if (part === "text" && line.startsWith(">")) part = "hint";
    closed = line === (part === "front" ? "---" : "```") && part !== "text";
    if (part === "text") part = /^```partita\s+(\w+)/.exec(line)?.[1] ?? part;
  }
  return part;
}

/** Returns a condition for Lights.point that names the objects that a line creates or changes. */
export function subjectOf(line: string): string {
  const [, condition] = /^(?:goal|promise) (?:"[^"]*"|\S+) (?:expect )?(.*)/.exec(line) ?? [];
  if (condition) return `expect ${condition}`;
  const [noun, second, third] = line.split(/\s+/);
  // The stage does not draw a producer, so its topic stands for it.
  const name = noun === "producer" ? /\btopic=(\S+)/.exec(line)?.[1] : noun === "send" ? second : third;
  return name && noun !== "#" ? `expect name ${name}` : "";
}

/** Returns complete lines that can follow the given lines, each with a label. */
export function nextLines(before: string[]): { label: string; line: string }[] {
  const text = before.join("\n");
  const all = (pattern: RegExp): string[] => [...text.matchAll(pattern)].map((found) => found[1]!);
  const topics = all(/^topic create (\S+)/gm);
  const topic = topics.at(-1);
  const newTopic = {
    label: words.aTopic,
    line: `topic create ${topic ? freeName("topic", topics) : "orders"} partitions=3`,
  };
  if (!topic) return [newTopic, { label: words.threeBrokers, line: "cluster brokers=3" }];
  const group = all(/ group=(\S+)/g).at(-1) ?? "billing";
  const members = all(/ group=(\S+)/g).filter((name) => name === group).length + 1;
  const names = all(/^(?:consumer|producer|share) add (\S+)/gm);
  return [
    {
      label: words.aProducer,
      line: `producer add ${freeName("p", names)} topic=${topic} rate=2/s keys=ann,bob,dan,kim,mia,sam values=tea,pie,egg,jam,bun,rice`,
    },
    { label: words.aConsumer, line: `consumer add ${freeName("c", names)} group=${group} topics=${topic}` },
    { label: words.timePasses, line: "advance 12s" },
    { label: words.aGoal, line: `goal "${words.goalText(members)}" group ${group} members=${members}` },
    { label: words.aTitle, line: `# title: ${words.titleText(topic)}` },
    { label: words.aCaption, line: "# caption:" },
    newTopic,
  ];
}
