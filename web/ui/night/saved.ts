import { loadJSON, save } from "../source/storage.ts";
import type { Tried } from "./result.ts";

// This file keeps an unfinished night for a reload, or for a return from another page. Each tab has its own night.

/** The state of an unfinished night. The engine is deterministic, so these fields reproduce the cluster. */
export interface Saved {
  tried: Tried[];
  time: number; // the cluster's time, in ms
  hints: number; // the number of opened hints
}

const keyOf = (night: string): string => `partita-night ${night}`;

/** Saves the state of a night, or removes the saved state if `state` is null. Without storage, it does nothing. */
export const saveNight = (night: string, state: Saved | null): void =>
  void save("tab", keyOf(night), state && JSON.stringify(state));

/** Returns the saved state of a night, or null. */
export const savedNight = (night: string): Saved | null => loadJSON("tab", keyOf(night)) as Saved | null;
