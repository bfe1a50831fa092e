// The geometry of the arrows. It is written for records that flow to the right: "along" is x and "across" is y. For
// records that flow downwards, the caller swaps the two axes.

/** A node's box, in px. */
export interface Box {
  start: number; // the edge at which arrows arrive
  end: number; // the edge at which arrows leave
  low: number;
  high: number;
  port: number; // the place between low and high at which a topic's arrows attach
  isPart: boolean;
}

export type Point = [along: number, across: number];

/** The distance in px between a box and a turn of an arrow, and between an arrow and a corner of its box. */
const clearance = 14;

const middle = (box: Box): number => (box.low + box.high) / 2;

/** Returns the place on a box's edge that is nearest to a line. */
const nearest = (box: Box, across: number): number =>
  Math.min(
    Math.max(across, Math.min(box.low + clearance, middle(box))),
    Math.max(box.high - clearance, middle(box)),
  );

/** Returns the corners of the line between two boxes. The line turns near a part, so a label fits near the topic. */
function join(from: Box, to: Box): Point[] {
  const leaves = from.isPart ? nearest(from, to.port) : from.port;
  const arrives = to.isPart ? nearest(to, leaves) : to.port;
  const turn = to.isPart ? to.start - clearance : from.end + clearance / 2;
  return [
    [from.end, leaves],
    [turn, leaves],
    [turn, arrives],
    [to.start, arrives],
  ];
}

/** Returns the corners of an arrow that leads back to an earlier column. It passes outside all boxes. */
function loopBack(from: Box, to: Box, outside: number): Point[] {
  const [leaves, arrives] = [from.high - clearance / 2, to.high - clearance / 2];
  return [
    [from.end, leaves],
    [from.end + clearance / 2, leaves],
    [from.end + clearance / 2, outside],
    [to.start - clearance, outside],
    [to.start - clearance, arrives],
    [to.start, arrives],
  ];
}

/**
 * Returns the corners of an arrow through the given boxes, and the place of its label. The parameter `outside` is a
 * line beyond all boxes.
 */
export function route(boxes: Box[], outside: number): { points: Point[]; label: Point } {
  const [first, last] = [boxes[0]!, boxes.at(-1)!];
  if (last.start <= first.start)
    return { points: loopBack(first, last, outside), label: [(first.end + last.start) / 2, outside] };
  const points = boxes.slice(1).flatMap((box, i) => join(boxes[i]!, box));
  const [from, to] = last.isPart ? [points[0]!, points[3]!] : [points.at(-4)!, points.at(-1)!];
  return { points, label: [(from[0] + to[0]) / 2, last.isPart ? from[1] : to[1]] };
}
