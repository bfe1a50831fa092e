import { html, nothing, type TemplateResult } from "lit";
import { words as app } from "../lang/app.ts";
import { words } from "../lang/figure.ts";
import { type Frame, type Member, Tone } from "../source/frame.ts";

/**
 * Renders the sentence above a figure's picture: a question about the chosen consumer, an error, a caption, or the
 * latest event. The unseen captions give it the height of the longest one.
 */
export function renderSentence(
  frame: Frame | null,
  trouble: string,
  chosen: Member | undefined,
): TemplateResult {
  const captions = frame?.story.captions.filter(Boolean) ?? [];
  const isCaption = captions.length > 0 && !frame!.story.left;
  let text = frame?.stage.title || frame?.headline.text;
  if (!text && !isCaption && frame?.topics.length)
    text = frame.groups.length > 0 ? app.welcome : words.arrive;
  const bad = trouble || (!chosen && frame?.headline.tone === Tone.bad);
  return html`<div class="news ${bad ? "grave" : ""} ${captions.length > 0 ? "captions" : ""}">
    <p role="status" class=${isCaption && !trouble ? "caption" : ""}>${chosen ? words.choose(chosen.name) : trouble || text || nothing}</p>
    ${captions.map((caption) => html`<i aria-hidden="true" data-text=${caption}></i>`)}</div>`;
}
