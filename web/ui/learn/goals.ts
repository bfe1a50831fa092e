import { html, nothing, type TemplateResult } from "lit";
import { ref } from "lit/directives/ref.js";
import { lacking } from "../app/unmet-goal-text.ts";
import { addStyles } from "../common/add-styles.ts";
import { words } from "../lang/task.ts";
import css from "./refusal.lazy.css";

addStyles(css);

/** The current state of one goal of a lesson. */
export interface GoalState {
  says: string;
  met: boolean;
  missing: string;
  at: number; // the cluster's time when the goal was reached, in ms; -1 if not reached
}

/** The labels that a screen reader announces for a list of goals. */
export interface GoalWords {
  goals: string;
  reached: string;
  open: string;
}

/**
 * Renders the goals. The callback `point` gets the index of the hovered or focused goal, and -1 when the pointer
 * or focus leaves the goal.
 */
export const goalList = (
  goals: GoalState[],
  point: (goal: number) => void,
  told: GoalWords = words,
): TemplateResult =>
  html`<ul class="goals" aria-label=${told.goals}>${goals.map(
    (
      { says, met, missing },
      i,
    ) => html`<li class=${met ? "met" : ""} tabindex="0" @pointerenter=${() => point(i)} @pointerleave=${() => point(-1)} @focus=${() => point(i)} @blur=${() => point(-1)}>
      <i role="img" aria-label=${met ? told.reached : told.open}>${met ? "✓" : nothing}</i>
      <span><b>${says}</b>${missing ? html`<small>${lacking(missing)}</small>` : nothing}</span></li>`,
  )}</ul>`;

/** Scrolls a new element into view, once it is on the page. */
const reveal = (element?: Element): void =>
  void requestAnimationFrame(() => element?.scrollIntoView({ block: "nearest" }));

/** Renders why a win does not count. With the callback `restart`, it also offers to start the task again. */
export const refusalOf = (why: string, restart?: () => void): TemplateResult | typeof nothing =>
  why
    ? html`<div class="refusal" role="alert" ${ref(reveal)}><p><b>${words.refused}</b> ${why}</p>
      ${restart ? html`<p>${words.goOn} <button type="button" @click=${restart}>${words.restart}</button></p>` : nothing}</div>`
    : nothing;
