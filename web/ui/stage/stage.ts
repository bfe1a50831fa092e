import { html, nothing, type PropertyValues, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { safely } from "../common/error-boundary.ts";
import { LightElement } from "../common/light-element.ts";
import { words } from "../lang/stage.ts";
import type { Frame } from "../source/frame.ts";
import { followers } from "./follower-bars.ts";
import { headings, numbers, type ShowTopic } from "./headings.ts";
import { hit } from "./hit-test.ts";
import type { Thing } from "./item.ts";
import type { Box } from "./labels.ts";
import { LagCurves } from "./lag-curve.ts";
import { type Layout, layout, type Needs, preferredHeight, xOf } from "./layout.ts";
import type { MarkDrag } from "./mark-drag.ts";
import { partitionsOf, structureOf, summary } from "./outline.ts";
import { owners } from "./owners.ts";
import { listed, mostLagging, partitionList } from "./partition-list.ts";
import { type Beside, besideRow, logOf, type Told } from "./record-popover.ts";
import { Renderer } from "./renderer.ts";
import { moveFocusByKey, oneStop, rememberTabStop, saveFocus } from "./roving-tabindex.ts";
import type { SimpleView } from "./simple-view.ts";
import { watchPalette } from "./theme.ts";
import { Throttle } from "./throttle.ts";

const timingsKept = 300;
const firstTopic = "topic create orders partitions=3";

type Describing = typeof import("./describe-item.ts");

/**
 * The stage draws partitions as rows of cells on one canvas, with their owners at the right and names around them.
 * It adapts to its size by omitting details.
 *
 * Events: pick (detail: Thing), say (detail: text for the log), line (detail: a script line), arranged (the layout
 * changed), toggle-play.
 */
@customElement("partita-stage")
export class PartitaStage extends LightElement {
  @property({ attribute: false }) selected: Thing | null = null;
  /** If set, the stage shows only this view's large cells and labels, and accepts no input. */
  @property({ attribute: false }) simple: SimpleView | null = null;
  /** Whether to show the legend that explains cells and lines. */
  @property({ type: Boolean }) legend = true;
  /** Whether the stage may use the compact layout when it has little height (see layout.ts). */
  @property({ type: Boolean }) low = false;
  /** Whether to label the group lines with their meaning, for first-time visitors. */
  @property({ type: Boolean }) explains = false;
  /** Whether the stage shows a real cluster, of which the user may be allowed to see only a part. */
  @property({ type: Boolean }) watching = false;
  /** The width that a drawer covers at the left of the stage, in pixels. */
  @property({ type: Number }) covered = 0;
  /** The callback that runs a script line. If it is null, offset markers cannot be dragged. */
  @property({ attribute: false }) act: ((line: string) => Promise<string>) | null = null;
  /** The callback that returns the Kafka command that is equivalent to a script line. */
  @property({ attribute: false }) same: (line: string) => Promise<string> = async () => "";
  /** The callback that changes the topics in view. If it is null, the stage offers no choice. */
  @property({ attribute: false }) showTopic: ShowTopic | null = null;
  /** The prefix of the script lines that move markers. It selects the run when two runs are compared. */
  @property() whose = "";

  /** The drawing times of the most recent frames, in ms. They are for tests and debugging. */
  timings: number[] = [];
  /** The preferred height for the current content, in CSS pixels. */
  liked = 0;
  /** Limits how often the stage rewrites its texts. */
  readonly textThrottle = new Throttle(150);
  // The partition that is drawn in full above the partition list, such as orders-0. If empty, the partition with
  // the largest lag is drawn.
  @state() private chosen = "";
  private frame: Frame | null = null;
  private renderer: Renderer | null = null;
  private layoutNow: Layout | null = null;
  private shown: number[] = [];
  private stale = true; // whether the layout must be recomputed
  private structure = "";
  private cursor: Thing | null = null;
  readonly curves = new LagCurves();
  private drag: MarkDrag | null = null; // the drag handler, loaded at first use
  // The module that describes items, loaded at first use.
  private describing: Promise<Describing> | null = null;
  private unwatch = (): void => {};
  private resized = new ResizeObserver(() => (this.stale = true));

  get layout(): Layout | null {
    return this.layoutNow;
  }

  /** Whether an animation is running: a record in transit is drawn ahead of its position in the frame. */
  get moves(): boolean {
    return (this.renderer?.ahead ?? 0) > 0 && (this.frame?.flights.some((f) => f.lasts > 0) ?? false);
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.resized.observe(this);
    this.addEventListener("focusin", rememberTabStop);
    this.addEventListener("keydown", moveFocusByKey);
    this.unwatch = watchPalette(() => {
      this.renderer?.readColours();
      this.stale = true;
    });
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.resized.disconnect();
    this.unwatch();
    this.stale = true;
  }

  /** Draws a frame of data. It is called in every browser animation frame, and `fresh` is true if the data is new. */
  draw(frame: Frame, fresh: boolean): void {
    const now = performance.now();
    this.frame = frame;
    if (fresh || this.stale) safely(() => this.applyFrame(frame));
    if (this.renderer) {
      this.renderer.explains = this.explains;
      this.renderer.annotate = this.simple?.annotate;
      this.renderer.highlight(this.highlightedRecord(frame));
      this.renderer.paint(frame, fresh, now);
    }
    if (this.drag?.isActive) this.drag.place();
    this.timings.push(performance.now() - now);
    if (this.timings.length > timingsKept) this.timings.shift();
  }

  /** Frees the canvas memory until the next draw. The element keeps its size. */
  releaseCanvas(): void {
    this.renderer?.releaseCanvas();
    this.stale = true;
  }

  /** Applies a new frame. Updates the layout and the DOM text only when necessary. */
  private applyFrame(frame: Frame): void {
    this.curves.addSamples(frame);
    const structure = structureOf(frame);
    const changed = this.stale || structure !== this.structure;
    if (changed) this.arrange(frame, structure);
    if (this.textThrottle.due(changed)) {
      this.requestUpdate();
      this.performUpdate();
    }
    this.renderer ??= new Renderer(this.querySelector("canvas.tapes")!);
    if (changed) {
      this.renderer.arrange(this.layoutNow!, this.shown);
      this.dispatchEvent(new CustomEvent("arranged", { bubbles: true }));
    }
    this.renderer.applyFrame(frame, this.seenBy(frame));
  }

  private arrange(frame: Frame, structure: string): void {
    this.structure = structure;
    this.stale = false;
    const needs: Needs = {
      width: this.clientWidth,
      height: this.clientHeight,
      unit: parseFloat(getComputedStyle(document.documentElement).fontSize) / 16,
      topics: partitionsOf(frame),
      groups: frame.groups.map((g) => g.members.length),
      followers: frame.logs.reduce((max, log) => Math.max(max, followers(log).length), 0),
      ratio: devicePixelRatio || 1,
      low: this.low,
      covered: this.covered,
    };
    this.layoutNow = this.simple?.layout(needs) ?? layout(needs);
    this.liked = preferredHeight(needs);
    this.shown = this.layoutNow.form === "list" ? [this.focused(frame)] : frame.logs.map((_, i) => i);
  }

  /** Returns the index of the partition that is drawn in full above the partition list. */
  private focused(frame: Frame): number {
    const chosen = frame.logs.findIndex(
      (s) => `${frame.topics[s.topic]?.name}-${s.partition}` === this.chosen,
    );
    return chosen >= 0 ? chosen : mostLagging(listed(frame, this.seenBy(frame)));
  }

  /** Returns the group to show when only one group fits: the selected group, or else the first. */
  private seenBy(frame: Frame): number {
    const name = this.selected && "group" in this.selected ? this.selected.group : "";
    return Math.max(
      0,
      frame.groups.findIndex((g) => g.name === name),
    );
  }

  private choose = (index: number): void => {
    const log = this.frame!.logs[index]!;
    this.chosen = `${this.frame!.topics[log.topic]?.name}-${log.partition}`;
    this.stale = true;
  };

  /** Returns the area beside a record's partition for the panel that explains the record, or null. */
  beside(thing: Thing | null): Beside | null {
    const { frame, layoutNow: l } = this;
    if (!frame || !l || thing?.kind !== "cell") return null;
    const place = besideRow(l, this.shown.indexOf(logOf(frame, thing)), this.clientHeight);
    return place && { ...place, top: place.top + this.offsetTop, left: place.left + this.offsetLeft };
  }

  private highlightedRecord(frame: Frame): Told | null {
    const { selected } = this;
    if (this.simple) return null;
    // If no record is selected, highlight the last record that the user sent.
    const own = frame.answers.at(-1);
    if (selected?.kind !== "cell") return own ? { ...own, side: "" } : null;
    const place = this.beside(selected);
    const side = place ? (place.above ? "above" : "below") : "";
    return { log: logOf(frame, selected), offset: selected.offset, side };
  }

  /** Returns the labels on the canvas, in window coordinates. Tests use it. */
  texts(): Box[] {
    const at = this.getBoundingClientRect();
    return (this.renderer?.texts() ?? []).map((b) => ({ ...b, x: b.x + at.x, y: b.y + at.y }));
  }

  // Handlers for user input.

  private pick = (thing: Thing): void => {
    this.showTip([], 0, 0); // hide the tooltip: the drawer shows more
    this.dispatchEvent(new CustomEvent<Thing>("pick", { detail: thing, bubbles: true }));
  };

  private thingUnderPointer(event: MouseEvent): Thing | null {
    if (!this.frame || !this.renderer) return null;
    const at = this.getBoundingClientRect();
    return hit(
      this.frame,
      this.renderer,
      event.clientX - at.left,
      event.clientY - at.top,
      (event as PointerEvent).pointerType === "touch",
    );
  }

  private hovers = 0; // counts pointer moves and exits, to discard stale tooltips

  private hover = (event: PointerEvent): void => {
    if (event.pointerType === "touch") return;
    if (this.drag) this.drag.hover(event);
    else void this.loadMarkDrag();
    const hover = ++this.hovers;
    void this.describe().then((describing) => {
      if (hover === this.hovers)
        this.describeAt(describing, this.thingUnderPointer(event), event.clientX, event.clientY);
    });
  };

  private left = (): void => {
    this.hovers++; // cancel a tooltip that is still loading
    this.showTip([], 0, 0);
  };

  private press = async (event: PointerEvent): Promise<void> => {
    const canvas = event.currentTarget as HTMLElement;
    (await this.loadMarkDrag())?.press(event, canvas);
  };

  private choosing = (event: MouseEvent): void => {
    const thing = this.drag?.dragged ? null : this.thingUnderPointer(event);
    if (thing) this.pick(thing);
  };

  /** Loads describe-item.ts. All callers share one promise, so key presses take effect in order. */
  private describe(): Promise<Describing> {
    return (this.describing ??= import("./describe-item.ts").catch((error: unknown) => {
      this.describing = null;
      throw error;
    }));
  }

  /** Returns the handler that drags offset markers. Its module is loaded at first use. */
  private async loadMarkDrag(): Promise<MarkDrag | null> {
    if (!this.act || !this.renderer) return null;
    const { MarkDrag: made } = await import("./mark-drag.ts");
    return (this.drag ??= new made({
      stage: this,
      renderer: this.renderer,
      frame: () => this.frame!,
      whose: this.whose,
      pick: this.pick,
      act: (line) => this.act!(line),
      same: (line) => this.same(line),
      describe: (lines, x, y) => this.showTip(lines, x, y),
    }));
  }

  /** Shows the tooltip for an item at a point in window coordinates. */
  private describeAt(describing: Describing, thing: Thing | null, x: number, y: number): void {
    if (this.drag?.isActive) return;
    const lines = thing && this.frame && thing.kind !== "log" ? describing.describe(this.frame, thing) : [];
    const more = thing?.kind === "cell" && !this.selected ? [{ text: describing.forMore, look: "more" }] : [];
    this.showTip([...lines.map((text) => ({ text })), ...more], x, y);
  }

  private showTip(lines: { text: string; look?: string }[], x: number, y: number): void {
    const tip = this.querySelector<HTMLElement>(".tip")!;
    tip.hidden = lines.length === 0;
    if (tip.hidden) return;
    tip.replaceChildren(
      ...lines.map(({ text, look = "" }) =>
        Object.assign(document.createElement(look.startsWith("code") ? "code" : "span"), {
          textContent: text,
          className: look,
        }),
      ),
    );
    const body = this.getBoundingClientRect();
    const left = Math.min(x - body.left + 14, body.width - tip.offsetWidth - 8);
    const top = y - body.top + 18;
    const above = Math.max(0, y - body.top - tip.offsetHeight - 12);
    tip.style.transform = `translate(${Math.max(4, left)}px, ${top + tip.offsetHeight > body.height ? above : top}px)`;
  }

  /** Handles keydown. Arrow keys move between records, and W between a partition's other items. */
  private keys = (event: KeyboardEvent): void => {
    const { frame } = this;
    if (!frame || frame.logs.length === 0 || event.ctrlKey || event.metaKey || event.altKey) return;
    const step: Record<string, [number, number]> = {
      ArrowLeft: [0, -1],
      ArrowRight: [0, 1],
      ArrowUp: [-1, 0],
      ArrowDown: [1, 0],
      Home: [0, -Infinity],
      End: [0, Infinity],
    };
    const move = step[event.key];
    const key = event.key.toLowerCase();
    // Wait on the same promise as the arrow keys, so that Enter takes effect after earlier key presses.
    if (event.key === "Enter") void this.describe().then(() => this.cursor && this.pick(this.cursor));
    if (event.key === "Escape") this.showTip([], 0, 0);
    if (key === "m") void this.loadMarkDrag().then((drag) => drag?.enter(this.cursor));
    if (event.key === " ") {
      event.preventDefault();
      this.dispatchEvent(new CustomEvent("toggle-play", { bubbles: true }));
    }
    if (!move && key !== "w") return;
    event.preventDefault();
    void this.describe().then((describing) =>
      this.step(describing, key === "w" ? (event.shiftKey ? -1 : 1) : move!),
    );
  };

  /** Moves the keyboard cursor to another record or item, and announces the new item. */
  private step(describing: Describing, move: [number, number] | 1 | -1): void {
    const { frame } = this;
    if (!frame) return;
    this.cursor =
      typeof move === "number"
        ? describing.walk(frame, this.cursor, move)
        : describing.nextCell(frame, this.cursor, move);
    if (!this.cursor) return;
    const index = logOf(frame, this.cursor);
    const row = this.shown.indexOf(index);
    const l = this.layoutNow!;
    const at = this.getBoundingClientRect();
    const offset = this.cursor.kind === "cell" ? this.cursor.offset : frame.logs[index]!.leo;
    if (this.selected?.kind === "cell" && this.cursor.kind === "cell")
      this.pick(this.cursor); // the open drawer follows the cursor
    else if (row >= 0)
      this.describeAt(
        describing,
        this.cursor,
        at.left + Math.max(l.left, xOf(offset, frame.logs[index]!.leo, l)),
        at.top + l.rows[row]!.lines - 10,
      );
    if (row < 0) this.choose(index);
    this.dispatchEvent(
      new CustomEvent<string>("say", {
        detail: describing.describe(frame, this.cursor).join(", "),
        bubbles: true,
      }),
    );
  }

  protected override update(changed: PropertyValues): void {
    if (changed.has("covered") || changed.has("low") || changed.has("simple")) this.stale = true;
    const giveBack = saveFocus(this);
    super.update(changed);
    oneStop(this);
    giveBack();
  }

  protected override render(): TemplateResult {
    const { frame, layoutNow: l } = this;
    return html`<canvas class="tapes" ?inert=${this.simple !== null} tabindex="0" role="application" aria-label=${words.label} aria-describedby="stage-summary"
        @keydown=${this.keys} @blur=${() => this.showTip([], 0, 0)} @pointerdown=${this.press}
        @pointermove=${this.hover} @pointerleave=${this.left} @click=${this.choosing}></canvas>
      <p class="unseen" id="stage-summary">${frame ? (this.simple?.describe(frame) ?? summary(frame)) : words.loading}</p>
      ${
        frame && l
          ? (this.simple?.render(frame, l) ??
            html`${
              frame.topics.length === 0
                ? this.empty(frame)
                : [
                    () =>
                      headings(
                        frame,
                        l,
                        this.legend && !l.terse,
                        this.seenBy(frame),
                        this.shown,
                        this.pick,
                        this.showTopic,
                      ),
                    () => numbers(frame, l, this.shown, this.pick),
                    () =>
                      owners(
                        frame,
                        l,
                        this.shown,
                        { selected: this.selected, explains: this.explains },
                        this.curves,
                        this.pick,
                      ),
                    () => this.answers(frame, l),
                    () =>
                      l.form === "list"
                        ? partitionList(frame, this.seenBy(frame), this.shown[0]!, l, this.choose)
                        : nothing,
                  ].map(safely)
            }`)
          : nothing
      }
      <div class="tip" hidden></div>`;
  }

  /**
   * Renders a label that says what happened to each record that the user sent. The label is below the record's
   * cell, or above it if space is short.
   */
  private answers(frame: Frame, l: Layout): TemplateResult[] {
    return frame.answers.flatMap((answer) => {
      const row = this.shown.indexOf(answer.log);
      const log = frame.logs[answer.log];
      if (row < 0 || !log) return [];
      const x = xOf(answer.offset, log.leo, l) + l.cellW / 2;
      if (x < l.left) return [];
      // The label moves with its record.
      const right = Math.min(l.right, x + 160 * l.unit);
      const { lines, cells } = l.rows[row]!;
      const below = lines + (8 + answerHeight) * l.unit < this.clientHeight;
      const edge = below
        ? `top:${lines + 8 * l.unit}px`
        : `bottom:${this.clientHeight - cells + 8 * l.unit}px`;
      return [
        html`<p class="answer ${below ? "" : "above"}" .style=${`${edge};right:${this.clientWidth - right}px;--stem:${right - x - 8}px`}>${answer.text}</p>`,
      ];
    });
  }

  /** Renders the message for a cluster that has no topics, or none that the user is allowed to see. */
  private empty(frame: Frame): TemplateResult {
    if (this.watching && frame.brokers.length === 0)
      // The cluster has never responded.
      return html`<div class="empty"><h2>${frame.headline.text}</h2></div>`;
    if (this.watching)
      return html`<div class="empty"><h2>${words.unseenTitle}</h2><p>${words.unseenText}</p></div>`;
    const line = (text: string): void =>
      void this.dispatchEvent(new CustomEvent<string>("line", { detail: text, bubbles: true }));
    return html`<div class="empty">
      <h2>${words.emptyTitle}</h2>
      <p>${words.emptyText}</p>
      <p><button type="button" class="primary" @click=${() => line(firstTopic)}>${words.addTopic}</button>
        ${frame.live ? nothing : html`<a class="button" href=${location.pathname}>${words.openingAgain}</a>`}</p>
    </div>`;
  }
}

/** The height of a two-line label about a sent record, in design pixels. */
const answerHeight = 60;
