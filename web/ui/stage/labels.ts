// Text labels on the canvas. Labels never overlap: the first label keeps its place, and a later label that would
// overlap it is skipped. So a partition shows fewer labels when it has less space.

export interface Box {
  x: number;
  y: number;
  w: number;
  h: number;
  text: string;
}

/** The style of a label. A label's y coordinate is the vertical centre of its text. */
export interface Style {
  align: "left" | "right" | "center";
  size: number; // font size in px
  family: string;
  weight?: number;
  colour: string;
  back?: string; // background colour
}

/** The minimum horizontal gap between two labels, in px. */
const air = 2;
const maxCachedWidths = 4000;
const widths = new Map<string, number>();

/** Returns the width of a text. The result is cached, because the same few texts are measured repeatedly. */
export function widthOf(ctx: CanvasRenderingContext2D, text: string, font: string): number {
  const key = `${font}|${text}`;
  let width = widths.get(key);
  if (width === undefined) {
    if (widths.size >= maxCachedWidths) widths.clear();
    ctx.font = font;
    widths.set(key, (width = ctx.measureText(text).width));
  }
  return width;
}

export const fontOf = (s: Pick<Style, "size" | "family" | "weight">): string =>
  `${s.weight ?? 400} ${Math.round(s.size * 10) / 10}px ${s.family}`;

/** The labels of one partition. */
export class Labels {
  boxes: Box[] = [];

  /** Removes labels from the end of the list. The parameter is the number of labels to keep. */
  clear(kept = 0): void {
    this.boxes.length = Math.min(this.boxes.length, kept);
  }

  /** Returns the box that a text would occupy. */
  box(ctx: CanvasRenderingContext2D, text: string, x: number, y: number, s: Style): Box {
    const w = widthOf(ctx, text, fontOf(s));
    const left = s.align === "left" ? x : s.align === "right" ? x - w : x - w / 2;
    return { x: left, y: y - s.size * 0.58, w, h: s.size * 1.16, text };
  }

  free(b: Box): boolean {
    return !this.boxes.some(
      (o) => b.x < o.x + o.w + air && o.x < b.x + b.w + air && b.y < o.y + o.h - 0.5 && o.y < b.y + b.h - 0.5,
    );
  }

  /** Draws a text unless it would overlap another label. Reports whether the text was drawn. */
  put(ctx: CanvasRenderingContext2D, text: string, x: number, y: number, s: Style): boolean {
    const box = this.box(ctx, text, x, y, s);
    if (!this.free(box)) return false;
    this.boxes.push(box);
    if (s.back) {
      ctx.fillStyle = s.back;
      ctx.fillRect(box.x - 2, box.y, box.w + 4, box.h);
    }
    ctx.font = fontOf(s);
    ctx.textAlign = s.align;
    ctx.textBaseline = "middle";
    ctx.fillStyle = s.colour;
    ctx.fillText(text, x, y + 0.5);
    return true;
  }
}
