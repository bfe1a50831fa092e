// The messages that a figure and its embedding page exchange through postMessage. The served file embed.d.ts has
// the same types for authors of embedding pages.

import type { Still } from "./sheet.ts";
import type { PartitaDetails, PartitaResult, PartitaState } from "./types.d.ts";

/** The name of an event, without the prefix "partita-" that the element adds. */
export type Told = keyof PartitaDetails;

/** A key press that the figure forwards to the embedding page. */
export type PageKey = Pick<KeyboardEvent, "key" | "code" | "keyCode" | "shiftKey">;

/** A message from the figure. An event is sent as one object that holds its name and its details. */
export type FromFigure =
  | { [K in Told]: { partita: K } & PartitaDetails[K] }[Told]
  | { partita: "loading" } // the figure's page runs, and waits for the engine
  | { partita: "stills"; title: string; stills: Still[] } // for a printout
  | ({ partita: "key" } & PageKey)
  | { partita: "answer"; id: number; answer: PartitaResult | PartitaState };

/** A message to the figure. The figure responds to each message that has an id. */
export type ToFigure =
  | { partita: "run"; id: number; line: string }
  | { partita: "reset"; id: number }
  | { partita: "state"; id: number }
  | { partita: "picture"; since: number } // the figure's picture has moved since that time, in Unix ms
  | ({ partita: "look" } & Look);

/** The appearance of the embedding page, which the figure copies. */
export interface Look {
  theme: "light" | "dark";
  prints?: boolean; // true if the page prints its dark background, as slides do; otherwise it prints on white
  paper: string; // the page's background as #rrggbb; empty if the figure keeps its own background
}
