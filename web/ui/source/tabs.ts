// The live room of an exported site. No server has it: it is in a worker that all tabs of this
// browser share.

import { fill } from "../lang/fill.ts";
import { words } from "../lang/source.ts";
import type { ToTabs } from "./messages.ts";
import { builtUrl } from "./source.ts";

/** The room outlives the reload of its only page, where the browser knows how (Chromium does). */
const lasting = { extendedLifetime: true };

/** Brings a line to the room, which begins with its first one. Failed is told why that cannot be. */
export function join(room: string, line: MessagePort, failed: (why: string) => void): void {
  let worker: SharedWorker;
  try {
    worker = new SharedWorker(builtUrl("tabs"), { ...lasting, name: room });
  } catch (error) {
    queueMicrotask(() => failed(fill(words.noSocket, String(error)))); // when somebody listens
    return;
  }
  const say = (message: ToTabs, ...given: Transferable[]): void => worker.port.postMessage(message, given);
  worker.onerror = () => failed(fill(words.noStart, words.noScript));
  say({ join: line, start: { start: "tabs", wasm: builtUrl("tabs-wasm"), config: room, words } }, line);
  addEventListener("pagehide", () => say({ bye: true }));
  // A page that crashed says nothing, but its lock is free then.
  const name = `partita-${Math.random()}`;
  void navigator.locks?.request(name, () => {
    say({ lock: name });
    return new Promise(() => {});
  });
}
