// Page-wide keyboard shortcuts, and tooltips for glossary terms (lang/term.ts). The definitions and the help
// dialog are loaded on first use. The key "?" opens the help dialog.

import { busy } from "../source/busy.ts";
import { singleKeys } from "./preferences.ts";

export const openHelp = async (): Promise<void> => (await busy(import("./help.ts"))).openHelp();

const ask = (event: Event): void => {
  const target = event.target instanceof Element ? event.target.closest<HTMLElement>("[data-term]") : null;
  if (target) void busy(import("./glossary-tooltip.ts")).then(({ explain }) => explain(target, event.type));
};

/** Reports whether the target is an input element. Keys typed there are text and not shortcuts. */
const isTextInput = (target: EventTarget | null): boolean =>
  target instanceof Element && target.matches("input, select, textarea, [contenteditable]");

/**
 * A CSS selector that matches the app element only if the cluster is private to this user. Undo needs such a
 * cluster: it is not available in live rooms and on-call exercises.
 */
const own = "body:not(.night) partita-app:not([mode=room])";

/** Handles Ctrl+Z or Cmd+Z: undoes the user's last change to the cluster. */
function undo(event: KeyboardEvent): void {
  if (event.key !== "z" || event.shiftKey || event.altKey || !(event.ctrlKey || event.metaKey)) return;
  const app = document.querySelector<HTMLElement & { run(line: string): Promise<void> }>(own);
  if (!app || isTextInput(event.target) || document.querySelector("dialog[open]")) return;
  event.preventDefault();
  void app.run("undo");
}

function keys(event: KeyboardEvent): void {
  if (
    event.ctrlKey ||
    event.altKey ||
    event.metaKey ||
    event.defaultPrevented ||
    isTextInput(event.target) ||
    !singleKeys()
  )
    return;
  if (document.querySelector("dialog[open]")) return;
  const step = {
    ",": ".transport [data-line='step back']",
    ".": ".transport [data-line=step]",
    p: "[data-key=p]",
  }[event.key];
  // The keys 1 to 9 choose the answer with that number.
  const bet = /^[1-9]$/.test(event.key) && `.bets button:nth-child(${event.key}):enabled`;
  if (event.key === "?") void openHelp();
  else if (step || bet) {
    const button = document.querySelector<HTMLElement>(step || bet || "");
    if (button?.checkVisibility({ visibilityProperty: true })) button.click();
  } else return;
  event.preventDefault();
}

/** Adds the page's listeners: explanations of glossary terms, keyboard shortcuts, and undo. */
export function listen(): void {
  for (const type of ["pointerover", "focusin", "click"]) document.addEventListener(type, ask);
  document.addEventListener("keydown", keys);
  document.addEventListener("keydown", undo);
}
