import { html, nothing, type TemplateResult } from "lit";
import { live } from "lit/directives/live.js";
import { addStyles } from "../common/add-styles.ts";
import type { Condition } from "../source/frame.ts";
import type { PartitaStage } from "../stage/stage.ts";
import css from "./conditions.lazy.css";

addStyles(css);

function list(host: PartitaStage, { label, hint, values }: Condition): TemplateResult {
  const choose = (event: Event): void =>
    void host.press(values[(event.target as HTMLSelectElement).selectedIndex]!);
  return html`<label title=${hint || nothing}><span>${label}</span>
    <select @change=${choose}>${values.map((a) => html`<option .selected=${live(a.chosen)}>${a.label}</option>`)}</select></label>`;
}

/** Renders what a user can change in a comparison. Go chooses it; see engine/explain/stage/comparison.go. */
export function conditions(host: PartitaStage): TemplateResult | typeof nothing {
  const all = host.layout?.conditions ?? [];
  return all.length > 0 ? html`<div class="conditions">${all.map((c) => list(host, c))}</div>` : nothing;
}
