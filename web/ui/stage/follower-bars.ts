import { words } from "../lang/stage.ts";
import { type Log, type Replica, ReplicaState } from "../source/frame.ts";
import { at, type Brush, clampedX, line } from "./draw-context.ts";
import { fontOf, widthOf } from "./labels.ts";

// Draws each follower as a bar ("rail") below the leader's cells. The bar is as long as the follower's log.
//
// The bar is solid if the follower is in sync, and dashed if its broker is down. A running follower outside the
// ISR gets an arrow and a dotted line to the log end. Records that the leader does not have are marked, because
// they will be truncated. headings.ts renders the broker names.

/**
 * Returns the replicas that are drawn as bars: all except the leader. A failed leader is still excluded while the
 * cluster has not noticed the failure.
 */
export const followers = (log: Log): Replica[] => log.replicas.filter((r) => r.broker !== log.leader);

/** Reports whether a replica is unavailable: its broker is offline, does not respond, or has a failed disk. */
export const isUnavailable = ({ state }: Replica): boolean =>
  state === ReplicaState.offline || state === ReplicaState.silent || state === ReplicaState.diskless;

/** Reports whether a replica is running but is not in the ISR. */
export const isOutOfSync = (r: Replica): boolean => !r.inSync && !isUnavailable(r);

/** Returns the y of the centre of the i-th follower's bar. */
export const railY = (b: Pick<Brush, "layout" | "row">, i: number): number =>
  b.row.lines + b.layout.lineH * b.layout.lines + (i + 0.5) * b.layout.railH;

export function drawRails(b: Brush): void {
  if (b.layout.railH > 0)
    for (const [i, replica] of followers(b.log).entries()) drawRail(b, replica, railY(b, i));
}

function drawRail(b: Brush, replica: Replica, y: number): void {
  const { ctx, layout: l, palette: p } = b;
  const u = l.unit;
  if (replica.leo < 0) return; // the follower's log end offset is unknown
  const end = clampedX(b, replica.leo);
  const torn = replica.diverged >= 0 ? clampedX(b, Math.min(replica.diverged, replica.leo)) : end;
  const offline = isUnavailable(replica);
  const late = isOutOfSync(replica);
  ctx.lineWidth = Math.min(8 * u, l.railH * 0.4);
  ctx.strokeStyle = late ? p.warn : p.rep;
  ctx.setLineDash(offline ? [5 * u, 4 * u] : []);
  if (torn > l.left) line(ctx, Math.max(l.left, at(b, replica.logStart)), y, torn, y);
  ctx.setLineDash([]);
  if (end > torn) drawDiverged(b, torn, end, y);
  else if (late) drawCatchUp(b, replica, end, y);
  else if (!offline) drawBehind(b, replica, end + 8 * u, y, p.ink3);
}

/** Returns the style of a text beside a follower's bar. The text is omitted if the bar is too thin (see `fits`). */
const textOf = (b: Brush, colour: string) =>
  ({ size: 14 * b.layout.unit, family: b.palette.sans, colour, back: b.palette.paper }) as const;
const fits = (b: Brush): boolean => b.layout.railH >= 18 * b.layout.unit;

/** Draws how far a follower outside the ISR must catch up: an arrow, and dots up to the leader's log end. */
function drawCatchUp(b: Brush, replica: Replica, x: number, y: number): void {
  const { ctx, layout: l, palette: p, log } = b;
  const u = l.unit;
  const high = Math.min(8 * u, l.railH * 0.42);
  ctx.fillStyle = ctx.strokeStyle = p.warn;
  ctx.fill(new Path2D(`M${x} ${y - high}l${high * 1.3} ${high}l${-high * 1.3} ${high}z`));
  const from = x + high * 1.3 + 4 * u;
  const to = clampedX(b, log.leo);
  if (to > from) {
    ctx.lineWidth = 2 * u;
    ctx.setLineDash([2 * u, 4 * u]);
    line(ctx, from, y, to, y);
    ctx.setLineDash([]);
  }
  drawBehind(b, replica, from + 2 * u, y, p.warn);
}

/** Shows how many records a follower has not fetched yet. A single record is ignored: it may be in transit. */
function drawBehind(b: Brush, replica: Replica, x: number, y: number, colour: string): void {
  const behind = b.log.leo - replica.leo;
  if (behind < 2 || !fits(b)) return;
  const style = textOf(b, colour);
  const text = (replica.state === ReplicaState.added ? words.toCopy : words.recordsBehind)(behind);
  if (x + widthOf(b.ctx, text, fontOf(style)) < b.layout.right)
    b.labels.put(b.ctx, text, x, y, { ...style, align: "left" });
}

/** Draws the diverged end of a follower's log: the records that the leader does not have. */
function drawDiverged(b: Brush, from: number, to: number, y: number): void {
  const { ctx, layout: l, palette: p } = b;
  const u = l.unit;
  ctx.strokeStyle = p.bad;
  ctx.setLineDash([2 * u, 1.5 * u]);
  line(ctx, from, y, to, y);
  ctx.setLineDash([]);
  if (!fits(b)) return;
  const style = textOf(b, p.bad);
  const wide = (text: string): number => widthOf(ctx, text, fontOf(style)) + 12 * u;
  const within = [words.ownHere, words.ownShort].find((text) => wide(text) < to - from);
  if (within) b.labels.put(ctx, within, (from + to) / 2, y, { ...style, align: "center" });
  else if (from - wide(words.ownShort) > l.left)
    b.labels.put(ctx, words.ownShort, from - 6 * u, y, { ...style, align: "right" });
}
