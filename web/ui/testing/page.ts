import type { TestContext } from "node:test";
import { render, type TemplateResult } from "lit";

// Test helpers that simulate user input and read the page.

/** Adds an element or a template to the page, and removes it when the test ends. */
export function show<T extends Element>(t: TestContext, what: T): T;
export function show(t: TestContext, what: TemplateResult): HTMLElement;
export function show(t: TestContext, what: Element | TemplateResult): Element {
  const place = document.body.appendChild(document.createElement("div"));
  t.after(() => place.remove());
  if (what instanceof Element) return place.appendChild(what);
  render(what, place);
  return place;
}

/** Returns an element's text, with white space collapsed. */
export const textOf = (within: Element): string => (within.textContent ?? "").replace(/\s+/g, " ").trim();

/** Returns the names of all buttons in an element, except the buttons of glossary terms. */
export const buttonsIn = (within: Element): string[] =>
  Array.from(within.querySelectorAll("button:not([data-term])"), nameOf);

const nameOf = (button: Element): string => button.getAttribute("aria-label") ?? textOf(button);

/** Clicks the button with the given name. */
export function press(within: Element, name: string): void {
  const button = Array.from(within.querySelectorAll("button")).find((b) => nameOf(b) === name);
  if (!button) throw new Error(`there is no button called ${name}, but: ${buttonsIn(within).join(", ")}`);
  button.click();
}

/** Simulates typing at the end of an input field. */
export function type(field: HTMLInputElement, text: string): void {
  field.value += text;
  field.setSelectionRange(field.value.length, field.value.length);
  field.dispatchEvent(new Event("input", { bubbles: true }));
}

/** Presses a key in an element, and reports whether a handler called preventDefault. */
export const key = (at: Element, name: string): boolean =>
  !at.dispatchEvent(new KeyboardEvent("keydown", { key: name, bubbles: true, cancelable: true }));

/** Waits until a condition is true. Throws after 1000 turns of the event loop. */
export async function until(what: string, holds: () => boolean): Promise<void> {
  for (let turn = 0; turn < 1000; turn++) {
    if (holds()) return;
    await new Promise((resolve) => setTimeout(resolve));
  }
  throw new Error(`it does not come: ${what}`);
}
