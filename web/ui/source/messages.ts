// What a page and its worker say to each other besides packets, which pass as they are.

import type { SourceWords } from "../lang/source.ts";

/** The first message to a worker. */
export interface Start {
  start: "room" | "seat" | "tabs"; // tabs: a live room that they share
  wasm: string | ArrayBuffer | WebAssembly.Module; // the engine, or its URL
  config: string; // the room's script, the seat's lines of name=value, or the live room's code
  at?: number | undefined; // when its time begins, in Unix ms; without it at once
  words: SourceWords; // in the language of the page
  socket?: string | null; // URL of the live room, for a seat; null for the one that tabs share
}

export type ToWorker =
  | Start
  | Uint8Array
  | { order: string; id: number } // a line for the seat; answered by an Answer
  | { frozen: boolean }
  | { held: boolean } // nobody looks: the clock of a room stands, and it answers what it is asked
  | { pull: true } // the page can take the next picture
  | { bye: true };

export type FromWorker =
  | Uint8Array
  | { join: MessagePort } // a line to the room that tabs share, for the page to pass on
  | { fault: string }
  | { online: boolean; why: string; inMs: number }
  | { answer: number; text: string };

/** What a page says to the worker with the room that tabs share. */
export type ToTabs =
  | { join: MessagePort; start: Start } // first; the worker needs to be started only once
  | { lock: string } // which the page holds as long as it is there
  | { bye: true };

/**
 * What the room says through a line besides packets: it is open, and holds a lock as long as its
 * worker is there; or it is closed, as a WebSocket is.
 */
export type LineState = { lock: string } | { code: number; reason: string };
