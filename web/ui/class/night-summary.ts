import { html, nothing, type TemplateResult } from "lit";
import type { OnCall } from "../common/class-view.ts";
import { duration } from "../common/format.ts";
import { words } from "../lang/night.ts";

/** Summarizes a finished on-call exercise: its duration, the lost and duplicated records, and how it was solved. */
export function howItWent({ took = 0, lost = 0, twice = 0, tried = 0, shown }: OnCall): string {
  const how = shown ? words.shown : words.triedLines(tried);
  return `${words.tookLostTwice(duration(took), lost, twice)} ${how}`;
}

/**
 * Renders the script lines that were typed during the on-call exercise. They appear next to the stage, which shows
 * their effect.
 */
export const whatWasTyped = ({ typed = [] }: OnCall): TemplateResult =>
  html`<h2>${words.typed}</h2><ol class="typed">${typed.map(
    ({ by, line, failed }) =>
      html`<li class=${failed ? "failed" : ""}><code>${line}</code>${by ? html`<small>${by}</small>` : nothing}</li>`,
  )}</ol>`;
