import { words } from "../lang/stage.ts";
import { Cell, type Range, RangeKind } from "../source/frame.ts";
import { showsGroupOf } from "./cells.ts";
import { at, type Brush, clampedX, line } from "./draw-context.ts";
import { fontOf, type Style, widthOf } from "./labels.ts";
import { lostBeyondEnd } from "./partition-row.ts";

// Draws spans. A span is a range of records with a common state, shown as a labelled line below their cells.
// Examples are transactions, records lost in an election, records read twice, and records acquired in a share
// group.

interface Span {
  from: number;
  to: number; // exclusive end offset
  text: string;
  more?: string; // a longer label, used if the line is long enough
  colour: string;
  dash?: boolean;
  away?: string; // the label of the arrow that is shown when the span has scrolled out of view
}

export function drawSpans(b: Brush): void {
  for (const range of b.log.ranges) {
    const span = spanOf(b, range);
    if (span) drawSpan(b, span);
  }
  drawCompacted(b);
  drawTail(b);
  drawUnread(b);
  drawProblem(b);
}

/** Writes a partition's problem above its row, unless the names of its brokers already show a fault. */
function drawProblem(b: Brush): void {
  const { problem, leader, replicas } = b.log;
  if (problem && leader >= 0 && replicas.every((r) => r.inSync))
    drawWarning(b, problem, b.layout.left, "left");
}

/** Returns how to draw a range, or null. The return type makes the compiler report a missing RangeKind. */
function spanOf(b: Brush, range: Range): Span | null {
  const { kind, first, end, count } = range;
  const { palette: p } = b;
  const span = { from: first, to: Math.min(end, b.log.leo) };
  const records = end - first;
  switch (kind) {
    case RangeKind.open:
      return { ...span, text: words.txnOpen, more: words.txnWaits(b.log.lso), colour: p.ink, dash: true };
    case RangeKind.committed:
      return { ...span, text: words.committed, colour: p.ok };
    case RangeKind.aborted:
      return { ...span, text: words.txnAborted, colour: p.bad };
    case RangeKind.lost:
      // drawTail draws the lost records if they were beyond the log end.
      if (lostBeyondEnd(b.log) > 0) return null;
      return { ...span, text: words.lostHere, colour: p.bad, away: words.lostCount(records) };
    case RangeKind.acquired:
      return {
        ...span,
        text: count > 1 ? words.acquiredAgain(count) : b.holder(range) || words.acquired,
        colour: p.warn,
      };
    case RangeKind.available:
      return { ...span, text: words.availableAgain, colour: p.warn, dash: true };
    case RangeKind.acknowledged:
      return { ...span, text: words.acknowledged, colour: p.ok };
    case RangeKind.archived:
      return { ...span, text: words.archived, colour: p.ink3, dash: true };
    case RangeKind.repeated:
      return harmSpan(b, range, span, words.readAgain(count));
    case RangeKind.missed:
      return harmSpan(b, range, span, words.neverProcessed);
    case RangeKind.skipped:
      return harmSpan(b, range, span, words.skipped);
    case RangeKind.failed:
      return harmSpan(b, range, span, words.failed(count));
    case RangeKind.handedOver:
      return { ...span, text: words.handedOver(b.holder(range)), colour: p.warn };
    case RangeKind.archiving:
      return { ...span, text: words.archiving, colour: p.warn, dash: true };
    case RangeKind.givenUp:
      return harmSpan(b, range, span, words.givenUp);
    case RangeKind.overtaken:
      return harmSpan(b, range, span, words.tooLate);
    case RangeKind.duplicated:
      return {
        ...span,
        text: words.writtenTwice,
        colour: p.bad,
        away: words.further(records, words.writtenTwice),
      };
    case RangeKind.reordered:
      return {
        ...span,
        text: words.outOfOrder,
        colour: p.bad,
        away: words.further(records, words.outOfOrder),
      };
    case RangeKind.unread:
      // These records are deleted. The function drawUnread draws them.
      return null;
  }
}

/**
 * Returns the span for records that a group mishandled. If the record cells show this group's progress, the label
 * is the plain text. Otherwise the label also names the group; but if groups have no separate lines, the result is
 * null.
 */
function harmSpan(b: Brush, range: Range, span: Pick<Span, "from" | "to">, text: string): Span | null {
  const group = b.marks.find((mark) => mark.group === range.group)?.groupName;
  const all = showsGroupOf(b, range) ? text : b.layout.lineH > 0 && group ? words.inGroup(group, text) : "";
  const away = words.further(range.end - range.first, text);
  return all ? { ...span, text: all, colour: b.palette.bad, away } : null;
}

/** Returns the style of a span's label. */
const styleOf = (b: Brush, colour: string): Style => ({
  align: "center",
  size: 15 * b.layout.unit,
  family: b.palette.sans,
  weight: 600,
  colour,
  back: b.palette.paper,
});

function drawSpan(b: Brush, span: Span): void {
  const { ctx, layout: l, row } = b;
  const u = l.unit;
  const from = clampedX(b, span.from) + 3 * u;
  const to = clampedX(b, span.to);
  if (span.away && at(b, span.to) <= l.left) drawOffscreenArrow(b, span.away, span.colour);
  if (to <= from) return;
  const y = row.lines + 4 * u;
  ctx.strokeStyle = span.colour;
  ctx.lineWidth = 3 * u;
  ctx.setLineDash(span.dash ? [4 * u, 3 * u] : []);
  line(ctx, from, y, to, y);
  ctx.setLineDash([]);
  if (row.bottom - row.lines < 24 * u) return;
  const above = l.railH + l.lineH > 0 && l.rulers;
  const style = styleOf(b, span.colour);
  const text = span.more && widthOf(ctx, span.more, fontOf(style)) < to - from ? span.more : span.text;
  const half = widthOf(ctx, text, fontOf(style)) / 2;
  b.labels.put(
    ctx,
    text,
    Math.max(l.left + half, Math.min(l.right - half, (from + to) / 2)),
    above ? row.cells - 12 * u : y + 13 * u,
    style,
  );
}

/** Draws a labelled left arrow, which shows that the affected records have scrolled out of view. */
function drawOffscreenArrow(b: Brush, text: string, colour: string): void {
  const { ctx, layout: l, row } = b;
  const u = l.unit;
  const lines = l.railH + l.lineH > 0;
  if (row.bottom - row.lines < 24 * u || (lines && !l.rulers)) return;
  const y = lines ? row.cells - 12 * u : row.lines + 13 * u;
  if (!b.labels.put(ctx, text, l.left + 14 * u, y, { ...styleOf(b, colour), align: "left" })) return;
  ctx.fillStyle = colour;
  ctx.fill(new Path2D(`M${l.left} ${y}l${9 * u} ${-6 * u}v${12 * u}z`));
}

/** Labels the longest visible sequence of missing offsets as compacted: their keys have newer records. */
function drawCompacted(b: Brush): void {
  const { layout: l, log, row } = b;
  let from = 0;
  let longestRun = 0;
  for (let i = 0, n = 0; i < log.cells.length; i++) {
    n = log.cells[i]! & Cell.gap && at(b, log.first + i) >= l.left ? n + 1 : 0;
    if (n > longestRun) from = log.first + i + 1 - (longestRun = n);
  }
  if (longestRun === 0) return;
  const style = { ...styleOf(b, b.palette.ink2), weight: 400 };
  const room = longestRun * l.cellW;
  const text = [words.compactedLong, words.compacted].find((t) => widthOf(b.ctx, t, fontOf(style)) < room);
  const x = at(b, from) + (room + 3 * l.unit) / 2;
  if (text) b.labels.put(b.ctx, text, x, row.cells + l.cellH / 2, style);
  else if (l.lineH + l.railH === 0 && row.bottom - row.lines >= 24 * l.unit)
    b.labels.put(b.ctx, words.compacted, Math.max(x, l.left + 40 * l.unit), row.lines + 14 * l.unit, style);
}

/** Draws acknowledged records that were lost in a leader election. Their offsets are now beyond the log end. */
function drawTail(b: Brush): void {
  const { log } = b;
  const torn = lostBeyondEnd(log);
  if (torn === 0) return;
  const lost = log.ranges.reduce((n, r) => n + (r.kind === RangeKind.lost ? r.end - r.first : 0), 0);
  drawWarning(b, words.lostCount(lost), at(b, log.leo) + 4 * b.layout.unit, "left");
  drawGone(b, log.leo, log.leo + torn);
}

/** Draws records that were deleted before a group read them. Their offsets are below the log start. */
function drawUnread(b: Brush): void {
  const { log } = b;
  const range = log.ranges.filter((r) => r.kind === RangeKind.unread).at(-1);
  if (!range) return;
  const all = log.ranges.filter((r) => r.kind === range.kind && r.group === range.group);
  const text = words.deletedUnread(all.reduce((n, r) => n + r.end - r.first, 0));
  if (at(b, log.logStart) < b.layout.left) {
    drawOffscreenArrow(b, text, b.palette.bad);
    return;
  }
  drawWarning(b, text, at(b, log.logStart) - 4 * b.layout.unit, "right");
  drawGone(b, range.first, range.end);
}

/** Draws a red label above the row, such as the count of records that were lost after the log end. */
function drawWarning(b: Brush, text: string, x: number, align: "left" | "right"): void {
  const { ctx, layout: l, palette: p, row } = b;
  if (!l.rulers) return;
  const style = { align, size: 15 * l.unit, family: p.sans, weight: 600, colour: p.bad } as const;
  const minX = align === "right" ? l.left + widthOf(ctx, text, fontOf(style)) : l.left;
  b.labels.put(ctx, text, Math.max(x, minX), row.cells - 12 * l.unit, style);
}

/** Draws crossed-out boxes in place of records that no longer exist. */
function drawGone(b: Brush, first: number, end: number): void {
  const { ctx, layout: l, palette: p, row } = b;
  const u = l.unit;
  ctx.strokeStyle = p.bad;
  ctx.lineWidth = 2 * u;
  const w = l.cellW - 5 * u;
  for (let o = first; o < end && at(b, o) < l.right - w; o++) {
    const x = at(b, o) + 4 * u;
    if (x < l.left) continue;
    ctx.beginPath();
    ctx.roundRect(x, row.cells + u, w, l.cellH - 2 * u, 6 * u);
    ctx.stroke();
    line(ctx, x + w * 0.25, row.cells + l.cellH * 0.3, x + w * 0.75, row.cells + l.cellH * 0.7);
    line(ctx, x + w * 0.75, row.cells + l.cellH * 0.3, x + w * 0.25, row.cells + l.cellH * 0.7);
  }
}
