// The stage with less to show, for a visitor who is new to Kafka: one or two rows of large cells, and labels that
// say which records are read, being read and waiting. The renderer draws the cells as usual. web/site/page/tour.go
// draws the first picture with the same sizes.

import { html, nothing, type TemplateResult } from "lit";
import { words } from "../lang/tour.ts";
import type { Frame, Group, Member } from "../source/frame.ts";
import { drawHighlight, drawNext, gap } from "./cells.ts";
import { at, type Brush, clampedX } from "./draw-context.ts";
import { fontOf, widthOf } from "./labels.ts";
import { type Column, clamp, type Layout, layout, type Needs } from "./layout.ts";
import { type NamedMark, Tape } from "./partition-row.ts";
import { paintKey } from "./sprites.ts";

/** The position of the record that the visitor sent last. */
export interface OwnRecord {
  log: number; // index into frame.logs
  offset: number;
}

/** The heights of a row's heading, of the group's heading and of the labels below the cells, in design pixels. */
const headH = 40;
const groupHeadH = 54;
const labelsH = 60;
/** Sizes in design pixels. `shared` is the cell size once the readers have cards. */
const sizes = {
  wide: { cell: 84, shared: 76, card: 148, gap: 12 },
  narrow: { cell: 64, shared: 52, card: 86, gap: 7 },
};
const minCellSize = 36;
/** A stage is narrow in a window of less than 700 design pixels, as in the style sheet. */
const isNarrow = (unit: number): boolean => innerWidth < 700 * unit;

/** One state of the simple stage. The stage redraws when it gets another SimpleView. */
export class SimpleView {
  /** `draft` is the order that the visitor is typing. It stands in the next free cell until a record was sent. */
  constructor(
    readonly draft: string,
    readonly own: OwnRecord | null,
  ) {}

  /** Centres the rows in the stage. A second member gets a row even while it has no partition. */
  layout(needs: Needs): Layout {
    const { unit, width, height } = needs;
    const size = isNarrow(unit) ? sizes.narrow : sizes.wide;
    const hasCards = (needs.groups[0] ?? 0) > 1;
    const places = hasCards ? 2 : 1;
    const cell = clamp(
      height / unit / places - headH - labelsH,
      minCellSize,
      hasCards ? size.shared : size.cell,
    );
    const cellW = Math.floor(cell * unit);
    const cellH = Math.floor(cellW - 2 * unit);
    const fullPitch = cellW + (headH + labelsH) * unit;
    const top =
      Math.max(hasCards ? (groupHeadH - headH) * unit : 0, (height - places * fullPitch) / 2) + headH * unit;
    // In a low stage, the labels of the first row reach into the heading of the second row.
    const pitch = Math.floor(Math.min(fullPitch, (height - top + 10 * unit) / places));
    const owners = (hasCards ? needs.groups : []).map((_, i, all) => ({
      left: width - ((all.length - i) * (size.card + size.gap) - size.gap) * unit,
      width: size.card * unit,
      members: false,
    }));
    const right = Math.floor(owners[0] ? owners[0].left - size.gap * unit : width);
    const rows = Array.from({ length: needs.topics[0] ?? 0 }, (_, i) => {
      const cells = Math.floor(top) + i * pitch;
      const bottom = cells + Math.floor(Math.min(cellW + labelsH * unit, pitch - 2));
      return { top: cells - 2, cells, lines: cells + cellH, bottom };
    });
    const columns = Math.ceil(right / cellW);
    const foot = Math.floor(top) + pitch; // the top of the second member's card
    const bare = { form: "tapes", rulers: false, lines: 0, lineH: 0, railH: 0 } as const;
    return { ...layout(needs), ...bare, unit, left: 0, right, cellW, cellH, columns, rows, owners, foot };
  }

  /** Draws the labels of one row, and marks the visitor's order. */
  annotate = (b: Brush): void => {
    const { log, palette: p } = b;
    const [mark, second] = b.marks;
    const reading = Math.max(0, mark?.committed ?? 0);
    const reader = b.layout.owners.length > 0 ? mark?.owner : mark?.groupName;
    const isReading = mark && reader && reading < log.leo;
    if (isReading) labelReader(b, mark, reader, [words.readsThis, words.reads]);
    if (this.own?.log === log.partition) markOwnRecord(b, this.own.offset);
    this.drawFreeCell(b);
    // With two groups, a record can be read by one group and wait for the other. So neither label applies.
    if (second) {
      labelReader(b, second, second.groupName, [words.isHere]);
      return;
    }
    const waiting = log.leo - reading - (isReading ? 1 : 0);
    labelSpan(b, log.leo - waiting, log.leo, p.ink3, p.ink2, [
      [words.waiting(waiting)],
      [`${waiting}`, words.stillWaiting],
    ]);
    labelSpan(b, 0, reading, p.rule2, p.ink2, [[words.read], words.readShort.split(" ")]);
  };

  /**
   * Draws the free cell, with the order that the visitor is typing. The free cell does not scroll with its row, so
   * that its label stands still. A new record slides out from behind it.
   */
  private drawFreeCell(scrolling: Brush): void {
    const b = { ...scrolling, tape: Object.assign(new Tape(), { end: scrolling.log.leo }) };
    const { ctx, layout: l, log, palette: p, sprites } = b;
    ctx.fillStyle = p.paper;
    ctx.fillRect(at(b, log.leo), b.row.top, l.cellW + l.unit, l.cellH + 4);
    drawNext(b);
    if (this.own) return;
    ctx.save();
    ctx.translate(at(b, log.leo) + gap * l.unit, b.row.cells);
    paintKey(ctx, this.draft, p.ink3, sprites.width, sprites.height, p);
    ctx.restore();
    const choices = [words.your(this.draft), words.yours].map((first) => [first, words.goesHere]);
    labelSpan(b, log.leo, log.leo + 1, p.accent, p.accent, [...choices, [words.yours]]);
  }

  /** Renders the headings of the rows and, once the first group has two members, the cards of all members. */
  render(frame: Frame, l: Layout): TemplateResult {
    const heads = l.rows.map(
      (row, i) =>
        html`<header class="head"
          .style=${`top:${row.cells - headH * l.unit}px;width:${l.right}px`}>${i === 0 ? html`<b>${frame.topics[0]?.name}</b>` : nothing}
          ${l.owners.length > 0 ? html`<span class="at-end">${words.partition(i)}</span>` : html`<span>${words.list}</span>`}</header>`,
    );
    return html`${heads}${l.owners.map((column, g) => (frame.groups[g] ? cards(frame.groups[g], column, l) : nothing))}`;
  }

  /** Returns the picture as text, for screen readers. */
  describe(frame: Frame): string {
    return frame.marks
      .map(({ group, member, committed, lag }) => {
        const { name, members } = frame.groups[group]!;
        return words.describe(
          (members.length > 1 && members[member]?.name) || name,
          Math.max(0, committed),
          lag,
        );
      })
      .join(" ");
  }
}

/** Renders a group's name, and each member's card beside its partitions. An idle member's card is in the second row. */
function cards({ name, hue, members }: Group, { left, width }: Column, l: Layout): TemplateResult {
  const box = (top: number, height: number): string =>
    `left:${left}px;top:${top}px;width:${width}px;height:${height}px`;
  const card = (member: Member): TemplateResult => {
    const tops = member.chips.map((chip) => l.rows[chip.partition]?.cells ?? l.foot);
    const top = Math.min(l.foot, ...tops);
    const height = Math.max(top, ...tops) - top + Math.max(l.cellH, 54 * l.unit);
    return html`<p class="own ${tops.length > 0 ? "" : "idle"}" .style=${box(top, height)}><b>${member.name}</b> <small>${jobOf(member, l)}</small></p>`;
  };
  return html`<div class="owners g${hue}">
    <p class="group-head" .style=${box(l.rows[0]!.cells - groupHeadH * l.unit, groupHeadH * l.unit)}><b>${name}</b> ${words.consumers(members.length)}</p>
    ${members.map(card)}</div>`;
}

/** Returns the text on a member's card, which says what the member reads. */
function jobOf({ chips: [first, second] }: Member, l: Layout): string {
  if (!first) return words.hasNoList;
  if (second) return words.readsBoth;
  return l.rows.length > 1 ? words.readsPartition(first.partition) : words.readsList;
}

/** Labels a group's next record with a name and a verb. If that record is out of view, an arrow points to it. */
function labelReader(b: Brush, mark: NamedMark, name: string, verbs: string[]): void {
  const { layout: l } = b;
  const colour = b.palette.groups[mark.hue]!;
  const offset = Math.max(0, mark.committed);
  const choices = [...verbs.map((verb) => [name, verb]), [name]];
  if (labelSpan(b, offset, offset + 1, colour, colour, choices) || at(b, offset) >= l.left) return;
  const style = { ...labelStyle(b, colour), align: "left" } as const;
  const x = isNarrow(l.unit) ? 14 * l.unit : 0; // the page's margin
  // Another group's label can be in the way. The arrow then gets the other line, or loses its sentence.
  for (const text of [words.readsEarlier(name), `← ${name}`]) {
    if (x + widthOf(b.ctx, text, fontOf(style)) > l.right) continue;
    if ([1, 0].some((line) => b.labels.put(b.ctx, text, x, labelY(b, line), style))) return;
  }
}

const labelSize = ({ layout: l }: Brush): number => Math.max(13 * l.unit, Math.floor(l.cellW / 5));
const labelStyle = (b: Brush, colour: string) =>
  ({ align: "center", size: labelSize(b), family: b.palette.sans, weight: 600, colour }) as const;
/** Returns the y of the centre of a line of text below the cells. */
const labelY = (b: Brush, line: number): number =>
  b.row.lines + 16 * b.layout.unit + labelSize(b) * 0.62 + line * (labelSize(b) + 3 * b.layout.unit);

/**
 * Draws a bar below the offsets from `from` up to `to`, and below the bar the first of the choices that fits. A
 * choice is a list of lines. A label is never wider than its cells. Reports whether a label was drawn.
 */
function labelSpan(
  b: Brush,
  from: number,
  to: number,
  bar: string,
  ink: string,
  choices: string[][],
): boolean {
  const { ctx, layout: l } = b;
  const left = clampedX(b, from) + gap * l.unit;
  // While the row scrolls, the newest record is partly behind the free cell.
  const right = Math.min(clampedX(b, to), to > b.log.leo ? l.right : l.right - l.cellW);
  if (right <= left) return false;
  ctx.fillStyle = bar;
  ctx.fillRect(left, b.row.lines + 6 * l.unit, right - left, 4 * l.unit);
  const style = labelStyle(b, ink);
  const fits = (text: string): boolean => widthOf(ctx, text, fontOf(style)) <= right - left + gap * l.unit;
  const lines = choices.find((choice) => choice.every(fits)) ?? [];
  // If another label is in the way of the first line, omit the second line too.
  lines.every((text, i) => b.labels.put(ctx, text, (left + right) / 2, labelY(b, i), style));
  return lines.length > 0;
}

/** Outlines the visitor's record, and says inside the cell that it is the visitor's. */
function markOwnRecord(b: Brush, offset: number): void {
  const { layout: l, palette: p } = b;
  drawHighlight({ ...b, told: { log: b.log.partition, offset, side: "" } });
  const x = at(b, offset) + (l.cellW + gap * l.unit) / 2;
  const colour = offset < (b.marks[0]?.committed ?? 0) ? p.ink : p.onKey;
  if (l.cellW >= 60 * l.unit && at(b, offset) >= l.left && x < l.right - l.cellW)
    b.labels.put(b.ctx, words.yours, x, b.row.lines - l.cellH / 6, {
      ...labelStyle(b, colour),
      size: 13 * l.unit,
    });
}
