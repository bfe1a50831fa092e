import { html, nothing, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { repeat } from "lit/directives/repeat.js";
import { addStyles } from "../common/add-styles.ts";
import { forProjector, nameOfObject } from "../common/class-view.ts";
import { LightElement } from "../common/light-element.ts";
import { words } from "../lang/group-view.ts";
import { type Action, ActionKind, type Control, Form, type Shape, type Stage } from "../source/frame.ts";
import type { Session } from "../source/session.ts";
import { type ActionHost, actionBar, menu } from "./actions.ts";
import css from "./group-view.lazy.css";
import { classOf, Painter, partsOf } from "./painter.ts";
import shapesCSS from "./shapes.lazy.css";

addStyles(shapesCSS);
addStyles(css);

/** The largest size that Go lays out for, in px. A larger place shows that picture enlarged, as a larger font does. */
const ordinary = { width: 1400, height: 600 };

/** A picture that is scaled down more, while a new one is on its way, has no controls: they would be too small. */
const minControlScale = 0.8;

/** The number of newest records that a frame describes; see LookNoRecord. */
const cells = 24;

/** Returns the sample of a mark for the legend. */
function sample(mark: Shape): SVGElement {
  const place = mark.form === Form.pointer ? { x: 10, y: 3, w: 0, h: 8 } : { x: 2, y: 2, w: 16, h: 12 };
  const shape = { ...mark, ...place, color: 1, under: 2, text: "" };
  const g = document.createElementNS("http://www.w3.org/2000/svg", "g");
  g.setAttribute("class", classOf(shape));
  g.append(...partsOf(shape));
  return g;
}

/** The Group view: the picture that Go has laid out, the buttons on it, and the buttons below it. */
@customElement("partita-group")
export class PartitaGroup extends LightElement implements ActionHost {
  @property({ attribute: false }) session!: Session;
  /** Runs script lines. It is null if the user is not allowed to. */
  @property({ attribute: false }) run: ((lines: string) => Promise<void>) | null = null;
  @property({ attribute: false }) ask: (question: string) => void = () => {};
  @property({ attribute: false }) inspect: (memberId: string) => void = () => {};
  /** Copies a link that holds the answer to a question. */
  @property({ attribute: false }) share: (question: string) => Promise<void> = async () => {};
  /** Entries that the page adds to the menu, and the part of the bar that replaces the switch on a projector. */
  @property({ attribute: false }) extras: { label: string; hint: string; press(): void }[] = [];
  @property({ attribute: false }) aside: TemplateResult | null = null;
  /** True for a real cluster, whose search chooses the topic or group. */
  @property({ attribute: false }) keepsTopic = false;
  /** The id of the control whose menu is open. */
  @state() open = "";
  private stage: Stage | null = null;
  private rendered = ""; // the parts of the stage that the HTML shows, as text
  private scene = "now";
  private group = "";
  private working = false;
  private painter: Painter | null = null;
  private samples = new Map<number, SVGElement>();
  private resizes = new ResizeObserver(() => requestAnimationFrame(() => this.isConnected && this.request()));

  override connectedCallback(): void {
    super.connectedCallback();
    addEventListener("keydown", this.key, true);
    addEventListener("pointerdown", this.closeMenu);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    removeEventListener("keydown", this.key, true);
    removeEventListener("pointerdown", this.closeMenu);
    this.resizes.disconnect();
    this.session.view = { ...this.session.view, layout: "" };
  }

  protected override firstUpdated(): void {
    this.painter = new Painter(this.querySelector<SVGSVGElement>("svg.picture")!);
    this.resizes.observe(this.querySelector(".place")!);
  }

  protected override willUpdate(changed: Map<string, unknown>): void {
    if (changed.has("session") && this.hasUpdated) this.request();
  }

  /** Asks for a picture of the present scene that fills the place. */
  private request(): void {
    const { clientWidth: width, clientHeight: height } = this.querySelector(".place")!;
    const font = Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16;
    const zoom = Math.max(font, Math.min(width / ordinary.width, height / ordinary.height));
    const layout = `${Math.round(width / zoom)} ${Math.round(height / zoom)} ${this.scene} ${this.group}`;
    this.session.view = { cells, topic: this.keepsTopic ? this.session.view.topic : "", layout };
    this.requestUpdate();
  }

  /** Shows a scene, which may be followed by the name of a group. */
  show(value: string): void {
    const [scene = "now", ...group] = value.split(" ");
    this.scene = scene;
    // A replay stays with its group, even if another group gets more members.
    this.group = group.join(" ") || (scene === "now" ? this.group : (this.stage?.group ?? ""));
    this.request();
  }

  /** Paints a new stage. It returns true if a text around the picture has changed. */
  draw(stage: Stage): boolean {
    if (!stage.width || !this.painter) return false; // the room has not answered the request yet
    this.stage = stage;
    const svg = this.querySelector("svg.picture")!;
    const viewBox = `0 0 ${stage.width} ${stage.height}`;
    if (svg.getAttribute("viewBox") !== viewBox) svg.setAttribute("viewBox", viewBox);
    this.painter.paint(stage.shapes, nameOfObject(forProjector.lookAt));
    void this.work();
    const text = JSON.stringify({ ...stage, shapes: null });
    if (text === this.rendered) return false;
    this.rendered = text;
    this.requestUpdate();
    return true;
  }

  /** Lets the room complete the picture in short slices, between which it sends frames. See Stage.work. */
  private async work(): Promise<void> {
    if (this.working) return;
    this.working = true;
    for (let more = true; more && this.isConnected && this.stage?.work; ) {
      const { failed, text } = await this.session.ask(this.stage.work);
      more = !failed && text !== "";
    }
    this.working = false;
  }

  allows = ({ kind }: Action): boolean => kind !== ActionKind.run || this.run !== null;

  press = async (action: Action): Promise<void> => {
    this.setMenu("");
    if (action.kind === ActionKind.show) this.show(action.value);
    else if (action.kind === ActionKind.why) this.ask(action.value);
    else if (action.kind === ActionKind.inspect) this.inspect(action.value);
    else if (action.kind === ActionKind.share) await this.share(action.value);
    else await this.run?.(action.value);
    if (action.next) this.show(action.next);
  };

  /** Opens the menu of a control, or closes the open menu. The focus follows. */
  setMenu(id: string): void {
    const from = this.querySelector<HTMLElement>("[aria-expanded=true]");
    const within = this.querySelector(".menu")?.contains(document.activeElement);
    this.open = id;
    if (id) void this.updateComplete.then(() => this.querySelector<HTMLElement>(".menu > *")?.focus());
    else if (within) from?.focus();
  }

  private closeMenu = (event: Event): void => {
    if (!(event.target as Element).closest?.(".menu, [aria-expanded=true]")) this.open = "";
  };

  /** Escape closes a menu or a replay. The arrow keys, and the keys of a presenter's clicker, step through a replay. */
  private key = (event: KeyboardEvent): void => {
    const { stage } = this;
    if ((event.target as Element).closest?.("input, textarea, select, dialog, .drawer")) return;
    const step = ["ArrowRight", "PageDown", "ArrowLeft", "PageUp"].indexOf(event.key) >> 1;
    if (event.key === "Escape" && this.open) this.setMenu("");
    else if (event.key === "Escape" && stage?.rebalance && !stage.shared) this.show("now");
    else if (step >= 0 && stage?.steps && !this.open) {
      if (step > 0 || stage.step < stage.steps) void this.press(stage.actions[step]!); // a clicker stops at the end
    } else return;
    event.preventDefault();
  };

  private control(stage: Stage, c: Control): TemplateResult | typeof nothing {
    const actions = c.actions.filter(this.allows);
    const [first] = actions;
    if (!first) return nothing;
    const percent = (n: number, of: number): string => `${((100 * n) / of).toFixed(2)}%`;
    const place = `left:${percent(c.x, stage.width)};top:${percent(c.y, stage.height)};width:${percent(c.w, stage.width)};height:${percent(c.h, stage.height)}`;
    const opens = c.actions.length > 1 || c.label !== first.label;
    const side = `${c.x < stage.width / 3 ? "from-left" : ""} ${c.y > stage.height / 2 ? "up" : ""}`;
    return html`<div class="control" .style=${place}>
      <button type="button" class=${c.onColor ? "on-color" : ""} data-id=${c.id} aria-label=${c.label} title=${opens ? c.label : first.hint || c.label}
        aria-expanded=${opens ? this.open === c.id : nothing}
        @click=${() => (opens ? this.setMenu(this.open === c.id ? "" : c.id) : this.press(first))}>${c.icon}</button>
      ${this.open === c.id ? menu(this, actions, [], side) : nothing}</div>`;
  }

  private legend(mark: Shape): TemplateResult {
    if (!this.samples.has(mark.look)) this.samples.set(mark.look, sample(mark));
    return html`<li><svg class="shapes" width="20" height="16" aria-hidden="true">${this.samples.get(mark.look)}</svg>${mark.text}</li>`;
  }

  protected override render(): TemplateResult {
    const { stage } = this;
    const { clientWidth = 0, clientHeight = 0 } = this.querySelector(".place") ?? {};
    const scale = stage ? Math.min(clientWidth / stage.width, clientHeight / stage.height) : 1;
    const size = stage
      ? `width:${stage.width * scale}px;height:${stage.height * scale}px;--scale:${scale}`
      : "";
    const marks = [...(stage?.legend ?? [])].sort((a, b) => a.look - b.look);
    return html`<div class="caption"><p><b>${stage?.topic}</b> <span>${stage?.caption}</span></p>
        <ul aria-label=${words.legend}>${repeat(
          marks,
          (m) => m.look,
          (m) => this.legend(m),
        )}</ul></div>
      <div class="place"><div class="sheet" .style=${size}>
        <svg class="pattern" aria-hidden="true"><pattern id="no-reader" width="7" height="7" patternUnits="userSpaceOnUse"
          patternTransform="rotate(45)"><path d="M3.5 0v7"></path></pattern></svg>
        <svg class="picture shapes" role="img" aria-label=${stage?.summary || words.picture}></svg>
        ${
          stage && scale > minControlScale
            ? repeat(
                stage.controls,
                (c) => c.id,
                (c) => this.control(stage, c),
              )
            : nothing
        }
      </div></div>
      ${actionBar(this, stage)}`;
  }
}
