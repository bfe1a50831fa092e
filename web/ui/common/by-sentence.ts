import { html, type TemplateResult } from "lit";

/** Renders a headline's text. A projector shows only the first sentence large, and the others in a smaller line. */
export function bySentence(text: string, show = (part: string): unknown => part): TemplateResult {
  const end = text.search(/[.?!] /) + 1 || text.length;
  return html`${show(text.slice(0, end))}<span class="later">${show(text.slice(end))}</span>`;
}
