import { byHand } from "../shared/constants.ts";
import { type Flight, FlightKind, type Frame } from "../source/frame.ts";
import { at, type Brush } from "./draw-context.ts";
import { lineY } from "./group-lines.ts";
import { progressOf, spotOf } from "./in-flight.ts";
import type { Thing } from "./item.ts";
import type { Renderer } from "./renderer.ts";

/** The maximum distance between the pointer and a line for a hit, in px. Touch gets more tolerance. */
const near = { mouse: 3, touch: 8 };
/** The maximum distance between the pointer and a record in transit for a hit, in px. */
const flightNear = { mouse: 9, touch: 18 };

/** Returns the item at a point of the canvas, or null. */
export function hit(frame: Frame, renderer: Renderer, x: number, y: number, touch = false): Thing | null {
  const l = renderer.layout;
  const row = l?.rows.findIndex((box) => y >= box.top && y < box.bottom) ?? -1;
  const b = renderer.brush(frame, row);
  if (!b || !l) return null;
  const index = renderer.shown[row]!;
  const topic = frame.topics[b.log.topic]?.name ?? "";
  const { partition } = b.log;
  const flight = flightAt(frame, b, index, renderer.ahead, x, y, touch);
  if (flight) return flight;
  const edge = edgeAt(b, x, y, touch ? near.touch : near.mouse);
  if (edge) return { kind: "edge", topic, partition, edge };
  if (x >= l.left && x < l.right && y >= b.row.cells - 2 && y < b.row.lines + 2) {
    const offset = Math.floor(b.tape.end + 1 - (l.right - x) / l.cellW);
    if (offset >= b.log.first && offset <= b.log.leo) return { kind: "cell", topic, partition, offset };
  }
  const line = b.marks.slice(0, l.lines).findIndex((_, i) => Math.abs(y - lineY(b, i)) < l.lineH / 2);
  if (line >= 0 && x >= l.left) return { kind: "mark", topic, partition, group: b.marks[line]!.groupName };
  return { kind: "log", topic, partition };
}

function flightAt(
  frame: Frame,
  b: Brush,
  index: number,
  ahead: number,
  x: number,
  y: number,
  touch: boolean,
): Thing | null {
  let best: Flight | null = null;
  let minDistance = touch ? flightNear.touch : flightNear.mouse;
  for (const f of frame.flights) {
    const spot = f.log === index ? spotOf(b, frame, f, progressOf(f, ahead)) : null;
    const d = spot ? Math.hypot(spot.x - x, spot.y - y) : Infinity;
    if (d < minDistance) {
      best = f;
      minDistance = d;
    }
  }
  return best && flightOf(frame, best);
}

/** Identifies a flight (records in transit) by names and times, which stay valid in other frames. */
export function flightOf(frame: Frame, f: Flight): Thing & { kind: "flight" } {
  const log = frame.logs[f.log]!;
  const sent = frame.time - Math.ceil((f.progress * f.lasts) / 65535);
  const [what, who] =
    f.kind === FlightKind.replica
      ? (["replica", String(f.to)] as const)
      : f.kind === FlightKind.fetch
        ? (["fetch", frame.groups[f.group]?.members[f.member]?.name ?? ""] as const)
        : ([
            "produce",
            f.producer === byHand ? "console" : (frame.producers[f.producer]?.name ?? ""),
          ] as const);
  return {
    kind: "flight",
    topic: frame.topics[log.topic]?.name ?? "",
    partition: log.partition,
    what,
    who,
    sent,
    due: sent + f.lasts,
  };
}

/** Returns which marker line is at a point: high watermark, last stable offset, log start, or null. */
function edgeAt(
  { log, layout: l, row, tape }: Brush,
  x: number,
  y: number,
  reach: number,
): "hw" | "lso" | "start" | null {
  if (x < l.left || x > l.right || y < row.cells - 10 || y >= row.lines + 10) return null;
  const stands = (offset: number): boolean =>
    offset >= log.first && Math.abs(x - at({ tape, layout: l } as Brush, offset)) <= reach;
  if (log.hw < log.leo && stands(log.hw)) return "hw";
  if (log.lso < log.hw && stands(log.lso)) return "lso";
  return log.logStart > 0 && stands(log.logStart) ? "start" : null;
}
