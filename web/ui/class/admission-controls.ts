import { html, type TemplateResult } from "lit";
import type { Door } from "../common/class-view.ts";
import { words } from "../lang/class.ts";

/**
 * Renders the top of the presenter's phone: the room's name, and the two buttons against unwanted participants.
 * The buttons are always in the same place, so that one tap is enough during any step of a lesson.
 * A third button appears below them while seats that came early keep other tabs waiting.
 */
export function remoteHead(
  { closed = false, newcomers = 0, earlier = false, waiting = 0, early = 0 }: Door = {},
  say: (order: string) => unknown,
): TemplateResult {
  const button = (look: string, label: string, state: string, order: string): TemplateResult =>
    html`<button type="button" class=${look} @click=${(e: MouseEvent) => e.detail < 2 && say(order)}><b>${label}</b> <small>${state}</small></button>`;
  return html`<header>${words.room} <b>${document.querySelector("partita-app")?.getAttribute("room")}</b><span>${words.presenter}</span></header>
    <div class="door" role="group" aria-label=${words.door}>
      ${closed ? button("closed", words.openDoor, words.doorClosed(waiting), "door open") : button("", words.closeDoor, words.doorOpen, "door close")}
      ${button(newcomers > 0 ? "danger" : "", words.removeNewcomers, earlier ? words.cameLast(newcomers) : words.newcomers(newcomers), "remove")}
      ${early > 0 ? button("danger early", words.removeEarly, words.cameEarly(early, waiting), "remove early") : ""}
    </div>`;
}
