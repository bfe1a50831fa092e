import { html, nothing, type TemplateResult } from "lit";
import { words } from "../lang/app.ts";
import type { Named, Stage } from "../source/frame.ts";

/** A title with more characters than these limits gets a smaller font, so that it stays in its lines. */
const [longFrom, longestFrom] = [80, 96];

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

/** Renders the headline of the Group view: the receipt of a rebalance, or a step of its replay. */
export function receipt(stage: Stage, ask: (question: string) => void): TemplateResult {
  // A Korean syllable is as wide as two letters.
  const length = stage.title.length + (stage.title.match(/[가-힣]/g)?.length ?? 0) * 0.7;
  return html`<section class="headline receipt">
    <div aria-live=${stage.steps ? "polite" : "off"}><p class=${length > longestFrom ? "longer" : length > longFrom ? "long" : ""}>${withColors(stage.title, stage.names)}</p>
      <small>${stage.detail}</small></div>
    ${stage.why ? html`<button type="button" class="plain why" @click=${() => ask(stage.why)}>${words.why}</button>` : nothing}</section>`;
}
