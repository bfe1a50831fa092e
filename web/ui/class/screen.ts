import { html, nothing, type TemplateResult } from "lit";
import { customElement, state } from "lit/decorators.js";
import { addStyles } from "../common/add-styles.ts";
import { type Asked, ClassReader, forProjector, pointedAt } from "../common/class-view.ts";
import type { Frame } from "../source/frame.ts";
import type { Session } from "../source/session.ts";
import type { SourceState } from "../source/source.ts";
import { StageHost } from "../stage/stage-host.ts";
import { Throttle } from "../stage/throttle.ts";
import css from "./class.lazy.css";
import { choose } from "./lesson-picker.ts";
import { lookAt } from "./look-here.ts";
import { nightRemote, nightWall } from "./night-projector.ts";
import { presenterPanel } from "./presenter-panel.ts";
import { remote } from "./presenter-remote.ts";
import { noticeWall, wall } from "./projector.ts";
import { pageSession } from "./session.ts";
import { nextStep } from "./steps.ts";

// The overlay on the room's page. During a lesson it shows the projector screen (called the wall). On a
// presenter's phone it shows the remote control, even without a lesson.

addStyles(css);

/** On screens that match this query, a presenter gets the remote control. */
const phone = matchMedia("(max-width: 700px)");

const reader = new ClassReader();
let asked: Asked | null = null;
let heard = 0; // number of class updates received from the room
let carries = false; // this is a presenter's phone, showing the remote control

/** Applies the classroom's new state (JSON) from the room. An empty string means that the screen shows nothing. */
export function applyClassUpdate(json: string): void {
  asked = reader.read(json);
  heard++;
  Object.assign(forProjector, { lookAt: pointedAt(asked), doorClosed: asked?.door?.closed === true });
  void lookAt(carries ? "" : pointedAt(asked));
  show();
}

/** Turns the remote control on or off on a presenter's phone. */
export function setRemoteMode(on = true): void {
  carries = on;
  show();
}

function show(): void {
  const screen = document.querySelector<PartitaClass>("partita-class");
  if (!carries && !asked?.phase && (!asked?.notice || asked.notice.kind === "look")) screen?.remove();
  else if (screen) screen.requestUpdate();
  else document.body.append(document.createElement("partita-class"));
}

@customElement("partita-class")
export class PartitaClass extends StageHost {
  @state() private wrong = "";
  @state() private link: SourceState = { kind: "open" };
  @state() private open = ""; // the member whose buttons are shown
  @state() private sure = false;
  protected override textThrottle = new Throttle(300);
  // The page's own handlers and view. They are restored when this overlay is removed.
  private under: Pick<Session, "ondraw" | "onstate" | "layout"> | null = null;

  override connectedCallback(): void {
    super.connectedCallback();
    const session = pageSession();
    const { ondraw, onstate, layout } = session;
    this.under = { ondraw, onstate, layout };
    session.onstate = (link) => {
      this.link = link;
      onstate(link);
    };
    this.attach(session);
    phone.addEventListener("change", this.turned);
    addEventListener("keydown", this.key);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    Object.assign(this.session!, this.under);
    phone.removeEventListener("change", this.turned);
    removeEventListener("keydown", this.key);
  }

  protected override draw(frame: Frame): void {
    this.frame = frame;
    this.stage?.draw(frame);
    if ((!asked?.phase || asked.phase === "call") && this.textThrottle.due()) this.requestUpdate();
  }

  private turned = (): void => this.requestUpdate();

  /** Advances the lesson on PageDown, the key that presentation clickers send. */
  private key = (event: KeyboardEvent): void => {
    if (event.key !== "PageDown" || !asked?.presents || !asked.phase || event.repeat) return;
    event.preventDefault();
    void this.say(nextStep(asked).order);
  };

  /** Sends a "class" command to the room. Another presenter's screen may already have sent the same command. */
  private say = (order: string): Promise<void> => this.run(`class ${order}`);

  private run = async (lines: string): Promise<void> => {
    this.sure = false;
    const wrong = (await this.session!.run(lines)).find((result) => result.failed);
    this.wrong = wrong && this.link.kind === "open" ? wrong.text : "";
  };

  protected override render(): TemplateResult {
    const far = asked?.phase || asked?.notice ? phone.matches && asked.presents === true : carries;
    this.className = `${far ? "remote" : "wall"}${asked?.phase === "call" ? " night" : ""}`;
    const trouble =
      this.link.kind === "reconnecting" || this.link.kind === "failed" ? this.link.why : this.wrong;
    const alert = trouble ? html`<p class="banner bad" role="alert">${trouble}</p>` : nothing;
    return html`${this.content(far)}${alert}`;
  }

  private content(far: boolean): TemplateResult {
    const notice = asked?.notice;
    if (far && !asked?.phase)
      return presenterPanel({
        frame: this.frame,
        notice,
        door: asked?.door,
        open: this.open,
        sure: this.sure,
        run: (line) => void this.run(line),
        turn: (change) => Object.assign(this, { sure: false }, change),
        choose: () => void choose(),
        leave: () => setRemoteMode(false),
      });
    if (notice && notice.kind !== "look") return noticeWall(asked!, this.say);
    if (asked!.phase === "call")
      return far ? nightRemote(asked!, this.frame, this.say) : nightWall(asked!, this.frame, heard, this.say);
    return far ? remote(asked!, this.say) : wall(asked!, this.say);
  }
}
