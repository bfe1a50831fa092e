import { html, nothing, type PropertyValues, type TemplateResult } from "lit";
import { customElement, property } from "lit/decorators.js";
import { addStyles } from "../common/add-styles.ts";
import { icon, icons, stroke } from "../common/icons.ts";
import { LightElement } from "../common/light-element.ts";
import { words } from "../lang/player.ts";
import { singleKeys } from "../page/preferences.ts";
import css from "./player.lazy.css";

addStyles(css);

/** What a button of the player does. */
export interface Move {
  /** The name of a step, or the text on the button Next. */
  label?: string | undefined;
  /** Shows the other picture. It is null if that is not possible now. */
  go: (() => void) | null;
}

/** What a player shows. Its owner draws a step, and then gives the player a new Story. */
export interface Story {
  steps: Move[];
  /** The index of the step on the screen. */
  current: number;
  /** How long that step stays while the player plays, in ms. With 0 it stays until Next. */
  stayMs: number;
  /** Replace the moves to the step before and to the step after. The player never makes these moves by itself. */
  back?: Move;
  next?: Move;
}

type Command = "back" | "next" | "toggle";

/** A presenter's clicker sends PageUp and PageDown, and "." or "b" for its key that blanks the screen. */
const commands: Record<string, Command> = {
  ArrowLeft: "back",
  PageUp: "back",
  ArrowRight: "next",
  PageDown: "next",
  " ": "toggle",
  ".": "toggle",
  b: "toggle",
};

/** Returns the selector of the elements that need a key for themselves. */
function ownersOf(key: string): string {
  const always = "input, textarea, [contenteditable], dialog";
  if (key === " ") return `${always}, select, button, summary`;
  if (key.startsWith("Arrow")) return `${always}, select, [role=application], [role=tablist], [data-stop]`;
  return always;
}

/** Reports whether a story may begin to play without a press of Play. */
export const playsByItself = (): boolean => !matchMedia("(prefers-reduced-motion: reduce)").matches;

/**
 * Back, Pause, Next and a dot for each step of a story. It obeys its keys while it has the focus.
 *
 * Event: playing (the player has changed its property `playing`).
 */
@customElement("partita-player")
export class PartitaPlayer extends LightElement {
  @property({ attribute: false }) story: Story = { steps: [], current: 0, stayMs: 0 };
  @property({ type: Boolean }) playing = false;

  private timer: ReturnType<typeof setTimeout> | undefined;
  private timed = ""; // the state for which the timer was set

  override connectedCallback(): void {
    super.connectedCallback();
    this.addEventListener("keydown", this.handleKey);
    this.requestUpdate();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    clearTimeout(this.timer);
    this.timed = "";
  }

  /** Obeys a key. A page with one player can pass all its keys to this function. */
  handleKey = (event: KeyboardEvent): void => {
    const { key, target } = event;
    const command = commands[key];
    if (!command || event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
    if (target instanceof Element && target.closest(ownersOf(key))) return;
    if (/^[.b]$/.test(key) && !singleKeys()) return;
    event.preventDefault();
    if (event.repeat) return; // a thumb can rest on a clicker
    if (command === "toggle") this.toggle();
    else this.moveByHand(this[command]);
  };

  private get back(): Move | undefined {
    const { back, steps, current } = this.story;
    return back ?? steps[current - 1];
  }

  private get next(): Move | undefined {
    const { next, steps, current } = this.story;
    return next ?? steps[current + 1];
  }

  private setPlaying(playing: boolean): void {
    this.playing = playing;
    this.dispatchEvent(new Event("playing"));
  }

  private moveByHand(move: Move | undefined): void {
    if (this.playing && this.story.stayMs > 0) this.setPlaying(false);
    move?.go?.();
  }

  /** Pauses or plays. After the last step, Play begins with the first. */
  toggle = (): void => {
    const { steps, current, stayMs } = this.story;
    this.setPlaying(!this.playing);
    if (this.playing && stayMs > 0 && current === steps.length - 1) steps[0]?.go?.();
  };

  private endStep = (): void => {
    const following = this.story.steps[this.story.current + 1];
    if (following?.go) following.go();
    else this.setPlaying(false);
  };

  protected override updated(changed: PropertyValues): void {
    const { current, stayMs } = this.story;
    const state = `${this.playing} ${current} ${stayMs}`;
    if (state !== this.timed && this.isConnected) {
      this.timed = state;
      clearTimeout(this.timer);
      if (this.playing && stayMs > 0) this.timer = setTimeout(this.endStep, stayMs);
    }
    if ((changed.get("story") as Story | undefined)?.current !== current) this.revealDot();
  }

  /** Scrolls the current dot into the middle of its strip. The focus follows if it is on a dot. */
  private revealDot(): void {
    const strip = this.querySelector<HTMLElement>(".dots")!;
    const dot = strip.querySelector<HTMLElement>("[aria-current]");
    if (!dot) return;
    strip.scrollLeft = dot.offsetLeft - (strip.clientWidth - dot.offsetWidth) / 2;
    if (strip.contains(document.activeElement)) dot.focus({ preventScroll: true });
  }

  /** Renders a dot. All dots share one stop of the Tab key, because the arrow keys go through them. */
  private dot = (step: Move, index: number): TemplateResult => {
    const { steps, current } = this.story;
    const name = `${words.step(index + 1, steps.length)} ${step.label ?? ""}`.trim();
    return html`<button type="button" class=${index < current ? "passed" : ""} aria-label=${name} title=${name}
      aria-current=${index === current ? "step" : nothing} aria-disabled=${!step.go} tabindex=${index === current ? 0 : -1}
      @click=${() => this.moveByHand(step)}></button>`;
  };

  // The buttons have aria-disabled, because a button with disabled would lose the focus, and the player its keys.
  protected override render(): TemplateResult {
    const { back, next, playing } = this;
    const text = this.story.next?.label;
    const toggle = playing ? words.pause : words.play;
    return html`<div class="player" role="group" aria-label=${words.player}>
      <button type="button" class="previous" aria-label=${words.back} title=${words.back} aria-disabled=${!back?.go}
        @click=${() => this.moveByHand(this.back)}>${icon(stroke("M10 3L5 8l5 5", 2))}</button>
      <button type="button" class="toggle" aria-label=${toggle} title=${toggle}
        @click=${this.toggle}>${playing ? icons.pause() : icons.play()}</button>
      <button type="button" class="next ${text ? "primary" : ""}" aria-label=${text ? nothing : words.next}
        title=${text ? nothing : words.next} aria-disabled=${!next?.go}
        @click=${() => this.moveByHand(this.next)}>${text ?? icon(stroke("M6 3l5 5-5 5", 2))}</button>
      <div class="dots">${this.story.steps.map(this.dot)}</div></div>`;
  }
}
