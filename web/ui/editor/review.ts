// This file asks the engine to review a draft, and decodes the result. The format is in engine/room/editor/draft.go.

import { translate } from "../lang/sentences.ts";
import { Desk } from "../source/desk.ts";

/** A button that the author can add. `button` is the text after "# button:". */
export interface Offer {
  label: string;
  button: string;
}

/** A change that the engine has tried. `lines` replaces the goal's line, and `button` is added unless it is empty. */
export interface Repair {
  label: string;
  lines: string;
  button: string;
}

/** A result about one line. Lines are numbered from 1, and 0 means the whole draft. */
export interface Finding {
  kind: "error" | "warning" | "good";
  line: number;
  headline: string;
  evidence: string;
  repair?: Repair;
}

/** A part of a lesson as the learner sees it. It is shown while the cursor is in `line` or below it. */
export interface Scene {
  line: number;
  heading: string;
  text: string;
  script: string;
  answers: { text: string; right: boolean }[];
}

/** A command in plain words, and the settings that these words leave out. */
export interface Sentence {
  line: string;
  text: string;
  settings: string;
}

export interface Review {
  text: string; // the draft that was reviewed
  done: boolean; // false while the engine still tries the goals
  full: boolean; // true if the figure needs the full engine
  findings: Finding[];
  offers: Offer[];
  scenes: Scene[];
  sentences: Sentence[];
}

export const emptyReview = (text: string): Review => ({
  text,
  done: false,
  full: false,
  findings: [],
  offers: [],
  scenes: [],
  sentences: [],
});

function offerOf([label = "", line = "", labelled]: string[]): Offer {
  return { label, button: labelled ? `"${label}" ${line}` : line };
}

/** Returns a copy of a review with the rows of an engine's answer added. */
export function addRows(review: Review, rows: string): Review {
  const { findings, offers, scenes, sentences } = (review = structuredClone(review));
  for (const row of rows.split("\x1e")) {
    const [kind, ...fields] = row.split("\x1f").map(translate);
    const [first = "", a = "", b = "", c = ""] = fields;
    const line = Number(first);
    if (kind === "error") findings.push({ kind, line, headline: a, evidence: "" });
    if (kind === "warning") findings.push({ kind, line, headline: a, evidence: b });
    if (kind === "goal") findings.push({ kind: a ? "warning" : "good", line, headline: b, evidence: c });
    if (kind === "repair")
      findings.at(-1)!.repair = { label: a, lines: b, button: offerOf(fields.slice(3)).button };
    if (kind === "line") sentences.push({ line: first, text: a, settings: b });
    if (kind === "offer") offers.push(offerOf(fields));
    if (kind === "scene") scenes.push({ line, heading: a, text: b, script: c, answers: [] });
    if (kind === "answer") scenes.at(-1)!.answers.push({ text: first, right: a !== "" });
  }
  return review;
}

/** Reviews one draft at a time. Each draft gets its own worker, so that a slow review can be ended. */
export class Reviewer {
  private desk: Desk | undefined;

  /** The callback is called twice for each draft: with the quick part of the review, and with the whole review. */
  constructor(private report: (review: Review) => void) {}

  stop(): void {
    this.desk?.close();
    this.desk = undefined;
  }

  async start(text: string): Promise<void> {
    this.stop();
    const desk = (this.desk = new Desk());
    const draft = text.replace(/[\x1e\x1f]/g, " ");
    let review = emptyReview(text);
    try {
      review.full = (await desk.call("needsConsole", draft)) !== "";
      review = addRows(review, await desk.call("read", draft));
      if (desk === this.desk) this.report(review);
      review = addRows(review, await desk.call("try", draft));
    } catch (error) {
      const headline = error instanceof Error ? error.message : String(error);
      review = {
        ...review,
        findings: [...review.findings, { kind: "error", line: 0, headline, evidence: "" }],
      };
    }
    if (desk !== this.desk) return;
    this.stop();
    this.report({ ...review, done: true });
  }
}
