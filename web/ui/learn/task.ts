import { html, nothing, type TemplateResult } from "lit";
import { actions } from "../app/actions.ts";
import { goalList } from "../app/goals.ts";
import type { DrawerName } from "../drawers/drawers.ts";
import type { FormName } from "../drawers/form-lines.ts";
import type { PartitaForms } from "../drawers/forms.ts";
import { notifyEmbedder } from "../figure/embed-messaging.ts";
import { words as drawers } from "../lang/drawers.ts";
import { words as lesson } from "../lang/lesson.ts";
import { words } from "../lang/task.ts";
import type { Frame } from "../source/frame.ts";
import type { Stage } from "./cluster.ts";
import { Lights } from "./highlight.ts";
import { handInOf, homeworkActions } from "./homework.ts";
import { refusalOf } from "./refusal.ts";
import { type LessonPage, type Phase, Sequel } from "./sequel.ts";

/** The current state of one goal of a lesson. */
interface GoalState {
  says: string;
  met: boolean;
  missing: string;
  at: number; // the cluster's time when the goal was reached, in ms; -1 if not reached
}

/**
 * Matches a script line that changes a setting. It captures the client or topic, and the setting's name without
 * its last dot-separated part.
 */
const settingIn = /^(?:((?:consumer|producer) set \S+)|topic config (\S+)) ([^.=]+(?:\.[^.=]+(?=\.))*)/;
/** Matches a line that a form can build, and captures the form's name. */
const formOf = /^(?:(consumer|producer) add|(topic) create|(send)) /;
/** Matches a read-only line. */
const asking = /^(show|why|help) /;
/**
 * After the solution has played, the lesson steps from event to event until the goals are reached. This is the
 * maximum number of steps.
 */
const maxMoments = 200;

/** A task in which the learner acts freely, until the goals are reached. */
export class Task extends Sequel {
  private hints = 0; // the number of hints that the learner has opened
  private goals: GoalState[] = [];
  private credited: boolean[] = []; // for each goal, whether it was reported as reached
  private refusal = ""; // why the engine has refused the learner's win; empty otherwise
  private judging = false; // true while the engine judges the run
  private judged = false; // true if the engine has judged all of the learner's changes
  private shown = false; // true if the learner was shown the solution
  private troubled = false; // true if the task began with a trouble, for which remedies can be tried
  private still = false; // true while the clock is paused after the scenario, until the learner acts
  private lights: Lights;

  constructor(lesson: LessonPage, stage: Stage) {
    super(lesson, stage);
    this.lights = new Lights(stage);
    this.resetGoals();
  }

  override part(phase: Phase): TemplateResult {
    return phase === "do" || phase === "try" || phase === "tried" || phase === "show"
      ? this[phase]()
      : super.part(phase);
  }

  async begin(): Promise<void> {
    const { goals, trial } = this.text;
    const { stage } = this.cluster;
    await this.answerQuestion((lines) => this.cluster.play(lines));
    stage.addEventListener("frame", (event) => {
      this.follow((event as CustomEvent<Frame>).detail);
      this.lights.draw();
    });
    stage.commands.ondone = (lines) => void (asking.test(lines) || this.lesson.attempt(this.goOn));
    stage.actions = this.lesson.isHomework
      ? homeworkActions(stage, this.text.solution)
      : (person, run) => actions(person, (line) => (this.needsForm(line) ? void this.open() : run(line)));
    if (this.lesson.drawer === "settings")
      stage.settings = async () => {
        // If the learner's changes were just tested, rewind to before the test first. Otherwise that rewind would
        // later discard the new changes.
        if (this.lesson.phase === "tried") await this.goBack();
        await this.open();
      };
    stage.aim = this.text.task.map((n) => n.textContent).join("");
    if (trial.length === 0) await this.cluster.do(...goals.map((goal) => goal.line));
    await this.cluster.begin();
    this.troubled = await this.cluster.keepCopy();
    this.still = trial.length === 0;
    await this.lesson.turn("do");
  }

  /**
   * Opens the drawer that the task needs. The settings drawer shows the client or topic that the solution changes.
   * After a hint, it lists only the settings that share a name prefix with the solution's setting, so the learner
   * still has to choose.
   */
  private open = async (): Promise<void> => {
    const [, client, topic, name] = settingIn.exec(this.text.solution[0]!) ?? [];
    const owner = client?.replace(" set", "") ?? (topic && `topic ${topic}`);
    const { stage } = this.cluster;
    if (this.lesson.drawer === "settings") await stage.show("settings", owner, this.hints > 0 ? name : "");
    else await stage.show(this.lesson.drawer as DrawerName);
    const forms = stage.querySelector<PartitaForms>("partita-forms");
    const form = this.text.solution.map((line) => formOf.exec(line)).find((found) => found);
    if (forms && form) forms.open = form.slice(1).find((name) => name) as FormName;
  };

  /**
   * Reports whether a button's line would add a consumer to another group than the task needs. The button then opens
   * the form, in which the learner names the group.
   */
  private needsForm(line: string): boolean {
    const groupOf = (line: string): string | undefined => /^consumer add .*\bgroup=(\S+)/.exec(line)?.[1];
    const needed = this.text.solution.map(groupOf).find((group) => group);
    return this.lesson.drawer === "add" && !!needed && !!groupOf(line) && groupOf(line) !== needed;
  }

  /** Handles a learner's action: closes the drawer so that the effect is visible, and resumes the clock. */
  private goOn = async (): Promise<void> => {
    const { stage } = this.cluster;
    this.judged = false;
    if (stage.querySelector(`.drawer.${this.lesson.drawer || "none"}`)) await stage.show("");
    if (!this.still) return;
    this.still = false;
    await this.cluster.do("play");
  };

  /**
   * Updates the goals from a frame. This applies only to lessons that check their goals continuously. Other
   * lessons check them after a test script (the trial).
   */
  private follow(frame: Frame): void {
    if (this.text.trial.length > 0 || (this.lesson.phase !== "do" && this.lesson.phase !== "show")) return;
    if (frame.goals.length === 0) return;
    this.mark(
      this.text.goals.map(({ says }, i) => {
        const { reached = -1, missing = "" } = frame.goals[i] ?? {};
        return { says, missing, met: reached >= 0, at: reached };
      }),
    );
    if (!this.allMet) [this.refusal, this.judged] = ["", false];
    else if (this.lesson.phase === "do" && !this.judged && !this.judging) void this.claimWin();
  }

  private get allMet(): boolean {
    return this.goals.every((goal) => goal.met);
  }

  /** Asks the engine whether the learner has won. Ends the task if so, and shows the engine's reason otherwise. */
  private async claimWin(): Promise<boolean> {
    const { phase } = this.lesson;
    this.judging = this.judged = true;
    const refusal = await this.cluster.judge(this.text.judged);
    this.judging = false;
    if (this.lesson.phase !== phase) return false;
    this.refusal = refusal;
    if (refusal) void this.scrollToButtons();
    else await this.finish();
    return !refusal;
  }

  /** Starts the task again. A trial discards the timeline, so a lesson with a trial reloads its page. */
  private restart = (): void => {
    if (this.text.trial.length > 0) location.reload();
    else void this.goBack();
    this.still = true;
  };

  /** Resets all goals to not reached. */
  private resetGoals(): void {
    this.refusal = "";
    this.goals = this.text.goals.map(({ says }) => ({ says, met: false, missing: "", at: -1 }));
  }

  /** Stores the goal states and highlights newly reached goals. The last goal is credited only with the win. */
  private mark(goals: GoalState[]): void {
    const news = goals.flatMap((goal, i) => (goal.met && !this.goals[i]?.met ? [i] : []));
    this.goals = goals;
    this.lesson.requestUpdate();
    if (news.length === 0) return;
    this.lights.flash(news.map((i) => this.text.goals[i]!.expect));
    if (!this.allMet) this.credit();
  }

  /** Reports the newly reached goals to the embedding page, unless the learner was shown the solution. */
  private credit(): void {
    if (this.shown) return;
    for (const [i, { says, met, at }] of this.goals.entries()) {
      if (met && !this.credited[i]) notifyEmbedder({ partita: "goal", id: i + 1, says, at });
      this.credited[i] = met;
    }
    this.lesson.send("partita-goal");
  }

  get marks(): boolean[] {
    return this.goals.map((_, i) => this.credited[i] ?? false);
  }

  private async finish(): Promise<void> {
    this.credit();
    if (!this.shown) this.recordWin();
    await this.cluster.stage.show("");
    await this.lesson.turn("done");
  }

  /** Plays the trial, a script that tests the learner's changes, and then checks the goals. The changes are kept. */
  private tryIt = (): Promise<void> =>
    this.lesson.attempt(async () => {
      await this.cluster.begin();
      await this.cluster.stage.show(""); // close the drawer, so that the trial is visible
      await this.lesson.turn("try");
      try {
        await this.cluster.play(this.text.trial);
        await this.checkGoals();
      } catch (error) {
        // The learner's settings may have caused the error, so offer to go back.
        await this.lesson.turn("tried");
        throw error;
      }
      if (!this.allMet || !(await this.claimWin())) await this.lesson.turn("tried");
    });

  /** Checks the goals after the trial. */
  private async checkGoals(): Promise<void> {
    const { goals } = this.text;
    const lack = await Promise.all(goals.map(({ expect }) => this.cluster.checkCondition(expect)));
    // Set the goals in the engine. The frame then says, for each goal, what is still missing.
    await this.cluster.do(...goals.map(({ line }) => line));
    const { time, goals: set } = await this.cluster.look();
    this.mark(
      goals.map(({ says }, i) => {
        const met = !lack[i];
        return { says, met, missing: met ? "" : (set[i]?.missing ?? ""), at: met ? time : -1 };
      }),
    );
  }

  /** Returns to the state before the trial (the script that tests the learner's changes). */
  private goBack = (): Promise<void> =>
    this.lesson.attempt(async () => {
      await this.cluster.restartPart();
      this.resetGoals();
      await this.cluster.stage.show(""); // close the drawer, which would show stale data
      await this.lesson.turn("do");
    });

  /** Goes back to the state in which the learner started, and plays the solution. */
  private showMe = (): Promise<void> =>
    this.lesson.attempt(async () => {
      const { solution, trial } = this.text;
      this.shown = true;
      await this.cluster.restartPart();
      await this.lesson.turn("show");
      await this.cluster.play(["advance 1s", ...solution, ...trial]);
      if (trial.length > 0) await this.checkGoals();
      else await this.runUntilGoalsMet();
      await this.finish();
    });

  /** Steps from event to event until all goals are reached, at most maxMoments times. */
  private async runUntilGoalsMet(): Promise<void> {
    for (let n = 0; n < maxMoments; n++) {
      // Pause, so that the last goal cannot be reached between this check and "next".
      await this.cluster.do("pause");
      this.follow(await this.cluster.look());
      if (this.allMet) break;
      await this.cluster.do("next", "play");
    }
    await this.cluster.do("play");
  }

  /** Opens the next hint, and scrolls so that the buttons below it stay visible. */
  private hint = async (): Promise<void> => {
    this.hints++;
    await this.scrollToButtons();
  };

  private async scrollToButtons(): Promise<void> {
    this.lesson.requestUpdate();
    await this.lesson.updateComplete;
    this.lesson.querySelector(".row")?.scrollIntoView({ block: "nearest" });
  }

  /** Skips to the next notable event, or advances by 10 s if no such event comes. */
  private skip = (): Promise<void> =>
    this.lesson.attempt(async () => {
      await this.cluster.do("next").catch(() => this.cluster.do("advance 10s"));
      await this.cluster.do("play");
    });

  private review = (): Promise<void> =>
    this.lesson.attempt(async () => (await this.cluster.stage.loadHelps()).review());

  /** Renders the goals. Pointing at a goal highlights its objects on the stage. */
  private list(): TemplateResult {
    return goalList(this.goals, words, (i) => this.lights.point(this.text.goals[i]?.expect));
  }

  private do(): TemplateResult {
    const { task, trial, hints } = this.text;
    const quiet = this.lesson.isHomework
      ? nothing
      : html`<button type="button" data-do="show" @click=${this.showMe}>${words.show}</button>`;
    const drawerButton = this.lesson.drawer
      ? html`<button type="button" data-do="open" @click=${this.open}>${drawers[this.lesson.drawer as DrawerName]}</button>`
      : nothing;
    const hintButton =
      this.hints < hints.length
        ? html`<button type="button" data-do="hint" @click=${this.hint}>${this.hints ? words.anotherHint : words.hint}</button>`
        : quiet;
    return html`${this.outcome}<h2 tabindex="-1">${task}</h2>${this.list()}${refusalOf(this.refusal, this.restart)}
      ${hints.slice(0, this.hints).map((hint) => html`<div class="hint">${hint}</div>`)}
      <div class="row">${drawerButton}
      ${trial.length > 0 ? html`<button type="button" class="primary" @click=${this.tryIt}>${words.tryIt}</button>` : nothing}
      ${hintButton}
      ${trial.length > 0 ? nothing : html`<button type="button" @click=${this.skip}>${words.skip}</button>`}
      ${this.lesson.isHomework ? handInOf(this.lesson, this.cluster.stage) : nothing}</div>`;
  }

  private try(): TemplateResult {
    return html`<h2 tabindex="-1">${lesson.watch}</h2>${this.list()}`;
  }

  private tried(): TemplateResult {
    return html`<h2 tabindex="-1">${this.text.task.map((n) => n.textContent)}</h2>${this.list()}${refusalOf(this.refusal, this.restart)}
      <div class="row"><button type="button" class="primary" @click=${this.goBack}>${words.back}</button></div>`;
  }

  private show(): TemplateResult {
    return html`<h2 tabindex="-1">${words.showing}</h2><ol class="solution">${this.text.solution.map((line) => html`<li><code>${line}</code></li>`)}</ol>${this.list()}`;
  }

  protected override get summary(): TemplateResult {
    const review = html`<div class="row"><button type="button" @click=${this.review}>${lesson.whatElse}</button></div>`;
    return html`${this.list()}${super.summary}${this.troubled && !this.lesson.isHomework ? review : nothing}`;
  }
}
