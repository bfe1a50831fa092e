import { words } from "../lang/stage.ts";
import { at, type Brush, clampedX, line } from "./draw-context.ts";
import { fontOf, type Style, widthOf } from "./labels.ts";
import { shorten } from "./names.ts";
import type { NamedMark } from "./partition-row.ts";

// Draws a line below a partition's cells for each consumer group. A bar marks the committed offset, and a diamond
// marks the position. The line is solid between them (read but not committed) and dotted from there to the log end
// (not read yet).

export function drawLines(b: Brush): void {
  for (const [i, mark] of b.marks.slice(0, b.layout.lines).entries()) drawLine(b, mark, lineY(b, i), i);
}

/** Returns the y of the centre of the i-th group line. */
export const lineY = (b: Pick<Brush, "layout" | "row">, i: number): number =>
  b.row.lines + (i + 0.62) * b.layout.lineH;

function drawLine(b: Brush, mark: NamedMark, y: number, i: number): void {
  const { ctx, layout: l, palette: p, log } = b;
  const u = l.unit;
  const colour = p.groups[mark.hue] ?? p.ink2;
  const end = clampedX(b, log.leo);
  const read = clampedX(b, Math.max(mark.position, mark.committed, log.logStart));
  const from = clampedX(b, mark.committed < 0 ? Math.max(mark.position, log.logStart) : mark.committed);
  // True if the group's offsets are to the left of the visible cells.
  const beyond = at(b, Math.max(mark.position, mark.committed)) < l.left;
  ctx.strokeStyle = ctx.fillStyle = colour;
  drawUnread(b, colour, read + 9 * u, end, y);
  if (beyond) {
    ctx.fill(new Path2D(`M${l.left} ${y}l${9 * u} ${-6 * u}v${12 * u}z`));
    name(b, mark, l.left + 16 * u, y, "left");
    return;
  }
  ctx.lineWidth = 3 * u;
  if (read > from) line(ctx, from, y, read, y);
  if (mark.committed >= 0 && at(b, mark.committed) >= l.left) line(ctx, from, y - 8 * u, from, y + 8 * u);
  if (mark.position >= 0)
    ctx.fill(
      new Path2D(`M${read} ${y - 8 * u}l${6.5 * u} ${8 * u}l${-6.5 * u} ${8 * u}l${-6.5 * u} ${-8 * u}z`),
    );
  const who = nameOf(b, mark);
  const style = styleOf(b, mark);
  const wide = widthOf(ctx, who, fontOf(style));
  if (from - wide - 8 * u < l.left) {
    // If the group's name fits on neither side, only the line's colour identifies the group.
    if (read + 11 * u + wide < l.right) name(b, mark, read + 11 * u, y, "left");
  } else if (b.explains && i === 1 && mark.committed >= 0) {
    explain(b, mark, from, read, end, y);
  } else {
    name(b, mark, from - 8 * u, y, "right");
  }
}

/** Draws the dotted part of a group's line, for the records that the group has not read yet. */
function drawUnread(b: Brush, colour: string, from: number, to: number, y: number): void {
  const { layout: l, sprites } = b;
  const { ratio } = sprites;
  const dots = sprites.dotted(colour, l.unit, l.right - l.left);
  const width = Math.min(dots.width, Math.round((to - from) * ratio));
  if (width <= 0) return;
  // Align to device pixels: the dots are then sharp, and faster to draw.
  const [x, top] = [from, y - l.unit].map((v) => Math.round(v * ratio) / ratio);
  b.ctx.drawImage(dots, 0, 0, width, dots.height, x!, top!, width / ratio, dots.height / ratio);
}

const maxLetters = 18;

function nameOf(b: Brush, mark: NamedMark): string {
  const name = mark.owner || mark.groupName;
  if (name.length <= maxLetters) return name; // the usual case needs no list, and this runs in every animation frame
  const others = b.marks.map((m) => ({ name: m.owner || m.groupName }));
  return shorten(name, others, maxLetters);
}

const styleOf = (b: Brush, mark: NamedMark): Omit<Style, "align"> => ({
  size: 14 * b.layout.unit,
  family: b.palette.sans,
  weight: 600,
  colour: b.palette.groups[mark.hue] ?? b.palette.ink2,
  back: b.palette.paper,
});

function name(b: Brush, mark: NamedMark, x: number, y: number, align: "left" | "right"): void {
  b.labels.put(b.ctx, nameOf(b, mark), x, y, { ...styleOf(b, mark), align });
}

/** Labels the committed offset and the position on a group's line, to explain them to a first-time visitor. */
function explain(b: Brush, mark: NamedMark, from: number, read: number, end: number, y: number): void {
  const u = b.layout.unit;
  const style = styleOf(b, mark);
  const who = nameOf(b, mark);
  const left = words.committedHere(who, mark.lag);
  const fits = from - widthOf(b.ctx, left, fontOf(style)) - 8 * u > b.layout.left;
  b.labels.put(b.ctx, fits ? left : who, from - 8 * u, y, { ...style, align: "right" });
  const right = words.readsHere;
  if (read + widthOf(b.ctx, right, fontOf(style)) + 13 * u < end)
    b.labels.put(b.ctx, right, read + 13 * u, y, { ...style, align: "left" });
}
