import type { actions } from "../app/actions.ts";
import { captionLine } from "../common/script-header.ts";
import type { Commands } from "../console/commands.ts";
import type { DrawerName } from "../drawers/drawers.ts";
import type { Helps } from "../helps/what-helps.ts";
import { playsByItself } from "../player/player.ts";
import { hasEnded } from "../player/story.ts";
import type { Frame } from "../source/frame.ts";
import type { Session } from "../source/session.ts";

/** The methods and fields of the page's app element that a lesson uses. */
export interface Stage extends HTMLElement {
  readonly session: Session | null;
  readonly commands: Commands;
  actions: typeof actions | null;
  aim: string;
  scene: string | null;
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

/** Controls the cluster of a lesson. It has the room play script lines as a story, and check conditions. */
export class Cluster {
  private toEnd = "pause"; // the line that goes to the end of the newest story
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
   * Plays lines as a story, and returns when the learner has first reached its end. It begins with its motion, with
   * the still of its first step, or at its end.
   */
  async play(
    lines: string[],
    begins: "motion" | "still" | "end" = playsByItself() ? "motion" : "still",
  ): Promise<void> {
    const results = await this.stage.session!.run(["# start", ...lines].join("\n"));
    const wrong = results.find((r) => r.failed);
    if (wrong) throw new Error(wrong.text);
    // The run does not keep a tool that only looks. So the tool runs again in its terminal when its step is reached.
    const unkept = results.filter((r) => r.text && !r.sequel).map((r) => r.line - 2);
    const stepOf = (index: number): number =>
      1 + lines.slice(0, index).filter((l) => captionLine.test(l)).length;
    const steps = (await this.look()).story.captions.length;
    this.toEnd = steps > 0 ? `story go ${steps}` : "pause";
    if (begins === "end") return this.do(this.toEnd);
    if (begins === "still" && steps > 0) await this.do("story go 1");
    await new Promise<void>((resolve) => {
      const see = async (): Promise<void> => {
        const frame = await this.look(); // the frame of the event can be older than the story
        while (unkept.length > 0 && stepOf(unkept[0]!) <= frame.story.step) {
          const [, terminal, tool] = /^terminal (\d) (.*)/.exec(lines[unkept.shift()!]!) ?? [];
          if (tool) void this.stage.commands.run(tool, { terminal: Number(terminal) });
        }
        if (!hasEnded(frame)) return;
        this.stage.removeEventListener("frame", see);
        resolve();
      };
      this.stage.addEventListener("frame", see);
      void see();
    });
    await this.do(this.toEnd);
  }

  /** Lets the clock run on from the end of the story. */
  runOn = (): Promise<void> => this.do(this.toEnd, "play");

  /** Checks an `expect` line. Returns the reason why it fails, or "" if it passes. */
  async checkCondition(expect: string): Promise<string> {
    const result = await this.stage.commands.look(expect);
    return result?.failed ? result.text : "";
  }

  /**
   * Returns the index of the first option whose conditions are all true, or -1. In a story, they are checked at its
   * end. One script goes there and checks them, so the learner cannot go back in between.
   */
  async findTrueOption(options: { conditions: string[] }[]): Promise<number> {
    const toEnd = (await this.look()).story.captions.length > 0 ? [this.toEnd] : [];
    for (const [i, { conditions }] of options.entries())
      if (!(await this.stage.commands.quietly([...toEnd, ...conditions].join("\n")))) return i;
    return -1;
  }
}
