// The view "What helps?". It takes the place of the stage, and shows what each remedy did to a copy of the run.
// This folder is loaded when the view first opens.

import { html, nothing, type TemplateResult } from "lit";
import { addStyles } from "../common/add-styles.ts";
import { duration, formatTime } from "../common/format.ts";
import type { Commands } from "../console/commands.ts";
import { words } from "../lang/what-helps.ts";
import type { Frame } from "../source/frame.ts";
import type { Session } from "../source/session.ts";
import type { PartitaStage } from "../stage/stage.ts";
import "./chart.ts";
import { mergeWays, type Way } from "./review.ts";
import { progress, table } from "./table.ts";
import { type Report, type Row, Trials } from "./trials.ts";
import css from "./what-helps.lazy.css";

addStyles(css);

/** The parts of the page element that the view uses. */
export interface HelpsPage extends HTMLElement {
  readonly live: boolean;
  readonly guest: boolean;
  readonly session: Session | null;
  readonly commands: Commands;
  readonly stage: PartitaStage;
  readonly updateComplete: Promise<boolean>;
  warn(trouble: string): void;
  requestUpdate(): void;
}

/** The changes that the view makes to the headline. */
export interface HelpsHeadline {
  open?: boolean;
  /** Replaces the label "What helps?". */
  label?: string | undefined;
  /** Replaces the headline and the text below it. */
  says?: { text: string; below: TemplateResult } | undefined;
  /** A sentence about the remedy that was just applied, for the text below a trouble. */
  note?: string;
  undo?: (() => void) | undefined;
  /** True while the applied remedy needs more time. The button "What helps?" is hidden meanwhile. */
  waits?: boolean;
}

/** A remedy that the user has applied, and the room's time just before. */
interface Applied {
  row: Row;
  at: number;
  edits: number; // the number of lines that "undo" must take back
  entry: unknown; // the console's entry for the lines
}

/** How long a cause can stay in the headline after a remedy works, in ms of the room's time. */
const graceMs = 15_000;
/** How long "Undo" is offered after a remedy works, in ms of the room's time. */
const undoMs = 120_000;

/** Matches a line that only starts or stops the clock, or sets its speed. */
const clockLine = /^(play|pause|speed \S+)$/;

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

export class Helps {
  /** "now" tries remedies for the current trouble. "review" shows the trials of a solved exercise. */
  private mode: "closed" | "now" | "review" = "closed";
  private trials: Trials;
  private report: Report | null = null;
  private finished: Report | null = null; // the newest report in which all trials were done
  private ways = new Map<number, Way>(); // the repairs and traps of an exercise, by row id
  private past: [number, number][] = []; // the group's recent lag, as pairs of time and lag
  private pointed = -1; // the id of the row under the pointer or the focus
  private trouble = "";
  private pausedAt = -1; // the time at which the view holds a private run; -1 if it holds none
  private resumes = false; // true if the clock ran before the view opened
  private applied: Applied | null = null;
  private turn = 0; // increases when a loop of questions starts or must stop
  private opener: Element | null = null;

  constructor(private page: HelpsPage) {
    this.trials = new Trials((question) => page.commands.ask(question));
  }

  get isOpen(): boolean {
    return this.mode !== "closed";
  }

  /** Opens the view for the current trouble, or closes the view. */
  async toggle(): Promise<void> {
    if (this.isOpen) return this.close();
    this.report = this.finished = null;
    await this.open("now", async (turn) => {
      if (!this.page.live) await this.holdClock(turn);
      if (turn === this.turn) await this.trials.begin();
    });
  }

  /** Opens the view for the copy that an exercise made at its start, and adds the exercise's repairs and traps. */
  async review(ways: Way[] = []): Promise<void> {
    if (this.isOpen) return this.close();
    await this.open("review", async () => {
      for (const way of ways)
        if (![...this.ways.values()].includes(way))
          this.ways.set(await this.trials.add(way.lines.join("\n")), way);
    });
  }

  private async open(mode: "now" | "review", prepare: (turn: number) => Promise<void>): Promise<void> {
    const turn = ++this.turn;
    this.mode = mode;
    this.opener = document.activeElement;
    this.pointed = -1;
    this.page.requestUpdate();
    if (mode === "review") void this.focus(null);
    await this.attempt(async () => {
      await prepare(turn);
      if (turn === this.turn) await this.play();
    });
  }

  /** Pauses a private run, so that "Do it" starts from the very state that was tried. */
  private async holdClock(turn: number): Promise<void> {
    const { commands, session } = this.page;
    this.resumes = !session!.frame?.paused;
    await commands.quietly("pause");
    const { time } = await session!.look();
    if (turn === this.turn) this.pausedAt = time;
  }

  /** Closes the view, and lets the clock run again if the view had paused it. */
  close(): void {
    if (!this.isOpen) return;
    if (this.resumes) void this.page.commands.quietly("play");
    this.hide();
  }

  private hide(): void {
    if (this.mode === "now") this.trials.end();
    const focused = this.page
      .querySelector(".helps, .headline")
      ?.parentElement?.contains(document.activeElement);
    this.mode = "closed";
    this.turn++;
    this.pausedAt = -1;
    this.resumes = false;
    this.page.requestUpdate();
    if (focused) void this.focus(this.opener);
  }

  /** Focuses an element after the next render. If the element is gone, a button of the headline gets the focus. */
  private async focus(element: Element | null): Promise<void> {
    await this.page.updateComplete;
    const target =
      element?.isConnected && element !== document.body
        ? element
        : this.page.querySelector(".headline button:last-of-type");
    (target as HTMLElement | null)?.focus({ preventScroll: true });
  }

  private async attempt(act: () => Promise<void>): Promise<void> {
    this.trouble = "";
    try {
      await act();
    } catch (error) {
      this.trouble = messageOf(error);
    }
    this.page.requestUpdate();
  }

  /** Plays the trials slice by slice, until all are done or the view closes. */
  private async play(): Promise<void> {
    for (const turn = ++this.turn; ; ) {
      const report = await this.trials.more();
      if (turn !== this.turn) return;
      if (!report) continue;
      report.rows = mergeWays(report.rows, this.ways);
      if (report.at !== this.report?.at || !this.report.rows.length) {
        this.finished = null; // in a live room, another viewer can replace the trials
        this.past = this.mode === "now" ? (this.page.stage?.lags.of(report.group) ?? []) : [];
      }
      this.report = report;
      this.page.requestUpdate();
      if (report.done) return void (this.finished = report);
    }
  }

  private tryOwn = (event: SubmitEvent): void => {
    event.preventDefault();
    const input = (event.target as HTMLFormElement).querySelector("input")!;
    void this.attempt(async () => {
      const id = await this.trials.add(input.value.trim());
      input.value = "";
      if (!this.isOpen) return;
      await this.play();
      this.pointed = id;
      this.page.requestUpdate();
      await this.page.updateComplete;
      this.page.querySelector(".helps .pointed")?.scrollIntoView({ block: "nearest" });
    });
  };

  /** Applies a remedy to the real run, and returns to the stage. The row "Do nothing" skips the wait. */
  private apply = async (row: Row): Promise<void> => {
    if (!this.isOpen) return; // a second click arrived before the page was rendered again
    const { commands, live, session } = this.page;
    const at = live ? session!.frame!.time : this.report!.at;
    const lines = row.lines || `advance ${row.worksMs}ms`;
    this.hide();
    const running = commands.run(lines);
    const edits = lines.split("\n").filter((line) => !line.startsWith("advance ")).length;
    this.applied = { row, at, edits, entry: commands.entries.at(-1) };
    const wrong = await running;
    if (wrong) this.applied = null;
    this.page.warn(wrong);
    if (!live) await commands.quietly("play");
  };

  private undo = async (): Promise<void> => {
    if (!this.applied) return;
    const { at, edits } = this.applied;
    this.applied = null;
    this.page.warn(
      await this.page.commands.run([...Array<string>(edits).fill("undo"), `seek ${at}ms`].join("\n")),
    );
    await this.page.session!.look();
    this.page.requestUpdate();
    await this.focus(null);
  };

  /** Forgets the applied remedy when the user runs other lines, because "undo" would then take back those lines. */
  noteLines(): void {
    const newest = this.page.commands.entries.at(-1);
    if (newest !== this.applied?.entry && !clockLine.test(newest?.lines ?? "")) this.applied = null;
  }

  /** Closes the view if the user has moved the clock of a private run, because the results are then out of date. */
  noteFrame(frame: Frame): void {
    if (this.applied && frame.time < this.applied.at) this.applied = null; // the user went back before the remedy
    if (this.pausedAt >= 0 && (!frame.paused || frame.time !== this.pausedAt)) this.hide();
  }

  headline(frame: Frame): HelpsHeadline {
    if (this.isOpen)
      return {
        open: true,
        label: this.mode === "review" ? words.close : undefined,
        says: { text: this.report?.cause || frame.headline.text, below: this.origin() },
      };
    const { applied } = this;
    const since = applied ? frame.time - applied.at : -1;
    if (!applied || since < 0 || since > applied.row.worksMs + undoMs) return {};
    const { label, text, worksMs, caughtUpMs, lines } = applied.row;
    const undo = this.page.live ? undefined : () => void this.undo();
    if (!lines || since >= worksMs + graceMs) return { undo };
    const promise = `${words.inTrial(text)} ${caughtUpMs > worksMs + graceMs ? words.catchesUp(duration(caughtUpMs)) : ""}`;
    // A trouble keeps the headline for as long as it lasts. Other news moves below the confirmation.
    if (frame.troubles[0]?.harms) return { undo, waits: true, note: `${words.done(label)} ${promise}` };
    return { undo, says: { text: words.done(label), below: html`${promise} <i>${frame.headline.text}</i>` } };
  }

  /** Renders the sentence that says what the remedies were tried on. */
  private origin(): TemplateResult {
    const { report, page } = this;
    if (this.mode === "review") return html`${words.onStart}`;
    if (!page.live) return html`${words.onRun}`;
    return html`${report ? words.onRoom(formatTime(report.at, true)) : nothing} ${page.guest ? words.presenterOnly : nothing}`;
  }

  /** Returns the label and the action of a row's button, or null if the row has no button. */
  private buttonOf = (row: Row): { label: string; press: () => unknown } | null => {
    const { guest, live } = this.page;
    if (row.outcome !== "works" || this.mode === "review") return null;
    if (guest || (!row.lines && live)) return null;
    return { label: row.lines ? words.doIt : words.skipWait, press: () => this.apply(row) };
  };

  private point = (id: number): void => {
    this.pointed = id;
    this.page.requestUpdate();
  };

  /** Renders the view, or nothing while it is closed. */
  render(): TemplateResult | typeof nothing {
    if (!this.isOpen) return nothing;
    const { report, finished, page } = this;
    // While a line of the user's is tried, the table keeps its rows, and the new row stands at the end.
    const rows = finished &&
      report && [
        ...finished.rows,
        ...report.rows.filter((row) => !finished.rows.some(({ id }) => id === row.id)),
      ];
    const working = rows?.filter((row) => row.outcome === "works") ?? [];
    const pointed = this.pointed >= 0 ? this.pointed : (working[0]?.id ?? -1);
    const status = !report?.done
      ? words.trying
      : working[0]
        ? words.best(working[0].label, working[0].text)
        : words.noneWorks;
    // Without a report, the refusal explains why no remedy was tried, so it takes the place of the table.
    const refusal = this.trouble ? html`<p class="refusal" role="alert">${this.trouble}</p>` : nothing;
    const chartPanel = report?.rows.length
      ? html`<div class="aside"><partita-helps-chart .report=${report} .past=${this.past} .pointed=${pointed}></partita-helps-chart>${limits(report)}</div>`
      : nothing;
    return html`<section class="helps" aria-label=${words.title}>
      <p role="status" class=${report?.done && working.length === 0 ? "none" : "unseen"}>${this.trouble && !report ? nothing : status}</p>
      <div class="tried" tabindex="0" role="group" aria-label=${words.results}>
        ${rows ? table(rows, { pointed, point: this.point, buttonOf: this.buttonOf }) : this.trouble ? nothing : progress(report?.rows ?? [])}
        ${report ? nothing : refusal}
        ${chartPanel}
      </div>
      ${report ? refusal : nothing}
      ${page.guest ? nothing : this.ownLine()}</section>`;
  }

  private ownLine(): TemplateResult {
    const hint = matchMedia("(max-width: 43.74rem)").matches ? words.own : words.ownScript;
    return html`<form @submit=${this.tryOwn}><input aria-label=${words.own}
      placeholder=${hint} required autocomplete="off" autocapitalize="off" spellcheck="false">
      <button ?disabled=${!this.report?.rows.length}>${words.tryIt}</button></form>`;
  }
}

/** Renders how the copy differs from the original. */
function limits({ notes }: Report): TemplateResult | typeof nothing {
  if (notes.length === 0) return nothing;
  return html`<div class="limits"><b>${words.differs}</b><ul>${notes.map((note) => html`<li>${note}</li>`)}</ul></div>`;
}
