import { html, nothing, type TemplateResult } from "lit";
import { bySentence } from "../common/by-sentence.ts";
import { words } from "../lang/app.ts";
import type { Named, Stage } from "../source/frame.ts";

/** Returns a text with each consumer's name in its colour. */
function withColors(text: string, names: Named[]): unknown[] {
  const patterns = names
    .map(({ name }) => name.replace(/[^\p{L}\p{N} ]/gu, "."))
    .sort((a, b) => b.length - a.length);
  if (patterns.length === 0) return [text];
  return text.split(new RegExp(`(?<![A-Za-z])(${patterns.join("|")})(?![A-Za-z0-9])`, "u")).map((part) => {
    const color = names.find(({ name }) => name === part)?.color;
    return color ? html`<span class="c${color}">${part}</span>` : part;
  });
}

/** Renders the headline about a rebalance: the receipt of a rebalance, or a step of its replay. */
export function receipt(stage: Stage, ask: (question: string) => void): TemplateResult {
  return html`<section class="headline receipt">
    <div aria-live=${stage.steps ? "polite" : "off"}><p>${bySentence(stage.title, (part) => withColors(part, stage.names))}</p>
      <small>${stage.detail.split(/(?<=[.?!] )/).map((text) => html`<span class="sentence">${text}</span>`)}</small></div>
    ${stage.why ? html`<button type="button" class="plain why" @click=${() => ask(stage.why)}>${words.why}</button>` : nothing}</section>`;
}
