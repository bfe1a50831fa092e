import { html, nothing, type TemplateResult } from "lit";
import { letFlow } from "../app/actions.ts";
import type { Door, Notice } from "../common/class-view.ts";
import { consumerActions } from "../common/consumer-actions.ts";
import { freezeAction } from "../common/freeze-action.ts";
import { lineOf } from "../common/script-lines.ts";
import { toggleProducersAction } from "../common/toggle-producers.ts";
import { words } from "../lang/class.ts";
import { words as member } from "../lang/inspector.ts";
import { type Frame, type Group, GroupKind, type Member, MemberKind } from "../source/frame.ts";
import { remoteHead } from "./admission-controls.ts";

/** The state and callbacks of the presenter's phone while no lesson is running. */
export interface PresenterPanel {
  frame: Frame | null;
  notice: Notice | undefined;
  door: Door | undefined;
  open: string; // the member whose buttons are shown
  sure: boolean; // "restart" was pressed once and awaits a second press to confirm
  run(line: string): void;
  turn(change: { open?: string; sure?: boolean }): void;
  choose(): void;
  leave(): void; // switches to the room's normal page
}

/** Renders the room on the presenter's phone: the list of members, and buttons that affect all of them. */
export function presenterPanel(presenter: PresenterPanel): TemplateResult {
  const { frame, notice, run, turn, sure } = presenter;
  const groups = frame?.groups.filter((group) => group.members.length > 0) ?? [];
  const button = (label: string, line: string, look = ""): TemplateResult =>
    html`<button type="button" class=${look} @click=${(e: MouseEvent) => e.detail < 2 && run(line)}>${label}</button>`;
  return html`${remoteHead(presenter.door, (order) => run(`class ${order}`))}
    <h1 class="news">${frame?.headline.text || words.members}</h1>
    ${groups.length === 0 ? html`<p class="count">${words.nobody}</p>` : nothing}
    <ol class="list people">${groups.flatMap((group) => group.members.map((m) => person(frame!, group, m, presenter)))}</ol>
    <footer>
      <button type="button" class="quiet half" @click=${presenter.leave}>${words.showRoom}</button>
      <button type="button" class=${sure ? "danger half" : "quiet half"}
        @click=${() => (sure ? run("class restart") : turn({ sure: true }))}>${sure ? words.sure : words.restart}</button>
      ${button(words.random, "class pick")}${button(words.holdAll, "class hold")}
      ${protocolOf(groups, run)}
      ${producers(frame, run)}
      ${
        notice
          ? button(notice.kind === "look" ? words.stopLooking : words.goOn, "class free", "primary")
          : html`<button type="button" class="primary" @click=${presenter.choose}>${words.askClass}</button>`
      }</footer>`;
}

/** Renders a member's row. Pressing the row shows the actions for that member. */
function person(frame: Frame, group: Group, m: Member, { open, run, turn }: PresenterPanel): TemplateResult {
  // Identify a tab's consumer by its name, because it gets a new member id when it rejoins.
  const id = m.kind === MemberKind.tab ? m.name : m.id || m.name;
  const owned = m.chips.map((c) => `${frame.topics[c.topic]?.name}-${c.partition}`).join(", ");
  const memberButtons =
    open === id
      ? html`<div class="choices-row">${actionsOf(group, m).map(
          ([label, line]) => html`<button type="button"
            @click=${() => run(line)}>${label}</button>`,
        )}</div>`
      : nothing;
  return html`<li><button type="button" class="plain" aria-expanded=${open === id}
    @click=${() => turn({ open: open === id ? "" : id })}><span>${m.name}</span><small>${m.status || owned}</small></button>
    ${memberButtons}</li>`;
}

function actionsOf(group: Group, m: Member): [string, string][] {
  const look: [string, string] = [words.lookHere, `class look member ${group.name} ${m.name}`];
  const { label, line } = freezeAction(group, m);
  if (m.kind === MemberKind.foreign) return [look, [label, line]];
  if (m.kind === MemberKind.tab)
    return [
      look,
      [label, line],
      [member.pollAgain, lineOf(["seat", "poll", m.name])],
      m.muted
        ? [member.unmute, lineOf(["seat", "unmute", m.name])]
        : [member.mute, lineOf(["seat", "mute", m.name])],
      [member.crash, lineOf(["seat", "crash", m.name])],
      [member.remove, lineOf(["seat", "remove", m.name])],
    ];
  return [look, ...consumerActions("presenter", m, member).map((a): [string, string] => [a.label, a.line])];
}

/**
 * Renders a button that makes the consumers of all tabs rejoin with the other group protocol. The class can then
 * compare the rebalances.
 */
function protocolOf(groups: Group[], run: (line: string) => void): TemplateResult | typeof nothing {
  const group = groups.find((group) => group.members.some((m) => m.kind === MemberKind.tab));
  if (!group) return nothing;
  const [label, other] =
    group.kind === GroupKind.classic ? [words.newer, "consumer"] : [words.classic, "eager"];
  return html`<button type="button" class="wide" @click=${() => run(lineOf(["group", "protocol", group.name, other]))}>${label}</button>`;
}

/** Renders the button that adds a producer, or pauses and resumes the producers. */
function producers(frame: Frame | null, run: (line: string) => void): TemplateResult | typeof nothing {
  const all = frame?.producers ?? [];
  const [topic] = frame?.topics ?? [];
  if (all.length === 0 && !topic) return nothing;
  const { label, line } = all.length === 0 ? letFlow(topic!) : toggleProducersAction(all);
  return html`<button type="button" class="wide" @click=${() => run(line)}>${label}</button>`;
}
