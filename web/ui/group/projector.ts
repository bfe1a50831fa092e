import { html, nothing, type TemplateResult } from "lit";
import { unsafeSVG } from "lit/directives/unsafe-svg.js";
import { addStyles } from "../common/add-styles.ts";
import { forProjector, nameOfObject } from "../common/class-view.ts";
import { words } from "../lang/projector.ts";
import { codeOf } from "../page/qr-code.ts";
import { Standing } from "../shared/constants.ts";
import { at, inTabs } from "../source/address.ts";
import css from "./projector.lazy.css";

// On a projector, the Topic view fills the screen. This file adds what a class needs: the room's URL as a QR code and
// as text, and what participants are allowed to do.

addStyles(css);

/** The URL hashes of the projector view, with and without the instructions for joining. */
const [withCode, withoutCode] = ["#projector-join", "#projector-members"];

/** Matches loopback host names, which a phone cannot reach. */
const ownNames = /^(localhost|127\.[\d.]+|\[::1\])$/;

export interface Projected {
  room: string;
  others: string; // the server's URL for other devices, if they cannot use the page's own origin
  standing: number;
}

const isReachable = (others: string): boolean => !ownNames.test(new URL(others || location.origin).hostname);

/** Reports whether the instructions for joining are shown. At first they are, if a phone can reach the server. */
const showsCode = (others: string): boolean =>
  !inTabs() && location.hash !== withoutCode && (location.hash === withCode || isReachable(others));

/** Returns the name of the member or partition that the presenter points at, or "". */
const pointed = (): string => nameOfObject(forProjector.lookAt);

/** Renders the column with the instructions for joining. */
export function join({ room, others, standing }: Projected): TemplateResult | typeof nothing {
  if (!showsCode(others)) return nothing;
  const base = others || location.origin;
  const { hostname, port } = new URL(base);
  const seat = new URL(at(`/room/${room}/seat?name=`), base).href;
  const column = (title: string, content: TemplateResult): TemplateResult =>
    html`<aside class="join" aria-label=${words.join}><h2>${title}</h2>${content}</aside>`;
  if (forProjector.doorClosed)
    return column(words.doorClosed, html`<p class="alone">${words.onlySeated}</p>`);
  if (!isReachable(others))
    return column(
      words.join,
      html`<p class="alone">${words.alone} <code>partita serve --addr 0.0.0.0:${location.port || 8080}</code></p>`,
    );
  return column(
    words.join,
    html`<a class="qr" href=${seat} target="_blank" aria-label=${words.code}>${unsafeSVG(codeOf(seat))}</a>
    <p class="address">${hostname}<wbr>${port && `:${port}`}<b>${at(`/room/${room}`)}</b></p>${rights(standing)}`,
  );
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

/** Renders the right part of the buttons: the ways to show the room's address with its QR code, and to leave. */
export function footer({ others }: Projected, asks: boolean): TemplateResult {
  const toggle = showsCode(others)
    ? html`<a class="button" href=${withoutCode}>${words.hideCode}</a>`
    : html`<a class="button" href=${withCode}>${words.showCode}</a>`;
  return html`<div class="aside">${pointed() ? html`<mark>${words.lookAt(pointed())}</mark>` : nothing}
    ${asks ? html`<button type="button" @click=${() => dispatchEvent(new Event("partita-choose"))}>${words.askClass}</button>` : nothing}
    ${inTabs() ? nothing : toggle}<a class="button" href="#">${words.back}</a></div>`;
}
