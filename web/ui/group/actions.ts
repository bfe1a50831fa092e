import { html, nothing, type TemplateResult } from "lit";
import { words } from "../lang/group-view.ts";
import { seatPage } from "../source/address.ts";
import { type Action, ActionKind, type Stage } from "../source/frame.ts";

// The buttons and menus of the Group view. Go chooses them; see engine/explain/stage/actions.go.

/** The parts of the view that its buttons use. */
export interface ActionHost {
  readonly open: string;
  readonly run: unknown;
  readonly extras: { label: string; hint: string; press(): void }[];
  readonly aside: TemplateResult | null;
  allows(action: Action): boolean;
  press(action: Action): Promise<void>;
  show(scene: string): void;
  setMenu(id: string): void;
}

/** Renders an action. A double click runs a line once, because the next button takes its place. */
function button(host: ActionHost, a: Action, kind: string, content: unknown): TemplateResult {
  if (a.kind === ActionKind.tab)
    return html`<a class="button ${kind}" title=${a.hint} target="_blank" href=${seatPage() + (host.run ? "" : "?name=")}
      @click=${() => host.setMenu("")}>${content}</a>`;
  const line = a.kind === ActionKind.run ? a.value.split("\n")[0] : "";
  const press = (event: MouseEvent): unknown => (event.detail < 2 || !line) && host.press(a);
  return html`<button type="button" class=${kind} title=${a.hint || line || nothing}
    aria-pressed=${kind === "choice" ? a.chosen : nothing} @click=${press}>${content}</button>`;
}

const entry = (label: string, hint: string): TemplateResult =>
  html`<b>${label}</b>${hint ? html`<small>${hint}</small>` : nothing}`;

/** Renders an open menu. `side` has the classes that say where it opens. */
export function menu(
  host: ActionHost,
  actions: Action[],
  extras: ActionHost["extras"],
  side: string,
): TemplateResult {
  const extra = (press: () => void) => () => {
    host.setMenu("");
    press();
  };
  return html`<div class="menu ${side}">${actions.map((a) => button(host, a, "", entry(a.label, a.hint)))}
    ${extras.map((e) => html`<button type="button" @click=${extra(e.press)}>${entry(e.label, e.hint)}</button>`)}</div>`;
}

/** Returns how many buttons fit beside the menu's button. The menu has the others. */
const buttonsThatFit = (host: ActionHost, stage: Stage): number =>
  host.aside && !stage.rebalance
    ? document.querySelector(".join")
      ? 1
      : 2
    : matchMedia("(max-width: 68.74rem)").matches
      ? 2
      : 3;

const liveRoom = (): string =>
  document.querySelector<HTMLAnchorElement>('.top a[href$="#start"]')?.href ?? "";

/** Renders the way out of a replay or a comparison. */
function wayBack(host: ActionHost, stage: Stage, isOnly: boolean): TemplateResult {
  if (stage.shared) return html`<a class="button back" href=${liveRoom()}>${words.liveRoom}</a>`;
  return html`<button type="button" class="back ${isOnly ? "primary" : ""}" @click=${() => host.show("now")}>${words.backToNow}</button>`;
}

/** Renders the buttons below the picture. The first is the next step, and the only red one. */
export function actionBar(host: ActionHost, stage: Stage | null): TemplateResult {
  if (!stage) return html`<section class="group-actions"></section>`;
  const [actions, choices] = [stage.actions.filter(host.allows), stage.switch.filter(host.allows)];
  const isPast = stage.rebalance > 0;
  const aside = isPast ? null : host.aside;
  const shown = actions.slice(0, buttonsThatFit(host, stage));
  const more = [...actions.slice(shown.length), ...stage.more.filter(host.allows), ...(aside ? choices : [])];
  const isOpen = host.open === "more";
  const moreButton = html`<div class="more"><button type="button" aria-label=${words.more} aria-expanded=${isOpen}
    @click=${() => host.setMenu(isOpen ? "" : "more")}>•••</button>${isOpen ? menu(host, more, isPast ? [] : host.extras, "up") : nothing}</div>`;
  const choice = html`<div class="choices" role="group" aria-label=${stage.switchLabel}><span>${stage.switchLabel}</span>
    <div>${choices.map((a) => button(host, a, "choice", a.label))}</div></div>`;
  return html`<section class="group-actions ${stage.steps ? "replay" : ""} ${stage.shared ? "shared" : ""}" aria-label=${words.actions}>
    ${shown.map((a, i) => button(host, a, i === 0 ? "primary" : "", a.label))}
    ${stage.steps ? html`<p>${words.step(stage.step, stage.steps)} <span>${stage.shared ? "" : words.isReplay}</span></p>` : nothing}
    ${more.length > 0 || (!isPast && host.extras.length > 0) ? moreButton : nothing}
    ${aside ?? (choices.length > 0 ? choice : nothing)}
    ${isPast ? wayBack(host, stage, shown.length === 0) : nothing}
  </section>`;
}
