// The live room of a site without a server. All tabs of a browser share this worker, which runs as long as one of
// their pages is open.

import type { LineState, Start, ToTabs } from "./messages.ts";
import { Program } from "./worker-program.ts";

declare const self: SharedWorkerGlobalScope;

/** How long to wait for the bye message of a page that has closed, in ms. */
const goodbyeMs = 1000;

/** How long an empty room stays alive, so that a page can reload, in ms. */
const emptyMs = 30_000;

/** WebSocket close codes (RFC 6455, section 7.4.1). */
const Close = { leaves: 1001, refused: 1008, broken: 1011 } as const;

type Leave = (polite: boolean) => void;

/**
 * The shared room. If its engine crashes, it closes all connections. The pages then reconnect and create a new
 * room.
 */
class Room {
  private program: Program;
  private ready: Promise<void>;
  private lines = new Map<number, MessagePort>(); // the open connections, by session id
  private broken: LineState | null = null;
  private emptied: ReturnType<typeof setTimeout> | undefined;

  constructor(start: Start) {
    this.program = new Program(
      start.words,
      () => this.drain(),
      (reason) => {
        room = null;
        this.broken = { code: Close.broken, reason };
        for (const line of this.lines.values()) line.postMessage(this.broken);
      },
    );
    this.ready = this.program.start(start);
  }

  /** Starts a session on a connection. Returns the function that ends the session. */
  async enter(line: MessagePort): Promise<Leave> {
    clearTimeout(this.emptied);
    await this.ready;
    const session = this.program.open();
    if (this.broken) {
      line.postMessage(this.broken);
      return () => {};
    }
    const leave = (polite: boolean, code: number = Close.leaves, reason = ""): void => {
      if (!this.lines.delete(session)) return;
      this.program.leave(session, polite);
      line.postMessage({ code, reason } satisfies LineState);
      if (this.lines.size === 0) this.emptied = setTimeout(() => this.end(""), emptyMs);
    };
    this.lines.set(session, line);
    line.onmessage = ({ data }: MessageEvent<Uint8Array | null>) => {
      if (data) this.program.receive(data, session, (why) => leave(false, Close.refused, why));
      else leave(true);
    };
    line.postMessage({ lock } satisfies LineState);
    this.program.run();
    return leave;
  }

  /** Ends the room for a reason outside the engine, such as a script error or an idle timeout. */
  end(why: string): void {
    this.program.end(why);
  }

  private drain(): void {
    for (const [session, line] of this.lines)
      this.program.output((packet) => {
        const { buffer } = packet.slice();
        line.postMessage(buffer, [buffer]);
      }, session);
  }
}

let room: Room | null = null;

/**
 * A Web Lock that this worker holds while it runs. Pages wait for the lock: getting it means that the worker has
 * died together with its tab.
 */
const lock = `partita-${Math.random()}`;
void navigator.locks?.request(lock, () => new Promise(() => {}));

// End the room on any uncaught error, for example when a lazily loaded script fails to load.
self.addEventListener("error", (event) => room?.end(event.message));

self.onconnect = (event) => {
  let entered: Promise<Leave>;
  event.ports[0]!.onmessage = ({ data }: MessageEvent<ToTabs>) => {
    if ("join" in data) entered = (room ??= new Room(data.start)).enter(data.join);
    else if ("bye" in data) void entered.then((leave) => leave(true));
    else {
      const gone = (): void => void entered.then((leave) => leave(false));
      void navigator.locks.request(data.lock, () => void setTimeout(gone, goodbyeMs));
    }
  };
};
