// After a lost connection or a reload, a tab proves with a secret key that it is the same group member as before
// (engine/room/tab.go). Only the tab and the room know the key. The key is kept in sessionStorage, because a phone
// may discard a tab without warning and reload it hours later.

import { load, save } from "../source/storage.ts";

const slotOf = (room: string): string => `partita-key-${room}`;

/** How long to wait for another tab to claim a key, in ms. */
const answerMs = 800;

/**
 * Returns this tab's stored key, or a new key. A duplicated tab inherits the original's storage, but gets a new
 * key.
 */
export async function acquireKey(room: string): Promise<string> {
  const others = "BroadcastChannel" in globalThis ? new BroadcastChannel("partita-seats") : null;
  let key = load("tab", slotOf(room));
  if (!key || (!reloaded() && (await isUsedByOtherTab(key, others)))) key = newKey();
  others?.addEventListener("message", ({ data }) => data.asks === key && others.postMessage({ has: key }));
  save("tab", slotOf(room), key); // without storage, the room treats this tab as a new tab after a reload
  return key;
}

const instanceSlot = (key: string): string => `partita-instance-${key}`;

/**
 * Returns the group.instance.id that the tab with this key had before a reload, or "". A duplicated tab has another
 * key, so it does not fence the original.
 */
export const savedInstance = (key: string): string => load("tab", instanceSlot(key)) ?? "";

export const saveInstance = (key: string, id: string): void =>
  void save("tab", instanceSlot(key), id || null);

/** Reports whether the page was reloaded. In that case the storage was not copied from another tab. */
const reloaded = (): boolean =>
  (performance.getEntriesByType("navigation")[0] as PerformanceNavigationTiming | undefined)?.type ===
  "reload";

function newKey(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
}

/** Asks the other tabs of this browser whether one of them uses the key. */
function isUsedByOtherTab(key: string, others: BroadcastChannel | null): Promise<boolean> {
  return new Promise((resolve) => {
    others?.addEventListener("message", ({ data }) => data.has === key && resolve(true));
    others?.postMessage({ asks: key });
    setTimeout(() => resolve(false), others ? answerMs : 0);
  });
}
