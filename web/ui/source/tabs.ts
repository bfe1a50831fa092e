// The live room of an exported static site. Such a site has no server, so the room runs in a SharedWorker that all
// tabs of the browser use.

import { fill } from "../lang/fill.ts";
import { words } from "../lang/source.ts";
import type { ToTabs } from "./messages.ts";
import { builtUrl } from "./source.ts";

/** Worker option that keeps the room alive while its only page reloads. Chromium supports it. */
const lasting = { extendedLifetime: true };

/** Connects a port to the room. The first connection starts the room. On failure, calls `failed` with the reason. */
export function join(room: string, line: MessagePort, failed: (why: string) => void): void {
  let worker: SharedWorker;
  try {
    worker = new SharedWorker(builtUrl("tabs"), { ...lasting, name: room });
  } catch (error) {
    // Report the error later, after the caller has set its listeners.
    queueMicrotask(() => failed(fill(words.noSocket, String(error))));
    return;
  }
  const say = (message: ToTabs, ...given: Transferable[]): void => worker.port.postMessage(message, given);
  worker.onerror = () => failed(fill(words.noStart, words.noScript));
  say({ join: line, start: { start: "tabs", wasm: builtUrl("tabs-wasm"), config: room, words } }, line);
  addEventListener("pagehide", () => say({ bye: true }));
  // A crashed page cannot send `bye`. So the page holds a Web Lock, and the worker notices when the lock is
  // released.
  const name = `partita-${Math.random()}`;
  void navigator.locks?.request(name, () => {
    say({ lock: name });
    return new Promise(() => {});
  });
}
