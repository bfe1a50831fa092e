import type { Log, Range } from "../source/frame.ts";
import type { Strip } from "./cell-cache.ts";
import type { Labels } from "./labels.ts";
import { type Layout, type Row, xOf } from "./layout.ts";
import type { NamedMark, Tape } from "./partition-row.ts";
import type { Told } from "./record-popover.ts";
import type { Sprites } from "./sprites.ts";
import type { Palette } from "./theme.ts";

/** Everything that is needed to draw one partition: its data, its position and the drawing tools. */
export interface Brush {
  ctx: CanvasRenderingContext2D;
  layout: Layout;
  palette: Palette;
  sprites: Sprites;
  strip: Strip; // the cached image of this row's cells
  labels: Labels; // the labels that are drawn in this row
  row: Row;
  log: Log;
  tape: Tape;
  marks: NamedMark[];
  // Returns the name of the share group member that holds the records in a range. If the records were moved to
  // another topic, returns that topic's name.
  holder: (range: Range) => string;
  // Whether to label the lines that show each group's offsets, for first-time visitors.
  explains: boolean;
  // True if the viewer's tab is the consumer. The record that it is processing then gets an outline.
  own?: boolean;
  told?: Told | null; // the highlighted record, if it is in this partition
}

/** Returns the x of the left edge of an offset's cell. */
export const at = (b: Brush, offset: number): number => xOf(offset, b.tape.end, b.layout);

/** Returns the x of the left edge of an offset's cell, clamped to the visible part of the row. */
export const clampedX = (b: Brush, offset: number): number =>
  Math.min(b.layout.right, Math.max(b.layout.left, at(b, offset)));

export function line(ctx: CanvasRenderingContext2D, x1: number, y1: number, x2: number, y2: number): void {
  ctx.beginPath();
  ctx.moveTo(x1, y1);
  ctx.lineTo(x2, y2);
  ctx.stroke();
}
