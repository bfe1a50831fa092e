import { words } from "../lang/source.ts";
import { To } from "../shared/constants.ts";
import { beginBusy, busy } from "./busy.ts";
import { type EngineWorker, startWorker } from "./engine-source.ts";
import type { Seat } from "./frame.ts";
import { FrameReader } from "./frame-reader.ts";
import { socketUrl } from "./socket-url.ts";
import { builtUrl, type SourceState } from "./source.ts";
import { join } from "./tabs.ts";

/**
 * Connects a seat's page to its consumer. The consumer is Go code in a worker, which owns the connection to the
 * room.
 */
export class SeatSource {
  onseat: (seat: Seat) => void = () => {};
  /** Called with the state of the class quiz as JSON, or with "" if the room has no quiz. */
  onasked: (json: string) => void = () => {};
  onstate: (state: SourceState) => void = () => {};
  private worker: EngineWorker | null = null;
  private reader = new FrameReader();
  private answers = new Map<number, (text: string) => void>();
  private orders = 0;
  private socket: string | null;
  private left = false;
  private endBusy: (() => void) | null = null; // set while the page waits for a picture

  constructor(room: string, config: Promise<string>) {
    const url = socketUrl(room);
    // The random id identifies this tab in the beacon that the method bye() sends.
    const socket = url && `${url}?tab=${Math.random()}`;
    this.socket = socket;
    void busy(config).then((config) => this.start(room, config));
  }

  private start(room: string, config: string): void {
    if (this.left) return;
    const { socket } = this;
    this.worker = startWorker({ start: "seat", wasm: builtUrl("wasm"), config, words, socket }, (message) => {
      if (message instanceof Uint8Array && message[0] === To.asked)
        this.onasked(new TextDecoder().decode(message.subarray(1)));
      else if (message instanceof Uint8Array) this.draw(message);
      else if ("fault" in message) this.fail(message.fault);
      else if ("join" in message) join(room, message.join, this.fail);
      else if ("online" in message) {
        this.onstate(
          message.online ? { kind: "open" } : { kind: "reconnecting", why: message.why, inMs: message.inMs },
        );
      } else if ("answer" in message) {
        this.endBusy ??= beginBusy();
        this.answers.get(message.answer)?.(message.text);
        this.answers.delete(message.answer);
      }
    });
    this.endBusy ??= beginBusy();
  }

  private fail = (why: string): void => {
    this.stopBusy();
    this.onstate({ kind: "failed", why });
  };

  private stopBusy(): void {
    this.endBusy?.();
    this.endBusy = null;
  }

  private draw(packet: Uint8Array): void {
    this.stopBusy();
    try {
      this.onseat(this.reader.seat(packet.subarray(1)));
    } catch (error) {
      this.fail(error instanceof Error ? error.message : String(error));
    }
  }

  /** Tells the worker that the page is ready for the next frame. */
  pull(): void {
    this.worker?.postMessage({ pull: true });
  }

  /** Sends a command to the consumer. Resolves to "" on success, or to the reason why it was refused. */
  order(line: string): Promise<string> {
    const id = ++this.orders;
    this.worker?.postMessage({ order: line, id });
    return busy(new Promise((resolve) => this.answers.set(id, resolve)));
  }

  /** Returns all records that this tab processed, as CSV. */
  history(): Promise<string> {
    return this.order("history");
  }

  /** Leaves the group cleanly. It is called just before the page closes. */
  bye(): void {
    this.left = true;
    this.worker?.postMessage({ bye: true });
    // Also send a beacon, because WebKit terminates a closed tab's worker before the worker receives the message.
    if (this.socket) navigator.sendBeacon(this.socket.replace(/^ws/, "http"));
  }

  close(): void {
    this.worker?.terminate();
  }
}
