import { html, nothing, type TemplateResult } from "lit";
import { safely } from "../common/error-boundary.ts";
import { known } from "../lang/lang.ts";
import { words } from "../lang/stage.ts";
import { type Frame, type Group, type Log, type Mark, type Member, MemberState } from "../source/frame.ts";
import type { Thing } from "./item.ts";
import type { LagCurves } from "./lag-curve.ts";
import type { Layout } from "./layout.ts";
import { lettersIn, shortGroup, shortMember, shortTopic } from "./names.ts";

// Renders which member reads which partition. The owner's card is at the end of the partition's row, in its
// group's column. Adjacent partitions with the same owner share a card. Members without a partition are listed
// below.

/** One card: adjacent partitions that one member owns, or a partition without an owner. */
export interface Owned {
  from: number; // the card's first row
  to: number; // the card's last row
  member: number; // index into the group's members; -1 without an owner
  lag: number;
  was: string; // the previous owner, if some of the partitions moved recently
  moved: number[]; // the numbers of the partitions that moved from the previous owner
  again: boolean; // whether the same member has another card above
}

/** Returns the cards of one group, from top to bottom. `shown` maps each row to an index into frame.logs. */
export function ownedBy(frame: Frame, group: number, shown: number[]): Owned[] {
  const marks = new Map<number, Mark>();
  for (const mark of frame.marks) if (mark.group === group) marks.set(mark.log, mark);
  const cards: Owned[] = [];
  shown.forEach((log, row) => {
    const mark = marks.get(log);
    if (!mark) return;
    const { partition } = frame.logs[log]!;
    const above = cards[cards.length - 1];
    const joins =
      above &&
      above.to === row - 1 &&
      above.member === mark.member &&
      mark.member >= 0 &&
      frame.logs[shown[row - 1]!]!.topic === frame.logs[log]!.topic;
    if (joins) {
      above.to = row;
      above.lag = Math.min(above.lag, mark.lag) < 0 ? -1 : above.lag + mark.lag;
      above.was ||= mark.from;
      if (mark.from && mark.from === above.was) above.moved.push(partition);
      return;
    }
    cards.push({
      from: row,
      to: row,
      member: mark.member,
      lag: mark.lag,
      was: mark.from,
      moved: mark.from ? [partition] : [],
      again: mark.member >= 0 && cards.some((c) => c.member === mark.member),
    });
  });
  return cards;
}

type Pick = (thing: Thing) => void;

/** Reports whether the selection `s` is this member or, if no member is given, this group. */
const isPicked = (s: Thing | null, group: Group, member?: Member | null): boolean =>
  member
    ? s?.kind === "member" && s.group === group.name && s.name === member.name
    : s?.kind === "group" && s.group === group.name;

/** Display options: the selected item, and whether to explain the word "lag" to a first-time visitor. */
interface Looks {
  selected: Thing | null;
  explains: boolean;
}

/** A name with this many characters is never shortened. If it does not fit, its end is cut off. */
const minLetters = 10;

const box = (left: number, top: number, width: number, height: number): string =>
  `left:${left}px;top:${top}px;width:${width}px;height:${height}px`;

/** Renders a column of partition owners for each group that fits, and below them the members without a partition. */
export function owners(
  frame: Frame,
  l: Layout,
  shown: number[],
  { selected, explains }: Looks,
  curves: LagCurves,
  pick: Pick,
): TemplateResult {
  const columns = frame.groups.slice(0, l.owners.length).map((group, g) => {
    const column = l.owners[g]!;
    const name = shortGroup(frame, group, Math.max(minLetters, lettersIn(column.width, 18 * l.unit)));
    const kind = html`<i>${group.kind === "Share" ? words.share : words.consumer}</i> ${words.group}`;
    const cardOf = (o: Owned): TemplateResult => {
      const readers = shareReaders(group, frame.logs[shown[o.from]!]!);
      return card(l, group, g, o, readers, { selected, explains: explains && g + o.from === 0 }, pick);
    };
    const cards = ownedBy(frame, g, shown).map((o) => safely(() => cardOf(o)));
    return html`<div class="owners g${group.hue}" data-stop>
      <button type="button" class="plain group-head" data-name=${group.name} aria-pressed=${isPicked(selected, group)}
        .style=${box(column.left, 0, column.width, l.headH)} @click=${() => pick({ kind: "group", group: group.name })}>
        <span class="title"><b title=${group.name}>${name}</b>${curves.draw(group.name)}</span><span
          class=${l.headH < 40 * l.unit ? "unseen" : ""}>${column.members ? words.lagAndOwner : kind}</span></button>
      <div role="list" class="owners" aria-label=${words.ownersOf(group.name)}>${cards}</div>${unread(frame, l, shown, g)}</div>`;
  });
  return html`${columns}${idleFooter(frame, l, selected, pick)}`;
}

/**
 * Renders a remark beside each topic that a group does not read. Without it, the group's empty column would look
 * like an error.
 */
function unread(frame: Frame, l: Layout, shown: number[], g: number): TemplateResult[] {
  const read = new Set(frame.marks.filter((m) => m.group === g).map((m) => frame.logs[m.log]?.topic));
  if (read.size === 0) return [];
  const { left, width } = l.owners[g]!;
  return frame.topics.flatMap((_, t) => {
    const rows = l.rows.filter((_, row) => frame.logs[shown[row]!]?.topic === t);
    const [first, last] = [rows[0], rows.at(-1)];
    if (!first || !last || read.has(t)) return [];
    return [
      html`<p class="unread" .style=${box(left, first.cells, width, last.lines - first.cells)}>${words.readsNot(shortTopic(frame, t, 16))}</p>`,
    ];
  });
}

/** Returns the names of all members of a share group that read a partition. Returns "" for other groups. */
const shareReaders = (group: Group, { topic, partition }: Log): string =>
  group.kind === "Share"
    ? group.members
        .filter((m) => m.chips.some((c) => c.topic === topic && c.partition === partition))
        .map((m) => m.name)
        .join(" ")
    : "";

function card(
  l: Layout,
  group: Group,
  g: number,
  o: Owned,
  who: string,
  { selected, explains }: Looks,
  pick: Pick,
): TemplateResult {
  const column = l.owners[g]!;
  const u = l.unit;
  // The card can extend upwards, because this column has no offset labels above the row.
  const top = l.rows[o.from]!.cells - (l.rulers ? 9 : 3) * u;
  const bottom = Math.max(l.rows[o.to]!.lines + 3 * u, l.rows[o.to]!.bottom - (l.rulers ? 8 : 2) * u);
  const member = group.members[o.member];
  const on = isPicked(selected, group, member);
  if (column.members && member) return subColumnCard(l, group, g, o, member, on, pick);
  const narrow = column.width < 80 * u;
  const low = bottom - top < (narrow ? 36 : 50) * u;
  const style = box(column.left, top, column.width, bottom - top);
  if (!member) {
    const formerOwner = o.was
      ? html`, <span class="from">${words.from(shortMember(group, o.was, 12))}</span>`
      : nothing;
    return html`<div role="listitem" class="own free ${low ? "low" : ""}" .style=${style}><b>${words.nobody}</b>
      <small>${o.lag !== 0 || o.was ? words.lag(o.lag) : nothing}${formerOwner}</small></div>`;
  }
  // True if the card has space only for the name and one more line.
  const tight = bottom - top < (narrow ? 56 : 68) * u;
  // True if the member has another card above, and this card has space to say so.
  const again = o.again && !low && !standstill(member) && column.width >= 110 * u;
  const silent = member.state === MemberState.crashed || member.state === MemberState.frozen;
  const how = silent ? words.silent : standstill(member);
  const clocked = silent ? member.session : member.awaited;
  // A name shares its line with the lag in a low card, and with a round clock. A tall card has two lines for it.
  const beside = low && !narrow ? 48 : clocked.total > 0 && column.width >= 130 * u ? 40 : 0;
  const letters = lettersIn(column.width - ((narrow ? 12 : 26) + beside) * u, (narrow ? 13 : 15) * u);
  const whole = member.name.length <= Math.max(minLetters, tight || how ? 0 : 2 * letters);
  // An ellipsis is as wide as two letters.
  const name = whole ? member.name : shortMember(group, member.name, Math.max(5, letters - 2));
  const length = `${member.name.length > (narrow ? 5 : 10) ? "long" : ""} ${name === member.name ? "" : "short"}`;
  const howClass = low || (tight && !narrow) ? "unseen" : how === member.problem ? "problem" : "";
  const hidesLag = low ? narrow : tight && (o.was || again || (narrow && how));
  return html`<div role="listitem"><button type="button"
      class="own member ${o.was ? "new" : ""} ${silent ? "free" : ""} ${low ? "low" : ""} ${length}"
      data-thing="${group.name} ${member.name}" aria-pressed=${on} .style=${style}
      @click=${() => pick({ kind: "member", group: group.name, name: member.name, id: member.id })}>
    <b title=${member.name}>${silent ? html`<s>${name}</s>` : who || name}</b>
    ${how ? html`<small class=${howClass}>${how}</small>` : nothing}<small class=${hidesLag ? "unseen" : ""}>${words.lag(o.lag)}</small>
    ${explains && !tight && !narrow ? html`<small class="means">${words.lagMeans}</small>` : nothing}
    ${o.was ? html`<small class="from">${origin(group, o)}</small>` : again ? html`<small>${words.readsToo}</small>` : nothing}
    ${clocked.total > 0 ? clock(clocked, low || column.width < 130 * u) : nothing}
  </button></div>`;
}

/** Returns from which member a card's partitions came. It names the partitions if only some of them moved. */
function origin(group: Group, o: Owned): string {
  const was = shortMember(group, o.was, 12);
  return o.moved.length > o.to - o.from ? words.from(was) : words.someFrom(o.moved.join(", "), was);
}

/**
 * Renders a partition owner's card when each member has its own sub-column. A member's cards then line up
 * vertically.
 */
function subColumnCard(
  l: Layout,
  group: Group,
  g: number,
  o: Owned,
  member: Member,
  on: boolean,
  pick: Pick,
): TemplateResult {
  const column = l.owners[g]!;
  const u = l.unit;
  const place = (column.width - 42 * u) / Math.max(1, group.members.length);
  const row = l.rows[o.from]!;
  const height = l.rows[o.to]!.lines - row.cells;
  const late = member.lag > lateFrom && member.lag === Math.max(...group.members.map((m) => m.lag));
  return html`<div role="listitem"><span class="lag-of ${late ? "late" : ""}" .style=${box(column.left, row.cells, 36 * u, l.cellH)}>${known(o.lag)}</span>
    <button type="button" class="own member place ${late ? "late" : ""} ${o.was ? "new" : ""}"
      .style=${box(column.left + 42 * u + o.member * place, row.cells, place - 3 * u, height)}
      data-thing="${group.name} ${member.name}" aria-label=${words.ownerIs(member.name, o.lag)} aria-pressed=${on}
      @click=${() => pick({ kind: "member", group: group.name, name: member.name, id: member.id })}
      title=${member.name}>${shortMember(group, member.name, 6)}</button></div>`;
}
/** A member is highlighted if its lag exceeds this value and is the largest in its group. */
const lateFrom = 10;

/** Returns why a running member is not reading, or "" if it is reading. */
function standstill(m: Member): string {
  if (m.problem) return m.problem;
  if (m.awaited.total > 0) return words.late;
  return m.state === MemberState.joining ? words.waiting : "";
}

/** Renders the countdown of how long the group still waits for a member. */
function clock({ left, total }: Member["session"], small: boolean): TemplateResult {
  const s = Math.ceil(left / 1000);
  const text = s < 100 ? words.seconds(s) : `${Math.floor(s / 60)}:${String(s % 60).padStart(2, "0")}`;
  return html`<span class="clock ${small ? "bar" : ""}" .style=${`--left:${Math.round((100 * left) / total)}%`}>${text}</span>`;
}

/** The width of the topic name in a heading, in design pixels. */
const topicName = 100;

/** Renders the footer: members without a partition, each with the reason, and then groups without a column. */
function idleFooter(
  frame: Frame,
  l: Layout,
  selected: Thing | null,
  pick: Pick,
): TemplateResult | typeof nothing {
  const idle = frame.groups.flatMap((group) =>
    group.members.filter((m) => m.chips.length === 0).map((m) => ({ group, m })),
  );
  const all = [...idle, ...frame.groups.slice(l.owners.length).map((group) => ({ group, m: null }))];
  if (all.length === 0) return nothing;
  const room = l.right - l.left - (l.terse ? topicName * l.unit : 0);
  const shown = all.slice(0, Math.max(1, Math.floor(room / ((l.terse ? 240 : 190) * l.unit))));
  const picked = all.findIndex(({ group, m }) => isPicked(selected, group, m));
  // Always show the selected item.
  if (picked >= shown.length) shown[shown.length - 1] = all[picked]!;
  const hidden = (one: (typeof all)[0]): boolean => !shown.includes(one);
  const next = (all.slice(picked + 1).find(hidden) ?? all.find(hidden))?.group.name;
  // Right-align the footer with a group's column. Use the group of the last item shown. If that group has no
  // column, use the last column.
  const column =
    l.owners[frame.groups.indexOf(shown[shown.length - 1]!.group)] ?? l.owners[l.owners.length - 1];
  const last = l.owners[l.owners.length - 1];
  const end = last ? last.left + last.width : 0;
  const right = l.terse ? end - l.right : column ? end - column.left - column.width : 0;
  const widest = last ? `${end - right}px` : "none"; // long reasons shrink, so that no name leaves the stage
  const moreButton =
    next === undefined
      ? nothing
      : html`<button type="button" class="plain" @click=${() => pick({ kind: "group", group: next })}>${words.andMore(all.length - shown.length)}</button>`;
  return html`<div class="without" data-stop .style=${`top:${l.foot}px;height:${l.footH}px;right:${right}px;max-width:${widest}`}>${shown.map(
    ({ group, m }) => {
      const name = m?.name ?? group.name;
      const short = m ? shortMember(group, name, 20) : shortGroup(frame, group, 20);
      const thing: Thing = m
        ? { kind: "member", group: group.name, name, id: m.id }
        : { kind: "group", group: name };
      return html`<button type="button" class="own member idle g${group.hue}" data-thing=${m ? `${group.name} ${name}` : name}
        aria-pressed=${isPicked(selected, group, m)} title=${m?.status ?? nothing} @click=${() => pick(thing)}>
      <b>${
        m && !m.running && m.state >= MemberState.crashed ? html`<s>${short}</s>` : short
      }</b> <small>${m ? idleReason(frame, m) : words.groupLag(group.lag)}</small></button>`;
    },
  )}${moreButton}</div>`;
}

function idleReason(frame: Frame, m: Member): string {
  if (m.awaiting.length === 0) return m.status;
  const several = frame.topics.filter((t) => t.inView).length > 1;
  return words.waitsFor(
    m.awaiting.map((c) => (several ? `${frame.topics[c.topic]?.name ?? ""}-` : "") + c.partition).join(", "),
  );
}
