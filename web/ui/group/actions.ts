import { html, nothing, type TemplateResult } from "lit";
import { words as row } from "../lang/actions.ts";
import { words } from "../lang/group-view.ts";
import { type Action, ActionKind, type Stage } from "../source/frame.ts";
import { pullDown, showMenu, switchEntries } from "../stage/bar-menus.ts";
import { actionButton, entries, entry } from "../stage/controls.ts";
import type { PartitaStage } from "../stage/stage.ts";

// The buttons below the picture of a live room, a replay or a comparison. Go chooses them; see engine/explain/stage/group_actions.go.

/** Converts CSS pixels to rem. */
export const remsOf = (px: number): number =>
  px / Number.parseFloat(getComputedStyle(document.documentElement).fontSize);

/** Returns how many buttons fit beside the menu's button. The menu has the others. */
function buttonsThatFit(host: PartitaStage, stage: Stage): number {
  if (!stage.rebalance && remsOf(host.width) < 56 && host.width < innerWidth * 0.7) return 1; // terminals stand beside it
  return remsOf(host.width) < (stage.rebalance ? 65.25 : 86) ? 2 : 3;
}

const liveRoom = (): string =>
  document.querySelector<HTMLAnchorElement>('.top a[href$="#start"]')?.href ?? "";

/** Renders the way out of a replay or a comparison. */
export function wayBack(host: PartitaStage, stage: Stage, isOnly: boolean): TemplateResult {
  if (stage.shared) return html`<a class="button back" href=${liveRoom()}>${words.liveRoom}</a>`;
  return html`<button type="button" class="back ${isOnly ? "primary" : ""}" @click=${() => host.show("topic")}>${words.backToNow}</button>`;
}

/** Renders the switch of a stage, or nothing if the user can choose nothing in it. */
export function switchOf(host: PartitaStage, stage: Stage): TemplateResult | typeof nothing {
  const choices = stage.switch.filter(host.allows);
  if (choices.length === 0) return nothing;
  return html`<div class="choices" role="group" aria-label=${stage.switchLabel}><span>${stage.switchLabel}</span>
    <div class="segments">${choices.map((a) => actionButton(host, a, "choice", a.label))}</div></div>`;
}

/** Renders an entry of a menu that is no action of Go's, or null without a function. */
export const ownEntry = (label: string, press: (() => void) | null): TemplateResult | null =>
  press && html`<button type="button" @click=${press}>${entry(label, "")}</button>`;

/** Renders the menu "•••", with further entries behind the actions. Without an action, these entries are buttons. */
export function moreMenu(host: PartitaStage, actions: Action[], further: unknown): unknown {
  const allowed = actions.filter(host.allows);
  return allowed.length > 0 ? pullDown("more", "•••", [entries(host, allowed), further], row.more) : further;
}

/** The parts of the buttons that the page adds to those of Go. */
export interface BarParts {
  player: TemplateResult | typeof nothing;
  /** Opens the form for a record. It is null if the room takes none. */
  send: (() => void) | null;
}

/** Renders the buttons below the picture. The first is the next step, and the only red one. */
export function actionBar(
  host: PartitaStage,
  stage: Stage,
  { player, send, views }: BarParts & { views: TemplateResult },
): TemplateResult {
  const all = stage.actions.filter(host.allows);
  const isPast = stage.rebalance > 0;
  const isWide = !host.width || remsOf(host.width) > 60;
  // The way to join has a place of its own, so that it does not move with the story.
  const tab = isWide && !isPast ? all.find((a) => a.kind === ActionKind.tab) : undefined;
  const actions = all.filter((a) => a !== tab);
  const shown = actions.slice(0, buttonsThatFit(host, stage));
  const hasChoices = isWide || isPast;
  const more = [...actions.slice(shown.length), ...stage.more, ...(hasChoices ? [] : switchEntries(stage))];
  return html`<section class="group-actions ${stage.steps ? "replay" : ""} ${stage.shared ? "shared" : ""}" aria-label=${words.actions}>
    ${player}
    ${shown.map((a, i) => actionButton(host, a, i === 0 ? "primary" : "", a.label))}
    ${stage.steps && !stage.shared ? html`<p>${words.isReplay}</p>` : nothing}
    ${moreMenu(host, more, ownEntry(row.forms.send, isPast ? null : send))}
    ${tab ? actionButton(host, tab, shown.length === 0 ? "tab primary" : "tab", tab.label) : nothing}
    ${hasChoices ? switchOf(host, stage) : nothing}
    ${isPast ? wayBack(host, stage, shown.length === 0 && !stage.steps) : [showMenu(host, stage), views]}
  </section>`;
}
