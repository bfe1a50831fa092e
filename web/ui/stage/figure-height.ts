import { captionLine, headerOf } from "../common/script-header.ts";
import { narrowWidth, sizeStep, usualWidth } from "../shared/constants.ts";

/** The usual limit for the height of a figure, in CSS pixels. More content is drawn smaller. */
export const usualHeight = 470;

/**
 * Heights that are added to the stage's height. `around` is for the headline and buttons. `goals` is for the
 * goals, which take two lines on a phone.
 */
const around = 84;
const goals = { wide: 10, phone: 32 };
const phone = 480;
/**
 * The height of a title, the extra height of captions with their player, and the extra heights that a phone needs: for the programs above and below the brokers, and
 * for a second row of the author's buttons.
 */
const extra = { title: 28, brokers: 140, buttons: 52, captions: 32 };
/** Typical heights on the stage: the heading with the legend, a row, and the line of each of several groups in a row. */
const typical = { frame: 80, row: 104, line: 25, least: 220 };

/**
 * Returns the height of a figure that specifies none, for its script and its width. The page knows it before the
 * figure loads, so that the page does not shift. The stage then fills this height.
 */
export function expectedHeight(script: string, width: number): number {
  const lines = (verb: string): string[] => script.match(new RegExp(`^\\s*${verb} .*$`, "gm")) ?? [];
  const rows = lines("topic create").reduce(
    (n, line) => n + Number(/ partitions=(\d+)/.exec(line)?.[1] ?? 1),
    0,
  );
  const hasCopies = / replica(tion|s)=/.test(script);
  const groups = hasCopies ? 1 : new Set(script.match(/ group=\S+/g)).size;
  const stage = Math.max(
    typical.least,
    typical.frame + rows * (typical.row + (groups > 1 ? typical.line * groups : 0)),
  );
  const below = lines("goal").length === 0 ? 0 : width < phone ? goals.phone : goals.wide;
  const { title, buttons } = headerOf(script);
  const hasCaptions = captionLine.test(script);
  return (
    (rows === 0 ? usualHeight : Math.min(usualHeight, stage + around + below)) + // without rows, the topics come later
    (hasCaptions ? extra.captions : 0) +
    (title ? extra.title : 0) +
    (buttons && buttons.length > (hasCaptions ? 0 : 1) && width < phone ? extra.buttons : 0) +
    (hasCopies && width < phone ? extra.brokers : 0)
  );
}

/** Returns the size of the stage in the saved file that suits a width best. See stage.HeightFor. */
export function fileSize(width: number, liked: number): string {
  return `${width > (usualWidth + narrowWidth) / 2 ? usualWidth : narrowWidth} ${liked + sizeStep - 1}`;
}
