// The geometry of the chart in the view "What helps?": its scales, its lines, and the places of their names.

import { words } from "../lang/what-helps.ts";
import type { Report, Row } from "./trials.ts";

export type Point = [x: number, y: number];

/** The line of one remedy, in pixels. */
export interface Curve {
  row: Row;
  points: Point[];
}

/** A name beside a line. x and y are the top left corner of its box, in pixels. */
export interface Label {
  text: string;
  row: Row;
  x: number;
  y: number;
  width: number;
  anchor: Point; // the point of the line to which the name is tied
}

export interface Plot {
  bottom: number; // the y of the value 0
  now: number; // the x of the moment at which the copy was made
  past: Point[];
  curves: Curve[];
  ticks: { x: number; text: string }[];
  scale: { y: number; value: number }; // one marked value of the vertical axis
  labels: Label[];
}

export const labelHeight = 18;
const axisHeight = 24;
const aheadMs = 600_000;
/** The share of the width that shows the time before now. */
const pastShare = 0.13;

const works = (row: Row): boolean => row.outcome === "works";

/** Returns the time that the chart covers. The chart ends when the last remedy that works has caught up. */
function spanOf({ rows, done }: Report): number {
  const ends = rows
    .filter(works)
    .map((row) => (row.caughtUpMs < 0 ? aheadMs : Math.max(row.caughtUpMs, row.worksMs)));
  return done && ends.length > 0 ? Math.min(aheadMs, Math.max(60_000, 1.1 * Math.max(...ends))) : aheadMs;
}

/** Returns the value at the top of the chart. The remedies that work fit in, and the other lines may leave it. */
function topOf(rows: Row[], samples: number): number {
  const highest = (list: Row[]): number =>
    Math.max(0, ...list.map((row) => Math.max(0, ...row.samples.slice(0, samples))));
  const [all, working] = [highest(rows), highest(rows.filter(works))];
  return Math.max(10, 1.15 * (working > all / 20 ? Math.min(all, 1.3 * working) : all));
}

/**
 * Replaces each value with the mean of its neighbours, up to `reach` on each side. The lag drops at every commit,
 * and these teeth would hide the other lines. The first value is kept, so that all lines start at one point.
 */
function smooth(values: number[], reach: number): number[] {
  return values.map((_, i) => {
    const near = values.slice(i - Math.min(i, reach), i + Math.min(i, reach) + 1);
    return near.reduce((sum, value) => sum + value, 0) / near.length;
  });
}

/** Returns the largest of 1, 2, 5, 10, 20 and so on that is at most n. */
function roundDown(n: number): number {
  const unit = 10 ** Math.floor(Math.log10(n));
  return unit * (n >= 5 * unit ? 5 : n >= 2 * unit ? 2 : 1);
}

/**
 * Lays out the chart for a size in pixels. `past` holds pairs of time and value before the copy was made.
 * `pointed` is the id of the highlighted row, and `measure` returns the width of a name.
 */
export function plot(
  report: Report,
  past: Point[],
  pointed: number,
  [width, height]: Point,
  measure: (text: string) => number,
): Plot {
  const { rows, sampleMs, at } = report;
  const [span, bottom, now] = [spanOf(report), height - axisHeight, width * pastShare];
  const samples = Math.ceil(span / sampleMs) + 1;
  const top = topOf(rows, samples);
  const xOf = (ms: number): number => now + (ms / span) * (width - now);
  const yOf = (value: number): number => bottom - (value / top) * bottom;
  const reach = Math.round((3 * samples) / (width - now)); // about 3 px to each side
  const curves = rows
    .filter((row) => row.samples.length > 0)
    .map((row): Curve => {
      const points = smooth(row.samples, reach)
        .slice(0, samples)
        .map((value, i): Point => [xOf(i * sampleMs), yOf(value)]);
      // A trial that works ends early once the cluster is steady, so its last value holds.
      if (works(row) && !row.partial && points.length < samples) points.push([width, points.at(-1)![1]]);
      return { row, points };
    });
  const before = past
    .filter(([time]) => time < at)
    .map(([time, value]): Point => [xOf(time - at), yOf(value)]);
  const step = [30, 60, 120, 180, 300].find((s) => (s * 1000 * (width - now)) / span >= 72) ?? 300;
  const ticks = Array.from({ length: Math.floor(span / 1000 / step) + 1 }, (_, i) => ({
    x: xOf(i * step * 1000),
    text: words.tick(i * step),
  }));
  const value = roundDown(top * (1 - labelHeight / bottom));
  const scale = { y: yOf(value), value };
  const taken = [{ x: 0, y: scale.y - labelHeight, width: measure(String(value)) + 6 }];
  return {
    bottom,
    now,
    curves,
    ticks,
    scale,
    past: before.length > 0 && curves[0] ? [...before, curves[0].points[0]!] : [],
    // Placing names takes time, and their lines still grow while the trials run.
    labels: placeLabels(
      report.done ? curves : [],
      pointed,
      { left: now + 4, right: width, bottom, taken },
      measure,
    ),
  };
}

type Box = Pick<Label, "x" | "y" | "width">;

/** The area for the names, and the boxes in it that are already in use. */
interface Area {
  left: number;
  right: number;
  bottom: number;
  taken: Box[];
}

const overlaps = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width + 6 && b.x < a.x + a.width + 6 && Math.abs(a.y - b.y) < labelHeight;

/** Returns points along the visible part of a line, about 4 px apart. */
function trace(points: Point[]): Point[] {
  const dense = points.flatMap(([x, y], i): Point[] => {
    const [toX, toY] = points[i + 1] ?? [x, y];
    const steps = Math.min(100, Math.ceil(Math.hypot(toX - x, toY - y) / 4) || 1);
    return Array.from(
      { length: steps },
      (_, k): Point => [x + ((toX - x) * k) / steps, y + ((toY - y) * k) / steps],
    );
  });
  return dense.filter(([, y]) => y >= 0);
}

/** The distance between a name and its line, in pixels. */
const gap = 7;

/** Counts the points in a box that is widened by a margin above and below. */
const countIn = (points: Point[], box: Box, margin: number): number =>
  points.filter(
    ([x, y]) => x > box.x && x < box.x + box.width && y > box.y - margin && y < box.y + labelHeight + margin,
  ).length;

/** Returns the free places for a name around a point of its line: above and below, to the right and to the left. */
function boxesAround([x, y]: Point, width: number, area: Area): Box[] {
  return [y - gap - labelHeight, y + gap]
    .flatMap((top) => [x + 2, x - width - 2, x - width / 2].map((left) => ({ x: left, y: top, width })))
    .filter(
      (box) =>
        box.x >= area.left && box.x + width <= area.right && box.y >= 0 && box.y + labelHeight <= area.bottom,
    )
    .filter((box) => !area.taken.some((other) => overlaps(box, other)));
}

/**
 * Names the highlighted line, "Do nothing" and each line that works, in this order. A name is tied to a point where
 * its line runs alone, and covers as few lines as possible. A name without a clear place is left out.
 */
function placeLabels(
  curves: Curve[],
  pointed: number,
  area: Area,
  measure: (text: string) => number,
): Label[] {
  const rank = ({ row }: Curve): number => (row.id === pointed ? 0 : row.id === 0 ? 1 : works(row) ? 2 : 3);
  const traces = new Map(curves.map((curve) => [curve, trace(curve.points)]));
  const labels: Label[] = [];
  for (const curve of curves.filter((c) => rank(c) < 3).sort((a, b) => rank(a) - rank(b))) {
    const { row } = curve;
    const own = traces.get(curve)!;
    // Lines that do not help mostly run together, so they do not compete for a place.
    const others = curves
      .filter((c) => c !== curve && (works(c.row) || works(row)))
      .flatMap((c) => traces.get(c)!);
    const width = measure(row.label);
    let [best, minCost]: [Label | null, number] = [null, rank(curve) < 2 ? Infinity : width / 3];
    for (const anchor of own.filter((_, i) => i % Math.ceil(own.length / 24) === 0)) {
      const crowd = others.filter(([x, y]) => Math.hypot(x - anchor[0], y - anchor[1]) < gap).length;
      for (const box of boxesAround(anchor, width, area)) {
        const cost =
          5 * crowd + 4 * countIn(own, box, 0) + 3 * countIn(others, box, 0) + countIn(others, box, gap);
        if (cost < minCost) [best, minCost] = [{ ...box, text: row.label, row, anchor }, cost];
      }
    }
    if (!best) continue;
    labels.push(best);
    area.taken.push(best);
  }
  return labels;
}
