// The menus in the row of buttons below the picture.

import { html, nothing, type TemplateResult } from "lit";
import { words } from "../lang/actions.ts";
import type { Action, Stage } from "../source/frame.ts";
import { actionButton } from "./controls.ts";
import type { StageState } from "./stage-state.ts";

/** Closes the open menu, unless the event happened inside it. A click on an entry closes it too. */
function closeMenu(event: Event): void {
  const menu = document.querySelector<HTMLDetailsElement>("details.pull-down[open]");
  if (!menu) return;
  const inside = menu.contains(event.target as Node);
  const stays =
    event.type === "keydown" ? (event as KeyboardEvent).key !== "Escape" : inside && event.type !== "click";
  if (stays) return;
  menu.open = false;
  if (event.type === "keydown") event.preventDefault(); // Escape closes one thing
  if (inside) menu.querySelector("summary")!.focus();
}
addEventListener("pointerdown", closeMenu);
addEventListener("keydown", closeMenu, true);

/** Renders a button that opens a menu. `kind` is its class. */
export const pullDown = (kind: string, label: string, entries: unknown, title = ""): TemplateResult =>
  html`<details class="pull-down ${kind}"><summary class="button" aria-label=${title || nothing}>${label}</summary>
    <div class="menu up" @click=${kind === "show" ? nothing : closeMenu}>${entries}</div></details>`;

/** Renders the menu "Show", which switches the parts of the picture. It stays open, for the next part. */
export function showMenu(host: StageState, stage: Stage): TemplateResult | typeof nothing {
  const parts = stage.parts.filter(host.allows);
  if (parts.length === 0) return nothing;
  return pullDown(
    "show",
    words.show,
    parts.map((a) => actionButton(host, a, "choice", a.label)),
  );
}

/** Returns the other choices of a stage's switch, as entries of a menu. */
export const switchEntries = (stage: Stage): Action[] =>
  stage.switch.filter((a) => !a.chosen).map((a) => ({ ...a, label: `${stage.switchLabel}: ${a.label}` }));
