import type { Action, Frame, Stage } from "../source/frame.ts";
import type { Thing } from "./item.ts";
import type { Painter } from "./painter.ts";

/** The members of <partita-stage> that its parts use. PartitaStage describes them. */
export interface StageState extends HTMLElement {
  readonly frame: Frame | null;
  readonly layout: Stage | null;
  readonly picture: SVGSVGElement;
  readonly painter: Painter;
  readonly scale: number;
  readonly selected: Thing | null;
  readonly open: string;
  readonly whose: string;
  readonly run: unknown;
  readonly act: ((line: string) => Promise<string>) | null;
  same(line: string): Promise<string>;
  allows(action: Action): boolean;
  press(action: Action): Promise<void>;
  pick(thing: Thing): void;
  show(scene: string): void;
  setMenu(id: string): void;
  send(name: string, detail?: unknown): void;
}

/** One line of a tooltip. A look that begins with "code" makes it a command. */
export interface TipLine {
  text: string;
  look?: string;
}
