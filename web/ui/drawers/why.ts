import { html, nothing, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { addStyles } from "../common/add-styles.ts";
import { withCodes } from "../common/error-links.ts";
import { formatTime } from "../common/format.ts";
import { LightElement } from "../common/light-element.ts";
import type { Commands } from "../console/commands.ts";
import { words } from "../lang/why.ts";
import { busy } from "../source/busy.ts";
import { tones } from "../source/tones.ts";
import css from "./why.lazy.css";
import { type Answer, type Cause, type Part, parseAnswer, type Setting } from "./why-answer.ts";

/** The minimum time between two `why` queries while the clock runs, in ms. */
const askEveryMs = 400;

/**
 * A panel that explains the state of an object. The answer is refreshed while the clock runs. When the user seeks
 * to one of the causes, the answer is frozen, so that the user can step through all causes.
 */
@customElement("partita-why")
export class PartitaWhy extends LightElement {
  @property({ attribute: false }) commands!: Commands;
  /** The `why` question, such as "group billing" (see engine/explain/why). */
  @property() question = "";
  /** True if the question is about the comparison run, not the page's own run. */
  @property({ type: Boolean }) elsewhere = false;
  @property({ type: Boolean }) live = false;
  @property({ type: Boolean }) paused = false;
  @property({ type: Number }) time = 0;
  @state() private answer: Answer | null = null;
  @state() private wrong = "";
  @state() private kept = -1; // the time at which the answer was frozen; -1 if it is not frozen
  private here = ""; // the question that is shown now, which may be a follow-up question
  private trail: string[] = [];
  private asking = false;
  private askedAt = 0;
  private askedOf = ""; // the question and the time of the last query
  private raw = "";

  override connectedCallback(): void {
    super.connectedCallback();
    addStyles(css);
  }

  protected override willUpdate(changed: Map<string, unknown>): void {
    if (changed.has("question")) {
      this.trail = [];
      this.setQuestion(this.question);
    }
    if (changed.has("time") || changed.has("question")) void this.ask();
  }

  private setQuestion(question: string): void {
    this.here = question;
    this.answer = null;
    this.raw = this.wrong = "";
    this.kept = -1;
    this.askedAt = 0;
    this.askedOf = "";
  }

  private async ask(): Promise<void> {
    const of = `${this.here} ${this.time}`;
    if (this.asking || this.kept >= 0 || !this.here || of === this.askedOf) return;
    if (performance.now() - this.askedAt < askEveryMs) {
      if (this.paused) setTimeout(() => void this.ask(), askEveryMs);
      return;
    }
    this.asking = true;
    const isFirst = this.askedAt === 0; // later answers only follow the clock
    this.askedAt = performance.now();
    this.askedOf = of;
    const question = this.here;
    const asked = this.commands.ask(`${this.elsewhere ? "other " : ""}why ${question}`);
    const { failed, text } = await (isFirst ? busy(asked) : asked);
    this.asking = false;
    if (question !== this.here) return void this.ask();
    if (this.kept >= 0) return;
    this.wrong = failed ? text : "";
    if (!failed && text !== this.raw) {
      this.raw = text;
      this.answer = parseAnswer(text);
      // Freeze the answer about a message in flight, because the message arrives before the user has read it.
      if (question.startsWith("flight ") && !this.paused) this.kept = this.time;
    }
  }

  private further(thing: string): void {
    this.trail.push(this.here);
    this.setQuestion(thing);
    void this.ask();
    void this.updateComplete.then(() => this.querySelector<HTMLElement>("h3")?.focus());
  }

  private back(): void {
    this.setQuestion(this.trail.pop() ?? this.question);
    void this.ask();
  }

  /** Pauses, seeks to the time of a cause, and freezes the answer. */
  private async visit(at: number): Promise<void> {
    if (this.kept < 0) this.kept = this.time;
    if (!this.paused) await this.commands.run("pause");
    await this.commands.run(`seek ${at}ms`);
  }

  private async return(): Promise<void> {
    const at = this.kept;
    await this.commands.run(`seek ${at}ms`);
    this.unfreezeAnswer();
  }

  private unfreezeAnswer(): void {
    this.kept = -1;
    this.askedAt = 0;
    this.askedOf = "";
    void this.ask();
  }

  protected override render(): TemplateResult {
    const { answer } = this;
    return html`<section class="panel why-panel" aria-labelledby="why-title">
      <header><h3 id="why-title" tabindex="-1">${words.title}</h3>
        ${this.trail.length > 0 ? html`<button class="quiet" type="button" @click=${() => this.back()}>${words.back}</button>` : nothing}</header>
      ${
        this.kept >= 0
          ? html`<p class="kept" role="status">${words.asOf(formatTime(this.kept, this.live))}
        ${this.live ? nothing : html`<button type="button" @click=${() => void this.return()}>${words.return(formatTime(this.kept, this.live))}</button>`}
        <button type="button" @click=${() => this.unfreezeAnswer()}>${words.again}</button></p>`
          : nothing
      }
      ${this.wrong ? html`<p class="hint" role="status">${this.wrong}</p>` : nothing}
      ${
        answer
          ? html`<p class="name">${answer.title}</p>${answer.parts.map((part) => this.section(part))}
        ${
          answer.further.length > 0
            ? html`<p class="further"><span>${words.further}</span>${answer.further.map(
                (o) => html`<button type="button"
                  @click=${() => this.further(o.thing)}>${o.text}</button>`,
              )}</p>`
            : nothing
        }`
          : this.wrong
            ? nothing
            : html`<p class="hint">${words.asking}</p>`
      }
    </section>`;
  }

  private section(p: Part): TemplateResult {
    return html`<div class="part">${p.question ? html`<h4>${p.question}</h4>` : nothing}
      ${p.facts.length > 0 ? html`<dl>${p.facts.map((f) => html`<dt>${f.label}</dt><dd>${f.value}</dd>`)}</dl>` : nothing}
      ${renderSentences(p.says)}
      ${p.settings.length > 0 ? html`<ul class="behind" aria-label=${words.settings}>${p.settings.map((s) => this.setting(s))}</ul>` : nothing}
      ${p.causes.length > 0 ? this.chain(p.causes) : nothing}</div>`;
  }

  private setting(s: Setting): TemplateResult {
    const changed = s.value !== s.standard;
    const pick = (): boolean => this.dispatchEvent(new CustomEvent("setting", { detail: s, bubbles: true }));
    return html`<li class=${changed ? "changed" : ""}><button type="button" class="quiet"
      @click=${pick}><code>${breakable(`${s.name}=${s.value || words.empty}`)}</code></button>
      <small>${changed ? words.standard(s.standard || words.empty) : words.isStandard}</small></li>`;
  }

  private chain(causes: Cause[]): TemplateResult {
    const here = causes.reduce((n, c, i) => (c.at <= this.time ? i : n), -1);
    return html`<ol class="chain" aria-label=${words.chain}>${causes.map(
      (c, i) => html`<li class=${tones[c.tone] ?? ""} aria-current=${i === here ? "step" : "false"}>
        ${
          this.live
            ? html`<time>${formatTime(c.at, true)}</time>`
            : html`<button type="button" class="quiet" aria-label=${words.goTo(formatTime(c.at, false))}
              @click=${() => void this.visit(c.at)}><time>${formatTime(c.at, false)}</time></button>`
        }
        ${
          c.line
            ? html`<code><span class="unseen">${words.youWrote}: </span>${breakable(c.text)}</code>`
            : html`<span
              class="tone ${tones[c.tone] ?? ""}">${withCodes(c.text)}</span>`
        }</li>`,
    )}</ol>
      ${this.live ? html`<p class="hint">${words.cannotGo}</p>` : nothing}`;
  }
}

/** Lets a long setting break behind its equals sign, and not inside its value. */
const breakable = (text: string): unknown[] => text.split(/(?<==)/).map((part) => html`${part}<wbr>`);

/** Renders sentences and formulas. A calculation of three or more steps is collapsed below the first sentence. */
function renderSentences(says: Part["says"]): TemplateResult {
  const one = (s: Part["says"][number]): TemplateResult =>
    s.formula ? html`<code class="formula">${s.text}</code>` : html`<p>${withCodes(s.text)}</p>`;
  const steps = says.filter((s) => s.formula);
  if (steps.length < 3 || says[0]!.formula) return html`${says.map(one)}`;
  return html`${one(says[0]!)}<details><summary>${words.steps}</summary>${steps.map(one)}</details>
    ${says
      .slice(1)
      .filter((s) => !s.formula)
      .map(one)}`;
}
