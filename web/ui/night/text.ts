import { linesOf, nodesOf, partOf, textOf } from "../learn/text.ts";

/** A possible repair attempt and its script lines. The field `helps` is false if the attempt is a trap. */
export interface Way {
  says: string;
  lines: string[];
  helps: boolean;
}

/** The texts of an on-call exercise, read from its page (web/site/page/night.templ). */
export interface NightText {
  complaint: string;
  calls: Node[];
  look: string; // the script line that the console runs at the start
  hints: Node[][];
  ways: Way[]; // the repairs, then the traps
  judged: string; // the task in the form that the engine's judge needs
  again: string;
  cause: string;
  after: Node[];
  work: Node[]; // the same repair in production; empty if the author gave none
  next: { href: string; says: string } | null;
}

export function readNight(from: Element): NightText {
  const next = partOf(from, "next") as HTMLAnchorElement | null;
  return {
    complaint: textOf(from, "complaint"),
    calls: nodesOf(from, "calls"),
    look: textOf(from, "look"),
    hints: [...from.querySelectorAll('[data-part="hint"]')].map((hint) => [...hint.childNodes]),
    ways: [...from.querySelectorAll<HTMLElement>('[data-part="way"], [data-part="trap"]')].map((way) => ({
      says: way.textContent!.trim(),
      lines: linesOf(way.dataset["lines"]),
      helps: way.dataset["part"] === "way",
    })),
    judged: from.querySelector<HTMLElement>("[data-task]")!.dataset["task"]!,
    again: textOf(from, "again"),
    cause: textOf(from, "cause"),
    after: nodesOf(from, "after"),
    work: nodesOf(from, "work"),
    next: next && { href: next.href, says: next.textContent!.trim() },
  };
}
