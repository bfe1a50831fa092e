import catalogue from "../../../lang/ko/sentences.json";
import { fill } from "../fill.ts";
import type { SentenceWords } from "../sentences.ts";
import { josa } from "./josa.ts";
import { reasons } from "./reasons.ts";

/**
 * Renumbers the placeholders of a `why` template and its translation in the order of the English text, as phrases
 * do.
 */
function asPhrase([english, korean]: [string, string]): [string, string] {
  const slots: string[] = [];
  const key = english.replace(/\{\d\}/g, (slot) => `{${slots.push(slot) - 1}}`);
  return [key, korean.replace(/\{\d\}/g, (slot) => `{${slots.indexOf(slot)}}`)];
}

const korean = new Map([...Object.entries(reasons).map(asPhrase), ...Object.entries(catalogue)]);

export const sentences: SentenceWords = {
  say: (key, args) => {
    const template = korean.get(key);
    return template === undefined ? undefined : josa(fill(template, ...args));
  },
};
