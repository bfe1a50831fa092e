import { html, nothing, type TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { seatPage } from "../source/address.ts";
import { type Action, ActionKind, type Control, type Stage } from "../source/frame.ts";
import { nameOf, type Thing, thingOf } from "./item.ts";
import type { StageState } from "./stage-state.ts";

// The real buttons on the picture, and their menus. Go chooses and places them.

/** Renders an action. A double click runs a line once, because the next button takes its place. */
export function actionButton(host: StageState, a: Action, kind: string, content: unknown): TemplateResult {
  if (a.kind === ActionKind.tab)
    return html`<a class="button ${kind}" title=${a.hint} target="_blank" href=${seatPage() + (host.run ? "" : "?name=")}
      @click=${() => host.setMenu("")}>${content}</a>`;
  const line = a.kind === ActionKind.run ? a.value.split("\n")[0] : "";
  const press = (event: MouseEvent): unknown =>
    (event.detail < 2 || !line || line.startsWith("picture")) && host.press(a);
  return html`<button type="button" class=${kind} title=${a.hint || line || nothing}
    aria-pressed=${kind === "choice" ? a.chosen : nothing} @click=${press}>${content}</button>`;
}

/** Renders the content of a menu's entry. */
export const entry = (label: string, hint: string): TemplateResult =>
  html`<b>${label}</b>${hint ? html`<small>${hint}</small>` : nothing}`;

/** Renders the entries of a menu. */
export const entries = (host: StageState, actions: Action[]): TemplateResult[] =>
  actions.map((a) => actionButton(host, a, "", entry(a.label, a.hint)));

const isSame = (a: Thing, b: Thing | null): boolean =>
  a.kind === b?.kind && nameOf(a) === nameOf(b) && (a.kind !== "member" || a.group === (b as typeof a).group);

/** Renders a button. Without actions, it opens the details of its thing. Its data attributes let a lesson light it up. */
function control(host: StageState, stage: Stage, c: Control): TemplateResult | typeof nothing {
  const actions = c.actions.filter(host.allows);
  const [first] = actions;
  if (!first && !c.about) return nothing;
  const percent = (n: number, of: number): string => `${((100 * n) / of).toFixed(2)}%`;
  const place = `left:${percent(c.x, stage.width)};top:${percent(c.y, stage.height)};width:${percent(c.w, stage.width)};height:${percent(c.h, stage.height)}`;
  const thing = c.about ? thingOf(c.about) : null;
  const member = thing?.kind === "member" ? `${thing.group} ${thing.name}` : "";
  const opens = first && (c.actions.length > 1 || c.label !== first.label);
  const side = `${c.x < stage.width / 3 ? "from-left" : ""} ${c.y > stage.height / 2 ? "up" : ""}`;
  const press = (event: MouseEvent): void => {
    if (!first) host.pick(thing!);
    else if (opens) host.setMenu(host.open === c.id ? "" : c.id);
    else if (event.detail < 2) host.press(first);
  };
  return html`<div class="control" .style=${place}>
    <button type="button" class="${thing?.kind ?? ""} ${c.onColor ? "on-color" : ""} ${c.h > 40 ? "tall" : ""}" data-id=${c.id}
      data-name=${thing && !member ? nameOf(thing) : nothing} data-thing=${member || nothing}
      aria-label=${c.label} title=${(!opens && first?.hint) || c.label} aria-pressed=${first ? nothing : isSame(thing!, host.selected)}
      aria-expanded=${opens ? host.open === c.id : nothing} @click=${press}>${c.icon}</button>
    ${host.open === c.id ? html`<div class="menu ${side}">${entries(host, actions)}</div>` : nothing}</div>`;
}

/** Renders the controls of a stage. The controls of one list share a stop of the Tab key. */
export function controls(host: StageState, stage: Stage): unknown {
  const lists = new Map<string, Control[]>();
  for (const c of stage.controls) lists.get(c.list)?.push(c) ?? lists.set(c.list, [c]);
  return repeat(
    lists,
    ([name]) => name,
    ([name, list]) =>
      html`<div class="list" ?data-stop=${name !== ""}>${repeat(
        list,
        (c) => c.id,
        (c) => control(host, stage, c),
      )}</div>`,
  );
}
