import { words } from "../lang/source.ts";
import { at, inTabs } from "./address.ts";

/** Returns the WebSocket URL of a live room, or null if the room runs in a worker that the tabs share. */
export function socketUrl(room: string): string | null {
  if (inTabs()) {
    if (!("SharedWorker" in globalThis)) throw new Error(words.noTabs);
    return null;
  }
  const url = new URL(at(`/room/${encodeURIComponent(room)}/socket`), location.href);
  url.protocol = url.protocol === "https:" ? "wss:" : "ws:";
  return url.href;
}
