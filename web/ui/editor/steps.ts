// The steps of a figure, as a view of its script. engine/script/story.go has the same rules.

import { captionLine, startLine } from "../common/script-header.ts";

export interface Step {
  lines: string[];
  /** An empty caption is Partita's own sentence. The preparation has null, and so have commands after the last caption. */
  caption: string | null;
}

export interface Story {
  /** The preparation, and then the steps. */
  steps: Step[];
  hasStart: boolean; // the script has the line "# start"
  tail: string[]; // the comments after the last step
}

/** A line of a script, and its place in a story. `index` is -1 for the line that ends a step or the preparation. */
export interface Row {
  text: string;
  step: number;
  index: number;
}

export const isCommand = (line: string): boolean => /^\s*[^\s#]/.test(line);

export function parse(text: string): Story {
  const story: Story = { steps: [], hasStart: false, tail: [] };
  for (const line of text.replace(/\n$/, "").split("\n")) {
    const caption = captionLine.exec(line)?.[1]?.trim();
    const starts = story.steps.length === 0 && startLine.test(line);
    if (story.steps.length === 0 && (starts || caption !== undefined))
      story.steps.push({ lines: story.tail.splice(0), caption: null });
    if (starts) story.hasStart = true;
    else if (caption !== undefined) story.steps.push({ lines: story.tail.splice(0), caption });
    else story.tail.push(line);
  }
  if (story.steps.length === 0 || story.tail.some(isCommand))
    story.steps.push({ lines: story.tail.splice(0), caption: null });
  return story;
}

/** Returns the lines of a story's script. Only the last step can do without a caption. */
export function rowsOf({ steps, hasStart, tail }: Story): Row[] {
  const rows: Row[] = [];
  for (const [step, { lines, caption }] of steps.entries()) {
    rows.push(...lines.map((text, index) => ({ text, step, index })));
    const first = steps[1];
    if (step === 0 && (hasStart || (first && (first.lines.length > 0 || first.caption === null))))
      rows.push({ text: "# start", step, index: -1 });
    if (step > 0 && (caption !== null || step < steps.length - 1))
      rows.push({ text: `# caption: ${caption ?? ""}`.trim(), step, index: -1 });
  }
  return [...rows, ...tail.map((text) => ({ text, step: steps.length - 1, index: -1 }))];
}

export const format = (story: Story): string =>
  `${rowsOf(story)
    .map((row) => row.text)
    .join("\n")}\n`;

/** Returns the number of the line at which a step has its picture. */
export function lineOfStep(story: Story, step: number): number {
  const rows = rowsOf({ ...story, tail: [] });
  return rows.findLastIndex((row) => row.step <= step) + 1;
}

/** Matches a word, or a setting, which can have quotes. */
const token = /(?:[^\s"]|"(?:[^"\\]|\\.)*")+/g;

/** Returns a line with some settings replaced. A setting with an empty value is removed. */
function withSettings(line: string, settings: string[]): string {
  const nameOf = (word: string): string => /^[^="]+=/.exec(word)?.[0] ?? "";
  const kept = line.match(token)!.filter((word) => !settings.some((s) => nameOf(s) === nameOf(word)));
  return [...kept, ...settings.filter((s) => !s.endsWith("="))].join(" ");
}

/** Adds the settings of a line to the line among some that creates its subject. It reports whether such a line exists. */
export function mergeInto(lines: string[], line: string): boolean {
  const [noun, verb, name, ...rest] = line.match(token) ?? [];
  const isCount = `${noun} ${verb}` === "topic partitions";
  if (!isCount && verb !== "set" && verb !== "config") return false;
  const at = lines.findIndex((l) =>
    `${l} `.startsWith(`${noun} ${noun === "topic" ? "create" : "add"} ${name} `),
  );
  if (at >= 0) lines[at] = withSettings(lines[at]!, isCount ? [`partitions=${rest[0]}`] : rest);
  return at >= 0;
}

const isSend = (line: string): boolean => /^(producer )?send /.test(line);

/** Adds a command to a step, after the line with an index. With -1, it follows the step's last command. */
export function addLine({ steps }: Story, step: number, index: number, line: string): void {
  const { lines } = steps[step]!;
  const opposite = lines.indexOf(
    line.replace(/^picture (show|hide)=/, (_, how) => `picture ${how === "show" ? "hide" : "show"}=`),
  );
  if (line.startsWith("picture") && opposite >= 0) lines.splice(opposite, 1);
  const after = index >= 0 ? index : lines.findLastIndex((l) => isCommand(l) || /^#\s*(title|view)/.test(l));
  // The author acts on a picture in which the records have arrived.
  const overtakes = isSend(lines[after] ?? "") && !isSend(line) && !/^(advance|settle|picture)/.test(line);
  if (!mergeInto(lines, line)) lines.splice(after + 1, 0, ...(overtakes ? ["settle traffic", line] : [line]));
}

/** Adds settings to the line "cluster", which must be the first command. */
export function setCluster({ steps }: Story, settings: string): void {
  const { lines } = steps[0]!;
  const first = lines.findIndex(isCommand);
  if (lines[first]?.startsWith("cluster")) lines[first] = withSettings(lines[first]!, settings.split(" "));
  else lines.splice(first < 0 ? lines.length : first, 0, `cluster ${settings}`);
}

/** Sets the comment "# title:" or "# view:". An empty value removes it. */
export function setHeader({ steps }: Story, name: "title" | "view", value: string): void {
  for (const step of steps)
    step.lines = step.lines.filter((line) => !new RegExp(`^\\s*#\\s*${name}\\s*:`).test(line));
  if (value) steps[0]!.lines.unshift(`# ${name}: ${value}`);
}

/** Gives a topic, a client or a group another name, in all commands and buttons. */
export function rename({ steps, tail }: Story, from: string, to: string): void {
  const name = new RegExp(`(?<=[ =,])${from.replace(/\W/g, "\\$&")}(?=$|[ ,]|-\\d)`, "g");
  for (const lines of [...steps.map((step) => step.lines), tail])
    for (const [i, line] of lines.entries())
      if (isCommand(line) || /^#\s*button/.test(line)) lines[i] = line.replace(name, () => to);
}
