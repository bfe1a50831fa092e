// The preview of a lesson's text. It renders paragraphs, inline code and emphasis. The lesson's own page is rendered
// by the server, which also knows tables and pictures.

import { html, nothing, type TemplateResult } from "lit";
import { words } from "../lang/editor.ts";
import type { Scene } from "./review.ts";

function renderInline(text: string): (TemplateResult | string)[] {
  return text.split(/(`[^`]+`|\*\*[^*]+\*\*|\*[^*]+\*)/).map((part, i) => {
    if (i % 2 === 0) return part;
    if (part.startsWith("`")) return html`<code>${part.slice(1, -1)}</code>`;
    return part.startsWith("**") ? html`<b>${part.slice(2, -2)}</b>` : html`<em>${part.slice(1, -1)}</em>`;
  });
}

export function renderScene({ heading, text, answers }: Scene): TemplateResult {
  return html`<div class="scene"><h2>${heading}</h2>
    ${text.split(/\n\s*\n/).map((paragraph) => html`<p>${renderInline(paragraph)}</p>`)}
    ${
      answers.length > 0
        ? html`<ol>${answers.map(
            (a) => html`<li
              class=${a.right ? "right" : ""}>${a.text}${a.right ? html` <small>${words.rightAnswer}</small>` : nothing}</li>`,
          )}</ol>`
        : nothing
    }</div>`;
}
