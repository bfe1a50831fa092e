import { html, LitElement, nothing, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { alone, notifyEmbedder } from "../figure/embed-messaging.ts";
import { words } from "../lang/lesson.ts";
import { busy } from "../source/busy.ts";
import type { Stage } from "./cluster.ts";
import { mark as markAnswered } from "./progress.ts";
import type { LessonPage, Phase, Sequel } from "./sequel.ts";
import { type Choice, partOf, type QuestionText, readQuestion } from "./text.ts";

/** True in the iframe of a student's seat, where the class sees the result (seat/ballot.ts). */
const isInClass = location.search === "?class";

const hasRun = (): boolean => /^#(run|script)/.test(location.hash);

/**
 * A lesson, shown beside the stage. The page contains the whole text, and this element shows one part at a time.
 * The simulated cluster decides which answer is correct. The code for the parts after the question is loaded when
 * the user has chosen an answer.
 */
@customElement("partita-lesson")
export class PartitaLesson extends LitElement implements LessonPage {
  @property() name = "";
  @property() drawer = "";
  readonly isHomework = !isInClass && (this.hasAttribute("homework") || !alone);
  @state() phase: Phase = "ask";
  @state() guess = -1;
  @state() truth = -1; // the index of the correct answer; -1 until it is known
  @state() trouble = "";
  text!: QuestionText;
  rest!: Element; // the part of the lesson text that follows the question
  @state() private handedIn: TemplateResult | null = null; // replaces the lesson while a student's run replays
  private task: Sequel | null = null;

  protected override createRenderRoot(): HTMLElement {
    this.text = readQuestion(this);
    this.rest = this.querySelector(".rest")!;
    this.replaceChildren();
    return this;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    markAnswered();
    document.body.classList.toggle("framed", !alone);
    notifyEmbedder({ partita: "ready", height: this.clientHeight });
    this.send("partita-ready");
    addEventListener("hashchange", () => hasRun() && location.reload());
    if (hasRun()) void this.attempt(this.replayHandedIn);
    else if (history.state) void this.choose(history.state.guess); // restore the answer after a reload
  }

  private replayHandedIn = async (): Promise<void> => {
    const { replayHandedIn } = await busy(import("./homework.ts"));
    this.phase = "done";
    this.handedIn = html`${this.heard}`;
    await replayHandedIn(this.stage, (goals) => (this.handedIn = html`${this.heard}${goals}`));
  };

  private get stage(): Stage {
    return document.querySelector<HTMLElement>("partita-app") as Stage;
  }

  /** Dispatches a DOM event for other scripts in this page. */
  send(name: string): void {
    this.dispatchEvent(new CustomEvent(name, { bubbles: true }));
  }

  /** For each goal, whether it is reached. A learning platform uses this as the score. */
  get marks(): boolean[] {
    return this.task?.marks ?? Array.from(this.rest.querySelectorAll("[data-expect]"), () => false);
  }

  /** Runs an action on the cluster, and shows an error message if it throws. */
  async attempt(act: () => Promise<void>): Promise<void> {
    this.trouble = "";
    try {
      await act();
    } catch (error) {
      this.trouble = words.broken(error instanceof Error ? error.message : String(error));
    }
  }

  /** Switches to a phase, scrolls to the top, and focuses the heading so that screen readers announce it. */
  async turn(phase: Phase): Promise<void> {
    this.phase = phase;
    await this.updateComplete;
    this.scrollTop = 0;
    scrollTo(0, 0); // on a phone the whole page scrolls, not only this element
    this.querySelector<HTMLElement>("[tabindex='-1']")?.focus({ preventScroll: true });
  }

  /** Records the user's answer and plays the scenario. */
  choose = (guess: number): Promise<void> =>
    this.attempt(async () => {
      const more = partOf(this.rest, "ways")
        ? busy(import("./ways.ts")).then((m) => m.Ways)
        : busy(import("./task.ts")).then((m) => m.Task);
      this.guess = guess;
      await this.turn("watch");
      this.task = new (await more)(this, this.stage);
      await this.task.begin();
    });

  protected override updated(): void {
    this.dataset["phase"] = this.phase; // CSS uses the phase to show or hide the action buttons
  }

  protected override render(): TemplateResult {
    const { phase } = this;
    const part =
      this.handedIn ??
      (phase === "ask" ? this.ask() : phase === "watch" ? this.watch() : this.task!.part(phase));
    return html`${part}${this.trouble ? html`<p class="trouble" role="alert">${this.trouble}</p>` : nothing}`;
  }

  private get heard(): TemplateResult {
    const { claim, question } = this.text;
    return claim
      ? html`<div><p class="heard">${words.heard}</p><h1>“${claim}”</h1></div>`
      : html`<h1>${question}</h1>`;
  }

  bets(choice: Choice, choose: (i: number) => unknown): TemplateResult {
    return html`<div class="bets">${choice.options.map(
      (
        { says },
        i,
      ) => html`<button type="button" ?disabled=${this.phase === "watch"} class=${this.guess === i ? "mine" : ""}
        @click=${() => choose(i)}><i>${i + 1}</i>${says}</button>`,
    )}</div>`;
  }

  private ask(): TemplateResult {
    const { intro, before, asked, ask } = this.text;
    return html`${this.heard}<div class="told">${intro}${before}</div><h2>${asked}</h2>${this.bets(ask, this.choose)}`;
  }

  private watch(): TemplateResult {
    return html`<h2 tabindex="-1">${words.watch}</h2><p class="heard">${this.text.asked.map((n) => n.textContent)}</p>${this.bets(this.text.ask, () => {})}`;
  }
}
