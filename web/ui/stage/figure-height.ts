import { headerOf } from "../common/script-header.ts";
import { preferredHeight } from "./layout.ts";

/** The usual limit for the height of a figure, in CSS pixels. More content is drawn smaller. */
export const usualHeight = 400;

/**
 * Heights that are added to the stage's height. `around` is for the headline and buttons. `goals` is for the
 * goals, which take two lines on a phone.
 */
const around = 84;
const goals = { wide: 10, phone: 32 };
const phone = 480;
/** The height of a title, and the extra height that a phone allows for the names of brokers. */
const extra = { title: 28, brokers: 140 };

const titleHeight = (script: string): number => (headerOf(script).title ? extra.title : 0);

/** Returns the maximum height of a figure that specifies no height, for its script and its width. */
export const tallestHeight = (script: string, width: number): number =>
  usualHeight + titleHeight(script) + (width < phone && / replica(tion|s)=/.test(script) ? extra.brokers : 0);

/**
 * Estimates the height of a figure from its script. The page reserves this space until the figure reports its real
 * height, so that the page does not shift when the figure loads.
 */
export function expectedHeight(script: string, width: number): number {
  const lines = (verb: string): string[] => script.match(new RegExp(`^\\s*${verb} .*$`, "gm")) ?? [];
  const number = (line: string, name: string): number =>
    Number(new RegExp(` ${name}=(\\d+)`).exec(line)?.[1] ?? 1);
  const replicas = (line: string): number =>
    / replicas=([\d:]+)/.exec(line)?.[1]?.split(":").length ?? number(line, "replication");
  const topics = lines("topic create");
  if (topics.length === 0) return usualHeight; // the script creates no topics itself
  const stage = preferredHeight({
    width,
    height: usualHeight,
    unit: 1,
    topics: topics.map((line) => number(line, "partitions")),
    groups: [...new Set(script.match(/ group=\S+/g))].map(() => 1),
    followers: Math.max(...topics.map(replicas)) - 1,
  });
  const below = lines("goal").length === 0 ? 0 : width < phone ? goals.phone : goals.wide;
  return Math.min(tallestHeight(script, width), Math.ceil(stage) + around + below + titleHeight(script));
}
