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
    return html`<ul aria-label=${words.title}>${this.goals.map(
      (goal) => html`<li class=${met(goal) ? "met" : ""}>
        <i role="img" aria-label=${met(goal) ? words.reached : words.open}>${met(goal) ? "✓" : nothing}</i>
        <span>${goal.says}</span>${goal.missing ? html` <small>${lacking(goal.missing)}</small>` : nothing}</li>`,
    )}</ul>`;
  }
}
