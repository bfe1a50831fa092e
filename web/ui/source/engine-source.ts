import { fill } from "../lang/fill.ts";
import { translate } from "../lang/sentences.ts";
import { words } from "../lang/source.ts";
import type { FromWorker, Start } from "./messages.ts";
import { builtUrl, type Source, type SourceState } from "./source.ts";

/** How the engine says which line of its script does not work (engine/room). */
const wrongLine = /^\x01line \x02(\d+)\x03/;

/** What a room of the page's own is made of: URLs, or the parts themselves. */
export interface Parts {
  worker: () => Worker;
  wasm: Start["wasm"];
}

let brought: Parts | null = null;

/** A page that is one file has the parts in it, and brings them before its first room. */
export const bring = (parts: Parts): void => void (brought = parts);

/** The parts that the page brought, or those that it names. */
const builtParts = (): Parts => brought ?? { worker: builtWorker, wasm: builtUrl("wasm") };

/** A room of the page's own: the engine in a worker. */
export class EngineSource implements Source {
  onpacket: (packet: Uint8Array) => void = () => {};
  onstate: (state: SourceState) => void = () => {};
  private worker: Worker;

  /** Config is the room's script; its time begins at an instant of this page's clock, or with NaN when it can. */
  constructor(config: string, begins = NaN, parts = builtParts()) {
    const at = Number.isNaN(begins) ? undefined : performance.timeOrigin + begins;
    this.worker = startWorker(
      { start: "room", wasm: parts.wasm, config, at, words },
      (message) => {
        if (message instanceof Uint8Array) this.onpacket(message);
        else if ("fault" in message)
          this.onstate({
            kind: "failed",
            why: translate(message.fault),
            line: Number(wrongLine.exec(message.fault)?.[1]) || undefined,
          });
      },
      parts.worker,
    );
    queueMicrotask(() => this.onstate({ kind: "open" })); // the worker keeps what comes before the engine runs
  }

  send(packet: Uint8Array): void {
    this.worker.postMessage(packet);
  }

  /** Holds the room's clock while nobody looks. */
  hold(held: boolean): void {
    this.worker.postMessage({ held });
  }

  close(): void {
    this.worker.terminate();
  }
}

/** The worker that the page's head has started (see head.ts), or a new one. */
function builtWorker(): Worker {
  const here = globalThis as { partitaEarly?: Worker };
  const worker = here.partitaEarly ?? new Worker(builtUrl("worker"));
  delete here.partitaEarly; // nobody else may have it
  return worker;
}

/** Starts the worker with the engine and turns every way it can fail into a fault. */
export function startWorker(
  start: Start,
  hear: (message: FromWorker) => void,
  make: () => Worker = builtWorker,
): Worker {
  if (typeof WebAssembly !== "object") {
    throw new Error(words.noWasm);
  }
  const worker = make();
  let faulted = false;
  worker.onmessage = (event: MessageEvent<FromWorker>) => {
    faulted ||= "fault" in event.data;
    hear(event.data);
  };
  worker.onerror = (event) => {
    event.preventDefault();
    if (!faulted) hear({ fault: fill(words.noStart, event.message || words.noScript) });
  };
  worker.postMessage(start);
  return worker;
}
