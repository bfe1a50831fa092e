// The server stores nothing on disk. The presenters' pages store the state of a class quiz and its votes, and send
// it back after a server restart (web/live/host/class_backup.go).

import { load, save } from "./storage.ts";

const slotOf = (room: string): string => `partita-class-${room}`;

/** Stores a room's quiz state in localStorage. An empty text means that the lesson is over and removes the entry. */
export const saveClassState = (room: string, text: string): void =>
  void save("browser", slotOf(room), text || null);

/** Returns the stored quiz state of a room, or "" if no state is stored. */
export const savedClassState = (room: string): string => load("browser", slotOf(room)) ?? "";
