import { words } from "../lang/source.ts";
import { From, Standing, To } from "../shared/constants.ts";
import { saveClassState, savedClassState } from "./class-backup.ts";
import { portLine, socketLine } from "./connection.ts";
import { unpack } from "./decompress.ts";
import { readWelcome } from "./packets.ts";
import { Socket } from "./socket.ts";
import { socketUrl } from "./socket-url.ts";
import type { Source, SourceState } from "./source.ts";
import { join } from "./tabs.ts";

/** If the room does not respond within this time, in ms, the connection is replaced with a new one. */
const deadMs = 10_000;
/** A shared room counts as stuck after this many silences. One silence can be a device that was asleep. */
const sharedSilences = 2;

/** A Source for a live room, which runs on the server or in the worker that this browser's tabs share. */
export class SocketSource implements Source {
  onpacket: (packet: Uint8Array) => void = () => {};
  onstate: (state: SourceState) => void = () => {};
  private socket: Socket;
  private frame: Uint8Array = new Uint8Array(); // the last frame packet, needed to decompress the next one

  private handled = Promise.resolve(); // resolves when all packets so far are passed on
  private url: string | null;
  private asked: Uint8Array | null = null; // the last quiz packet on this connection; null before the first
  private told = ""; // the quiz state that was last dispatched to the page
  private standing: number = Standing.owner;
  private askedAt = 0; // when the oldest unanswered packet was sent; 0 if none is waiting
  private silences = 0; // how often in a row the shared room has not responded for deadMs
  private watch: ReturnType<typeof setInterval>;

  constructor(private room: string) {
    const url = (this.url = socketUrl(room));
    const failed = (why: string): void => this.onstate({ kind: "failed", why });
    const line = url ? () => socketLine(url) : () => portLine((port) => join(room, port, failed));
    this.socket = new Socket(line, words, {
      open: () => {
        this.asked = null;
        this.askedAt = 0;
        this.onstate({ kind: "open" });
      },
      packet: (bytes) =>
        void (this.handled = this.handled.then(() => this.handlePacket(bytes)).catch(reportError)),
      lost: (why, inMs) => this.onstate({ kind: "reconnecting", why, inMs }),
      refused: failed,
    });
    addEventListener("online", this.retry);
    document.addEventListener("visibilitychange", this.retry); // fires when a phone is unlocked
    this.watch = setInterval(this.reconnectIfDead, deadMs / 8);
  }

  private retry = (): void => this.socket.retry();

  /**
   * Reconnects if the room has not responded for deadMs. After a phone changes networks, its socket receives
   * nothing, but the browser reports that only minutes later. A room that tabs share is stuck in that case. No page
   * can end its worker, but the browser does so when the last tab closes.
   */
  private reconnectIfDead = (): void => {
    if (this.askedAt === 0 || performance.now() - this.askedAt < deadMs) return;
    this.askedAt = 0;
    if (this.url) this.socket.reconnect();
    else if (++this.silences < sharedSilences) this.askedAt = performance.now();
    else this.onstate({ kind: "failed", why: words.sharedSilent });
  };

  send(packet: Uint8Array): void {
    this.askedAt ||= performance.now();
    this.socket.send(packet);
    if (packet[0] === To.hello && this.url && "DecompressionStream" in globalThis)
      this.socket.send(new Uint8Array([To.unpack]));
    const lesson = packet[0] === To.hello && this.url ? savedClassState(this.room) : "";
    if (lesson) this.socket.send(new Uint8Array([To.class, ...new TextEncoder().encode(`back\n${lesson}`)]));
  }

  /** Decompresses a packet and passes it on. Packets must take turns, because each frame needs the one before it. */
  private async handlePacket(bytes: Uint8Array): Promise<void> {
    this.askedAt = this.silences = 0;
    if (bytes[0] === From.packed) bytes = await unpack(bytes, this.frame);
    if (bytes[0] === From.frame) this.frame = bytes;
    if (bytes[0] === From.keep) return saveClassState(this.room, new TextDecoder().decode(bytes.subarray(1)));
    // The room sends its quiz state before the first frame. If a frame comes first, the room has no quiz.
    if (bytes[0] === From.class) this.dispatchClassState((this.asked = bytes));
    else if (bytes[0] === From.frame && !this.asked)
      this.dispatchClassState((this.asked = new Uint8Array(1)));
    this.onpacket(bytes.slice());
    if (bytes[0] === From.welcome) this.handleStanding(readWelcome(bytes).standing);
  }

  /**
   * Handles the user's permission level. It notifies the page if the user is a presenter, and shows an error if
   * the user has lost that role.
   */
  private handleStanding(standing: number): void {
    if (standing === Standing.presenter && this.standing !== standing)
      dispatchEvent(new Event("partita-presents"));
    if (this.standing === Standing.presenter && standing === Standing.participant) {
      dispatchEvent(new Event("partita-demoted"));
      void import("../lang/projector.ts").then(({ words }) =>
        this.onpacket(new Uint8Array([From.error, ...new TextEncoder().encode(words.newKey)])),
      );
    }
    this.standing = standing;
  }

  /** Dispatches the quiz state to the page (room.ts) if it has changed. */
  private dispatchClassState(packet: Uint8Array): void {
    const detail = new TextDecoder().decode(packet.subarray(1));
    if (detail === this.told) return;
    this.told = detail;
    dispatchEvent(new CustomEvent("partita-class", { detail }));
  }

  close(): void {
    removeEventListener("online", this.retry);
    document.removeEventListener("visibilitychange", this.retry);
    clearInterval(this.watch);
    this.socket.close();
  }
}
