import { html, nothing, type TemplateResult } from "lit";
import { unsafeHTML } from "lit/directives/unsafe-html.js";
import { type Asked, inLanguage } from "../common/class-view.ts";
import { words } from "../lang/class.ts";
import { words as night } from "../lang/night.ts";
import { remoteHead } from "./admission-controls.ts";
import { howItWent } from "./night-summary.ts";
import { buttonOf, quickest, tally, voteSummary } from "./projector.ts";
import { nextStep, otherSteps } from "./steps.ts";

/** Ends a text with a period, unless the text is empty or already has one. */
const asSentence = (text: string): string => text.replace(/[^.]$/, "$&.");

/** Renders a lesson on the presenter's phone: the current question, the votes, and the button for the next step. */
export function remote(asked: Asked, say: (order: string) => Promise<void>): TemplateResult {
  const { text, phase, votes = [], right = 0, list = [], question } = asked;
  const voting = phase === "vote" || phase === "talk" || phase === "again";
  const secret = voting && !asked.shown;
  const outcome = asked.night
    ? howItWent(asked.night)
    : phase === "seen" || phase === "repair"
      ? voteSummary(asked)
      : html`<b>${asSentence(tally(asked))}</b> ${secret ? words.onlyYou : nothing}`;
  const endButton = buttonOf(
    { label: asked.night ? night.close : words.end, order: "close" },
    say,
    "quiet half",
  );
  const pickButton = buttonOf({ label: words.random, order: "pick" }, say, "quiet half");
  return html`${remoteHead(asked.door, say)}
    <h1>${unsafeHTML(phase === "situation" || asked.night ? text.title : text.asked)}</h1>
    <p class="count">${outcome}</p>
    <ol class="tally">${text.answers.map(
      (answer, i) =>
        html`<li class=${right === i + 1 ? "yes" : ""}><span>${unsafeHTML(answer)}</span><b>${votes[i] ?? 0}</b></li>`,
    )}</ol>
    ${phase === "repair" ? quickest(asked) : nothing}
    <ol class="list">${list.map(
      ({ titles, asked: done, voted = 0, right: correct = 0 }, i) =>
        html`<li aria-current=${i + 1 === question ? "step" : nothing}><span>${inLanguage(titles)}</span>${
          done && voted > 0
            ? html`<small>${words.right(correct)}</small>`
            : i + 1 === question
              ? html`<small>${words.now}</small>`
              : nothing
        }</li>`,
    )}</ol>
    <footer>${endButton}${pickButton}${otherSteps(asked).map((step) => buttonOf(step, say))}${buttonOf(nextStep(asked), say, "primary")}</footer>`;
}
