import { type Flight, FlightKind, type Frame } from "../source/frame.ts";
import { at, type Brush } from "./draw-context.ts";
import { followers, railY } from "./follower-bars.ts";
import { lineY } from "./group-lines.ts";
import { Face, lookOf } from "./sprites.ts";

// Draws flights, which are records in transit. A produced record grows in the slot of the next offset. A fetched
// record moves along its group's line to the consumer at the end of the row. A replicated record moves down to the
// follower's bar. Each flight is drawn as part of its partition's row.

/** The maximum number of fetch and replication flights that are drawn for one partition. */
const maxDrawn = 12;

/**
 * Returns the progress of records in transit: 0 at departure, 1 at arrival. The parameter `ahead` is the time
 * since the frame was made, in ms.
 */
export const progressOf = (f: Flight, ahead: number): number =>
  Math.min(1, f.progress / 65535 + ahead / Math.max(1, f.lasts));

export function drawFlights(b: Brush, frame: Frame, flights: Flight[], ahead: number): void {
  const produced = flights.filter((f) => f.kind === FlightKind.produce);
  // Of the produce requests in transit, draw only the request that is closest to arrival.
  const next = produced.reduce<Flight | null>(
    (best, f) => (!best || progressOf(f, ahead) > progressOf(best, ahead) ? f : best),
    null,
  );
  if (next) drawArrivingRecord(b, next, progressOf(next, ahead));
  for (const f of flights.filter((f) => f.kind !== FlightKind.produce).slice(0, maxDrawn)) {
    const spot = spotOf(b, frame, f, progressOf(f, ahead));
    if (spot && !isUnderLabel(b, spot)) dot(b, f, spot);
  }
}

/**
 * Reports whether a label covers this point. Records in transit are not drawn there, so they seem to pass behind
 * the label.
 */
function isUnderLabel({ labels, layout: l }: Brush, { x, y }: Point): boolean {
  const side = 8 * l.unit;
  return !labels.free({ x: x - side / 2, y: y - side / 2, w: side, h: side, text: "" });
}

/** Draws a produced record that grows in the slot at the log end as it gets closer. */
function drawArrivingRecord(b: Brush, f: Flight, far: number): void {
  const { ctx, layout: l, sprites, row } = b;
  const size = 0.35 + 0.65 * far;
  const x = at(b, b.log.leo) + l.cellW / 2 + 1.5 * l.unit;
  ctx.save();
  ctx.globalAlpha *= 0.25 + 0.6 * far;
  ctx.translate(x, row.cells + l.cellH / 2);
  ctx.scale(size, size);
  sprites.draw(ctx, lookOf(f.cell, Face.bright), -sprites.width / 2, -sprites.height / 2);
  ctx.restore();
}

interface Point {
  x: number;
  y: number;
}

/** Returns the canvas position of the centre of a flight (records in transit), or null if the flight is not drawn. */
export function spotOf(b: Brush, frame: Frame, f: Flight, far: number): Point | null {
  const { layout: l, row, log } = b;
  if (f.kind === FlightKind.produce) return { x: at(b, log.leo) + l.cellW / 2, y: row.cells + l.cellH / 2 };
  if (f.kind === FlightKind.replica) {
    const i = followers(log).findIndex((r) => r.broker === f.to);
    if (i < 0 || l.railH === 0) return null;
    const from = row.lines;
    return {
      x: Math.max(l.left, Math.min(l.right, at(b, followers(log)[i]!.leo))),
      y: from + (railY(b, i) - from) * far,
    };
  }
  const i = b.marks.findIndex((mark) => mark.group === f.group);
  const mark = b.marks[i];
  if (!mark || !frame.groups[f.group]) return null;
  const from = Math.max(l.left, at(b, Math.max(mark.position, mark.committed, log.first)));
  return {
    x: from + (l.right - from) * far,
    y: l.lineH > 0 ? lineY(b, i) : Math.min(row.lines + 4 * l.unit, row.bottom - 5 * l.unit),
  };
}

function dot(b: Brush, f: Flight, { x, y }: Point): void {
  const { ctx, layout: l, palette: p } = b;
  ctx.fillStyle = p.keys[(f.cell >> 16) & 0xf] ?? p.keys[0]!;
  ctx.strokeStyle = p.ink2;
  ctx.lineWidth = l.unit;
  ctx.beginPath();
  ctx.roundRect(x - 4 * l.unit, y - 4 * l.unit, 8 * l.unit, 8 * l.unit, 2 * l.unit);
  ctx.fill();
  ctx.stroke();
}
