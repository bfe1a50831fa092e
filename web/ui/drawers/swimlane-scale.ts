// The time axis of the swimlane diagram. It is not linear, because it must separate events that are milliseconds
// apart and still show events that are seconds apart. Long gaps are shortened, and different times get a minimum
// distance.

export interface Scale {
  width: number;
  x(at: number): number;
  ticks: { x: number; at: number }[];
  breaks: number[]; // the x positions where a long gap was shortened
}

const nearest = 20;
const farthest = 70;
const pixelsPerMs = 0.05;
const tickEvery = 90;
const tickWidth = 58;
const margin = 12;

/** Builds an axis that has a position for each of the given times. */
export function scale(instants: number[], now: number): Scale {
  const times = [...new Set(instants)].sort((a, b) => a - b);
  const places: number[] = [];
  const breaks: number[] = [];
  let x = margin;
  times.forEach((at, i) => {
    const gap = i === 0 ? 0 : (at - times[i - 1]!) * pixelsPerMs;
    const step =
      i === 0 ? 0 : at === now ? Math.min(gap, farthest) : Math.max(nearest, Math.min(gap, farthest));
    if (gap > farthest) breaks.push(x + step / 2);
    x += step;
    places.push(x);
  });
  const width = x + margin;
  const ticks: { x: number; at: number }[] = [];
  times.forEach((at, i) => {
    const last = ticks[ticks.length - 1];
    if ((!last || places[i]! - last.x >= tickEvery) && places[i]! + tickWidth < width)
      ticks.push({ x: places[i]!, at });
  });
  return {
    width,
    ticks,
    breaks,
    x(at) {
      let i = times.length - 1;
      while (i > 0 && times[i]! > at) i--;
      const next = times[i + 1];
      if (at <= times[0]! || next === undefined) return places[i]!;
      return places[i]! + ((places[i + 1]! - places[i]!) * (at - times[i]!)) / (next - times[i]!);
    },
  };
}
