import type { TemplateResult } from "lit";
import type { Action } from "../app/actions.ts";
import { headerOf } from "../common/script-header.ts";
import "../figure/figure.ts";
import type { PartitaFigure } from "../figure/figure.ts";
import { Lights } from "../learn/highlight.ts";
import type { Frame } from "../source/frame.ts";
import { expectedHeight } from "../stage/figure-height.ts";
import { buttonFor, renderButtons } from "./buttons.ts";
import { isCommand, parse } from "./steps.ts";
import { subjectOf } from "./text.ts";
import type { PartitaTools } from "./tools.ts";

/** The script of a figure that shows nothing yet. */
const emptyScript = "#";

/** What the preview tells the editor. */
export interface PreviewHost {
  readonly buttons: string[];
  setButtons(buttons: string[]): void;
  /** Called with each frame. `step` is the step to which the player has gone, or -1. */
  follow(frame: Frame, step: number): void;
}

/** The figure in the editor. It keeps the last version of the draft whose lines all ran. */
export class Preview {
  readonly figure = document.createElement("partita-figure") as PartitaFigure;
  shownButtons: Action[] = []; // the buttons that the figure has drawn last
  private lights = new Lights(this.figure);
  private script = "";
  private line = 0; // the line whose picture is shown; 0: the figure plays as for a reader
  private step = -1; // the step of the last frame
  private asking = 0; // the number of moves that the editor has asked for, and that are not drawn yet
  private pointer = { x: 0, y: 0 };

  constructor(
    private host: PreviewHost,
    private tools: PartitaTools,
  ) {
    const { figure } = this;
    figure.setAttribute("script", emptyScript);
    figure.className = "unused";
    // The stage creates and reuses its elements while it runs.
    new MutationObserver(() => this.lights.draw()).observe(figure, {
      subtree: true,
      childList: true,
      attributeFilter: ["data-thing", "data-name"],
    });
    figure.addEventListener("pointerdown", ({ x, y }) => (this.pointer = { x, y }));
    figure.addEventListener(
      "keydown",
      ({ target }) => (this.pointer = (target as Element).getBoundingClientRect()),
      true,
    );
  }

  /** Plays a scene of a lesson. */
  async showScene(script: string): Promise<void> {
    if (script === this.script) return;
    this.script = script;
    this.figure.editing = null;
    if (this.figure.stage) this.figure.stage.size = null;
    this.figure.style.height = `${expectedHeight(script, this.figure.clientWidth)}px`;
    await this.figure.play(script);
    this.figure.className = "";
  }

  /** Shows the picture of a figure at one of its lines. A figure without steps runs on after its last command. */
  async showFigure(text: string, line: number): Promise<void> {
    const script = text.trimEnd() || emptyScript;
    const runs = parse(text).steps.length === 1 && !text.split("\n").slice(line).some(isCommand);
    const at = runs ? 0 : line;
    const isNew = script !== this.script || (runs && this.line > 0);
    if (!isNew && at === this.line) return;
    [this.script, this.line] = [script, at];
    this.figure.style.height = "";
    this.figure.editing = this.editing;
    this.asking++;
    await (isNew
      ? this.figure.play(script, at ? `story line ${at}` : "")
      : this.figure.show(`story line ${at}`));
    this.asking--;
    this.figure.className = "";
    this.step = this.figure.session?.frame?.story.step ?? -1;
  }

  /** Stops the figure while a line of the draft fails. It starts again with the next script. */
  setOutdated(outdated: boolean): void {
    if (outdated === this.figure.inert) return;
    this.figure.inert = this.tools.inert = outdated;
    if (outdated) void this.figure.show("pause");
    else this.script = "";
  }

  /** Puts a ring around the things that a line names. */
  point(line: string): void {
    this.lights.point(subjectOf(line.trim()));
  }

  private renderButtons = (actions: Action[], press: (action: Action) => void): TemplateResult => {
    const { host } = this;
    this.shownButtons = actions;
    // Remove a button by its text, because the figure can show an older version of the draft.
    const shown = headerOf(this.script).buttons ?? actions.map(buttonFor);
    return renderButtons(actions, press, (i) => host.setButtons(host.buttons.filter((b) => b !== shown[i])));
  };

  private editing: PartitaFigure["editing"] = {
    renderButtons: this.renderButtons,
    pick: (thing) => void this.tools.open(thing, this.pointer),
    act: (lines) => this.tools.choose({ lines }),
    see: (frame) => {
      const hasMoved = this.asking === 0 && frame.story.step !== this.step;
      if (hasMoved) [this.step, this.line] = [frame.story.step, -1];
      this.tools.frame = frame;
      this.host.follow(frame, hasMoved ? this.step : -1);
    },
  };
}
