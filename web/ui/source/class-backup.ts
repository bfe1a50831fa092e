// The server stores nothing on disk. The presenters' pages store the state of a class quiz and its votes, and send
// it back after a server restart (web/live/host/class_backup.go).

const slotOf = (room: string): string => `partita-class-${room}`;

/** Stores a room's quiz state in localStorage. An empty text means that the lesson is over and removes the entry. */
export function saveClassState(room: string, text: string): void {
  try {
    if (text) localStorage.setItem(slotOf(room), text);
    else localStorage.removeItem(slotOf(room));
  } catch {
    // Storage is unavailable, so the quiz cannot be restored after a server restart.
  }
}

/** Returns the stored quiz state of a room, or "" if no state is stored. */
export function savedClassState(room: string): string {
  try {
    return localStorage.getItem(slotOf(room)) ?? "";
  } catch {
    return "";
  }
}
