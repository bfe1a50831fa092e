// Types of <partita-embed>, which embed.js defines. In a TypeScript project:
//   /// <reference path="embed.d.ts" />

/** The result of running a script line. */
export interface PartitaResult {
  failed: boolean;
  text: string;
}

/** The state of a consumer group at one point in time. */
export interface PartitaGroup {
  name: string;
  /** Kafka's name for the state: Empty, PreparingRebalance, CompletingRebalance, Stable or Dead. */
  state: string;
  lag: number;
  members: { name: string; lag: number; partitions: string[] }[];
}

/** The state of a figure at one point in time. */
export interface PartitaState {
  /** The simulated time since the run began, in milliseconds. */
  time: number;
  paused: boolean;
  topics: { name: string; partitions: number }[];
  groups: PartitaGroup[];
}

/** The type of each event's detail, keyed by the event name without the prefix "partita-". */
export interface PartitaDetails {
  /** The figure has drawn its first picture. */
  ready: { height: number };
  /** The reader has performed an action. `line` is the script line that the action ran. */
  asked: { line: string };
  /**
   * A goal was reached. `id` is the goal's position, starting at 1. `says` is its description. `at` is the
   * simulated time in ms.
   */
  goal: { id: number; says: string; at: number };
  /** All goals were reached. The field `goals` is the number of goals. */
  solved: { goals: number };
  /** An error occurred. If a script line caused the error, the field `line` is that line's number. */
  error: { text: string; line?: number | undefined };
  /** The figure's preferred height, in pixels. */
  height: { height: number };
}

/** `<partita-embed height="400" show="stage,transport" buttons="consumer add" theme="auto" lang="ko">script</partita-embed>` */
export interface PartitaEmbedElement extends HTMLElement {
  /** Runs a line of script in the figure. */
  run(line: string): Promise<PartitaResult>;
  /** Restarts the figure with its original script. */
  reset(): Promise<PartitaResult>;
  /** Returns the figure's current state. */
  state(): Promise<PartitaState>;
}

declare global {
  interface HTMLElementTagNameMap {
    "partita-embed": PartitaEmbedElement;
  }
  interface HTMLElementEventMap {
    "partita-ready": CustomEvent<PartitaDetails["ready"]>;
    "partita-asked": CustomEvent<PartitaDetails["asked"]>;
    "partita-goal": CustomEvent<PartitaDetails["goal"]>;
    "partita-solved": CustomEvent<PartitaDetails["solved"]>;
    "partita-error": CustomEvent<PartitaDetails["error"]>;
  }
  interface WindowEventMap {
    "partita-ready": CustomEvent<PartitaDetails["ready"]>;
    "partita-asked": CustomEvent<PartitaDetails["asked"]>;
    "partita-goal": CustomEvent<PartitaDetails["goal"]>;
    "partita-solved": CustomEvent<PartitaDetails["solved"]>;
    "partita-error": CustomEvent<PartitaDetails["error"]>;
  }
}
