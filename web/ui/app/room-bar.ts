import { html, nothing, type TemplateResult } from "lit";
import { words as numbers } from "../lang/numbers.ts";
import { words } from "../lang/room-bar.ts";
import { Standing } from "../shared/constants.ts";
import { at, inTabs, seatPage } from "../source/address.ts";
import type { BarOfRun } from "./run-bar.ts";

/**
 * Renders a live room's part of the top bar: the room's name, the user's role, a link to join as a consumer, and a
 * link to the projector view.
 */
export function ofRoom({ room, cluster, frame, standing, showGroup }: BarOfRun): TemplateResult {
  const guest = standing === Standing.participant;
  const where = inTabs()
    ? html`<span title=${words.aboutTabs}>${words.roomOfTabs}</span>`
    : html`${words.roomNamed} <b>${room}</b>`;
  const asksName = guest || !frame; // before the first frame the role is not known
  const seat = html`<a class="button ${showGroup ? "primary" : "bare"}" href=${seatPage() + (asksName ? "?name=" : "")} target="_blank">${words.takeSeat}</a>`;
  if (cluster)
    return html`<span class="room-pill cluster" title=${cluster}>${words.realCluster} <b>${cluster}</b></span>${seat}`;
  const audience = frame
    ? html`<span class="wide"> · ${numbers.viewers(frame.viewers)} · ${numbers.tabs(frame.tabs)}</span>`
    : nothing;
  const roleLink =
    standing === Standing.owner
      ? nothing
      : html`<a class="button wide" href=${at("/present")}
        title=${guest ? words.aboutParticipants : words.aboutPresenters}>${guest ? words.participant : words.presenter}</a>`;
  const remoteButton =
    standing === Standing.presenter
      ? html`<button type="button" class="primary hand" @click=${() => dispatchEvent(new Event("partita-presents"))}>${words.remote}</button>`
      : nothing;
  return html`<span class="room-pill ${inTabs() ? "wide" : ""}">${where}${audience}</span>
        ${roleLink}
        <a class="button bare wide" data-key="p" href="#projector" title=${words.forAClass}>${words.projector}</a>
        ${remoteButton}
        ${seat}`;
}
