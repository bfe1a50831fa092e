import { html, nothing, type TemplateResult } from "lit";
import { words as row } from "../lang/actions.ts";
import { words } from "../lang/group-view.ts";
import { ActionKind, type Stage } from "../source/frame.ts";
import { pullDown, showMenu, switchEntries } from "../stage/bar-menus.ts";
import { actionButton, entries, entry } from "../stage/controls.ts";
import type { PartitaStage } from "../stage/stage.ts";

// The buttons below the picture of a live room, a replay or a comparison. Go chooses them; see engine/explain/stage/group_actions.go.

/** Returns the width of a stage, in rem. Terminals can stand beside it. */
const remsOf = (host: PartitaStage): number =>
  host.width / Number.parseFloat(getComputedStyle(document.documentElement).fontSize);

/** Returns how many buttons fit beside the menu's button. The menu has the others. */
function buttonsThatFit(host: PartitaStage, projected: boolean, stage: Stage): number {
  if (projected && !stage.rebalance) return document.querySelector(".join") ? 1 : 2;
  if (!stage.rebalance && remsOf(host) < 56 && host.width < innerWidth * 0.7) return 1; // terminals stand beside it
  return remsOf(host) < (stage.rebalance ? 65.25 : 86) ? 2 : 3;
}

const liveRoom = (): string =>
  document.querySelector<HTMLAnchorElement>('.top a[href$="#start"]')?.href ?? "";

/** Renders the way out of a replay or a comparison. */
function wayBack(host: PartitaStage, stage: Stage, isOnly: boolean): TemplateResult {
  if (stage.shared) return html`<a class="button back" href=${liveRoom()}>${words.liveRoom}</a>`;
  return html`<button type="button" class="back ${isOnly ? "primary" : ""}" @click=${() => host.show("topic")}>${words.backToNow}</button>`;
}

/**
 * Renders the buttons below the picture. The first is the next step, and the only red one. On a projector, `footer`
 * replaces the switches. `send` opens the form for a record, and is null if the room takes none.
 */
export function actionBar(
  host: PartitaStage,
  views: TemplateResult,
  footer: TemplateResult | null,
  send: (() => void) | null,
): TemplateResult {
  const stage = host.layout;
  if (stage?.view !== "topic") return html`<section class="group-actions"></section>`;
  const [all, choices] = [stage.actions.filter(host.allows), stage.switch.filter(host.allows)];
  const isPast = stage.rebalance > 0;
  const aside = isPast ? null : footer;
  const isWide = !footer && (!host.width || remsOf(host) > 60);
  // The way to join has a place of its own, so that it does not move with the story.
  const tab = isWide && !isPast ? all.find((a) => a.kind === ActionKind.tab) : undefined;
  const actions = all.filter((a) => a !== tab);
  const shown = actions.slice(0, buttonsThatFit(host, footer !== null, stage));
  const hasChoices = choices.length > 0 && (isWide || isPast);
  const more = [
    ...actions.slice(shown.length),
    ...stage.more.filter(host.allows),
    ...(hasChoices ? [] : switchEntries(stage).filter(host.allows)),
  ];
  const sending =
    send && !isPast ? html`<button type="button" @click=${send}>${entry(row.forms.send, "")}</button>` : null;
  const moreButton =
    more.length > 0 ? pullDown("more", "•••", [entries(host, more), sending], row.more) : sending;
  const choice = html`<div class="choices" role="group" aria-label=${stage.switchLabel}><span>${stage.switchLabel}</span>
    <div class="segments">${choices.map((a) => actionButton(host, a, "choice", a.label))}</div></div>`;
  return html`<section class="group-actions ${stage.steps ? "replay" : ""} ${stage.shared ? "shared" : ""}" aria-label=${words.actions}>
    ${shown.map((a, i) => actionButton(host, a, i === 0 ? "primary" : "", a.label))}
    ${stage.steps ? html`<p>${words.step(stage.step, stage.steps)} <span>${stage.shared ? "" : words.isReplay}</span></p>` : nothing}
    ${moreButton}
    ${tab ? actionButton(host, tab, shown.length === 0 ? "tab primary" : "tab", tab.label) : nothing}
    ${aside ?? (hasChoices ? choice : nothing)}
    ${isPast || footer ? nothing : [showMenu(host, stage), views]}
    ${isPast ? wayBack(host, stage, shown.length === 0) : nothing}
  </section>`;
}
