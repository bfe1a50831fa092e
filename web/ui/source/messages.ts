// The control messages between a page and its worker. Protocol packets are posted separately, as plain bytes.

import type { SourceWords } from "../lang/source.ts";

/** The head start of a picture that moves before the engine runs. A room catches up with it. */
export interface Head {
  since: number; // when the picture began to move, in Unix ms
  maxMs: number; // the time for which it moves
}

/** The first message to a worker. */
export interface Start {
  // The worker's role. "tabs" is a live room that the browser's tabs share, and "desk" works for an author.
  start: "room" | "seat" | "tabs" | "desk";
  wasm: string | ArrayBuffer | WebAssembly.Module; // the engine's WebAssembly module, or its URL
  // Depends on the worker's role: the room's script, the seat's settings as name=value lines, or the live room's
  // code.
  config: string;
  head?: Head | undefined;
  held?: boolean; // true if the room's clock begins stopped
  words: SourceWords; // error messages in the page's language
  socket?: string | null; // for a seat, the live room's WebSocket URL; null if the tabs share the room
}

/** The functions of wasm/desk. Each takes a text and returns a text. */
export type DeskFunction = "read" | "try" | "fromRun" | "needsConsole" | "record" | "paint";

export type ToWorker =
  | Start
  | Uint8Array
  | { order: string; id: number } // a command for the seat or the desk; the response has this id in its answer field
  | { held: boolean } // true stops the room's clock while it is not visible; the room still answers queries
  | { pull: true } // the page is ready for the next frame
  | { ping: true } // the worker sends this message back, to show that it is not stuck
  | { bye: true };

export type FromWorker =
  | { ping: true }
  | Uint8Array
  | { join: MessagePort } // a port that the page must pass on to the shared room's worker
  | { loaded: number } // the share of the engine that has arrived; 1 at the end
  | { fault: string }
  | { online: boolean; why: string; inMs: number }
  | { answer: number; text: string };

/** A message from a page to the shared worker that runs the tabs' room. */
export type ToTabs =
  // The first message. Its field `start` is used only if the room is not running yet.
  | { join: MessagePort; start: Start }
  | { lock: string } // the name of a Web Lock that the page holds as long as it exists
  | { bye: true };

/**
 * A control message from the shared room. { lock } means that the connection is open, and names a Web Lock that
 * the worker holds while it runs. { code, reason } means that the connection is closed, as for a WebSocket.
 */
export type LineState = { lock: string } | { code: number; reason: string };
