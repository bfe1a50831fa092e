import { html, nothing, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { formatTime } from "../common/format.ts";
import { icons } from "../common/icons.ts";
import { LightElement } from "../common/light-element.ts";
import type { Commands } from "../console/commands.ts";
import { words as app } from "../lang/app.ts";
import { words } from "../lang/playback-controls.ts";
import type { Note } from "../source/frame.ts";
import "./timeline.ts";

/** Minimum interval between announcements to a screen reader, in ms. */
const sayEveryMs = 1600;
const speeds = [0.01, 0.05, 0.1, 0.25, 0.5, 1, 2, 5, 10, 50, 100];

/**
 * The playback controls of a run: play, pause, step back and forward, and seek. While paused, extra step buttons
 * appear after the others, so that no button moves.
 */
@customElement("partita-transport")
export class PartitaTransport extends LightElement {
  @property({ attribute: false }) commands!: Commands;
  @property({ attribute: false }) notes: Note[] = [];
  /** The player of a story. It replaces the buttons, and the story sets the speed. */
  @property({ attribute: false }) player: TemplateResult | undefined;
  @property({ type: Boolean }) live = false;
  /** Whether the clock has the button Undo. */
  @property({ type: Boolean }) undoes = false;
  @property({ type: Boolean }) paused = false;
  @property({ type: Number }) speed = 1000;
  @property({ type: Number }) time = 0;
  /**
   * Describes the keyboard focus on the stage. A screen reader announces this text at once, before any event
   * sentences.
   */
  @property() spot = "";
  @state() private said = "";
  // The sequence number of the last event sentence that was announced.
  private spoken = 0;
  private timer: ReturnType<typeof setTimeout> | undefined;

  protected override willUpdate(changed: Map<string, unknown>): void {
    if (changed.has("spot")) {
      this.said = this.spot;
      // Delay the event sentences until the focus has been announced.
      clearTimeout(this.timer);
      this.timer = setTimeout(this.speak, sayEveryMs);
    } else if (changed.has("notes") && this.timer === undefined) this.speak();
  }

  /**
   * Announces the new event sentences to a screen reader. Sentences that arrive within sayEveryMs are combined,
   * and only the last three are kept.
   */
  private speak = (): void => {
    this.timer = undefined;
    const news = this.notes.filter((note) => note.seq > this.spoken);
    if (news.length === 0) return;
    this.spoken = news[news.length - 1]!.seq;
    this.said = news
      .slice(-3)
      .map((note) => note.text)
      .join(" ");
    this.timer = setTimeout(this.speak, sayEveryMs);
  };

  private toggle = (): void => void this.commands.run(this.paused ? "play" : "pause");

  /** Pauses the run, then runs a script line that steps back or forward. */
  private async step(line: string): Promise<void> {
    if (!this.paused) await this.commands.run("pause");
    await this.commands.run(line);
  }

  private setSpeed = (event: Event): void =>
    void this.commands.run(`speed ${(event.target as HTMLSelectElement).value}`);

  protected override render(): TemplateResult {
    return html`
      ${this.live ? nothing : html`${this.player ?? [this.transport(), this.undoes ? this.undo() : nothing]}<partita-timeline .commands=${this.commands} .notes=${this.notes} .time=${this.time}></partita-timeline>`}
      <output class="now">${formatTime(this.time, this.live)}</output>
      ${this.live || this.player ? nothing : this.speeds()}
      <p class="unseen" role="log" aria-live="polite" aria-atomic="true">${this.said}</p>`;
  }

  private transport(): TemplateResult {
    const one = (kind: string, says: string, line: string, icon: unknown, act: () => void): TemplateResult =>
      html`<button class=${kind} type="button" data-line=${line} aria-label=${says} title=${`${says} · ${line}`} @click=${act}>${icon}</button>`;
    const step = (kind: string, says: string, line: string, icon: unknown): TemplateResult =>
      one(kind, says, line, icon, () => void this.step(line));
    return html`<div class="transport ${this.paused ? "paused" : ""}" role="group" aria-label=${words.clock}>
      ${step("step", words.back, "step back", icons.back())}
      ${this.paused ? one("play", words.play, "play", icons.play(), this.toggle) : one("play", words.pause, "pause", icons.pause(), this.toggle)}
      ${step("step", words.on, "step", icons.on())}
      ${step("step far", words.previous, "next back", icons.previous())}
      ${step("step far", words.next, "next", icons.next())}
    </div>`;
  }

  private undo(): TemplateResult {
    return html`<button type="button" class="bare undo" @click=${() => this.dispatchEvent(new Event("undo"))}>${app.undo}</button>`;
  }

  private speeds(): TemplateResult {
    const speed = this.speed / 1000;
    const list = speeds.includes(speed) ? speeds : [...speeds, speed].sort((a, b) => a - b);
    const speedOptions = list.map((s) => html`<option value=${s} .selected=${s === speed}>${s}×</option>`);
    return html`<select aria-label=${words.speed} @change=${this.setSpeed}>${speedOptions}</select>`;
  }
}
