import { html, nothing, type TemplateResult } from "lit";
import { unsafeSVG } from "lit/directives/unsafe-svg.js";
import { addStyles } from "../common/add-styles.ts";
import { forProjector, nameOfObject } from "../common/class-view.ts";
import { icon, stroke } from "../common/icons.ts";
import { words as row } from "../lang/actions.ts";
import { words as group } from "../lang/group-view.ts";
import { words } from "../lang/projector.ts";
import { codeOf } from "../page/qr-code.ts";
import { Standing } from "../shared/constants.ts";
import { at, inTabs } from "../source/address.ts";
import type { Stage } from "../source/frame.ts";
import { switchEntries } from "../stage/bar-menus.ts";
import type { PartitaStage } from "../stage/stage.ts";
import { type BarParts, moreMenu, ownEntry, remsOf, switchOf, wayBack } from "./actions.ts";
import css from "./projector.lazy.css";

// On a projector, the Topic view fills the screen. This file has its buttons, and adds what a class needs: the room's
// URL as a QR code and as text, and what participants are allowed to do.

addStyles(css);

/** The URL hashes of the projector view, with and without the instructions for joining. */
const [withCode, withoutCode] = ["#projector-join", "#projector-members"];

/** Matches loopback host names, which a phone cannot reach. */
const ownNames = /^((.+\.)?localhost|127\.[\d.]+|0\.0\.0\.0|\[::1?\])$/;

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

/** Renders the link that shows or hides the room's address with its QR code. */
function codeToggle(others: string): TemplateResult | typeof nothing {
  if (inTabs()) return nothing;
  return showsCode(others)
    ? html`<a class="button code" href=${withoutCode}>${words.hideCode}</a>`
    : html`<a class="button code" href=${withCode}>${words.showCode}</a>`;
}

export interface ProjectorParts extends BarParts, Projected {
  /** Whether the user can ask the class a question. */
  asks: boolean;
  isHeld: boolean;
}

/** Renders the buttons for the present. The menu has all stories, and whatever does not fit beside it. */
function ofPresent(host: PartitaStage, stage: Stage, { asks, send, others }: ProjectorParts): TemplateResult {
  const rems = remsOf(innerWidth);
  const hasSwitch = rems >= 60 && !pointed();
  const hasAsk = rems >= 79;
  const ask = ownEntry(words.askClass, asks ? () => dispatchEvent(new Event("partita-choose")) : null);
  const more = [...stage.actions, ...stage.more, ...(hasSwitch ? [] : switchEntries(stage))];
  return html`${pointed() ? html`<mark>${words.lookAt(pointed())}</mark>` : nothing}
    ${hasSwitch ? switchOf(host, stage) : nothing}
    ${hasAsk ? ask : nothing}
    ${codeToggle(others)}
    ${moreMenu(host, more, [ownEntry(row.forms.send, send), hasAsk ? null : ask])}`;
}

/** Renders the buttons for a replay or a comparison. */
const ofPast = (host: PartitaStage, stage: Stage): TemplateResult =>
  html`${switchOf(host, stage)}
    ${wayBack(host, stage, false)}
    ${moreMenu(host, [...stage.actions, ...stage.more], null)}`;

/** Renders the buttons below the picture. A held picture has no stories: they would act on a state that has passed. */
export function bar(host: PartitaStage, stage: Stage, parts: ProjectorParts): TemplateResult {
  const buttons = stage.rebalance ? ofPast(host, stage) : ofPresent(host, stage, parts);
  return html`<section class="group-actions talk" aria-label=${group.actions}>
    ${parts.player}
    ${parts.isHeld ? html`<mark class="paused" role="status">${words.paused}</mark>` : buttons}
    <a class="button leave" href="#" aria-label=${words.back} title=${words.back}>${icon(stroke("M3 3l10 10M13 3L3 13", 2))}</a>
  </section>`;
}
