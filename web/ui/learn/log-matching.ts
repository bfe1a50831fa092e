// Finds the error pages for a pasted log. The wordings come from the pages (web/site/page/text/errors), so this file
// knows only the shape of logs: levels, stack traces, and the ways in which tools escape them.

/** The data attributes of one item in the list of errors. Items of other lists have none of them. */
export interface ErrorPage {
  /** Error codes and exceptions, separated by commas. */
  names?: string;
  /** Wordings, one a line. "…" stands for any text and "#" for a number. A hint begins with "?". */
  lines?: string;
  /** How bad the error is, as a number. A higher grade is worse. */
  grade?: string;
}

/** A page that explains a part of the log. */
export interface Finding {
  /** The index of the page. */
  page: number;
  /** The clearest line that leads to the page. */
  line: string;
  /** The start and the end of the recognized words in that line. */
  span: [number, number];
  /** The number of log entries that lead to the page. */
  count: number;
}

export interface Reading {
  /** The pages, worst error first. Pages that have only a hint come last. */
  findings: Finding[];
  /** The first line of each warning or error that leads to no page. */
  unknown: string[];
}

/** How much a clue proves. Within a line, only the strongest clues count. */
const strengths = { hint: 0, name: 1, wording: 2 };

interface Clue {
  page: number;
  strength: number;
  pattern: RegExp;
}

interface Hit extends Clue {
  line: string;
  span: [number, number];
}

/** These limits keep the page responsive if a whole log file is pasted. The end of a log is read. */
export const maxLines = 2000;
const maxLineLength = 4000;

const timeOfDay = /\d\d:\d\d:\d\d|%\d\|\d+\.\d+\|/;
const level = /\b(TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL|SEVERE)\b|level"?[=:]/;
const complaint = /\b(warn|warning|error|fatal|severe)\b|\w(Exception|Error)\b|%[0-4]\|/i;
const calmLevel = /\b(TRACE|DEBUG|INFO)\b/;
const stackFrame = /^\s*(at \S+ ?\(.*\)[^:]{0,80}$|File ".*", line \d|\.\.\. \d+ )/;
const continuation = /^(\s|Caused by|([a-z]\w*\.)+[A-Z]\w*(:|$))/;

/** Names and hints also occur in other software. They count only at the start, or in a text with these words. */
const aboutKafka =
  /kafka|broker|topic|partition|consumer|producer|coordinator|replica|offset|correlation|transaction|connector|listener|NetworkClient|:\d?909\d|^\s*javax?\.net\./i;

/** Reports whether a text was pasted from a log. Otherwise the user has typed it as a question. */
export const isLog = (text: string): boolean =>
  timeOfDay.test(text) || level.test(text) || /\w(Exception|Error): \S|\n\s+at \S/.test(text);

/** Returns the pattern for a wording. The pattern ignores case, and matches only whole words. */
function compileWording(words: string): RegExp {
  const source = words
    .replaceAll(/[.*+?^${}()|[\]\\]/g, "\\$&")
    .replaceAll(/ ?… ?/g, ".{0,600}?")
    .replaceAll("#", "-?\\d+")
    .replaceAll(" ", "\\s+");
  return new RegExp(`${/^\w/.test(words) ? "\\b" : ""}${source}${/\w$/.test(words) ? "\\b" : ""}`, "i");
}

/**
 * Returns the pattern for the name of an error. A Java package before the name must be Kafka's, written out or
 * abbreviated: java.util.concurrent has a TimeoutException too.
 */
const compileName = (name: string): RegExp =>
  new RegExp(`${name}(?![\\w-])(?<=(?:^|[^\\w.-]|(?:[kK]afka|\\.k\\.|Errors)[\\w.]*)${name})`);

/** The compiled names and wordings. Compiling all of them for each key that the user types would be slow. */
const compiled = new Map<string, RegExp>();

function compileOnce(text: string, compile: (text: string) => RegExp): RegExp {
  if (!compiled.has(text)) compiled.set(text, compile(text));
  return compiled.get(text)!;
}

function collectClues(pages: ErrorPage[]): Clue[] {
  return pages.flatMap(({ names, lines }, page) => [
    ...(names ? names.split(",") : []).map((name) => ({
      page,
      strength: strengths.name,
      pattern: compileOnce(name, compileName),
    })),
    ...(lines ? lines.split("\n") : []).map((words) => ({
      page,
      strength: words.startsWith("?") ? strengths.hint : strengths.wording,
      pattern: compileOnce(words.replace(/^\?/, ""), compileWording),
    })),
  ]);
}

/**
 * Returns the lines of a log without stack frames. It removes colours, the escapes of JSON, and the container's name
 * that Docker Compose puts before each line.
 */
function splitLines(text: string): string[] {
  return text
    .replaceAll(/(\x1b|\\u001b)\[[\d;]*m/g, "")
    .replaceAll(/(\\r)?\\n(\\t)?/g, "\n\t")
    .replaceAll(/\\u0027|\\'|’/g, "'")
    .split(/\r?\n|\r/)
    .slice(-maxLines)
    .map((line) => line.slice(0, maxLineLength).replace(/^[\w.-]+ +\| /, ""))
    .filter((line) => line.trim() && !stackFrame.test(line));
}

/** Groups lines into log entries. An exception and its causes belong to the line before them. */
function splitEntries(lines: string[]): string[][] {
  const entries: string[][] = [];
  for (const line of lines) {
    const last = entries.at(-1);
    if (last && (continuation.test(line) || /: *$/.test(last.at(-1)!)) && !timeOfDay.test(line))
      last.push(line);
    else entries.push([line]);
  }
  return entries;
}

const contains = ({ span: outer }: Hit, { span: inner }: Hit): boolean =>
  outer[0] <= inner[0] && inner[1] <= outer[1] && outer[1] - outer[0] > inner[1] - inner[0];

/**
 * Returns the strongest clues in a line, last clue first: a message names its cause at the end. A clue inside a
 * longer clue does not count, and only the last hint counts.
 */
function matchLine(line: string, clues: Clue[]): Hit[] {
  const hits = clues.flatMap((clue): Hit[] => {
    const found = clue.pattern.exec(line);
    return found ? [{ ...clue, line, span: [found.index, found.index + found[0].length] }] : [];
  });
  const strongest = Math.max(...hits.map((hit) => hit.strength));
  const best = hits
    .filter((hit) => hit.strength === strongest)
    .filter((hit, _, all) => !all.some((other) => contains(other, hit)))
    .sort((a, b) => b.span[0] - a.span[0]);
  return strongest === strengths.hint ? best.slice(0, 1) : best;
}

/** Returns the clues in one log entry, root cause first. If the entry has a known wording, names add nothing. */
function matchEntry(entry: string[], clues: Clue[]): Hit[] {
  const hits = entry.flatMap((line) => matchLine(line, clues).reverse()).reverse();
  const hasWording = hits.some((hit) => hit.strength === strengths.wording);
  return hits.filter((hit) => !hasWording || hit.strength !== strengths.name);
}

/** Returns one finding for each page, in the order that Reading describes. */
function rankFindings(entries: Hit[][], pages: ErrorPage[]): Finding[] {
  const clearest = new Map<number, Hit>();
  for (const hit of entries.flat())
    if (hit.strength > (clearest.get(hit.page)?.strength ?? -1)) clearest.set(hit.page, hit);
  const rank = (hit: Hit): number => (hit.strength === strengths.hint ? -1 : Number(pages[hit.page]!.grade));
  return [...clearest.values()]
    .sort((a, b) => rank(b) - rank(a))
    .map(({ page, line, span }) => ({
      page,
      line,
      span,
      count: entries.filter((hits) => hits.some((hit) => hit.page === page)).length,
    }));
}

/** Returns the pages that explain a log. The text can be a part of a line, many lines, or a stack trace. */
export function readLog(text: string, pages: ErrorPage[]): Reading {
  const isKafkas = aboutKafka.test(text);
  const clues = collectClues(pages).filter(
    ({ strength, pattern }) =>
      isKafkas || strength === strengths.wording || pattern.exec(text.trim())?.index === 0,
  );
  const lines = splitLines(text);
  const entries = splitEntries(lines);
  const hits = entries.map((entry) => matchEntry(entry, clues));
  if (lines.length > 1 && lines.length <= 10 && hits.flat().length === 0) {
    // A terminal or a mail program can have wrapped one line, between words or inside a word.
    const joined = [" ", ""].map((glue) => matchLine(lines.join(glue), clues)).find((all) => all.length > 0);
    if (joined) return { findings: rankFindings([joined], pages), unknown: [] };
  }
  const unknown = entries.filter(
    ([first], i) => hits[i]!.length === 0 && complaint.test(first!) && !calmLevel.test(first!),
  );
  return { findings: rankFindings(hits, pages), unknown: unknown.map(([first]) => first!.trim()) };
}
