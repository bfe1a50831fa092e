// A lesson's page contains its whole text, for users without JavaScript and for printing (web/site/page/lesson.templ).
// This file reads the question from that text; task-text.ts reads the rest.

/** One possible answer, with the script conditions that are true if it is the correct answer. */
export interface Option {
  says: string;
  conditions: string[];
}

/** A question: the script lines of its scenario, and its possible answers. */
export interface Choice {
  lines: string[];
  options: Option[];
}

/** The texts of a lesson that are shown until the user has chosen an answer. */
export interface QuestionText {
  claim: string;
  question: string;
  intro: Node[];
  before: Node[];
  asked: Node[];
  ask: Choice;
}

export const linesOf = (text: string | null | undefined): string[] => (text ? text.split("\n") : []);

export const partOf = (from: Element, name: string): HTMLElement | null =>
  from.querySelector(`[data-part="${name}"]`);
export const textOf = (from: Element, name: string): string => partOf(from, name)?.textContent?.trim() ?? "";
export const nodesOf = (from: Element, name: string): Node[] => [...(partOf(from, name)?.childNodes ?? [])];

export function choiceOf(from: Element, name: string): Choice | null {
  const list = partOf(from, name);
  return (
    list && {
      lines: linesOf(list.dataset["lines"]),
      options: [...list.querySelectorAll("li")].map((li) => ({
        says: li.textContent!.trim(),
        conditions: linesOf(li.dataset["lines"]),
      })),
    }
  );
}

export const readQuestion = (from: Element): QuestionText => ({
  claim: textOf(from, "claim"),
  question: textOf(from, "question"),
  intro: nodesOf(from, "intro"),
  before: nodesOf(from, "before"),
  asked: nodesOf(from, "asked"),
  ask: choiceOf(from, "ask")!,
});
