import { words } from "../lang/stage.ts";
import { Cell, type Range, RangeKind } from "../source/frame.ts";
import { at, type Brush, line } from "./draw-context.ts";
import { fontOf, widthOf } from "./labels.ts";
import { lostBeyondEnd } from "./partition-row.ts";
import { faceOf, lookOf } from "./sprites.ts";

// Draws the cells of a partition: a cell for each offset with the newest at the right, then an empty slot for the
// next record. Also draws the offsets above the cells and the high watermark.

/** The gap between two cells, in design pixels. */
export const gap = 3;
/** The minimum width of a cell that shows a whole word, in CSS pixels. */
const wordsFrom = 33;

/**
 * Returns the offset below which record cells are drawn pale. This is the first group's committed offset. Returns
 * -1 if each group's offsets are drawn as a separate line instead.
 */
export const committedOf = (b: Brush): number => (b.layout.lineH > 0 ? -1 : (b.marks[0]?.committed ?? -1));

/**
 * Reports whether the record cells show the progress of the group that this range belongs to. They do if it is the
 * partition's only group. They also do if it is the first group and groups have no separate lines.
 */
export const showsGroupOf = (b: Brush, { group }: Range): boolean =>
  b.marks[0]?.group === group && (b.layout.lineH === 0 || b.marks.length === 1);

export function drawCells(b: Brush): void {
  const { layout: l, log, sprites } = b;
  const committed = committedOf(b);
  const from = Math.max(log.first, Math.floor(b.tape.end + 1 - (l.right - l.left) / l.cellW));
  const left = Math.round((at(b, from) + gap * l.unit) * sprites.ratio) / sprites.ratio;
  const missed = log.ranges.filter(
    (r) => (r.kind === RangeKind.missed || r.kind === RangeKind.skipped) && showsGroupOf(b, r),
  );
  const looks: number[] = [];
  for (let o = from; o < log.first + log.cells.length; o++) {
    const cell = log.cells[o - log.first]!;
    const never = missed.some((r) => o >= r.first && o < r.end);
    const face = faceOf(cell, o >= log.hw, o < committed, never);
    const word = l.cellW >= wordsFrom && log.words[o - log.first];
    looks.push(word ? sprites.lookOfWord(cell, face, word) : lookOf(cell, face));
  }
  b.strip.draw(b.ctx, from, looks, left, b.row.cells);
  for (let i = 0; i < looks.length; i++) {
    const cell = log.cells[from + i - log.first]!;
    if (b.own && cell & Cell.busy) frame(b, left + i * l.cellW);
  }
  if (lostBeyondEnd(log) === 0) drawNext(b);
  if (from > log.logStart) fadeLeftEdge(b);
  else if (log.logStart > 0) drawLogStart(b);
  drawWatermark(b);
  if (l.rulers) drawRuler(b);
}

/** Outlines the cell of the record that this tab is processing. */
function frame(b: Brush, x: number): void {
  const { ctx, sprites, row, layout: l } = b;
  ctx.strokeStyle = b.palette.ink;
  ctx.lineWidth = 2 * l.unit;
  ctx.beginPath();
  ctx.roundRect(
    x + l.unit,
    row.cells + l.unit,
    sprites.width - 2 * l.unit,
    sprites.height - 2 * l.unit,
    Math.min(7, sprites.width * 0.15),
  );
  ctx.stroke();
}

/** Outlines the highlighted record. If its panel is above or below the row, also draws a line to the panel. */
export function drawHighlight(b: Brush): void {
  const { ctx, layout: l, palette: p, sprites, row, told } = b;
  if (!told || told.offset < b.log.first || told.offset > b.log.leo) return;
  const x = at(b, told.offset) + gap * l.unit;
  if (x < l.left) return;
  const middle = x + sprites.width / 2;
  ctx.strokeStyle = p.ink;
  ctx.lineWidth = 2.5 * l.unit;
  ctx.beginPath();
  ctx.roundRect(x, row.cells, sprites.width, sprites.height, Math.min(7, sprites.width * 0.16));
  ctx.stroke();
  ctx.lineWidth = 2 * l.unit;
  if (told.side === "above") line(ctx, middle, row.top, middle, row.cells);
  if (told.side === "below") line(ctx, middle, row.cells + sprites.height, middle, row.bottom);
}

/** Draws the dashed slot for the next record, at the log end offset. */
export function drawNext(b: Brush): void {
  const { ctx, layout: l, palette: p, sprites, row } = b;
  ctx.strokeStyle = p.rule2;
  ctx.lineWidth = 1.5;
  ctx.setLineDash([3 * l.unit, 3 * l.unit]);
  ctx.beginPath();
  ctx.roundRect(
    at(b, b.log.leo) + gap * l.unit + 0.75,
    row.cells + 0.75,
    sprites.width - 1.5,
    sprites.height - 1.5,
    Math.min(7, sprites.width * 0.16),
  );
  ctx.stroke();
  ctx.setLineDash([]);
}

/** Fades out the left edge of the row, to show that the log has older records. */
function fadeLeftEdge(b: Brush): void {
  const { ctx, layout: l, palette: p, row } = b;
  const width = 36 * l.unit;
  const shade = ctx.createLinearGradient(l.left, 0, l.left + width, 0);
  shade.addColorStop(0, p.paper);
  shade.addColorStop(1, `${p.paper}00`);
  ctx.fillStyle = shade;
  ctx.fillRect(l.left, row.cells - 1, width, l.cellH + 2);
}

/** Draws a line at the log start offset. It is used when older records have been deleted. */
function drawLogStart(b: Brush): void {
  const { ctx, layout: l, palette: p, row } = b;
  const x = at(b, b.log.logStart);
  ctx.strokeStyle = p.ink2;
  ctx.lineWidth = 2 * l.unit;
  line(ctx, x, row.cells - 3 * l.unit, x, row.cells + l.cellH + 3 * l.unit);
}

/** Draws the high watermark, but only if the log has records that consumers cannot read yet. */
function drawWatermark(b: Brush): void {
  const { ctx, layout: l, palette: p, log, row, labels } = b;
  if (log.hw >= log.leo) return;
  const x = at(b, log.hw) + l.unit;
  if (x < l.left) return;
  ctx.fillStyle = p.accent;
  ctx.fillRect(x - 1.25 * l.unit, row.cells - 6 * l.unit, 2.5 * l.unit, l.cellH + 12 * l.unit);
  if (!l.rulers) return;
  const y = row.cells - 12 * l.unit;
  const style = { size: 15 * l.unit, family: p.sans, weight: 600, colour: p.accent } as const;
  const text = words.watermarkAt(log.hw);
  labels.put(ctx, text, Math.max(x - 6 * l.unit, l.left + widthOf(ctx, text, fontOf(style))), y, {
    ...style,
    align: "right",
  });
  if (x + 6 * l.unit + widthOf(ctx, words.unread, fontOf(style)) < l.right)
    labels.put(ctx, words.unread, x + 6 * l.unit, y, { ...style, align: "left" });
}

/** Up to this log end offset, the ruler labels every record with its offset. */
const rulerAll = 10;

function drawRuler(b: Brush): void {
  const { ctx, layout: l, palette: p, labels, row } = b;
  const every = b.log.leo <= rulerAll ? 1 : l.cellW * 5 > 90 * l.unit ? 5 : 10;
  const style = { align: "center", size: 14 * l.unit, family: p.mono, colour: p.ink3 } as const;
  const first = Math.max(b.log.first, b.tape.end + 1 - (l.right - l.left) / l.cellW);
  for (let o = Math.ceil(first / every) * every; o < b.log.leo; o += every) {
    const x = at(b, o) + (l.cellW + gap * l.unit) / 2;
    if (x > l.left + 20 * l.unit || o === 0) labels.put(ctx, String(o), x, row.cells - 12 * l.unit, style);
  }
}
