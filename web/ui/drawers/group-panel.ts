import { html, nothing, type TemplateResult } from "lit";
import { property, state } from "lit/decorators.js";
import { addStyles } from "../common/add-styles.ts";
import { LightElement } from "../common/light-element.ts";
import { lineOf } from "../common/script-lines.ts";
import { words } from "../lang/group-panel.ts";
import type { Frame, Group } from "../source/frame.ts";
import css from "./group-panel.lazy.css";

addStyles(css);

/**
 * The base class of the drawers that show one consumer group. It dispatches two events: "go" (detail: the time to
 * seek to, in ms) and "ask" (detail: a `why` question).
 */
export abstract class GroupPanel extends LightElement {
  @property({ attribute: false }) frame: Frame | null = null;
  /** The name of the group that is selected on the stage; empty if no group is selected. */
  @property() group = "";
  @state() private chosen = "";

  protected abstract readonly name: string;
  protected abstract body(frame: Frame, group: Group): TemplateResult;

  protected override willUpdate(changed: Map<string, unknown>): void {
    if (changed.has("group") && this.group) this.chosen = this.group;
  }

  protected go(ms: number): void {
    if (this.frame && !this.frame.live)
      this.dispatchEvent(new CustomEvent<number>("go", { detail: ms, bubbles: true }));
  }

  /** Dispatches an "ask" event with a `why` question (see engine/explain/why). */
  protected ask(...question: string[]): void {
    this.dispatchEvent(new CustomEvent<string>("ask", { detail: lineOf(question), bubbles: true }));
  }

  protected override render(): TemplateResult {
    const { frame } = this;
    const groups = frame?.groups ?? [];
    const group = groups.find((g) => g.name === this.chosen) ?? groups[0];
    return html`<section aria-label=${this.name}>
      ${
        groups.length > 1
          ? html`<div class="switch" role="group" aria-label=${words.group}>${groups.map(
              (g) =>
                html`<button type="button" aria-pressed=${g === group} @click=${() => (this.chosen = g.name)}>${g.name}</button>`,
            )}</div>`
          : nothing
      }
      ${frame && group ? this.body(frame, group) : html`<p class="hint">${words.noGroup}</p>`}
    </section>`;
  }
}
