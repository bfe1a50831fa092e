// Computes the layout of the stage, as a pure function from the content to rectangles. Both the canvas and the DOM
// elements (owners, headings, broker names) take their positions from it.
//
// As the content grows, items first get smaller and then lose details. Finally the partitions become a list, and
// only one partition is drawn in full (see Layout.form).

/** The input of the layout: the stage's size and its content. Lengths are in CSS pixels. */
export interface Needs {
  width: number;
  height: number;
  unit: number; // CSS pixels per design pixel
  topics: number[]; // the number of visible partitions of each topic
  groups: number[]; // the number of members of each consumer group
  followers: number; // the largest number of followers of any partition
  ratio?: number; // device pixels per CSS pixel
  low?: boolean; // whether a compact layout is allowed (see Layout.terse)
  covered?: number; // the width that a drawer covers at the left
}

/** The vertical positions of one partition's row. */
export interface Row {
  top: number;
  cells: number; // the top of the cells
  lines: number; // the top of the group lines and follower bars, below the cells
  bottom: number;
}

/** The column that shows the partition owners of one group. */
export interface Column {
  left: number;
  width: number;
  members: boolean; // whether each member has its own sub-column
}

export interface Layout {
  // "tapes" draws each partition as a row of cells. "list" draws one such row above a list of all partitions.
  form: "tapes" | "list";
  unit: number;
  // The x at which the partition names begin. It is to the right of an open drawer, if that leaves room for some
  // record cells.
  inset: number;
  left: number; // the left edge of the cells
  right: number;
  cellW: number; // the width of a cell, including its gap
  cellH: number;
  columns: number; // cells per row, including the slot for the next record
  rulers: boolean; // whether offsets are shown above the cells
  // The number of groups whose offsets are drawn as a line below the record cells. If 0, the cells themselves show
  // one group's commits: committed records are pale.
  lines: number;
  lineH: number; // the height of each group line
  railH: number; // the height of each follower's bar; 0 if bars are not shown
  heads: number[]; // the top of each topic's heading, by topic index
  headH: number;
  rows: Row[]; // a row for each visible partition; only one row in list form
  owners: Column[]; // a column for each group; groups that do not fit are omitted
  foot: number; // the top of the footer, which shows members without a partition
  footH: number;
  // True in the compact layout: the footer is beside the heading, and the partition list has no caption.
  terse: boolean;
  height: number;
}

/** With more partitions than this, the stage shows them as a list. */
export const maxTapes = 16;
/** In a group with at most this many members, each member gets its own sub-column within the group's column. */
const maxPlaces = 8;
/**
 * Members get their own sub-columns only with at least this many partitions. With fewer, the assignment shows no
 * pattern.
 */
const placesFrom = 7;

const head = 54;
const headLow = 30; // the heading's height in a very short figure, which shows only names
const lowFrom = 150;
const headOf = (needs: Needs): number => (needs.low && needs.height < lowFrom * needs.unit ? headLow : head);
const foot = 46;
const ruler = 20;
const line = 22;
const rail = 25; // the height of a follower's bar: enough for a clickable broker name
const maxCells = 200;
const cellsBeside = 3; // the minimum number of cells worth showing beside a drawer

/** One way to draw a row. `looks` lists them from the most detailed to the least detailed. */
interface Look {
  cell: number;
  ruler: boolean;
  lines: boolean;
  rails: number; // the height of the follower bars, as a fraction of their full height
}
const looks: Look[] = [
  ...[45, 39, 36, 33, 30].map((cell) => ({ cell, ruler: true, lines: true, rails: 1 })),
  ...[33, 30].map((cell) => ({ cell, ruler: false, lines: true, rails: 0.75 })),
  ...[45, 39, 36, 33].map((cell) => ({ cell, ruler: true, lines: false, rails: 0.75 })),
  ...[33, 30, 27, 24, 21].map((cell) => ({ cell, ruler: false, lines: false, rails: 0.5 })),
];
/**
 * Zoom factors for large screens. A factor is used only if the zoomed stage is still at least `zoomedWidth` design
 * pixels wide.
 */
const zooms = [2, 1.75, 1.5, 1.25];
const zoomedWidth = 1080;

/**
 * Width limits in design pixels: `phone` for a phone, and `half` for half a window. On a narrower stage, names get
 * less space.
 */
const phone = 480;
const phoneCell = 33; // the maximum cell size on a phone
const half = 1000;
const gap = 12;

/**
 * The minimum width of a stage that shows broker names, in design pixels. A compact stage shows them sooner, because
 * a figure on a phone of 360 pixels loses the margins of its text.
 */
const brokersFrom = { usual: 320, low: 280 };

export function layout(wanted: Needs): Layout {
  const minWidth = wanted.low ? brokersFrom.low : brokersFrom.usual;
  const needs = wanted.width < minWidth * wanted.unit ? { ...wanted, followers: 0 } : wanted;
  const partitions = needs.topics.reduce((sum, n) => sum + n, 0);
  if (partitions > maxTapes)
    return needs.low ? lowList(needs, partitions) : place(needs, needs.unit, looks[2]!, "list");
  const fits = (unit: number, look: Look): boolean =>
    heightOf(look, needs, partitions) * unit <= needs.height;
  for (const zoom of zooms) {
    const unit = needs.unit * zoom;
    if (needs.width >= zoomedWidth * unit && fits(unit, looks[1]!))
      return place(needs, unit, looks[1]!, "tapes");
  }
  const small = needs.width < phone * needs.unit;
  const look = looks.find(
    (l, i) => (i > 0 || (partitions <= 4 && needs.groups.length < 2 && !small)) && fits(needs.unit, l),
  );
  if (!look && needs.low) {
    const terse = looks.find(
      (l) => !l.lines && (heightOf(l, needs, partitions) - foot) * needs.unit <= needs.height,
    );
    if (terse) return place(needs, needs.unit, terse, "tapes", true);
    return needs.followers > 0 ? layout({ ...needs, followers: 0 }) : lowList(needs, partitions);
  }
  if (!look && partitions > 2) return place(needs, needs.unit, looks[2]!, "list");
  return place(needs, needs.unit, look ?? looks[looks.length - 1]!, "tapes");
}

/** Sizes of the partition list's caption, rows and columns, in design pixels (see style/stage.css). */
const listWords = 46;
const listRow = 32;
const listColumn = 138;

/**
 * Returns the layout that shows the partitions as a list, for a stage with little height. One partition is drawn
 * in full above the list. Its row shrinks so that the whole list fits, if possible.
 */
function lowList(needs: Needs, partitions: number): Layout {
  const { unit } = needs;
  const columns =
    needs.width < phone * unit ? 4 : Math.max(1, Math.floor((needs.width / unit + 18) / listColumn));
  const list = headOf(needs) + Math.ceil(partitions / columns) * listRow;
  const fits = (look: Look, words: number): boolean =>
    (list + words + rowHeight(look, needs)) * unit <= needs.height;
  const usual = looks.slice(2).find((look) => fits(look, listWords));
  if (usual) return place(needs, unit, usual, "list");
  return place(
    needs,
    unit,
    looks.slice(2).find((look) => fits(look, 0)) ?? looks[looks.length - 1]!,
    "list",
    true,
  );
}

/** The approximate maximum height of a stage that can choose its own height, in design pixels. */
const maxPreferredHeight = 480;

/** Returns the preferred height of a stage: the height at which it shows all its content well. */
export function preferredHeight(needs: Needs): number {
  const partitions = needs.topics.reduce((sum, n) => sum + n, 0);
  if (partitions > maxTapes) return maxPreferredHeight * needs.unit;
  const heights = looks.map((look) => heightOf(look, { ...needs, low: false }, partitions));
  return (heights.find((h) => h <= maxPreferredHeight) ?? Math.min(...heights)) * needs.unit;
}

/** Returns the sizes of the group lines and follower bars below a row's cells, in design pixels. */
function belowCells(
  look: Look,
  needs: Needs,
): Pick<Layout, "lines" | "lineH" | "railH"> & { height: number } {
  const maxLines = needs.width < phone * needs.unit ? maxShownLines.phone : maxShownLines.usual;
  const lines = look.lines && needs.groups.length > 1 ? Math.min(maxLines, needs.groups.length) : 0;
  const railH = needs.followers > 0 ? rail * look.rails : 0;
  return { lines, lineH: lines && line, railH, height: line * lines + railH * needs.followers };
}
/**
 * The maximum number of groups whose offsets are drawn as lines below the record cells. On a phone, a group gets a
 * line only if it also has a column of partition owners.
 */
const maxShownLines = { phone: 2, usual: 4 };

const rowHeight = (look: Look, needs: Needs): number =>
  (look.ruler ? ruler : 3) + look.cell - 2 + belowCells(look, needs).height + (look.ruler ? 10 : 3);

function heightOf(look: Look, needs: Needs, partitions: number): number {
  const topics = needs.topics.filter((n) => n > 0).length;
  return topics * headOf(needs) + partitions * rowHeight(look, needs) + (needs.groups.length > 0 ? foot : 0);
}

function place(needs: Needs, unit: number, look: Look, form: Layout["form"], terse = false): Layout {
  const ratio = needs.ratio ?? 1;
  // Rounds down to a device pixel: such edges are sharp, and faster to draw.
  const whole = (v: number): number => Math.floor(v * ratio + 1e-6) / ratio;
  const small = needs.width < phone * unit;
  const counts =
    form === "list"
      ? needs.topics.map((n, i) => (i === needs.topics.findIndex((m) => m > 0) && n > 0 ? 1 : 0))
      : needs.topics;
  const rows = counts.reduce((sum, n) => sum + n, 0);
  const owners = columnsOf(needs, unit, small, rows);
  const brokers = needs.width < brokersFrom.usual * unit ? 120 : needs.width < half * unit ? 140 : 218;
  const names = (needs.followers > 0 ? brokers : small ? 44 : 34) * unit;
  const end = (owners[0]?.left ?? needs.width) - (owners.length > 0 ? (small ? 7 : gap) * unit : 0);
  const cellW =
    Math.max(1, Math.floor((small ? Math.min(look.cell, phoneCell) : look.cell) * unit * ratio)) / ratio;
  const covered = needs.covered ?? 0;
  const inset = covered + names + cellsBeside * cellW <= end ? whole(covered) : 0;
  const left = whole(inset + names);
  const columns = Math.max(2, Math.min(maxCells, Math.ceil((end - left) / cellW)));
  const { lines, lineH, railH } = belowCells(look, needs);
  const minHeight = rowHeight(look, needs) * unit;
  const headH = headOf(needs) * unit;
  const footH = owners.length > 0 ? (terse ? headH : foot * unit) : 0;
  const below = terse ? 0 : footH;
  const heads = counts.filter((n) => n > 0).length;
  const room = needs.height - heads * headH - below;
  const pitch =
    form === "list" || rows === 0
      ? minHeight
      : Math.max(minHeight, Math.min(room / rows, minHeight + 16 * unit));

  const result: Layout = {
    form,
    unit,
    inset,
    left,
    right: whole(end),
    cellW,
    cellH: whole((look.cell - 2) * unit),
    columns,
    rulers: look.ruler,
    lines,
    lineH: lineH * unit,
    railH: railH * unit,
    heads: [],
    headH,
    rows: [],
    owners,
    foot: 0,
    footH,
    terse,
    height: 0,
  };
  let y = 0;
  for (const count of counts) {
    result.heads.push(y);
    if (count === 0) continue;
    y += headH;
    for (let i = 0; i < count; i++, y += pitch) {
      const cells = whole(y + (look.ruler ? ruler : 3) * unit);
      result.rows.push({ top: whole(y), cells, lines: cells + result.cellH, bottom: whole(y + pitch) });
    }
  }
  result.foot = terse ? 0 : y;
  result.height = y + below;
  return result;
}

/** Returns the owner columns, aligned to the right edge. If not all groups fit, the later groups are omitted. */
function columnsOf(needs: Needs, unit: number, small: boolean, rows: number): Column[] {
  const usual = (small ? 66 : needs.width < half * unit ? 104 : 132) * unit;
  const between = (small ? 7 : gap) * unit;
  const maxWidth = needs.width * (small ? 0.5 : 0.55);
  const columns: Column[] = [];
  let taken = 0;
  for (const members of needs.groups) {
    const places =
      !small && rows >= placesFrom && members > 1 && members <= maxPlaces && columns.length === 0;
    const width = places ? (42 + 46 * members) * unit : usual;
    if (taken + width > maxWidth && columns.length > 0) break;
    taken += width + between;
    columns.push({ left: 0, width, members: places });
  }
  let left = needs.width - taken + between;
  for (const column of columns) {
    column.left = left;
    left += column.width + between;
  }
  return columns;
}

/** Returns how many cells to request: all cells that fit, plus a few that are sliding out at the left. */
export const cellsWanted = (l: Layout): number => Math.min(maxCells, Math.max(l.columns, 8) + 8);

/** Returns the x of the left edge of an offset's cell, when the rightmost slot shows the offset `end`. */
export const xOf = (offset: number, end: number, l: Layout): number => l.right - (end + 1 - offset) * l.cellW;

export const clamp = (v: number, low: number, high: number): number => Math.max(low, Math.min(high, v));
