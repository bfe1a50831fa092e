import { html, nothing, render, type TemplateResult } from "lit";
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
  showGroup: (() => void) | null; // null while the page shows the group
  console: boolean; // the console is open
  turnConsole(): void;
  share(): void;
  menu(): Promise<() => TemplateResult>; // loads the function that renders the run's items in the menu
  settings(): void;
}

let runItems: (() => TemplateResult) | null = null;

/** Renders the run's buttons in the top bar, and its items in the bar's menu. A real cluster has only its name. */
export function drawRunBar(run: BarOfRun): void {
  const bar = document.querySelector("header.top");
  if (!bar) return;
  const menu = bar.querySelector<HTMLElement>("#site-menu")!;
  const drawMenu = (): unknown =>
    run.cluster || render(items(run), menu.querySelector<HTMLElement>(".run-items")!);
  let place = bar.querySelector<HTMLElement>(".of-run");
  if (!place) {
    place = document.createElement("div");
    place.className = "of-run";
    bar.insertBefore(place, bar.querySelector(".site-menu-button")); // keep the DOM order equal to the visual order
  }
  render(run.cluster ? run.ofRoom?.(run) : buttons(run), place);
  drawMenu();
  // The items are loaded when the user first comes near the menu's button, or else when the menu opens.
  const load = async (): Promise<void> => {
    if (!run.taught) runItems ??= await run.menu();
    drawMenu();
  };
  bar.querySelector<HTMLElement>(".site-menu-button")!.onpointerenter = menu.onbeforetoggle = load;
}

const buttons = (run: BarOfRun): TemplateResult =>
  html`${run.ofRoom?.(run) ?? nothing}
    <button type="button" class="bare wide" aria-expanded=${run.console} @click=${run.turnConsole}>${words.console}</button>
    ${run.live ? nothing : html`<button type="button" class="bare wide" @click=${run.taught ? run.settings : run.share}>${run.taught ? words.settings : words.share}</button>`}`;

/** Renders the run's items in the menu. They repeat the bar's buttons, because a phone has no space for those. */
const items = (run: BarOfRun): TemplateResult =>
  html`<button type="button" popovertarget="site-menu" @click=${run.turnConsole}>${words.console}</button>
    ${run.taught ? html`<button type="button" popovertarget="site-menu" @click=${run.settings}>${words.settings}</button>` : runItems?.()}`;
