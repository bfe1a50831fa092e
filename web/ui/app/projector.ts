import { html, nothing, type TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { addStyles } from "../common/add-styles.ts";
import { forProjector, nameOfObject } from "../common/class-view.ts";
import { toggleProducersAction } from "../common/toggle-producers.ts";
import { words as app } from "../lang/app.ts";
import { words } from "../lang/projector.ts";
import { at, inTabs } from "../source/address.ts";
import { hueOf, letterOf } from "../source/cell.ts";
import { Cell, type Frame, type Log, type Mark, type Member, MemberState, Tone } from "../source/frame.ts";
import type { SourceState } from "../source/source.ts";
import { letFlow } from "./actions.ts";
import { headlineDetails, welcomeLive } from "./headline.ts";
import { join } from "./join-instructions.ts";
import css from "./projector.lazy.css";

// The projector view of a live room, readable from the back of a classroom. It shows the headline, the owner of
// each partition, and the idle members. This module is loaded on demand.

addStyles(css);

/** Number of partitions in a column before another column is added. */
const rowsWanted = 8;
const maxColumns = 4;
/** Maximum number of idle members that are named. More names would take the height that the partitions need. */
const idleNamed = 8;
/** Number of records that are shown per partition, indexed by the number of columns. */
const cellsShown = [0, 22, 10, 5, 3];
/**
 * The number of records shown per partition while the instructions for joining are visible, indexed by the number
 * of columns.
 */
const cellsBeside = [0, 14, 6, 2, 1];

/** The URL hashes of the projector view, with and without the instructions for joining. */
export const projectorAddresses = ["#projector", "#projector-members"] as const;

/** The data that the projector view needs in addition to the frame. */
export interface Projected {
  room: string;
  others: string; // the server's URL for other devices, if it differs from the page's
  standing: number;
  link: SourceState;
  run: ((line: string) => void) | null; // runs a script line; null for a guest
}

/** Returns the index of the group with the most members, which is assumed to be the class's group. */
const largest = (frame: Frame): number =>
  frame.groups.reduce(
    (best, group, i) => (group.members.length > (frame.groups[best]?.members.length ?? 0) ? i : best),
    0,
  );

export function projector(frame: Frame, { room, others, standing, link, run }: Projected): TemplateResult {
  const g = largest(frame);
  const group = frame.groups[g];
  const marks = new Map(frame.marks.filter((mark) => mark.group === g).map((mark) => [mark.log, mark]));
  const columns = Math.min(maxColumns, Math.max(1, Math.ceil(frame.logs.length / rowsWanted)));
  const rows = Math.max(rowsWanted, Math.ceil(frame.logs.length / columns));
  const several = frame.topics.filter((topic) => topic.inView).length > 1;
  const members = group?.members.filter((member) => member.state !== MemberState.gone) ?? [];
  const idle = members.filter((member) => member.chips.length === 0);
  const { headline } = frame;
  const { follows, outlook, more } = headlineDetails(frame);
  const below = `${follows} ${outlook} ${more}`.trim();
  const away = "why" in link ? `${link.why} ${link.kind === "failed" ? "" : app.tryingAgain}` : ""; // set while disconnected, when the frame is stale
  const pointed = nameOfObject(forProjector.lookAt);
  // Put the member that the presenter points at first, so that its name is always shown.
  idle.sort((a, b) => Number(b.name === pointed) - Number(a.name === pointed));
  const [open, closed] = projectorAddresses;
  const joins = !inTabs() && location.hash !== closed;
  return html`<section class="projector g${group?.hue ?? 1}" aria-label=${words.projector}>
    <p class="news ${away || headline.tone === Tone.bad ? "grave" : ""}">${away || headline.text || welcomeLive()}${
      below && !away ? html`<small>${below}</small>` : nothing
    }</p>
    <div class="places" .style=${`--columns:${columns};--rows:${rows}`}>${frame.logs.map((log, i) => {
      const label = (several ? `${frame.topics[log.topic]?.name ?? ""}-` : "") + log.partition;
      return place(
        label,
        log,
        marks.get(i),
        group?.members[marks.get(i)?.member ?? -1],
        (joins ? cellsBeside : cellsShown)[columns]!,
        columns < 3, // whether the row has room for the lag next to the name
        [
          `${frame.topics[log.topic]?.name}-${log.partition}`,
          group?.members[marks.get(i)?.member ?? -1]?.name,
        ].includes(pointed),
      );
    })}</div>
    ${
      idle.length > 0
        ? html`<p class="idle">${words.without(frame.logs.length, members.length)} ${repeat(
            idle.slice(0, idleNamed),
            (member) => member.id,
            (member) => html`<b class=${member.name === pointed ? "pointed" : ""}>${nameOf(member)}</b>`,
          )}${idle.length > idleNamed ? words.andMore(idle.length - idleNamed) : nothing}</p>`
        : nothing
    }
    ${joins ? join(room, others, standing) : nothing}
    <footer><a class="button" href="#">${words.back}</a>${
      run
        ? html`${
            inTabs()
              ? nothing
              : html`<button type="button"
                @click=${() => dispatchEvent(new Event("partita-choose"))}>${words.askClass}</button>`
          }${producers(frame, run)}`
        : nothing
    }
      <span class="count">${
        pointed ? html`<mark>${words.lookAt(pointed)}</mark>` : nothing
      }${members.length > 0 ? words.members(members.length) : nothing}</span>
      ${joins || inTabs() ? nothing : html`<span class="address">${new URL(others || location.origin).host}${at("/room/")}<b>${room}</b></span>`}
      ${
        inTabs()
          ? nothing
          : joins
            ? html`<a class="button" href=${closed}>${words.close}</a>`
            : html`<a class="button primary"
              href=${open}>${words.joinShort}</a>`
      }</footer></section>`;
}

/** Renders the button that adds a producer, or pauses and resumes the producers. */
function producers(frame: Frame, run: (line: string) => void): TemplateResult | typeof nothing {
  const topic = frame.topics.find((t) => t.inView);
  if (frame.producers.length === 0 && !topic) return nothing;
  const { label, line } =
    frame.producers.length === 0 ? letFlow(topic!) : toggleProducersAction(frame.producers);
  return html`<button type="button" @click=${() => run(line)}>${label}</button>`;
}

/** Reports whether a member is crashed or frozen. Its session timeout is then running out. */
const silent = (member: Member): boolean =>
  member.state === MemberState.crashed || member.state === MemberState.frozen;

const nameOf = (member: Member): TemplateResult =>
  silent(member) ? html`<s>${member.name}</s>` : html`${member.name}`;

/** Renders one partition: its newest records and its owner. */
function place(
  label: string,
  log: Log,
  mark: Mark | undefined,
  owner: Member | undefined,
  maxCells: number,
  roomy: boolean,
  pointed: boolean, // whether the presenter points at the partition or its owner
): TemplateResult {
  const first = Math.max(0, log.cells.length - maxCells);
  const besideOwner =
    owner && silent(owner)
      ? words.silent(Math.ceil(owner.session.left / 1000))
      : log.problem || owner?.problem || (mark && mark.lag > 0 ? words.lag(mark.lag) : "");
  return html`<div class="place ${pointed ? "pointed" : ""}"><span class="number">${label}</span>
    <span class="newest" aria-hidden="true" .style=${`--cells:${maxCells}`}>${[
      ...log.cells.subarray(first),
    ].map((cell, i) => {
      const read = mark && log.first + first + i < mark.committed;
      return cell & (Cell.gap | Cell.commit | Cell.abort)
        ? html`<i></i>`
        : html`<i class=${read ? "read" : "fresh"} .style=${`--k:var(--k${hueOf(cell)})`}>${letterOf(cell) || "·"}</i>`;
    })}</span>
    ${owner ? html`<b class=${silent(owner) ? "gone" : mark?.from ? "new" : ""}>${nameOf(owner)}</b>` : html`<b class="nobody">${words.nobody}</b>`}
    ${roomy && besideOwner ? html`<small>${besideOwner}</small>` : nothing}</div>`;
}
