import { html, type LitElement, nothing, type TemplateResult } from "lit";
import { addStyles } from "../common/add-styles.ts";
import { alone, notifyEmbedder } from "../figure/embed-messaging.ts";
import { words } from "../lang/task.ts";
import { Cluster, type Stage } from "./cluster.ts";
import { handInOf } from "./homework.ts";
import { makeLinesClickable } from "./lines.ts";
import { answer, mark } from "./progress.ts";
import css from "./task.lazy.css";
import { readTask, type TaskText } from "./task-text.ts";
import type { Choice, QuestionText } from "./text.ts";

addStyles(css);

/** Matches a line that prints output in the console. */
const looking = /^(show |kafka-)/;

/**
 * The phase of a lesson. The user guesses an answer, watches the scenario, and then does a task or is shown its
 * solution.
 */
export type Phase =
  | "ask"
  | "watch"
  | "type"
  | "seen"
  | "choose"
  | "do"
  | "try"
  | "tried"
  | "show"
  | "done"
  | "recall"
  | "recalled";

/** The part of the lesson element (lesson.ts) that Sequel uses. */
export interface LessonPage extends LitElement {
  readonly name: string;
  readonly drawer: string; // the name of the drawer that the task needs; empty for none
  readonly isHomework: boolean; // see homework.ts
  readonly text: QuestionText;
  readonly rest: Element; // the part of the lesson text that follows the question
  readonly phase: Phase;
  guess: number;
  truth: number; // the index of the correct answer; -1 until it is known
  trouble: string;
  /** Dispatches a DOM event for other scripts in this page. */
  send(name: string): void;
  /** Runs an action on the cluster, and shows an error message if it throws. */
  attempt(act: () => Promise<void>): Promise<void>;
  /** Switches the lesson to a phase. */
  turn(phase: Phase): Promise<void>;
  /** Renders the answers of a question as buttons. */
  bets(choice: Choice, choose: (i: number) => unknown): TemplateResult;
}

/** The parts of a lesson that follow the guess. task.ts adds a free task to them, and ways.ts adds a choice. */
export abstract class Sequel {
  protected text: QuestionText & TaskText;
  protected cluster: Cluster;

  constructor(
    protected lesson: LessonPage,
    stage: Stage,
  ) {
    this.text = { ...lesson.text, ...readTask(lesson.rest) };
    this.cluster = new Cluster(stage);
    const { seen, after, hints } = this.text;
    makeLinesClickable([seen, after, ...hints].flat(), (line) => void lesson.attempt(() => this.press(line)));
  }

  /** For each goal, whether it is reached. A learning platform uses this as the score. */
  abstract readonly marks: boolean[];

  /** Plays the question's scenario, and then starts the learner's task. */
  abstract begin(): Promise<void>;

  /** Renders the content of a phase. */
  part(phase: Phase): TemplateResult {
    return phase === "recall" ? this.recall() : phase === "recalled" ? this.recalled() : this.done();
  }

  /** Plays the question's scenario with the given function, and determines the correct answer. */
  protected async answerQuestion(play: (lines: string[]) => Promise<void>): Promise<void> {
    const { stage } = this.cluster;
    history.replaceState({ guess: this.lesson.guess }, ""); // keep the answer across a reload
    if (!stage.session)
      await new Promise((begins) => stage.addEventListener("frame", begins, { once: true }));
    await play(this.text.ask.lines);
    this.lesson.truth = await this.cluster.findTrueOption(this.text.ask.options);
  }

  /** Records that the learner has solved the task. */
  protected recordWin(): void {
    answer(this.lesson.name);
    notifyEmbedder({ partita: "solved", goals: this.text.goals.length });
    mark();
  }

  /** Runs a script line that the learner clicked in the text, and opens the console if the line prints output. */
  private async press(line: string): Promise<void> {
    const { stage } = this.cluster;
    this.lesson.trouble = await stage.commands.run(line);
    if (looking.test(line) && !this.lesson.trouble) await stage.hearAnswer();
  }

  private remember = (): Promise<void> =>
    this.lesson.attempt(async () => {
      this.lesson.guess = this.lesson.truth = -1;
      await this.cluster.stage.replay([...this.text.recall!.lines, "pause", "fork forget"].join("\n"));
      this.cluster.stage.scene &&= "";
      this.cluster.stage.results = nothing;
      await this.lesson.turn("recall");
    });

  private recallGuess = (guess: number): Promise<void> =>
    this.lesson.attempt(async () => {
      this.lesson.guess = guess;
      this.lesson.truth = await this.cluster.findTrueOption(this.text.recall!.options);
      await this.lesson.turn("recalled");
    });

  /** Renders the question, the correct answer, and the explanation of what happened. */
  protected get outcome(): TemplateResult {
    const { asked, ask, seen } = this.text;
    const right = ask.options[this.lesson.truth];
    const said = ask.options[this.lesson.guess];
    const guessResult = right
      ? html`<p class=${this.lesson.guess === this.lesson.truth ? "right" : ""}><b>${right.says}</b> ${
          this.lesson.guess === this.lesson.truth
            ? words.guessed
            : said
              ? words.saidOther(said.says)
              : nothing
        }</p>`
      : nothing;
    return html`<div class="told"><p class="heard">${asked.map((n) => n.textContent)}</p>
      ${guessResult}${seen}</div>`;
  }

  /** Renders the text below the lesson's conclusion. */
  protected get summary(): TemplateResult {
    return html`<div class="told">${this.text.after}</div>`;
  }

  protected done(): TemplateResult {
    const { claim, learned, recall } = this.text;
    return html`<div>${claim ? html`<p class="heard">“${claim}” ${words.no}</p>` : nothing}<h1 tabindex="-1">${learned}</h1></div>
      ${this.summary}${this.onward}
      ${recall ? html`<button type="button" class="plain earlier" @click=${this.remember}>${words.earlier}</button>` : nothing}`;
  }

  protected recall(): TemplateResult {
    return html`<h2 tabindex="-1">${words.which}</h2>${this.lesson.bets(this.text.recall!, this.recallGuess)}`;
  }

  protected recalled(): TemplateResult {
    const right = this.text.recall!.options[this.lesson.truth];
    return html`<h2 tabindex="-1">${this.lesson.guess === this.lesson.truth ? words.right : words.wrong}</h2><p><b>${right?.says}</b></p>${this.onward}`;
  }

  /** Renders the link to the next lesson or to the lesson list. Homework leads only to its author's next lesson. */
  private get onward(): TemplateResult {
    const { isHomework } = this.lesson;
    const next = alone ? this.text.next : null;
    const all = isHomework ? null : document.querySelector<HTMLAnchorElement>("a.steps");
    const link = next
      ? html`<a class="onward" href=${next.href}><small>${words.next} · ${next.minutes}</small><span>${next.question}</span><i aria-hidden="true">→</i></a>`
      : all &&
        html`<a class="onward" href=${all.href}><span>${words.all}</span><i aria-hidden="true">→</i></a>`;
    return html`${isHomework ? html`<div class="row">${handInOf(this.lesson, this.cluster.stage)}</div>` : nothing}${link}`;
  }
}
