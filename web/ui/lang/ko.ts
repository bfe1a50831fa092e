// The Korean translation. This is a plain script that runs before the page's module; see lang.ts.

import sentences from "../../site/i18n/ko/sentences.json";
import ui from "../../site/i18n/ko/ui.json";
import { answer } from "./ko/answers.ts";
import { josa } from "./ko/josa.ts";
import { reasons } from "./ko/reasons.ts";
import type { Global } from "./language.ts";

/**
 * Renumbers the placeholders of a `why` template and its translation, in the order in which they appear in the
 * English text. The engine numbers the arguments of its phrases (translatable sentences) in the same way.
 */
function asPhrase([english, korean]: [string, string]): [string, string] {
  const slots: string[] = [];
  const key = english.replace(/\{\d\}/g, (slot) => `{${slots.push(slot) - 1}}`);
  return [key, korean.replace(/\{\d\}/g, (slot) => `{${slots.indexOf(slot)}}`)];
}

(globalThis as Global).partitaLanguage = {
  ui: new Map(Object.entries(ui)),
  sentences: new Map([...Object.entries(reasons).map(asPhrase), ...Object.entries(sentences)]),
  reasons: new Map(Object.entries(reasons)),
  inflect: josa,
  answer,
};
