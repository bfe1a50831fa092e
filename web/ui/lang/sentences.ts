import { argEnd, argMark, phraseMark } from "../shared/constants.ts";
import { format, language } from "./lang.ts";

// The control characters that separate a phrase's fixed text from its arguments.
const marks = /[\x01-\x03]/g;

/** Translates a phrase from the engine into the page's language. Other text is returned unchanged. */
export function translate(text: string): string {
  if (text.charCodeAt(0) !== phraseMark) return text;
  const between: string[] = []; // the pieces of fixed text around the arguments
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
  const translation = language?.sentences.get(join(args.map((_, i) => `{${i}}`)));
  // The output of a script line has no translation as a whole, but the translatable sentences inside it are
  // translated.
  return translation ? format(translation, args) : join(args).replace(marks, "");
}
