import { html, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { duration } from "../common/format.ts";
import { LightElement } from "../common/light-element.ts";
import type { Commands } from "../console/commands.ts";
import { words } from "../lang/playback-controls.ts";
import { type Note, Tone } from "../source/frame.ts";

/** Ticks that are closer than this fraction of the track are drawn as one tick. */
const tickGap = 0.004;

/**
 * The playground's timeline, from the start to the latest time reached. Dragging the slider seeks to any time. A
 * change made in the past starts a different future.
 */
@customElement("partita-timeline")
export class PartitaTimeline extends LightElement {
  @property({ attribute: false }) commands!: Commands;
  @property({ attribute: false }) notes: Note[] = [];
  @property({ type: Number }) time = 0;
  @state() private furthest = 1;
  private wanted: number | null = null;
  private going = false;
  private last = 0;

  protected override willUpdate(): void {
    if (this.time < this.last && !this.going && this.notes.length === 0) this.furthest = 1; // the run was restarted
    this.last = this.time;
    this.furthest = Math.max(this.furthest, this.time, this.notes[this.notes.length - 1]?.at ?? 0);
  }

  /** Seeks to a time. While a seek is in progress, only the latest request is kept. */
  async seek(ms: number): Promise<void> {
    this.wanted = Math.max(0, Math.round(ms));
    if (this.going) return;
    this.going = true;
    while (this.wanted !== null) {
      const to = this.wanted;
      this.wanted = null;
      if (await this.commands.quietly(`seek ${to}ms`)) this.querySelector("input")!.value = String(this.time); // the seek failed: reset the slider
    }
    this.going = false;
  }

  protected override render(): TemplateResult {
    const end = this.furthest;
    return html`<div class="track">
      <span class="gone" data-part=${part(this.time / end)}></span>
      ${this.ticks(end)}
      <input type="range" min="0" max=${end} step="10" .value=${String(this.time)} aria-label=${words.instant}
        aria-valuetext=${words.instantOf(duration(this.time), duration(end))}
        @input=${(e: Event) => void this.seek(Number((e.target as HTMLInputElement).value))}>
    </div>`;
  }

  private ticks(end: number): TemplateResult[] {
    const list: TemplateResult[] = [];
    let before = -1;
    for (const note of this.notes) {
      const at = note.at / end;
      if (note.tone === Tone.plain || at - before < tickGap || at > 1) continue;
      before = at;
      list.push(
        html`<i class=${["plain", "good", "warn", "bad"][note.tone] ?? ""} data-part=${part(at)}></i>`,
      );
    }
    return list;
  }

  /** Sets positions through the DOM, because the Content-Security-Policy forbids style attributes. */
  protected override updated(): void {
    for (const tick of this.querySelectorAll<HTMLElement>("[data-part]")) {
      const place = `${tick.dataset["part"]}%`;
      if (tick.className === "gone") tick.style.width = place;
      else tick.style.left = place;
    }
  }
}

const part = (fraction: number): string => (Math.min(1, Math.max(0, fraction)) * 100).toFixed(2);
