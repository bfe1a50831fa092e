import { safely } from "../common/error-boundary.ts";
import { LightElement } from "../common/light-element.ts";
import type { Frame } from "../source/frame.ts";
import type { Session } from "../source/session.ts";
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

  /** Draws a new frame. */
  protected abstract draw(frame: Frame): void;

  private refresh = (): void => this.session?.refresh();

  /** Makes the element draw the frames of a session, and ask it for pictures that fill the stage. */
  protected attach(session: Session): void {
    this.session = session;
    this.addEventListener("resized", this.refresh);
    session.ondraw = (frame) => {
      if (session.isBusy) this.textThrottle.at = -Infinity; // the texts show the result of an action at once
      safely(() => this.draw(frame));
    };
    session.layout = () => this.stage?.wanted ?? "";
    session.refresh();
  }
}
