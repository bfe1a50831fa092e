// Translation of the page's texts. Each area of the UI has a file with its English texts in this folder. No other
// TypeScript file may contain text for users. Another language is a separate script (ko.ts), which the page loads
// before its module. That script stores its catalogues on globalThis, so no code waits for them and English pages
// do not download them.

import { fill } from "./fill.ts";
import type { Arguments, Global } from "./language.ts";

/** The language of the page. It is undefined for English. */
export const language = (globalThis as Global).partitaLanguage;

/**
 * Returns a text in the page's language: say("{0} is not here any more.", name). The English template is also the
 * key of its translation in web/site/i18n/ko/ui.json, so it must be a string literal.
 *
 * A singular and its plural are two templates. If one English text needs two translations, add a context after a
 * bar, as in say("Keys|keyboard"). The context is part of the key, and is never shown.
 */
export function say<T extends string>(template: T, ...args: Arguments<T>): string {
  return format(language?.ui.get(template) ?? template.split("|")[0]!, args as string[]);
}

/** Replaces the placeholders of a template that is already in the page's language. */
export function format(template: string, args: string[]): string {
  const text = fill(template, ...args);
  return language?.inflect(text) ?? text;
}

/** Formats an offset. A frame uses -1 for an unknown value, which is shown as "?" and never as 0. */
export const known = (n: number): string => (n < 0 ? "?" : String(n));

/** Formats 1234567 as "1,234,567". All supported languages use this format. */
export function count(n: number): string {
  return String(n).replace(/\B(?=(\d{3})+$)/g, ",");
}
