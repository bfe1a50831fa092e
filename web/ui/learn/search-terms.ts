// Turns English and Korean text into the terms that the search compares.

/** The vocabulary of one language, as a file in lang/search exports it. */
export interface Words {
  /** Words that the search ignores, separated by white space. */
  fillers: string;
  /** One line for each group of words with the same meaning. The first word is English. */
  synonyms: string;
  /**
   * What people ask for, by page: "learn/retry: idempotent producer; retries". The page's address is relative to the
   * site. An indented line continues the line above.
   */
  phrases: string;
}

const isKorean = (word: string): boolean => /^[가-힣]/.test(word);

/** Matches the particle behind a Korean noun of one syllable. Longer words are cut to two syllables anyway. */
const particle = /(?<=^.)(은|는|이|가|을|를|에|의|도|만|로|와|과|랑).*/;

/**
 * Returns a word without its ending. For example, rebalance and rebalancing have the same stem. Most Korean nouns
 * and verbs are told apart by their first two syllables.
 */
function stem(word: string): string {
  if (isKorean(word)) return word.replace(particle, "").slice(0, 2);
  if (word.length < 4 || word.includes(".")) return word;
  return word
    .replace(/(?<=..)(ies|ied|y)$|(?<=...)(ing|ed|es|e)$|(?<=[^su])s$/, "")
    .replace(/([gmnpt])\1$/, "$1");
}

/** Returns the words of a text in lower case. A name such as linger.ms or ZooKeeper gives itself and its parts. */
function split(text: string): string[] {
  const plain = text.replaceAll(/['’]/g, "").replaceAll(/\b(shut|roll)s? (down|back)\b/gi, "$1$2");
  const names = plain.match(/[a-z]{2,}(\.[a-z]{2,})+|([A-Z][a-z]+){2,}/g) ?? [];
  const spaced = plain.replaceAll(/(?<=[a-z])(?=[A-Z][a-z])/g, " ").toLowerCase();
  // Korean letters directly behind a Latin word are its particle, as in "lag이".
  const words = spaced
    .replaceAll(/(?<=[a-z])[가-힣]{1,3}(?![가-힣])/g, "")
    .match(/[가-힣]+|[\p{L}\p{N}]+?(?![a-z\d])/gu);
  return [...(words ?? []), ...names.map((name) => name.toLowerCase())];
}

/** Vocabulary combines the words of one or more languages. */
export class Vocabulary {
  /** The phrases for each page, by its address. */
  readonly phrases = new Map<string, string[]>();
  private readonly fillers = new Set<string>();
  /** The term for each synonym. An English key is a stem. A Korean key is the start of a word. */
  readonly meanings = new Map<string, string>();

  constructor(languages: Words[]) {
    for (const { fillers, synonyms, phrases } of languages) {
      for (const word of fillers.split(/\s+/)) this.fillers.add(word);
      for (const line of synonyms.trim().split("\n")) {
        const words = line.split(" ");
        for (const word of words) this.meanings.set(isKorean(word) ? word : stem(word), stem(words[0]!));
      }
      for (const [, page, list] of phrases.replaceAll(/\n +/g, " ").matchAll(/^(\S+): (.*)$/gm))
        this.phrases.set(page!, [...(this.phrases.get(page!) ?? []), ...list!.split(";")]);
    }
  }

  /** Returns the different terms of a text. If the text has only fillers, they are its terms. */
  terms(text: string): string[] {
    const all = split(text);
    const telling = all.filter((word) => !this.fillers.has(word));
    return [...new Set((telling.length > 0 ? telling : all).flatMap((word) => this.termsOf(word)))];
  }

  /** Returns the terms of one word. A Korean word can join several nouns, as 컨슈머그룹 does. */
  private termsOf(word: string, minLength = 1): string[] {
    if (!isKorean(word)) return [this.meanings.get(stem(word)) ?? stem(word)];
    for (let end = word.length; end >= minLength; end--) {
      const term = this.meanings.get(word.slice(0, end));
      if (term) return [term, ...(end < word.length ? this.termsOf(word.slice(end), 2) : [])];
    }
    return minLength > 1 ? [] : [stem(word)];
  }
}
