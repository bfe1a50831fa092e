import { safely } from "../common/error-boundary.ts";
import { LightElement } from "../common/light-element.ts";
import type { Frame } from "../source/frame.ts";
import type { Session } from "../source/session.ts";
import { cellsWanted } from "./layout.ts";
import type { PartitaStage } from "./stage.ts";
import "./stage.ts";
import { Throttle } from "./throttle.ts";

/** An element that draws the frames of a session on a <partita-stage> among its children. */
export abstract class StageHost extends LightElement {
  session: Session | null = null;
  frame: Frame | null = null; // the latest frame
  /** Limits the updates of the text around the stage. */
  protected textThrottle = new Throttle(200);

  /** The stage; null until the element has rendered one. */
  get stage(): PartitaStage {
    return this.querySelector("partita-stage")!;
  }

  /** Draws a frame, in every animation frame of the browser. `fresh` is true if the frame is new. */
  protected abstract draw(frame: Frame, fresh: boolean): void;

  /** Makes the element draw the frames of a session. */
  protected attach(session: Session): void {
    this.session = session;
    session.ondraw = (frame, fresh) => safely(() => this.draw(frame, fresh));
  }

  /** Requests as many record cells as fit into the stage's layout. Call it when the stage dispatches "arranged". */
  protected requestCells(topic = this.session?.view.topic ?? ""): void {
    const { layout } = this.stage;
    if (layout && this.session) this.session.view = { topic, cells: cellsWanted(layout) };
  }
}
