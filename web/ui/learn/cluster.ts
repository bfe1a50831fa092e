import type { actions } from "../app/actions.ts";
import type { Commands } from "../console/commands.ts";
import type { DrawerName } from "../drawers/drawers.ts";
import type { Helps } from "../helps/what-helps.ts";
import type { Frame } from "../source/frame.ts";
import type { Session } from "../source/session.ts";

/** The methods and fields of the page's app element that a lesson uses. */
export interface Stage extends HTMLElement {
  readonly session: Session | null;
  readonly commands: Commands;
  actions: typeof actions | null;
  aim: string;
  caption: string | null;
  results: unknown;
  keepsConsole: boolean;
  readonly helps: Helps | null;
  loadHelps(): Promise<Helps>;
  settings: () => unknown;
  /** Opens the console to show a line's output, or closes it if open is false. */
  hearAnswer(open?: boolean): unknown;
  /** Replaces the current run with a script. */
  replay(script: string): Promise<void>;
  /**
   * Opens a drawer, or closes it if `drawer` is "". The parameters `owner` (such as "consumer c1") and `name`
   * select the settings to show.
   */
  show(drawer: DrawerName | "", owner?: string, name?: string): Promise<void>;
}

const units = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };
/** The maximum real time for playing one line, in ms. A longer `advance` is played at a higher speed. */
const seenMs = 8000;
/** The shortest step in which an `advance` is skipped, in ms. */
const minSkipMs = 30_000;
const speeds = [1, 2, 5, 10, 50, 100];

/** Returns the duration of an `advance` line in ms, or 0 for any other line. */
export function advanceDuration(line: string): number {
  const [, n, unit] = /^advance ([\d.]+)(ms|s|m|h)$/.exec(line) ?? [];
  return n ? Number(n) * units[unit as keyof typeof units] : 0;
}

/**
 * Returns the slowest speed that plays the given simulated duration within the real-time limit seenMs. The maximum
 * speed is 100.
 */
export const paceOf = (ms: number): number => speeds.find((speed) => ms / speed <= seenMs) ?? 100;

/**
 * Controls the cluster of a lesson. It plays script lines at a watchable speed and has the engine check
 * conditions.
 */
export class Cluster {
  private began = 0; // the cluster's time when the current part of the lesson began

  constructor(readonly stage: Stage) {}

  /**
   * Starts a part of the lesson. It discards the timeline, so the user cannot seek back and old events do not
   * replay.
   */
  async begin(): Promise<void> {
    await this.do("fork forget");
    this.began = (await this.look()).time;
    // Leaves a moment before the next action, so that the user can seek back to that moment.
    await this.do("advance 1ms");
  }

  /** Seeks back to the start of the current part, and starts the part again. */
  async restartPart(): Promise<void> {
    await this.do("pause", `seek ${this.began}ms`);
    await this.begin();
  }

  /**
   * Has the engine keep a copy of the cluster, on which it can try remedies after the task is solved. It reports
   * whether the cluster has a trouble to try them for.
   */
  async keepCopy(): Promise<boolean> {
    return !(await this.stage.commands.ask("helps begin")).failed;
  }

  /**
   * Has the engine judge the run up to now (engine/course/grader). Returns why the player has not won, or "" for a win. The
   * engine works in slices, so the stage keeps moving.
   */
  async judge(task: string): Promise<string> {
    const { commands } = this.stage;
    let answer = await commands.ask(`judge begin ${task}`);
    while (!answer.failed && answer.text === "") answer = await commands.ask("judge more");
    return answer.failed ? answer.text : "";
  }

  look(): Promise<Frame> {
    return this.stage.session!.look();
  }

  /** Runs lines without showing them in the console. Throws the error of the first line that fails. */
  async do(...lines: string[]): Promise<void> {
    const wrong = await this.stage.commands.quietly(lines.join("\n"));
    if (wrong) throw new Error(wrong);
  }

  /**
   * Runs script lines one by one, and waits for the callback `begins` before each line. It animates `advance` lines,
   * unless the user prefers reduced motion.
   */
  async play(lines: string[], begins: (index: number) => unknown = () => {}): Promise<void> {
    const still = matchMedia("(prefers-reduced-motion: reduce)").matches;
    for (const [i, line] of lines.entries()) {
      await begins(i);
      const ms = advanceDuration(line);
      if (ms === 0) await this.run(line);
      else if (still) await this.skip(ms);
      else await this.animate(ms);
    }
  }

  private async animate(ms: number): Promise<void> {
    const { time } = await this.look();
    await this.do(`speed ${paceOf(ms)}`, `play for ${ms}ms`);
    await this.waitUntil(time + ms);
    await this.do("pause", "speed 1");
  }

  /** Advances the clock in up to ten steps, because the page stops an engine that works too long on one line. */
  private async skip(ms: number): Promise<void> {
    const step = Math.max(minSkipMs, Math.ceil(ms / 10));
    for (let left = ms; left > 0; left -= step) await this.do(`advance ${Math.min(left, step)}ms`);
  }

  /** Runs a line. A tool in a terminal runs as if the user had typed it, so that the terminal shows its answer. */
  private async run(line: string): Promise<void> {
    const [, terminal, tool] = /^terminal (\d) (kafka-.*)/.exec(line) ?? [];
    if (!tool) return this.do(line);
    const wrong = await this.stage.commands.run(tool, { terminal: Number(terminal) });
    if (wrong) throw new Error(wrong);
  }

  /** Waits until the cluster's clock reaches the given time. */
  private waitUntil(time: number): Promise<void> {
    return new Promise((resolve) => {
      const see = (event: Event): void => {
        if ((event as CustomEvent<Frame>).detail.time < time) return;
        this.stage.removeEventListener("frame", see);
        resolve();
      };
      this.stage.addEventListener("frame", see);
    });
  }

  /** Checks an `expect` line. Returns the reason why it fails, or "" if it passes. */
  async checkCondition(expect: string): Promise<string> {
    const result = await this.stage.commands.look(expect);
    return result?.failed ? result.text : "";
  }

  /** Returns the index of the first option whose conditions are all true, or -1. */
  async findTrueOption(options: { conditions: string[] }[]): Promise<number> {
    for (const [i, { conditions }] of options.entries()) {
      const lacking = await Promise.all(conditions.map((line) => this.checkCondition(line)));
      if (lacking.every((text) => !text)) return i;
    }
    return -1;
  }
}
