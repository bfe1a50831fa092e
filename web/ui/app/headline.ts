import { html, nothing, type TemplateResult } from "lit";
import { bySentence } from "../common/by-sentence.ts";
import { duration } from "../common/format.ts";
import { withShortNames } from "../common/short-names.ts";
import type { HelpsHeadline } from "../helps/what-helps.ts";
import { words } from "../lang/app.ts";
import { inTabs } from "../source/address.ts";
import { type Frame, Tone } from "../source/frame.ts";
import { allNames } from "../stage/names.ts";
import type { ViewName } from "../stage/view-switch.ts";

/**
 * The text about a problem's consequences ends with a line break up to this many characters. A longer text shares
 * its last line with the outlook, so that both fit into two lines.
 */
const ownLineUpTo = 130;

/** The headline shows the duration of a problem once the problem has lasted this long, in ms. */
const lastsFrom = 10_000;

/** Returns the headline of a live room before the first event. */
export const welcomeLive = (): string => (inTabs() ? words.welcomeTabs : words.welcomeLive);

/**
 * Returns the texts below the headline when the cluster has a problem. `follows` describes the consequences.
 * `outlook` says what happens without intervention, and how long the problem has lasted. `more` lists other problems
 * and the latest event.
 */
export function headlineDetails(frame: Frame): { follows: string; outlook: string; more: string } {
  const [first, ...others] = frame.troubles;
  const { cause, text, news } = frame.headline;
  if (!first) return { follows: cause, outlook: "", more: "" };
  const lasts = frame.time - first.since;
  const since = lasts < lastsFrom ? "" : words.lasts(duration(lasts));
  return {
    // The headline may report lost records instead of the first problem.
    follows: text === first.text ? first.follows : joined([cause, first.text]),
    outlook: joined([first.outlook, since]),
    more: joined([...others.map((trouble) => trouble.text), news]),
  };
}

const joined = (texts: string[]): string => texts.filter((text) => text).join(" ");

/** Renders the consequences of a problem. The first statement names the harm, so it stands out. */
function consequences(text: string): TemplateResult {
  const end = text.search(/[.:] /) + 1 || text.length;
  return html`<span class=${text.length < ownLineUpTo ? "line" : ""}><b>${text.slice(0, end)}</b>${text.slice(end)}</span>`;
}

/** The state of the view "What helps?". `toggle` opens or closes the view, and is null if the page does not offer it. */
export type HelpsOffer = HelpsHeadline & {
  toggle: (() => void) | null;
  kept?: boolean; // the button stays although the trouble has ended
  view?: string; // the present view of the stage
  showView?: (view: ViewName) => unknown;
};

/** Renders the buttons "What helps?" and "Undo". A double click counts once, because the two swap places. */
function helpsButtons(frame: Frame | null, offer: HelpsOffer): TemplateResult {
  const { open, label, waits, undo, toggle, kept } = offer;
  const once = (press: () => void) => (event: MouseEvent) => event.detail < 2 && press();
  const helpsButton =
    toggle && (open || ((kept || frame?.troubles[0]?.harms) && !waits))
      ? html`<button type="button" class="help primary" aria-expanded=${Boolean(open)} @click=${once(toggle)}>${label ?? words.helps}</button>`
      : nothing;
  return html`${helpsButton}
    ${undo ? html`<button type="button" class="help" @click=${once(undo)}>${words.undo}</button>` : nothing}`;
}

/** Renders the headline: one sentence about the current problem, or else about the latest event. */
export function headline(
  frame: Frame | null,
  live: boolean,
  ask: (question: string) => void,
  goBack: (() => void) | null,
  helps: HelpsOffer = { toggle: null },
): TemplateResult {
  const news = frame?.headline;
  const welcome = live ? welcomeLive() : frame?.groups.length === 0 ? words.arrive : words.welcome;
  const short = (sentence: string): string => withShortNames(sentence, () => allNames(frame));
  const whole = helps.says?.text || news?.text || welcome;
  const text = short(whole);
  const { follows = "", outlook = "", more = "" } = frame ? headlineDetails(frame) : {};
  const begins = helps.says?.below || (text === words.welcome && words.about);
  const below = begins || follows || outlook || more;
  const secondLine = below
    ? html`<small>${begins || html`${consequences(short(follows))} ${short(helps.note || outlook)} <i>${short(more)}</i>`}</small>`
    : nothing;
  const better = frame?.troubles[0]?.view ?? ""; // the view that shows the trouble
  const viewButton =
    words.showView[better] && helps.showView && better !== helps.view && !helps.open
      ? html`<button type="button" class="plain why to-view" @click=${() => helps.showView!(better as ViewName)}>${words.showView[better]}</button>`
      : nothing;
  return html`<section class="headline ${news?.tone === Tone.bad ? "grave" : ""}">
    <div><p title=${text === whole ? nothing : whole}>${bySentence(text)}</p>${secondLine}</div>
    ${goBack ? html`<button type="button" class="plain why" @click=${goBack}>${words.goBack}</button>` : nothing}
    ${viewButton}
    ${news?.why ? html`<button type="button" class="plain why" @click=${() => ask(news.why)}>${words.why}</button>` : nothing}
    ${helpsButtons(frame, helps)}</section>`;
}
