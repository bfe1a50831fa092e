// The names of the lessons that the user has completed are stored in this browser. A link can copy them to another
// browser. Nothing is sent to a server.

import { loadJSON, save } from "../source/storage.ts";

const key = "partita-answered";

export function answered(): string[] {
  const list = loadJSON("browser", key);
  return Array.isArray(list) ? list.filter((name) => typeof name === "string") : [];
}

export const saveAnswered = (list: string[]): void => void save("browser", key, JSON.stringify(list));

export const answer = (name: string): void => saveAnswered([...new Set([...answered(), name])]);

/** Marks the completed lessons in the list of all lessons and in a lesson's progress bar. */
export function mark(): void {
  const done = answered();
  for (const of of document.querySelectorAll<HTMLElement>(".shelf li, .steps i"))
    of.classList.toggle("answered", done.includes(of.dataset["name"]!));
}
