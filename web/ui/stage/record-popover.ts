import type { Frame } from "../source/frame.ts";
import type { Thing } from "./item.ts";
import type { Layout } from "./layout.ts";

// Places the panel that explains a record. The panel goes below the record's partition, or above it if the
// partition is near the bottom. The record and its consumers stay visible.

/**
 * The highlighted record, and whether its explanation panel is above or below its partition ("" if the panel is
 * elsewhere).
 */
export interface Told {
  log: number; // index into frame.logs
  offset: number;
  side: "above" | "below" | "";
}

/** The rectangle on the stage that is available for the panel that explains a record. */
export interface Beside {
  above: boolean;
  top: number;
  left: number;
  width: number;
  height: number;
}

/**
 * Panel heights in design pixels. minPanelHeight is the minimum. The first free area that reaches roomEnough is used;
 * otherwise the tallest area is used.
 */
const minPanelHeight = 150;
const roomEnough = 200;
/**
 * The minimum readable width of the panel. If the row of record cells is narrower, the panel extends left into the
 * column of partition names.
 */
const minimumWidth = 440;
const air = 8;

/** Returns the area for the panel above or below a row, or null if the area would be too small. */
export function besideRow(l: Layout, row: number, height: number): Beside | null {
  const r = l.rows[row];
  if (!r) return null;
  const gap = air * l.unit;
  const foot = Math.max(height, l.height);
  const places = [
    // Below the whole row, including the lines that show each group's offsets.
    { above: false, top: r.bottom, height: foot - r.bottom },
    // Directly below the record cells, covering the lines that show each group's offsets.
    { above: false, top: r.lines + gap, height: foot - r.lines - gap },
    { above: true, top: 0, height: r.top },
  ];
  const place =
    places.find((p) => p.height >= roomEnough * l.unit) ??
    places.reduce((best, p) => (p.height > best.height ? p : best));
  if (place.height < minPanelHeight * l.unit) return null;
  const left = l.right - l.left < minimumWidth * l.unit ? l.inset : l.left;
  return l.right - left < minimumWidth * l.unit ? null : { ...place, left, width: l.right - left };
}

/** Returns the index in frame.logs of the partition that contains `thing`, or -1. */
export const logOf = (frame: Frame, thing: Thing | null): number =>
  thing && "partition" in thing
    ? frame.logs.findIndex(
        (s) => s.partition === thing.partition && frame.topics[s.topic]?.name === thing.topic,
      )
    : -1;
