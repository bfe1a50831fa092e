// Parses and translates the engine's answer to a `why` question. engine/explain/why/answer.go defines the format.

import { translate } from "../lang/sentences.ts";

/** One step in a chain of causes: an event, or the script line that started the chain. */
export interface Cause {
  text: string;
  at: number;
  tone: number;
  line: boolean;
}

export interface Setting {
  name: string;
  value: string;
  standard: string;
  owner: string;
}

/** One section of an answer: a question and its explanation. The first section has no question. */
export interface Part {
  question: string;
  facts: { label: string; value: string }[];
  says: { text: string; formula: boolean }[];
  settings: Setting[];
  causes: Cause[];
}

export interface Answer {
  title: string;
  parts: Part[];
  further: { text: string; thing: string }[];
}

const plain = (text: string): string =>
  text.replace(/\\[tn\\]/g, (e) => (e === "\\t" ? "\t" : e === "\\n" ? "\n" : "\\"));

export function parseAnswer(encoded: string): Answer {
  const part = (question: string): Part => ({ question, facts: [], says: [], settings: [], causes: [] });
  const answer: Answer = { title: "", parts: [part("")], further: [] };
  for (const line of encoded.split("\n")) {
    const [kind, first = "", second = "", third = "", owner = ""] = line.split("\t").map(plain);
    const text = translate(first);
    const here = answer.parts.at(-1)!;
    if (kind === "t") answer.title = text;
    else if (kind === "h") answer.parts.push(part(text));
    else if (kind === "f") here.facts.push({ label: text, value: second });
    else if (kind === "=" || kind === "n") here.says.push({ text, formula: kind === "=" });
    else if (kind === "s") here.settings.push({ name: first, value: second, standard: third, owner });
    else if (kind === "c") here.causes.push({ text, at: Number(second), tone: Number(third), line: false });
    else if (kind === "l") here.causes.push({ text: first, at: Number(second), tone: 0, line: true });
    else if (kind === "o") answer.further.push({ text, thing: second });
  }
  return answer;
}
