import { html, nothing, render, type TemplateResult } from "lit";
import { icons } from "../common/icons.ts";
import { words } from "../lang/app.ts";
import type { Frame } from "../source/frame.ts";

/** The state of the run and the callbacks that the top bar needs. */
export interface BarOfRun {
  live: boolean;
  ofRoom: ((run: BarOfRun) => TemplateResult) | null; // renders a live room's extra items (room-bar.ts)
  taught: boolean; // the run is part of a lesson, so it cannot be shared
  room: string;
  cluster: string; // the name of a real cluster; empty for a simulated cluster
  frame: Frame | null;
  standing: number;
  showGroup: (() => void) | null; // null while the Group view is shown
  console: boolean; // the console is open
  copied: boolean; // a link to the run is in the clipboard
  turnConsole(): void;
  share(): void;
  more(): void;
  settings(): void;
}

/** Renders the run's buttons in the top bar: Console, Share, and More or Settings. A real cluster has none. */
export function drawRunBar(run: BarOfRun): void {
  const bar = document.querySelector("header.top");
  if (!bar) return;
  let place = bar.querySelector<HTMLElement>(".of-run");
  if (!place) {
    place = document.createElement("div");
    place.className = "of-run";
    bar.insertBefore(place, bar.querySelector(".site-menu-button")); // keep the DOM order equal to the visual order
  }
  render(run.cluster ? run.ofRoom?.(run) : content(run), place);
}

const content = (run: BarOfRun): TemplateResult =>
  html`${run.ofRoom?.(run) ?? nothing}
      <button type="button" class="bare" aria-label=${words.console} aria-expanded=${run.console}
        @click=${run.turnConsole}>${icons.console()}<span>${words.console}</span></button>
      ${
        run.live || run.taught
          ? nothing
          : html`<button type="button" class="bare wide"
            @click=${run.share}>${run.copied ? words.linkCopied : words.share}</button>`
      }
      ${
        run.taught
          ? html`<button type="button" class="bare" @click=${run.settings}>${words.settings}</button>`
          : html`<button type="button" class="bare" aria-label=${words.more} aria-haspopup="dialog"
            @click=${run.more}>${icons.more()}<span>${words.more}</span></button>`
      }`;
