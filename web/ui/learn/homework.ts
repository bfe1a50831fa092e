// A lesson is homework if it is an author's own, is one file, or is embedded in another site. Homework suggests no
// action and shows no solution, and the student hands in a link to the run.

import { html, nothing, type TemplateResult } from "lit";
import { type actions, sendForm } from "../app/actions.ts";
import { goalList } from "../app/goals.ts";
import { addStyles } from "../common/add-styles.ts";
import { headerOf } from "../common/script-header.ts";
import { buttonsOf } from "../figure/buttons.ts";
import { handInButton } from "../figure/hand-in.ts";
import { words } from "../lang/hand-in.ts";
import { words as task } from "../lang/task.ts";
import { scriptOf } from "../run/share-link.ts";
import type { Frame } from "../source/frame.ts";
import type { Stage } from "./cluster.ts";
import css from "./task.lazy.css";

/**
 * Returns the row below the stage. It has the buttons of the lines "# button:" in the lesson's start, and the form
 * that sends a record if the task is about sending.
 */
export function homeworkActions(stage: Stage, solution: string[]): typeof actions {
  const items = headerOf(stage.getAttribute("script") ?? "").buttons ?? [];
  const topic = solution.map((line) => /^send (\S+)/.exec(line)?.[1]).find(Boolean);
  return (person, run) => {
    const buttons = (person.frame ? buttonsOf(person.frame, items) : []).map(
      ({ label, line }) =>
        html`<button type="button" title=${line} @click=${() => run(line)}>${label}</button>`,
    );
    return html`<section class="actions">${topic ? sendForm(person, topic, false, run) : nothing}${buttons}</section>`;
  };
}

export const handInOf = (lesson: { text: { question: string } }, stage: Stage): TemplateResult =>
  handInButton(() => stage.session!, { title: lesson.text.question, view: "" });

/** Replays the run in the page's address, and calls `show` with the state of its goals. */
export async function replayHandedIn(stage: Stage, show: (goals: TemplateResult) => void): Promise<void> {
  addStyles(css);
  const script = await scriptOf(location.hash);
  if (!stage.session) await new Promise((begins) => stage.addEventListener("frame", begins, { once: true }));
  stage.scene = null; // a page with a scene has no timeline
  stage.addEventListener("frame", (event) => {
    const goals = (event as CustomEvent<Frame>).detail.goals.map((goal) => ({
      ...goal,
      met: goal.reached >= 0,
    }));
    show(html`<p>${words.replays}</p>${goalList(goals, task)}`);
  });
  await stage.replay(script ?? "");
}
