import type { words as Words } from "../lang/lesson-list.ts";
import { type Finding, isLog, maxLines, readLog } from "./log-matching.ts";

// Answers a pasted log on the page that lists all errors. Like search.ts, this file gets its texts as a parameter.

/** The number of characters that a quotation shows on each side of the recognized words. */
const margin = 70;

/** The number of unknown lines that the answer quotes. */
const maxUnknown = 3;

function create(tag: string, className: string, ...children: (Node | string)[]): HTMLElement {
  const element = Object.assign(document.createElement(tag), { className });
  element.append(...children);
  return element;
}

const shorten = (text: string, length: number): string =>
  text.length > length ? `${text.slice(0, length)}…` : text;

/** Returns the user's line with the recognized words marked. */
function quoteLine({ line, span: [start, end] }: Finding): HTMLElement {
  const before = start > margin ? `…${line.slice(start - margin, start)}` : line.slice(0, start).trimStart();
  const known = create("mark", "", shorten(line.slice(start, end), 3 * margin));
  return create("samp", "", before, known, shorten(line.slice(end), margin));
}

/** Returns a card with the title, the grade and the meaning from the page's item in the list. */
function renderFinding(finding: Finding, item: HTMLElement, words: typeof Words): HTMLElement {
  const link = item.querySelector("a")!.cloneNode(true) as HTMLElement;
  link.append(quoteLine(finding), create("span", "next", words.whatToDo));
  if (finding.count > 1) link.querySelector(".grade")!.after(create("span", "", words.times(finding.count)));
  return create("div", "finding", link);
}

/** Returns the part of the answer that quotes the warnings and errors without a page. */
function renderUnknown(lines: string[], words: typeof Words): HTMLElement {
  const quoted = lines.slice(0, maxUnknown).map((line) => create("samp", "", shorten(line, 4 * margin)));
  return create("div", "unknown", create("b", "", words.unknownLines(lines.length)), ...quoted);
}

/** Answers each change of the page's field. While the answer is complete, the style sheet hides the list. */
export function answerLogs(page: HTMLElement, words: typeof Words): void {
  const field = page.querySelector("textarea")!;
  const answer = page.querySelector(".reading")!;
  const items = [...page.querySelectorAll<HTMLElement>("li[data-grade]")];
  const update = (): void => {
    const { findings, unknown } = readLog(
      field.value,
      items.map((item) => item.dataset),
    );
    const parts = findings.map((finding) => renderFinding(finding, items[finding.page]!, words));
    if (parts.length > 0 && unknown.length > 0) parts.push(renderUnknown(unknown, words));
    if (parts.length === 0 && isLog(field.value))
      parts.push(create("div", "unknown", create("b", "", words.unknownLog), create("p", "", words.tryMore)));
    page.classList.toggle("answered-log", parts.length > 0);
    // A part of a log line has no time stamp. The list below it then shows guesses, and must say so.
    if (parts.length === 0 && field.value.trim().split(/\s+/).length > 3)
      parts.push(create("p", "", words.onlySimilar));
    if (field.value.split("\n").length > maxLines) parts.unshift(create("p", "", words.onlyLast(maxLines)));
    answer.replaceChildren(...parts);
  };
  field.addEventListener("input", update);
  update(); // the user can have pasted before this module loaded
}
