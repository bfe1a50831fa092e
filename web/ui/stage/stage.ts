import { html, nothing, type PropertyValues, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { safely } from "../common/error-boundary.ts";
import { liveClock } from "../common/format.ts";
import { LightElement } from "../common/light-element.ts";
import { words } from "../lang/stage.ts";
import { busy } from "../source/busy.ts";
import { type Action, ActionKind, type Frame, type Stage } from "../source/frame.ts";
import { builtUrlIfAny } from "../source/source.ts";
import { empty, leftOut, type ShowTopic } from "./around.ts";
import { controls } from "./controls.ts";
import type { Explorer } from "./explorer.ts";
import { logOf, recordOf, type Thing, thingOf } from "./item.ts";
import { LagSamples } from "./lag-samples.ts";
import { shorten } from "./names.ts";
import { type Painted, Painter } from "./painter.ts";
import { type Beside, besideRow } from "./record-popover.ts";
import { moveFocusByKey, oneStop, rememberTabStop, saveFocus } from "./roving-tabindex.ts";

/** The largest size that Go lays out for, in px. A larger place shows that picture enlarged, as a larger font does. */
const ordinary = { width: 1280, height: 540 };

/** The least size that an enlarged picture is laid out for, in px. */
const minEnlarged = { width: 720, height: 240 };

/** A picture that is scaled down more, while a new one is on its way, has no controls: they would be too small. */
const minControlScale = 0.8;

/**
 * The picture that Go has laid out (engine/explain/stage), with the buttons on it.
 *
 * Events: pick (detail: Thing), say (detail: text for a screen reader), refused (detail: an error), toggle-play,
 * pressed (a button of Go's), resized (the stage wants another picture), and arranged (the size of the picture, or the
 * height that it likes, has changed).
 */
@customElement("partita-stage")
export class PartitaStage extends LightElement {
  /** The scene that the page wants, optionally with a group behind a space; see View in engine/explain/stage. */
  @property() view = "auto";
  @property({ attribute: false }) selected: Thing | null = null;
  /** The name of the consumer or the partition that a presenter points at. */
  @property() pointed = "";

  /** The least enlargement of the picture, as far as the place is wide enough for the layout of a laptop. */
  @property({ type: Number }) zoom = 1;

  /** The width and the height of the picture, as text. If it is set, the stage scales that picture to its place. */
  @property({ attribute: false }) size: string | null = null;

  /** Runs the script lines of a button. It is null if the user is not allowed to. */
  @property({ attribute: false }) run: ((lines: string) => Promise<void>) | null = null;
  /** Runs a script line and returns its error. If it is null, offsets cannot be dragged. */
  @property({ attribute: false }) act: ((line: string) => Promise<string>) | null = null;
  /** Returns the Kafka command that is equivalent to a script line. */
  @property({ attribute: false }) same: (line: string) => Promise<string> = async () => "";
  /** Answers a "why" question, or shares the answer to a question. It is null on a page without such panels. */
  @property({ attribute: false }) ask: ((action: Action) => unknown) | null = null;
  @property({ attribute: false }) showTopic: ShowTopic | null = null;
  /** The prefix of the script lines that move offsets. It selects the run when two runs are compared. */
  @property() whose = "";
  /** Renders the buttons below the picture. Without them the stage opens no replay, because nothing leads back. */
  @property({ attribute: false }) bar: ((stage: PartitaStage) => TemplateResult) | null = null;
  /** A part of the page that stands above the picture. */
  @property({ attribute: false }) aside: unknown = nothing;
  /** If true, the picture has no controls. */
  @property({ type: Boolean }) still = false;
  /** The id of the control whose menu is open. */
  @state() open = "";

  frame: Frame | null = null;
  /** The picture on the screen; null until the room has laid one out. */
  layout: Stage | null = null;
  painter!: Painter;
  readonly lags = new LagSamples();
  private scene = ""; // the scene that the user has chosen within the view
  private place = { width: 0, height: 0, zoom: 1 };
  private rendered = ""; // the parts of the picture that the HTML shows, as text
  private arranged = "";
  private selectedKey = ""; // the key of the selected record
  private asked = ""; // the value of wanted at the last update
  private explorer: Promise<Explorer> | null = null;
  private resizes = new ResizeObserver(([entry]) => this.followResize(entry!.target));

  /** The number of CSS pixels for each pixel of the picture. */
  get scale(): number {
    const { layout, place } = this;
    return layout && place.width ? Math.min(place.width / layout.width, place.height / layout.height) : 1;
  }

  /** The width of the place for the picture, in CSS pixels; 0 before it is measured. */
  get width(): number {
    return this.place.width;
  }

  /** The text of the view that fills the stage. It is empty while the stage has no size. */
  get wanted(): string {
    const { width, height, zoom } = this.place;
    const group = this.selected && "group" in this.selected ? this.selected.group : "";
    const scene = this.scene || this.view;
    if (!width) return "";
    const size = this.size ?? `${Math.round(width / zoom)} ${Math.round(height / zoom)}`;
    return `${size} ${scene}${scene.includes(" ") ? "" : ` ${group}`}`;
  }

  /** The height at which the stage shows everything well, in CSS pixels. */
  get liked(): number {
    return (this.layout?.liked ?? 0) * this.place.zoom + this.clientHeight - this.place.height;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.addEventListener("focusin", rememberTabStop);
    this.addEventListener("keydown", moveFocusByKey);
    addEventListener("keydown", this.key, true);
    addEventListener("pointerdown", this.closeMenu);
    this.performUpdate();
    this.painter ??= new Painter(this.picture, (text, letters) => shorten(this.frame, text, letters));
    this.resizes.observe(this.querySelector(".place")!);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    removeEventListener("keydown", this.key, true);
    removeEventListener("pointerdown", this.closeMenu);
    this.resizes.disconnect();
  }

  get picture(): SVGSVGElement {
    return this.querySelector("svg.picture")!;
  }

  /**
   * Measures a new size. That can change the height of the caption, and so the size again. Browsers report an error
   * if an observed size changes twice in a frame, so the observer pauses until the next frame.
   */
  private followResize(place: Element): void {
    if (place.clientWidth === this.place.width && place.clientHeight === this.place.height) return;
    this.resizes.unobserve(place);
    this.measure();
    requestAnimationFrame(() => this.isConnected && this.resizes.observe(place));
  }

  /** Reads the size of the place for the picture. */
  measure(): void {
    const { clientWidth: width, clientHeight: height } = this.querySelector(".place")!;
    const font = Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16;
    const fills = Math.min(width / ordinary.width, height / ordinary.height);
    const asked = Math.min(
      this.zoom * Math.max(1, fills),
      width / minEnlarged.width,
      height / minEnlarged.height,
    );
    this.place = { width, height, zoom: Math.max(font, fills, asked) };
    this.requestUpdate();
  }

  /** Paints a new frame. It returns true if a text around the picture has changed. */
  draw(frame: Frame): boolean {
    const { stage } = frame;
    this.lags.add(frame);
    if (!stage.width) return false; // the room has not answered the request for a view yet
    // The number of a replay or a comparison would mean another rebalance in the new cluster.
    if (this.frame && this.frame.run !== frame.run && /^(replay|compare)/.test(this.scene))
      this.show("topic");
    liveClock.skippedMs = frame.skipped;
    this.frame = frame;
    this.layout = stage;
    const viewBox = `0 0 ${stage.width} ${stage.height}`;
    if (this.picture.getAttribute("viewBox") !== viewBox) this.picture.setAttribute("viewBox", viewBox);
    safely(() => this.painter.paint(stage.shapes));
    this.point();
    void this.explorer?.then((explorer) => explorer.follow());
    const around = [frame.logs.length, frame.partitions, this.selectedKey];
    const text = JSON.stringify([{ ...stage, shapes: 0, strips: 0, handles: 0 }, around]);
    if (text === this.rendered) return false;
    this.rendered = text;
    this.requestUpdate();
    this.performUpdate();
    if (this.arranged !== `${viewBox} ${stage.liked}`) this.send("arranged");
    this.arranged = `${viewBox} ${stage.liked}`;
    return true;
  }

  /** Outlines the selected record and the others with its key, or else what a presenter points at. */
  private point(): void {
    const { selected, pointed, frame, painter } = this;
    const record = frame && recordOf(frame, selected);
    const isPointed = ({ shape: { id, text, layer } }: Painted): boolean =>
      !layer &&
      (text === pointed ? /^name owner /.test(id) : /^(window|label|cell) (.*)/.exec(id)?.[2] === pointed);
    if (record || selected?.kind !== "cell") this.selectedKey = record?.key ?? ""; // it stays when the record glides away
    const { selectedKey } = this;
    painter.mark("same-key", selectedKey ? ({ shape }) => shape.key === selectedKey : null);
    painter.mark("pointed", record ? ({ shape }) => shape === record : pointed ? isPointed : null);
  }

  /** Dispatches one of the stage's events. */
  send(name: string, detail?: unknown): void {
    this.dispatchEvent(new CustomEvent(name, { detail, bubbles: true }));
  }

  pick(thing: Thing): void {
    this.querySelector<HTMLElement>(".tip")!.hidden = true; // the details show more
    this.send("pick", thing);
  }

  /** Returns the area beside a record's partition for the panel that explains the record, or null. */
  beside(thing: Thing | null): Beside | null {
    const { frame, layout, scale } = this;
    if (!frame || layout?.view !== "topic" || thing?.kind !== "cell") return null;
    const row = layout.strips.filter((s) => s.log === logOf(frame, thing)).at(-1);
    const area = row && besideRow(row, layout.height);
    if (!area) return null;
    const place = this.querySelector<HTMLElement>(".place")!;
    const [left, top] = [
      this.offsetLeft + place.offsetLeft,
      this.offsetTop + place.offsetTop + area.top * scale,
    ];
    return { above: area.above, left, top, width: area.width * scale, height: area.height * scale };
  }

  /** Shows a scene, which may be followed by the name of a group. A replay stays with its group. */
  show(value: string): void {
    const group = value.startsWith("topic") ? this.scene.replace(/^\S* ?/, "") : this.layout?.group;
    this.scene = value.includes(" ") || !group ? value : `${value} ${group}`;
    this.requestUpdate();
  }

  allows = ({ kind, value }: Action): boolean => {
    if (kind === ActionKind.run) return this.run !== null;
    if (kind === ActionKind.show) return this.bar !== null || value.startsWith("topic");
    // A room in another site has neither the playground nor the program that paints files.
    if ((kind === ActionKind.share || kind === ActionKind.save) && !builtUrlIfAny("desk-wasm")) return false;
    return kind === ActionKind.tab || this.ask !== null;
  };

  press = async (action: Action): Promise<void> => {
    this.setMenu("");
    this.send("pressed");
    if (action.kind === ActionKind.show) this.show(action.value);
    else if (action.kind === ActionKind.inspect) this.pick(thingOf(action.value));
    else if (action.kind === ActionKind.run) await this.run?.(action.value);
    else await this.ask?.(action);
    if (action.next) this.show(action.next);
  };

  /** Opens the menu of a control, or closes the open menu. The focus follows. */
  setMenu(id: string): void {
    const from = this.querySelector<HTMLElement>("[aria-expanded=true]");
    const within = this.querySelector(".control .menu")?.contains(document.activeElement);
    this.open = id;
    if (id)
      void this.updateComplete.then(() => this.querySelector<HTMLElement>(".control .menu > *")?.focus());
    else if (within) from?.focus();
  }

  private closeMenu = (event: Event): void => {
    if (!(event.target as Element).closest?.(".menu, [aria-expanded=true]")) this.open = "";
  };

  /** Escape closes the menu of a control, and then nothing else. */
  private key = (event: KeyboardEvent): void => {
    if (event.key !== "Escape" || !this.open) return;
    this.setMenu("");
    event.preventDefault();
  };

  /** Loads the code for the pointer and the keyboard. All callers share one promise, so events keep their order. */
  explore(): Promise<Explorer> {
    return (this.explorer ??= busy(import("./explorer.ts")).then(
      ({ Explorer }) => new Explorer(this),
      (error: unknown) => {
        this.explorer = null;
        throw error;
      },
    ));
  }

  private get isExplorable(): boolean {
    return !this.still && !this.layout?.rebalance && this.view !== "tour";
  }

  private forward = (event: Event): void => {
    if (!this.isExplorable) return;
    const { key = "", ctrlKey, metaKey, altKey } = event as KeyboardEvent;
    if (key && (ctrlKey || metaKey || altKey)) return;
    if (/^(Arrow|Home|End| $|[wW]$)/.test(key)) event.preventDefault();
    if (key === " ") this.send("toggle-play");
    else void this.explore().then((explorer) => explorer.handle(event));
  };

  protected override update(changed: PropertyValues): void {
    if (changed.has("view")) this.scene = "";
    if (changed.has("selected") && this.painter) this.point();
    const giveBack = saveFocus(this);
    super.update(changed);
    oneStop(this);
    giveBack();
    if (this.asked !== this.wanted) this.send("resized");
    this.asked = this.wanted;
    if (changed.has("zoom") && this.place.width) this.measure();
  }

  protected override render(): TemplateResult {
    const { frame, layout: stage, scale, forward, isExplorable } = this;
    const size = stage
      ? `width:${stage.width * scale}px;height:${stage.height * scale}px;--scale:${scale}`
      : "";
    const summary = stage ? stage.summary || words.noTopicYet : words.loading;
    const isEmpty =
      !this.still && frame?.topics.length === 0 && (stage?.view === "topic" || frame.brokers.length === 0);
    return html`<div class="stage-caption">${frame && leftOut(frame, this.showTopic)}${this.aside}</div>
      <div class="place" .style=${this.size && stage ? `aspect-ratio:${stage.width}/${stage.height}` : ""}><div class="paper" data-view=${stage?.view ?? nothing} .style=${size}>
        <svg class="pattern" aria-hidden="true">
          <pattern id="no-reader" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><path d="M3.5 0v7"></path></pattern></svg>
        <svg class="picture shapes" role=${isExplorable ? "application" : "img"} tabindex=${isExplorable ? 0 : nothing}
          aria-label=${isExplorable ? `${words.label} ${summary}` : summary} @keydown=${forward} @blur=${forward} @click=${forward}
          @pointerdown=${forward} @pointermove=${forward} @pointerleave=${forward}></svg>
        ${stage && !this.still && (scale > minControlScale || this.size) ? safely(() => controls(this, stage)) : nothing}
        ${this.selectedKey ? html`<p class="outlined">${words.outlined(this.selectedKey)}</p>` : nothing}
        <div class="tip" hidden></div>
      </div>${isEmpty ? empty(frame, this.run) : nothing}</div>
      ${this.bar?.(this)}`;
  }
}
