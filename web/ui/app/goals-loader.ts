import { html, nothing, type TemplateResult } from "lit";
import { busy } from "../source/busy.ts";
import type { Frame } from "../source/frame.ts";

/** Renders the goals of the run, if it has any. */
export function goals(frame: Frame | null): TemplateResult | typeof nothing {
  if (!frame?.goals.length) return nothing;
  if (!customElements.get("partita-goals")) void busy(import("./goals.ts"));
  return html`<partita-goals .goals=${frame.goals}></partita-goals>`;
}
