import { html, nothing, type PropertyValues, type TemplateResult } from "lit";
import { customElement, property } from "lit/decorators.js";
import { addStyles } from "../common/add-styles.ts";
import { LightElement } from "../common/light-element.ts";
import { words } from "../lang/goals.ts";
import type { Goal } from "../source/frame.ts";
import css from "./goals.lazy.css";
import { lacking } from "./unmet-goal-text.ts";

addStyles(css);

/** The detail of a partita-goal event: the goal's 1-based index, its text, and when it was reached, in ms. */
export interface Reached {
  id: number;
  says: string;
  at: number;
}

const met = (goal: Goal): boolean => goal.reached >= 0;

/**
 * Lists the goals of a run, each with its progress. It dispatches partita-goal when a goal is reached, and also
 * partita-solved when all goals are reached. Both events bubble. Goals that were already reached at the first
 * render cause no event.
 */
@customElement("partita-goals")
export class PartitaGoals extends LightElement {
  @property({ attribute: false }) goals: Goal[] = [];

  protected override updated(changed: PropertyValues<this>): void {
    const before = changed.get("goals");
    if (!before) return;
    const news = this.goals.flatMap((goal, i): Reached[] => {
      const was = before[i];
      return met(goal) && was?.says === goal.says && !met(was)
        ? [{ id: i + 1, says: goal.says, at: goal.reached }]
        : [];
    });
    for (const reached of news) this.send("partita-goal", reached);
    if (news.length > 0 && this.goals.every(met)) this.send("partita-solved", null);
  }

  private send(name: string, detail: Reached | null): void {
    this.dispatchEvent(new CustomEvent(name, { detail, bubbles: true, composed: true }));
  }

  protected override render(): TemplateResult {
    return goalList(
      this.goals.map((goal) => ({ ...goal, met: met(goal) })),
      { goals: words.title, reached: words.reached, open: words.open },
    );
  }
}

/**
 * Renders a list of goals, with the labels that a screen reader announces. With the callback `point`, a goal can get
 * the focus. The callback gets the index of the hovered or focused goal, and -1 when the pointer or focus leaves.
 */
export function goalList(
  goals: { says: string; met: boolean; missing: string }[],
  labels: { goals: string; reached: string; open: string },
  point?: (goal: number) => void,
): TemplateResult {
  const leave = (): void => point?.(-1);
  return html`<ul class="goals" aria-label=${labels.goals}>${goals.map(
    ({ says, met, missing }, i) => html`<li class=${met ? "met" : ""} tabindex=${point ? 0 : nothing}
      @pointerenter=${() => point?.(i)} @pointerleave=${leave} @focus=${() => point?.(i)} @blur=${leave}>
      <i role="img" aria-label=${met ? labels.reached : labels.open}>${met ? "✓" : nothing}</i>
      <span><b>${says}</b>${missing ? html` <small>${lacking(missing)}</small>` : nothing}</span></li>`,
  )}</ul>`;
}
