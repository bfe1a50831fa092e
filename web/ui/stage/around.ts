import { html, nothing, type TemplateResult } from "lit";
import { words } from "../lang/stage.ts";
import { type Frame, Look, type Shape, type Stage } from "../source/frame.ts";
import { classOf, partsOf } from "./painter.ts";

// The texts around and over the picture: the legend, the choice of a topic, and the remarks.

/** Returns the sample of a mark for the legend. */
export function sample(mark: Shape): SVGElement {
  const shape = { ...mark, text: mark.look === Look.reply ? "✓" : "" };
  const g = document.createElementNS("http://www.w3.org/2000/svg", "g");
  g.setAttribute("class", classOf(shape));
  g.append(...partsOf(shape));
  return g;
}

/** Restricts the stage to one topic. With an empty name, the room chooses the topics again. */
export type ShowTopic = (name: string) => void;

/** Renders how many partitions the stage shows. If the page can show other topics, the text opens a list of them. */
export function leftOut(frame: Frame, showTopic: ShowTopic | null): TemplateResult | typeof nothing {
  if (frame.logs.length >= frame.partitions) return nothing;
  const count = words.someOf(frame.logs.length, frame.partitions);
  if (!showTopic || frame.topics.length < 2) return html`<span class="left-out">${count}</span>`;
  const choose = ({ target }: Event): void => {
    const list = target as HTMLSelectElement;
    showTopic(list.value);
    list.selectedIndex = 0;
  };
  return html`<select class="left-out" aria-label=${words.topicShown} @change=${choose}>
    <option hidden>${count}</option><option value="">${words.busiest}</option>
    ${frame.topics.map((t) => html`<option value=${t.name}>${t.name} (${t.partitions})</option>`)}</select>`;
}

/** The height of a remark of two lines, in design pixels. */
const answerHeight = 68;

/** Renders the remark that says why the user's record is in its partition. It moves with the record. */
export function answer(
  { answers: [own] }: Frame,
  stage: Stage,
  scale: number,
): TemplateResult | typeof nothing {
  const strip = stage.strips.find(
    (s) => s.log === own?.log && own.offset >= s.first && own.offset < s.first + s.w / s.pitch,
  );
  if (!own?.text || !strip || stage.view !== "records") return nothing;
  const x = strip.x + (own.offset - strip.first + 0.5) * strip.pitch;
  const right = Math.min(
    stage.width,
    Math.max(x + 24, Math.min(strip.x + strip.w + strip.pitch, x + 160), 340),
  );
  const below = strip.y + strip.h + answerHeight < stage.height;
  const edge = below
    ? `top:${(strip.y + strip.h + 8) * scale}px`
    : `bottom:${(stage.height - strip.y + 8) * scale}px`;
  return html`<p class="answer ${below ? "" : "above"}"
    .style=${`${edge};right:${(stage.width - right) * scale}px;--stem:${(right - x) * scale - 8}px`}>${own.text}</p>`;
}

/** Renders the message for a cluster that has no topics. */
export function empty(frame: Frame, run: ((line: string) => unknown) | null): TemplateResult {
  return html`<div class="empty">
    <h2>${words.emptyTitle}</h2>
    <p>${words.emptyText}</p>
    <p>${run ? html`<button type="button" class="primary" @click=${() => run("topic create orders partitions=3")}>${words.addTopic}</button>` : nothing}
      ${frame.live ? nothing : html`<a class="button" href=${location.pathname}>${words.openingAgain}</a>`}</p>
  </div>`;
}
