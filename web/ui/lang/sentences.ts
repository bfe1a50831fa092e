import { argEnd, argMark, phraseMark } from "../shared/constants.ts";
import { pick } from "./lang.ts";

/** Sentences that Go tells. English needs no words of its own: it is what Go wrote. */
const words = /* @__PURE__ */ pick("sentences", {
  /** A sentence in the language, by its English with {0}, {1} and so on for the arguments; undefined without a translation. */
  say: (_key: string, _args: string[]): string | undefined => undefined,
});

export type SentenceWords = typeof words;

// The characters that keep a phrase's words and arguments apart.
const marks = /[\x01-\x03]/g;

/** A phrase of the engine's in the page's language; other text as it is. */
export function translate(text: string): string {
  if (text.charCodeAt(0) !== phraseMark) return text;
  const between: string[] = []; // the fixed words around the arguments
  const args: string[] = [];
  let depth = 0;
  let from = 1;
  for (let i = 1; i < text.length; i++) {
    const c = text.charCodeAt(i);
    if (c === argMark && depth++ === 0) {
      between.push(text.slice(from, i));
      from = i + 1;
    } else if (c === argEnd && depth > 0 && --depth === 0) {
      args.push(translate(text.slice(from, i)));
      from = i + 1;
    }
  }
  between.push(text.slice(from));
  const join = (parts: string[]): string => between.map((fixed, i) => fixed + (parts[i] ?? "")).join("");
  // The output of a script line has no translation as a whole, but the phrases in it do.
  return words.say(join(args.map((_, i) => `{${i}}`)), args) ?? join(args).replace(marks, "");
}
