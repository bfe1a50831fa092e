// A connection that reconnects automatically. A viewer's page and a seat's worker both use it.

import { fill } from "../lang/fill.ts";
import type { SourceWords } from "../lang/source.ts";
import type { Line } from "./connection.ts";

export interface SocketEvents {
  open(): void;
  packet(bytes: Uint8Array): void;
  lost(why: string, inMs: number): void;
  /** Called when the server has refused the session. The socket does not retry, because that would not help. */
  refused(why: string): void;
}

const firstWaitMs = 250;
const longestWaitMs = 4000;
/** The timeout for opening a connection. An attempt that began while the network was down never completes. */
const openMs = 6000;

/** WebSocket close codes after which the socket does not reconnect: the server would refuse the page again. */
const refusals = new Map<number, "notUnderstood" | "refused" | "tooLarge">([
  [1002, "notUnderstood"],
  [1003, "notUnderstood"],
  [1007, "notUnderstood"],
  [1008, "refused"],
  [1009, "tooLarge"],
]);

export class Socket {
  private line: Line | null = null;
  private open = false;
  private waitMs = firstWaitMs;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private closed = false;

  /** `dial` opens a new connection. It is called for each attempt. */
  constructor(
    private dial: () => Line,
    private words: SourceWords,
    private events: SocketEvents,
  ) {
    this.connect();
  }

  send(packet: Uint8Array): void {
    if (this.open && this.line?.readyState === 1) this.line.send(packet as Uint8Array<ArrayBuffer>);
  }

  /** Closes the connection and stops reconnecting. */
  close(): void {
    this.closed = true;
    clearTimeout(this.timer);
    this.open = false;
    this.line?.close(1000);
  }

  /** Reconnects now instead of waiting for the retry timer. */
  retry(): void {
    if (this.line || this.closed) return;
    clearTimeout(this.timer);
    this.connect();
  }

  /** Abandons a connection that no longer delivers data, and opens a new connection. */
  reconnect(): void {
    const dead = this.line;
    if (!dead || this.closed) return;
    // Remove the handlers: the close event of a dead connection can arrive much later.
    dead.onopen = dead.onmessage = dead.onclose = null;
    dead.close();
    this.line = null;
    this.open = false;
    this.events.lost(this.words.lost, 0);
    this.retry();
  }

  private connect(): void {
    let line: Line;
    try {
      line = this.dial();
    } catch (error) {
      this.events.refused(fill(this.words.noSocket, String(error)));
      return;
    }
    this.line = line;
    const late = setTimeout(() => this.line === line && line.readyState === 0 && this.reconnect(), openMs);
    line.onopen = () => {
      clearTimeout(late);
      this.waitMs = firstWaitMs;
      this.open = true;
      this.events.open();
    };
    line.onmessage = ({ data }) => {
      if (data instanceof ArrayBuffer && data.byteLength > 0) this.events.packet(new Uint8Array(data));
    };
    line.onclose = (event) => {
      clearTimeout(late);
      if (this.line === line) {
        this.line = null;
        this.open = false;
      }
      if (this.closed) return;
      const code = refusals.get(event.code);
      if (code) {
        const refusal = this.words[code];
        this.closed = true;
        this.events.refused(event.reason ? `${refusal} (${event.reason})` : refusal);
        return;
      }
      const wait = this.waitMs * (0.75 + Math.random() / 2);
      this.waitMs = Math.min(longestWaitMs, this.waitMs * 2);
      this.events.lost(event.reason || this.words.lost, wait);
      this.timer = setTimeout(() => this.connect(), wait);
    };
  }
}
