import { html, nothing, type TemplateResult } from "lit";
import { words } from "../lang/stage.ts";
import type { Frame } from "../source/frame.ts";

// The texts around and over the picture: the choice of a topic, and the remark of an empty cluster.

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

/** Renders the message for a cluster that has no topics. */
export function empty(frame: Frame, run: ((line: string) => unknown) | null): TemplateResult {
  return html`<div class="empty">
    <h2>${words.emptyTitle}</h2>
    <p>${words.emptyText}</p>
    <p>${run ? html`<button type="button" class="primary" @click=${() => run("topic create orders partitions=3")}>${words.addTopic}</button>` : nothing}
      ${frame.live ? nothing : html`<a class="button" href=${location.pathname}>${words.openingAgain}</a>`}</p>
  </div>`;
}
