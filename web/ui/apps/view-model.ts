// The picture of an application, as the server sends it. web/apps/view_model.go defines and explains the fields.

import { translate } from "../lang/sentences.ts";

export type State = "fine" | "catching" | "held" | "slow" | "stopped";

export interface Label {
  id: string;
  name: string;
  kind: string;
  state: State;
}

export interface App extends Label {
  headline: string;
  detail: string;
  nodes?: Node[];
  arrows?: Arrow[];
  instances?: Instance[];
  internal?: string[];
  doubts?: string[];
}

export interface Node {
  kind: "topic" | "part" | "bend";
  role?: string;
  name?: string;
  topic?: string;
  internal?: boolean;
  hue?: number;
  state?: State;
  note?: string;
  bars?: number[];
  stores?: Store[];
  reader?: Flow & { group: string };
  column: number;
  row: number;
  rows: number;
}

export interface Store {
  name: string;
  topic: string;
  records: number;
  rate: number;
}

export interface Flow {
  rate: number;
  lag: number;
  state: State;
  note?: string;
}

export interface Arrow extends Flow {
  path: number[];
  guess: boolean;
}

export interface Instance {
  name: string;
  host: string;
  state: State;
  status: string;
  threads?: { name: string; active?: Chip[]; standby?: Chip[] }[];
  title: string;
  moves?: { tasks: Chip[]; text: string; costs: boolean }[];
  steps?: { name: string; text: string; ms: number; leftMs: number; now: boolean }[];
}

export interface Chip {
  name: string;
  hue: number;
  state: State;
  lag: number;
  moved: boolean;
}

/** The labels of all applications and the picture of one application. */
export interface Answer {
  all: Label[];
  app: App;
}

/** Parses the answer to the question "apps", and translates its texts. Returns null if no application exists. */
export const parseAnswer = (text: string): Answer | null =>
  JSON.parse(text, (_, value: unknown) => (typeof value === "string" ? translate(value) : value));
