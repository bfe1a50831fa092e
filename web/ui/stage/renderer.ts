import { brokenSign, logDrawError } from "../common/error-boundary.ts";
import { words } from "../lang/stage.ts";
import { type Flight, type Frame, RangeKind } from "../source/frame.ts";
import { Strip } from "./cell-cache.ts";
import { drawCells, drawHighlight } from "./cells.ts";
import type { Brush } from "./draw-context.ts";
import { drawRails } from "./follower-bars.ts";
import { drawLines } from "./group-lines.ts";
import { drawFlights } from "./in-flight.ts";
import { type Box, Labels } from "./labels.ts";
import type { Layout } from "./layout.ts";
import { type NamedMark, Tape } from "./partition-row.ts";
import type { Told } from "./record-popover.ts";
import { drawSpans } from "./spans.ts";
import { Sprites } from "./sprites.ts";
import { type Palette, readPalette } from "./theme.ts";

/** Canvases with more device pixels than this are drawn at a lower resolution. */
const maxPixels = 16_000_000;
/** The maximum time for which records in transit keep moving without a new frame, in ms. */
const maxAheadMs = 1000;

/** Draws the partitions on one canvas. Redraws only rows that changed, are scrolling, or have records in transit. */
export class Renderer {
  layout: Layout | null = null;
  // For each row, the index of its partition in frame.logs.
  shown: number[] = [];
  marks: NamedMark[][] = []; // the group markers of each partition, indexed like frame.logs
  explains = false; // whether to label the group lines for first-time visitors
  // If set, a row shows only its cells, and this function draws all labels. See SimpleView.
  annotate: ((b: Brush) => void) | undefined;
  // How far the animation of records in transit is ahead of the frame, in ms of the room's time.
  ahead = 0;

  private palette: Palette;
  private sprites!: Sprites;
  private labels: Labels[] = []; // the labels of each row
  private strips: Strip[] = []; // the cached cell image of each row
  private byName = new Map<string, Tape>();
  private tapes: Tape[] = []; // the scroll state of each partition, indexed like frame.logs
  private drawnAt = 0;
  private freshAt = 0; // when the newest frame was first drawn
  private all = true; // whether the next paint must redraw all rows
  private told: Told | null = null;
  private flew: boolean[] = []; // for each row, whether its last drawing had records in transit
  private still = matchMedia("(prefers-reduced-motion: reduce)");

  constructor(private canvas: HTMLCanvasElement) {
    this.palette = readPalette(canvas);
  }

  /** Sets the record to highlight. null removes the highlight. */
  highlight(told: Told | null): void {
    if (JSON.stringify(told) === JSON.stringify(this.told)) return;
    this.told = told;
    this.all = true;
  }

  readColours(): void {
    this.palette = readPalette(this.canvas);
  }

  /** Applies a new layout. `shown` lists the partition of each row. */
  arrange(l: Layout, shown: number[]): void {
    this.layout = l;
    this.shown = shown;
    const ratio = this.fit(l);
    this.sprites = new Sprites(l.cellW - 3 * l.unit, l.cellH, ratio, this.palette);
    this.labels = shown.map(() => new Labels());
    this.strips = shown.map(() => new Strip(this.sprites, l.cellW, l.right - l.left));
    this.all = true;
  }

  /**
   * Sizes the canvas to cover only the partition rows, and returns its pixel ratio. Each canvas pixel costs the
   * browser time, and transparent pixels cost more. A transform lets the drawing code keep using stage
   * coordinates.
   */
  private fit(l: Layout): number {
    const top = l.rows[0]?.top ?? 0;
    const width = l.right + l.unit - l.left;
    const height = (l.rows.at(-1)?.bottom ?? 0) - top;
    const ratio = Math.min(devicePixelRatio || 1, Math.sqrt(maxPixels / Math.max(1, width * height)));
    const { canvas } = this;
    canvas.width = Math.ceil(width * ratio);
    canvas.height = Math.round(height * ratio);
    const ctx = canvas.getContext("2d", { alpha: false })!;
    // Fill the background, because no row paints the gap between two topics.
    ctx.fillStyle = this.palette.paper;
    ctx.fillRect(0, 0, canvas.width, canvas.height);
    ctx.setTransform(ratio, 0, 0, ratio, -l.left * ratio, -top * ratio);
    Object.assign(canvas.style, {
      left: `${l.left}px`,
      top: `${top}px`,
      width: `${canvas.width / ratio}px`,
      height: `${canvas.height / ratio}px`,
    });
    return ratio;
  }

  /**
   * Frees the memory of the canvas and its caches until the next layout. A browser keeps several copies of a
   * canvas.
   */
  releaseCanvas(): void {
    this.canvas.width = this.canvas.height = 0;
    this.strips = [];
  }

  /**
   * Applies the partitions and offset markers of a new frame. If groups have no separate lines, the record cells
   * show the progress of one group. `seenBy` is that group's index.
   */
  applyFrame(frame: Frame, seenBy: number): void {
    this.marks = marksOf(frame);
    if (this.layout?.lineH === 0)
      for (const marks of this.marks)
        marks.sort((a, b) => Number(b.group === seenBy) - Number(a.group === seenBy));
    this.tapes = frame.logs.map((log) => {
      const name = `${frame.topics[log.topic]?.name}/${log.partition}`;
      const tape = this.byName.get(name) ?? new Tape();
      this.byName.set(name, tape);
      return tape;
    });
    if (this.byName.size > 2 * this.tapes.length + 64) this.byName.clear();
  }

  paint(frame: Frame, fresh: boolean, now: number): void {
    const l = this.layout;
    if (!l || this.shown.length !== l.rows.length || this.tapes.length !== frame.logs.length) return;
    const ms = Math.min(100, now - this.drawnAt);
    this.drawnAt = now;
    if (fresh || frame.paused) {
      this.freshAt = now;
    }
    this.ahead = Math.min(maxAheadMs, now - this.freshAt) * (frame.speed / 1000);
    const flights = this.flightsOf(frame);
    for (let row = 0; row < this.shown.length; row++) {
      const flying = flights.get(this.shown[row]!) ?? [];
      if (this.moved(frame, row, fresh, ms) || this.all || flying.length > 0 || this.flew[row])
        this.drawRow(frame, row, flying);
      this.flew[row] = flying.length > 0;
    }
    this.all = false;
  }

  /** Advances a row's scroll animation, and reports whether the row must be redrawn. */
  private moved(frame: Frame, row: number, fresh: boolean, ms: number): boolean {
    const index = this.shown[row]!;
    const log = frame.logs[index];
    const tape = this.tapes[index];
    if (!log || !tape) return false;
    try {
      const glides = tape.step(log, ms, this.still.matches);
      return (fresh && tape.changed(log, this.marks[index]!)) || glides;
    } catch (error) {
      logDrawError(error);
      return true; // redraw anyway, to show the parts that can be drawn
    }
  }

  private flightsOf(frame: Frame): Map<number, Flight[]> {
    const flights = new Map<number, Flight[]>();
    if (this.still.matches) return flights;
    for (const f of frame.flights) {
      const list = flights.get(f.log);
      if (list) list.push(f);
      else flights.set(f.log, [f]);
    }
    return flights;
  }

  /** Returns the data that is needed to draw or hit-test a row, or null if the row does not exist. */
  brush(frame: Frame, row: number): Brush | null {
    const index = this.shown[row] ?? -1;
    const log = frame.logs[index];
    const l = this.layout;
    if (!log || !l?.rows[row] || !this.tapes[index]) return null;
    return {
      ctx: this.canvas.getContext("2d")!,
      layout: l,
      palette: this.palette,
      sprites: this.sprites,
      strip: this.strips[row]!,
      labels: this.labels[row]!,
      row: l.rows[row],
      log,
      tape: this.tapes[index],
      marks: this.marks[index] ?? [],
      holder: ({ kind, group, member, count }) =>
        (kind === RangeKind.handedOver
          ? frame.topics[count]?.name
          : frame.groups[group]?.members[member]?.name) ?? "",
      explains: this.explains && row === 0,
      told: this.told?.log === index ? this.told : null,
    };
  }

  private drawRow(frame: Frame, row: number, flights: Flight[]): void {
    const b = this.brush(frame, row);
    if (!b) return;
    if (this.annotate) drawTape(b, this.annotate, [drawCells]);
    else drawTape(b, () => flights.length > 0 && drawFlights(b, frame, flights, this.ahead));
  }

  /** Returns the labels on the canvas, in stage coordinates. Tests use it. */
  texts(): Box[] {
    return this.labels.flatMap((labels) => labels.boxes);
  }
}

/**
 * The drawing steps of a partition. Spans (marked ranges of records) come first, so that their labels have
 * priority over the offset labels.
 */
const layers = [drawSpans, drawCells, drawLines, drawRails, drawHighlight];

/**
 * Clears and redraws one partition, then calls the callback `over` to draw on top. A drawing step that throws is
 * skipped.
 */
export function drawTape(b: Brush, over: (b: Brush) => unknown = () => {}, steps = layers): void {
  const { ctx, layout: l, row } = b;
  b.labels.clear();
  ctx.fillStyle = b.palette.paper;
  ctx.fillRect(l.left - 2, row.top, l.right - l.left + 4, row.bottom - row.top);
  clipToRow(b);
  let broken = false;
  for (const layer of b.log.leo < 0 ? [drawUnknown] : [...steps, over])
    try {
      layer(b);
    } catch (error) {
      logDrawError(error);
      broken = true;
      // Also undo any ctx.save() of the step that failed.
      for (let i = 0; i < maxSaves; i++) ctx.restore();
      clipToRow(b);
    }
  if (broken) {
    const style = {
      align: "left",
      size: 16 * l.unit,
      family: b.palette.sans,
      colour: b.palette.warn,
    } as const;
    b.labels.put(ctx, brokenSign, l.left + 6 * l.unit, row.cells + 10 * l.unit, style);
  }
  ctx.restore();
}

/**
 * Draws a text saying that the log end is unknown, so that the log does not look empty. This can happen on a real
 * cluster.
 */
function drawUnknown({ ctx, layout: l, row, labels, palette: p }: Brush): void {
  const style = { align: "left", size: 15 * l.unit, family: p.sans, colour: p.ink3 } as const;
  labels.put(ctx, words.notKnown, l.left + 6 * l.unit, row.cells + l.cellH / 2, style);
}

/** An upper bound on the nesting of ctx.save() calls while a row is drawn. */
const maxSaves = 9;

/** Saves the canvas state and clips drawing to the row. The caller must restore the state. */
function clipToRow({ ctx, layout: l, row }: Brush): void {
  ctx.save();
  ctx.beginPath();
  ctx.rect(l.left, row.top, l.right - l.left + l.unit, row.bottom - row.top);
  ctx.clip();
}

/** Returns the group markers of each partition, with the names of the group and the owner added. */
function marksOf(frame: Frame): NamedMark[][] {
  const marks: NamedMark[][] = frame.logs.map(() => []);
  for (const mark of frame.marks) {
    const group = frame.groups[mark.group];
    if (!group) continue;
    marks[mark.log]?.push({
      ...mark,
      groupName: group.name,
      owner: group.members[mark.member]?.name ?? "",
      hue: group.hue,
    });
  }
  return marks;
}
