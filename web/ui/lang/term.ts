import { html, type TemplateResult } from "lit";
import type { Term } from "./glossary.ts";

/** Renders a glossary term that shows its definition on hover, focus or tap. */
export function term(id: Term, label: string): TemplateResult {
  return html`<button type="button" class="term" data-term=${id}>${label}</button>`;
}
