/** Translations, keyed by the English template. */
type Catalogue = ReadonlyMap<string, string>;

/** Everything that a page needs to show a language other than English. */
export interface Language {
  /** Translations of the texts that TypeScript code passes to say(). */
  ui: Catalogue;
  /** The sentences that Go passes to texts.Say. */
  sentences: Catalogue;
  /** Chooses the word endings that depend on the arguments of a text. */
  inflect(text: string): string;
  /** Translates the output of script lines into a list of texts and tables. A table's first row is its header. */
  answer(text: string, asked: string): (string | string[][])[];
}

/** globalThis, where the script of a language stores its Language. English pages have none. */
export interface Global {
  partitaLanguage?: Language;
}

/** The arguments of a template: one for each of its placeholders. */
export type Arguments<
  T extends string,
  Found extends unknown[] = [],
> = T extends `${string}{${Found["length"]}}${string}` ? Arguments<T, [...Found, string | number]> : Found;
