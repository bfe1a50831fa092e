// This file computes the content of the panel for the selected line.

import { words } from "../lang/editor.ts";
import { translate } from "../lang/sentences.ts";
import { meaningOf } from "../source/line-explanation.ts";
import type { Answer } from "../source/session.ts";
import { type Panel, plainMeaning, type Suggestion } from "./panel.ts";
import { isNight, kindOf, nextLines, partAt } from "./text.ts";

type Ask = (question: string) => Promise<Answer>;

/** The position of the cursor in a draft. */
export interface Cursor {
  text: string; // the whole draft
  line: number; // the cursor's line number, from 1
  typed: string; // the part of that line in front of the cursor
}

/** Returns the sentence about a lesson's line that is not a script line, or "" for a script line. */
function describeLessonLine(lines: string[], number: number): string {
  const line = lines[number - 1]!;
  const part = partAt(lines, number);
  const about = isNight(lines.join("\n")) ? words.nightLine : (words.parts[part] ?? words.parts["text"]!);
  if (["front", "text", "hint"].includes(part) || line.startsWith("```")) return about;
  if (line.startsWith("? ")) return words.answerLine;
  return line.startsWith("see ") ? words.seeLine : "";
}

/** Returns the engine's completions for the last word of a line (engine/room/query.go). */
async function completionsOf(ask: Ask, line: string): Promise<Suggestion[]> {
  const [, prefix = "", command = line] = /^(#\s*button:\s*(?:"[^"]*"\s+)?)(.*)$/.exec(line) ?? [];
  if (command.startsWith("#")) return [];
  const { failed, text } = await ask(`complete ${command}`);
  const [word = "", ...rows] = failed ? [] : text.split("\n");
  return rows.map((row) => {
    const [label = "", hint = ""] = row.split("\t");
    const completed = command.slice(0, command.length - word.length) + label;
    return { label, hint: translate(hint), line: prefix + completed + (/[=:]$/.test(label) ? "" : " ") };
  });
}

/** Returns the meaning of the cursor's line, and the ways to continue it. */
export async function explain(ask: Ask, { text, line: number, typed }: Cursor): Promise<Panel> {
  const lines = text.split("\n");
  const line = lines[number - 1]!;
  const about = kindOf(text) === "lesson" ? describeLessonLine(lines, number) : "";
  if (about) return { meaning: plainMeaning(about), suggestions: [] };
  if (!line.trim()) {
    const suggestions = nextLines(lines.slice(0, number - 1)).map((next) => ({ ...next, hint: next.line }));
    return { meaning: plainMeaning(words.whatNext), suggestions };
  }
  const meaning = await meaningOf(ask, line);
  // A finished line gets completions only after a space, so that they do not hide its meaning.
  const unfinished = meaning.problem !== "" || meaning.missing !== "" || /[\s=]$/.test(line);
  return { meaning, suggestions: typed === line && unfinished ? await completionsOf(ask, line) : [] };
}
