import { html, type TemplateResult } from "lit";
import { words } from "../lang/actions.ts";

export const views = ["topic", "brokers"] as const;
export type ViewName = (typeof views)[number];

/** Renders the buttons that choose the view of the stage. */
export const viewSwitch = (now: string, show: (view: ViewName) => unknown): TemplateResult =>
  html`<div class="segments views" role="group" aria-label=${words.view}>${views.map(
    (
      view,
    ) => html`<button type="button" class="choice" data-view=${view} title=${words.views[view][1]} aria-pressed=${view === now}
      @click=${() => show(view)}>${words.views[view][0]}</button>`,
  )}</div>`;
