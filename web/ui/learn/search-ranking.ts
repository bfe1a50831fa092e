// Ranks pages for a query. A query is often a whole sentence, in English or Korean.

import type { Vocabulary } from "./search-terms.ts";

/** The texts by which the search finds a page. */
export interface Page {
  /** The page's title, and the phrases that people use for its subject. */
  phrases: string[];
  /** Further words of the page. They count less. */
  text: string;
}

interface Indexed {
  phrases: string[][];
  /** How much the page is about each term, from 0 to 1. */
  about: Map<string, number>;
}

/** Reports whether two words differ by one added, missing or changed letter, or by two swapped letters. */
function isTypo(a: string, b: string): boolean {
  let i = 0;
  while (i < a.length && a[i] === b[i]) i++;
  const rest = (skipA: number, skipB: number): boolean => a.slice(i + skipA) === b.slice(i + skipB);
  return rest(1, 0) || rest(0, 1) || rest(1, 1) || (a[i] === b[i + 1] && a[i + 1] === b[i] && rest(2, 2));
}

/** Index scores a fixed list of pages. */
export class Index {
  private readonly pages: Indexed[];
  /** The weight of each term. A term of few pages weighs more. */
  private readonly weights = new Map<string, number>();
  private readonly vocabulary: Vocabulary;

  constructor(pages: Page[], vocabulary: Vocabulary) {
    this.vocabulary = vocabulary;
    const counts = new Map<string, number>();
    this.pages = pages.map((page) => {
      const phrases = page.phrases.map((phrase) => vocabulary.terms(phrase));
      const about = new Map(vocabulary.terms(page.text).map((term) => [term, 0.4]));
      // Each phrase with the term halves the distance to 1.
      for (const term of phrases.flat()) about.set(term, (1 + (about.get(term) ?? 0.3)) / 2);
      for (const [term, share] of about) counts.set(term, (counts.get(term) ?? 0) + share);
      return { phrases, about };
    });
    for (const [term, count] of counts)
      this.weights.set(term, Math.log(1 + pages.length / Math.max(1, count)));
  }

  /**
   * Returns a score from 0 to 1 for each page. One half is the share of the query that the page covers. The other
   * half is the similarity of the query to the page's closest phrase.
   */
  scores(query: string): number[] {
    const terms = [...new Set(this.vocabulary.terms(query).map((term) => this.correct(term)))];
    const whole = this.weigh(terms) || 1;
    return this.pages.map(({ phrases, about }) => {
      const covered = terms.reduce((sum, term) => sum + this.weigh([term]) * (about.get(term) ?? 0), 0);
      if (covered === 0) return 0;
      const similarity = (phrase: string[]): number =>
        (2 * this.weigh(phrase.filter((term) => terms.includes(term)))) / (whole + this.weigh(phrase));
      return (covered / whole + Math.max(0, ...phrases.map(similarity))) / 2;
    });
  }

  /** Returns the sum of the terms' weights. An unknown term weighs as much as a fairly rare one. */
  private weigh(terms: string[]): number {
    return terms.reduce(
      (sum, term) => sum + (this.weights.get(term) ?? Math.log(2 + this.pages.length / 5)),
      0,
    );
  }

  /** Returns the commonest known term that the user may still be typing, or may have mistyped. */
  private correct(term: string): string {
    if (this.weights.has(term) || term.length < 3) return term;
    const { meanings } = this.vocabulary;
    const near = [...this.weights.keys(), ...meanings.keys()]
      .filter(
        (known) => known.startsWith(term) || (term.length > 4 && known[0] === term[0] && isTypo(term, known)),
      )
      .map((known) => meanings.get(known) ?? known);
    return near.sort((a, b) => this.weigh([a]) - this.weigh([b]))[0] ?? term;
  }
}
