import { html, nothing, type TemplateResult } from "lit";
import { unsafeHTML } from "lit/directives/unsafe-html.js";
import { addStyles } from "../common/add-styles.ts";
import type { Asked, OnCall } from "../common/class-view.ts";
import { Commands, type Entry } from "../console/commands.ts";
import "../console/console.ts";
import { words } from "../lang/night.ts";
import { translate } from "../lang/sentences.ts";
import { refusalOf } from "../learn/refusal.ts";
import { board, clock, promises } from "../night/board.ts";
import type { Frame } from "../source/frame.ts";
import { remoteHead } from "./admission-controls.ts";
import css from "./night.lazy.css";
import { buttonOf, tally } from "./projector.ts";
import { pageSession } from "./session.ts";
import { nextStep, otherSteps } from "./steps.ts";

addStyles(css);

// The projector screen for an on-call exercise (a "night") that a whole room plays together. It shows the
// complaints, the metrics, and a shared console in which presenters type.

/** Sends console lines to the cluster of the on-call exercise. The whole room sees their results. */
const commands = new Commands(async (lines) => {
  const results = [];
  for (const line of lines.replace(/\\\n/g, "").split("\n"))
    results.push(...(await pageSession().run(`class do ${line}`)));
  return results;
});

/**
 * Converts the script lines typed during the on-call exercise to console entries. Every screen shows the same
 * entries.
 */
const entriesOf = ({ typed = [] }: OnCall): Entry[] =>
  typed.map(({ by, line, told = "", failed = false }) => ({
    lines: by ? `${by}: ${line}` : line,
    results: [{ line: 1, failed, text: translate(told) }],
  }));

/** Keeps two keys in the console. Elsewhere, Escape leaves the projector view and PageDown reveals a hint. */
function keepKeys(event: KeyboardEvent): void {
  if (event.key === "Escape" || event.key === "PageDown") event.stopPropagation();
}

/** Renders the button that ends an unfinished night. The first press only asks for a second press. */
function endButton(say: (order: string) => Promise<void>, look: string): TemplateResult {
  const ask = (button: HTMLElement, asks: boolean): void => {
    button.textContent = asks ? words.closeSure : words.close;
  };
  const press = ({ target, detail }: MouseEvent): void => {
    const button = target as HTMLElement;
    if (detail <= 1 && button.textContent === words.closeSure) void say("close");
    else ask(button, true);
  };
  return html`<button type="button" class=${look} .textContent=${words.close} @click=${press}
    @blur=${(event: Event) => ask(event.target as HTMLElement, false)}></button>`;
}

/** Renders the time since the on-call alert, or nothing before the alert. */
export const timeSinceAlert = (night: OnCall, frame: Frame | null): TemplateResult | typeof nothing =>
  frame && night.since >= 0 ? html`<time>${clock(Math.max(0, frame.time - night.since))}</time>` : nothing;

/**
 * Renders the complaints, the metrics and the console. `heard` counts the updates from the room; the console
 * scrolls when this count changes.
 */
export function nightWall(
  asked: Asked,
  frame: Frame | null,
  heard: number,
  say: (order: string) => Promise<void>,
): TemplateResult {
  const { text, presents } = asked;
  const night = asked.night!;
  return html`<section class="call"><p class="since">${words.onCall}${timeSinceAlert(night, frame)}</p>
      <h1 aria-live="polite">${unsafeHTML(text.title)}</h1><div class="calls">${unsafeHTML(text.told)}</div>
      ${text.hints?.map((hint) => html`<div class="hint">${unsafeHTML(hint)}</div>`)}${promises(frame)}${refusalOf(translate(night.refused ?? ""))}</section>
    <section class="workplace">${night.since < 0 ? html`<p>${words.soon}</p>` : board(frame?.metrics ?? [])}
      <partita-console class=${presents ? "" : "silent"} .commands=${commands} .entries=${entriesOf(night)}
        .version=${heard} .topic=${frame?.topics[0]?.name} @keydown=${keepKeys}></partita-console></section>
    <footer>${
      presents
        ? html`${buttonOf(nextStep(asked), say, "primary")}${otherSteps(asked).map((step) => buttonOf(step, say))}${endButton(say, "quiet")}`
        : html`<span>${words.sayIt}</span>`
    }<strong>${tally(asked)}</strong></footer>`;
}

/**
 * Renders an on-call exercise on the presenter's phone: the service's objectives, the hints, and the button for
 * the next step.
 */
export function nightRemote(
  asked: Asked,
  frame: Frame | null,
  say: (order: string) => Promise<void>,
): TemplateResult {
  const { text } = asked;
  const last = asked.night!.typed?.at(-1);
  const otherButtons = otherSteps(asked).map((step) => buttonOf(step, say, "half"));
  return html`${remoteHead(asked.door, say)}
    <h1>${unsafeHTML(text.title)}</h1>
    <p class="count">${timeSinceAlert(asked.night!, frame)} ${last ? html`<code>${last.line}</code>` : nothing}</p>
    ${promises(frame)}${refusalOf(translate(asked.night!.refused ?? ""))}
    ${text.hints?.map((hint) => html`<div class="hint">${unsafeHTML(hint)}</div>`)}
    <footer>${endButton(say, "quiet half")}${otherButtons}${buttonOf(nextStep(asked), say, "primary")}</footer>`;
}
