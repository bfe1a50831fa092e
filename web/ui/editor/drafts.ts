// The drafts are kept in localStorage, so that they survive a reload. They never leave the browser.

import * as storage from "../source/storage.ts";
import { type Kind, kindOf } from "./text.ts";

/**
 * The name of a stored value. "figure" and "lesson" are the two drafts, and "open" is the kind that was edited
 * last. An earlier draft is the author's draft that another text has replaced. "left" lists the dismissed warnings.
 */
type Slot = Kind | "open" | `earlier-${Kind}` | "left";

const inMemory = new Map<Slot, string>(); // used if the browser refuses storage

export const load = (slot: Slot): string | null =>
  inMemory.get(slot) ?? storage.load("browser", `partita-desk-${slot}`);

/** Stores a value, and reports whether it will survive a reload. */
export function store(slot: Slot, value: string): boolean {
  inMemory.set(slot, value);
  return storage.save("browser", `partita-desk-${slot}`, value);
}

/** Stores a draft, and reports whether it will survive a reload. */
export function storeDraft(text: string): boolean {
  store("open", kindOf(text));
  return store(kindOf(text), text);
}

/** Returns the draft that was edited last, or null on the first visit. */
export const loadDraft = (): string | null => load(load("open") === "lesson" ? "lesson" : "figure");
