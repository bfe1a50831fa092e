// Text matching for the search. A query is often a whole sentence, in English or Korean.

/** Stop words, which the search ignores. */
const little = new Set(
  (
    "a an and are although as at be because been but by can could did do does for from get gets got had has have how if in is it its " +
    "me my no not now of on or our should so still take takes than that the their them then there they this to too up use we " +
    "was were what when where which while who why will with would you your " +
    "가 계속 그 그냥 그대로 그런데 너무 더 돼요 안 어디 어떤 어떻게 언제 없는데 없어요 왜 우리 이 있나요 있어요 자꾸 좀 하나요 한 할 해야 했는데"
  ).split(" "),
);

/**
 * Normalizes text to lower-case letters and digits, so "dead-letter" and "min.insync.replicas" become separate
 * words. Korean syllables are decomposed (NFD), so that 늘어나 is a prefix of 늘어날.
 */
const plain = (text: string): string =>
  ` ${text
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]+/gu, " ")
    .trim()} `.normalize("NFD");

/** Matches the particles and verb endings of a Korean word, which do not change its meaning. */
const particles =
  /(.)(했는데|하는데|는데|했어요|졌어요|습니다|합니다|됩니다|까요|나요|네요|어요|해요|돼요|해도|하면|으면|에서는|에서|으로|에게|까지|부터|보다|마다|은|는|이|가|을|를|에|의|도|만|로|와|과)$/;

/** Restores the stem of a Korean verb whose last vowel is contracted: 느려요 comes from 느리다, and 멈췄어요 from 멈추다. */
const verb = (word: string): string =>
  word
    .normalize("NFD")
    .replace(/\u1167\u11bb?$/, "\u1175") // replace the vowel ㅕ with ㅣ
    .replace(/\u116f\u11bb?$/, "\u116e") // replace the vowel ㅝ with ㅜ
    .normalize();

/** Returns a word without its ending. For example, rebalance and rebalancing have the same stem, as do 랙이 and 랙. */
function stem(word: string): string {
  if (/[가-힣]$/.test(word)) {
    const bare = word.replace(particles, "$1");
    return /요$/.test(word) ? verb(bare.replace(/(.)요$/, "$1")) : bare;
  }
  return word.length > 4 ? word.replace(/(ing|ies|ed|es|s|e|y)$/, "") : word.replace(/(...)[sy]$/, "$1");
}

/**
 * Returns one list for each word of the query: the word's stem and its synonyms. The parameter `known` holds the
 * groups of synonyms.
 */
function queryTerms(asked: string, known: string[][]): string[][] {
  const all = plain(asked).normalize().trim().split(" ");
  const telling = all.filter((word) => !little.has(word) && !/^[a-z]$/.test(word));
  const stems = new Set((telling.length > 0 ? telling : all).map(stem));
  return [...stems].map((word) => {
    const row = known.find((names) => names.some((name) => stem(name) === word));
    return (row?.map(stem) ?? [word]).map((name) => ` ${name}`.normalize("NFD"));
  });
}

/** Returns a score from 0 to 1 for each text: the share of the query that it contains. Rare words weigh more. */
export function matchScores(texts: string[], asked: string, known: string[][]): number[] {
  const all = texts.map(plain);
  const found = texts.map(() => 0);
  let most = 0;
  for (const names of queryTerms(asked, known)) {
    const having = all.map((text) => names.some((name) => text.includes(name)));
    const weight = Math.log(1 + texts.length / Math.max(1, having.filter(Boolean).length));
    most += weight;
    for (const [i, has] of having.entries()) if (has) found[i]! += weight;
  }
  return found.map((weight) => weight / most);
}

/**
 * Reports whether the text contains any name from the comma-separated list `known`. This is used to find error
 * names in log lines.
 */
export const names = (text: string, known: string): boolean =>
  known.split(",").some((name) => name && plain(text).includes(plain(name)));
