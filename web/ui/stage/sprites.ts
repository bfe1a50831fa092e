import { hueOf, letterOf } from "../source/cell.ts";
import { Cell } from "../source/frame.ts";
import type { Palette } from "./theme.ts";

/** The states in which a cell can be drawn, independent of its key. */
export const Face = {
  bright: 0,
  pale: 1,
  unread: 2,
  gap: 3,
  tombstone: 4,
  commit: 5,
  abort: 6,
  missed: 7,
} as const;

const maxSprites = 600;
/** The results of lookOf are below this number. Its multiples number the words. */
const wordStep = 2 ** 23;

/**
 * A cache of cell images. Each image is drawn once and then copied. Few different images exist, because a cell
 * shows only a colour and the end of a key.
 */
export class Sprites {
  readonly pixelsHigh: number;
  private made = new Map<number, HTMLCanvasElement>();
  private dots = new Map<string, HTMLCanvasElement>(); // cached images of dotted lines, by colour
  private words: string[] = []; // the words that lookOfWord has numbered

  constructor(
    readonly width: number, // the cell's width in CSS pixels, without the gap
    readonly height: number,
    readonly ratio: number, // device pixels per CSS pixel
    private palette: Palette,
  ) {
    this.pixelsHigh = Math.max(1, Math.round(height * ratio));
  }

  draw(ctx: CanvasRenderingContext2D, look: number, x: number, y: number): void {
    const sprite = this.of(look);
    ctx.drawImage(sprite, x, y, sprite.width / this.ratio, sprite.height / this.ratio);
  }

  /** Like lookOf, for a cell that shows a whole word instead of the end of its key. */
  lookOfWord(cell: number, face: number, word: string): number {
    return lookOf(cell, face) + (this.words.indexOf(word) + 1 || this.words.push(word)) * wordStep;
  }

  /**
   * Returns the cached image for a cell's appearance, which lookOf packs into one number. The image's size is in
   * device pixels.
   */
  of(look: number): HTMLCanvasElement {
    let sprite = this.made.get(look);
    if (!sprite) {
      if (this.made.size >= maxSprites) this.made.clear();
      this.made.set(look, (sprite = this.make(look)));
    }
    return sprite;
  }

  /** Returns an image of a horizontal dotted line. It is cached by colour, because browsers draw dots slowly. */
  dotted(colour: string, unit: number, length: number): HTMLCanvasElement {
    let line = this.dots.get(colour);
    if (!line) {
      const ctx = this.canvas(Math.round(length * this.ratio), Math.round(2 * unit * this.ratio));
      ctx.strokeStyle = colour;
      ctx.lineWidth = 2 * unit;
      ctx.setLineDash([1.5 * unit, 4.5 * unit]);
      ctx.beginPath();
      ctx.moveTo(0, unit);
      ctx.lineTo(length, unit);
      ctx.stroke();
      this.dots.set(colour, (line = ctx.canvas));
    }
    return line;
  }

  private make(look: number): HTMLCanvasElement {
    const ctx = this.canvas(Math.round(this.width * this.ratio), this.pixelsHigh);
    const cell = (look % wordStep) >> 3;
    const label = this.words[Math.floor(look / wordStep) - 1] ?? letterOf(cell);
    paintCell(ctx, cell, label, look & 7, this.width, this.height, this.palette);
    return ctx.canvas;
  }

  /** Creates an empty canvas with a size in device pixels. Its context is scaled to draw in CSS pixels. */
  private canvas(width: number, height: number): CanvasRenderingContext2D {
    const canvas = document.createElement("canvas");
    canvas.width = Math.max(1, width);
    canvas.height = Math.max(1, height);
    const ctx = canvas.getContext("2d")!;
    ctx.scale(this.ratio, this.ratio);
    return ctx;
  }
}

/** Packs a cell's appearance into one number: its colour, the end of its key, and its Face. */
export const lookOf = (cell: number, face: number): number => (cell & 0xfffff) * 8 + face;

/**
 * Chooses the state in which a record cell is drawn. `unread` is true at or above the high watermark. `missed` is
 * true if the record will never be processed.
 */
export function faceOf(cell: number, unread: boolean, committed: boolean, missed = false): number {
  if (cell & Cell.gap) return Face.gap;
  if (cell & Cell.commit) return Face.commit;
  if (cell & Cell.abort) return Face.abort;
  if (missed) return Face.missed;
  if (unread) return Face.unread;
  if (committed) return Face.pale;
  return cell & Cell.tombstone ? Face.tombstone : Face.bright;
}

/** Draws one cell at the origin. `w` and `h` are its size without the gap. */
function paintCell(
  ctx: CanvasRenderingContext2D,
  cell: number,
  label: string,
  face: number,
  w: number,
  h: number,
  p: Palette,
): void {
  if (face === Face.gap) {
    ctx.fillStyle = p.rule2;
    ctx.beginPath();
    ctx.arc(w / 2, h / 2, Math.min(2, w / 5), 0, 7);
    ctx.fill();
    return;
  }
  if (face === Face.commit || face === Face.abort) {
    paintMarker(ctx, face === Face.commit, w, h, p);
    return;
  }
  const hue = hueOf(cell);
  const colour = p.keys[hue] ?? p.keys[0]!;
  ctx.fillStyle = face === Face.bright ? colour : p.paper;
  ctx.beginPath();
  ctx.roundRect(0, 0, w, h, radiusOf(w));
  ctx.fill();
  let ink = hue === 0 ? p.ink2 : p.onKey;
  if (face === Face.pale) {
    ctx.globalAlpha = 0.26;
    ctx.fillStyle = colour;
    ctx.fill();
    ctx.globalAlpha = 1;
    ink = p.ink2;
  } else if (face !== Face.bright) {
    ink = face === Face.missed ? p.bad : p.ink;
    if (face === Face.unread) hatch(ctx, w, h, p.chip);
    const line = face === Face.unread ? p.rule2 : face === Face.missed ? p.bad : colour;
    outline(ctx, w, h, face === Face.tombstone ? 2.5 : 1.5, line);
  }
  paintKey(ctx, label, ink, w, h, p);
  if (face === Face.tombstone || face === Face.missed) {
    ctx.fillStyle = face === Face.missed ? p.bad : p.ink2;
    ctx.fillRect(w * 0.2, h / 2 - 0.75, w * 0.6, 1.5);
  }
}

const radiusOf = (w: number): number => Math.min(8, w * 0.17);

function outline(ctx: CanvasRenderingContext2D, w: number, h: number, width: number, colour: string): void {
  ctx.strokeStyle = colour;
  ctx.lineWidth = width;
  ctx.beginPath();
  ctx.roundRect(width / 2, width / 2, w - width, h - width, Math.max(0, radiusOf(w) - width / 2));
  ctx.stroke();
}

/** Draws a transaction marker: a box with a tick for a commit, or with a cross for an abort. */
function paintMarker(ctx: CanvasRenderingContext2D, commit: boolean, w: number, h: number, p: Palette): void {
  outline(ctx, w, h, 1.5, p.rule2);
  const r = Math.min(w, h) * 0.2;
  ctx.translate(w / 2, h / 2);
  ctx.strokeStyle = commit ? p.ok : p.bad;
  ctx.lineWidth = Math.max(1.4, r * 0.34);
  ctx.lineCap = "round";
  ctx.lineJoin = "round";
  ctx.stroke(
    new Path2D(
      commit
        ? `M${-r} 0L${-r * 0.25} ${r * 0.75}L${r} ${-r * 0.75}`
        : `M${-r} ${-r}L${r} ${r}M${r} ${-r}L${-r} ${r}`,
    ),
  );
}

/** Draws a cell's label. A word gets a smaller font than a letter or a number, and is shortened if necessary. */
export function paintKey(
  ctx: CanvasRenderingContext2D,
  key: string,
  ink: string,
  w: number,
  h: number,
  p: Palette,
): void {
  ctx.fillStyle = ink;
  if (key === "") {
    ctx.beginPath();
    ctx.arc(w / 2, h / 2, Math.max(1.5, w * 0.05), 0, 7);
    ctx.fill();
    return;
  }
  const letters = [...key];
  // A character beyond the alphabets, such as a Korean syllable, is almost twice as wide.
  const ems = letters.reduce((sum, letter) => sum + (letter < "\u1100" ? 0.6 : 1), 0);
  const size = Math.max(13, Math.min(w * (ems > 1.2 ? 0.33 : 0.46), (w * 0.84) / ems));
  const fitting = Math.floor((letters.length * w * 1.1) / (ems * size));
  const text = fitting < letters.length ? `${letters.slice(0, Math.max(1, fitting - 1)).join("")}…` : key;
  ctx.font = `600 ${Math.round(size * 10) / 10}px ${p.mono}`;
  ctx.textAlign = "center";
  ctx.textBaseline = "middle";
  ctx.fillText(text, w / 2, h / 2 + 0.5, w - 2);
}

function hatch(ctx: CanvasRenderingContext2D, w: number, h: number, colour: string): void {
  ctx.save();
  ctx.clip();
  ctx.strokeStyle = colour;
  ctx.lineWidth = 3;
  ctx.beginPath();
  for (let d = -h; d < w; d += 9) {
    ctx.moveTo(d, h);
    ctx.lineTo(d + h, 0);
  }
  ctx.stroke();
  ctx.restore();
}
