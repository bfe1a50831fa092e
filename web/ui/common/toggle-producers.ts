import { words } from "../lang/actions.ts";
import type { Producer } from "../source/frame.ts";
import { lineOf } from "./script-lines.ts";

/**
 * Returns the label and the script that pause all producers of a room, for example while a presenter explains. If
 * all producers are already paused, the script resumes them.
 */
export function toggleProducersAction(all: Producer[]): { label: string; line: string } {
  const rest = all.every((p) => p.paused);
  return {
    label: (rest ? words.resume : words.pause)(all.length),
    line: all
      .filter((p) => p.paused === rest)
      .map((p) => lineOf(["producer", rest ? "resume" : "pause", p.name]))
      .join("\n"),
  };
}
