import { html, type TemplateResult } from "lit";
import { unsafeSVG } from "lit/directives/unsafe-svg.js";
import { forProjector } from "../common/class-view.ts";
import { words } from "../lang/projector.ts";
import { codeOf } from "../page/qr-code.ts";
import { Standing } from "../shared/constants.ts";
import { at } from "../source/address.ts";

// The projector's instructions for joining the room: its URL as a QR code and as text, and what participants are
// allowed to do.

/** Matches loopback host names, which a phone cannot reach. */
const ownNames = /^(localhost|127\.[\d.]+|\[::1\])$/;

/**
 * Renders the column with the instructions for joining, next to the members. `others` is the server's URL for
 * other devices, if they cannot use the page's own origin.
 */
export function join(room: string, others: string, standing: number): TemplateResult {
  const base = others || location.origin;
  const { host, hostname } = new URL(base);
  const far = !ownNames.test(hostname);
  const seat = new URL(at(`/room/${room}/seat?name=`), base).href;
  if (forProjector.doorClosed)
    return html`<aside class="join" aria-label=${words.join}><h2>${words.doorClosed}</h2><p class="alone">${words.onlySeated}</p></aside>`;
  return html`<aside class="join" aria-label=${words.join}><h2>${words.join}</h2>
    <a class="qr" href=${seat} target="_blank" aria-label=${words.code}>${unsafeSVG(codeOf(seat))}</a>
    <p class="address">${host}<b>${at(`/room/${room}`)}</b></p>
    ${far ? rights(standing) : html`<p class="alone">${words.alone} <code>partita serve --addr 0.0.0.0:${location.port || 8080}</code></p>`}</aside>`;
}

const rights = (standing: number): TemplateResult =>
  html`<dl>${(
    standing === Standing.owner
      ? [[words.everybody, words.everything]]
      : [
          [words.everybody, words.ofParticipants],
          [words.presenters, words.ofPresenters],
        ]
  ).map(([who, what]) => html`<dt>${who}</dt><dd>${what}</dd>`)}</dl>`;
