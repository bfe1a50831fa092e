import { html, nothing, type TemplateResult } from "lit";
import { words } from "../lang/stage.ts";
import { letterOf } from "../source/cell.ts";
import {
  BrokerState,
  Cell,
  type Frame,
  type Log,
  type Replica,
  ReplicaState,
  type Topic,
} from "../source/frame.ts";
import { followers, isOutOfSync, isUnavailable } from "./follower-bars.ts";
import type { Thing } from "./item.ts";
import type { Layout } from "./layout.ts";
import { lettersIn, shortTopic } from "./names.ts";
import { Face } from "./sprites.ts";

// Renders the names around the canvas: topic headings with a legend, and partition numbers with their brokers.

type Pick = (thing: Thing) => void;

/** Renders each topic's heading above its partitions. */
export function headings(
  frame: Frame,
  l: Layout,
  legend: boolean,
  seenBy: number,
  shown: number[],
  pick: Pick,
  showTopic: ShowTopic | null,
): TemplateResult {
  const partial = frame.logs.length < frame.partitions;
  const top = frame.topics.findIndex((t) => t.inView);
  // The topic whose heading is at the top. If the partitions are shown as a list, one partition is still drawn in
  // full, and this is its topic.
  const first = l.form === "list" ? (frame.logs[shown[0]!]?.topic ?? top) : top;
  const letters = Math.max(10, lettersIn(0.7 * (l.right - l.inset), 20 * l.unit));
  const narrow = l.right - l.inset < (l.lines > 0 ? writersFrom.lines : writersFrom.pale) * l.unit;
  return html`${frame.topics.map((topic, i) =>
    topic.inView && (i === first || l.form === "tapes")
      ? html`<header class="head" data-stop data-name=${topic.name}
        .style=${`left:${l.inset}px;top:${l.heads[i === first ? top : i]}px;height:${l.headH}px;width:${l.right - l.inset}px`}>
      <button type="button" class="plain" @click=${() => pick({ kind: "topic", topic: topic.name })}><b
        title=${topic.name}>${shortTopic(frame, i, letters)}</b></button><span>${words.topic}${writers(frame, topic, narrow, pick)}</span>
      ${i === first && partial ? leftOut(frame, showTopic) : nothing}
      ${i === first && !partial && legend && (l.inset === 0 || l.right - l.inset > keysFrom * l.unit) ? keys(frame, l, seenBy) : nothing}</header>`
      : nothing,
  )}`;
}

/** Restricts the stage to one topic. With an empty name, the room chooses the topics again. */
export type ShowTopic = (name: string) => void;

/** Renders how many partitions the stage shows. If the page can show other topics, the text opens a list of them. */
function leftOut(frame: Frame, showTopic: ShowTopic | null): TemplateResult {
  const count = words.someOf(frame.logs.length, frame.partitions);
  if (!showTopic || frame.topics.length < 2) return html`<p class="left-out">${count}</p>`;
  const choose = ({ target }: Event): void => {
    const list = target as HTMLSelectElement;
    showTopic(list.value);
    list.selectedIndex = 0;
  };
  return html`<select class="left-out" aria-label=${words.topicShown} @change=${choose} @keydown=${(e: Event) => e.stopPropagation()}>
    <option hidden>${count}</option><option value="">${words.busiest}</option>
    ${frame.topics.map((t) => html`<option value=${t.name}>${t.name} (${t.partitions})</option>`)}</select>`;
}

/**
 * A heading lists the producers only from this width on, in design pixels. The value `lines` applies if each
 * group's offsets are drawn as a line. Otherwise the legend is longer, and the value `pale` applies.
 */
const writersFrom = { lines: 470, pale: 700 };
/** While a drawer is open, a heading shows the legend only from this width on, in design pixels. */
const keysFrom = 330;

/** Renders a topic's partition count and the names of its producers. A narrow heading names only a faulty producer. */
function writers(
  frame: Frame,
  { name, partitions }: Topic,
  hidden: boolean,
  pick: Pick,
): TemplateResult | typeof nothing {
  const list = frame.producers.filter((p) => p.topic === name);
  const faulty = list.find((p) => p.problem);
  const named = list.slice(0, 3).map((p, i) => {
    const problem = p.problem ? html` <span class="bad">(${p.problem})</span>` : nothing;
    return html`${i > 0 ? ", " : ""}<button type="button" class="plain producer"
      @click=${() => pick({ kind: "producer", name: p.name })}>${p.name}</button>${problem}`;
  });
  const by =
    list.length === 0
      ? nothing
      : html`, ${words.writtenBy} ${named}${list.length > 3 ? ` +${list.length - 3}` : ""}`;
  const fault = faulty ? html`<i class="faulty">, ${faulty.name} (${faulty.problem})</i>` : nothing;
  return html`<i class="writers" ?hidden=${hidden}>, ${words.partitionCount(partitions)}${by}</i>${fault}`;
}

/** Renders the legend: a cell shows its key, a pale cell is committed, and a bar is a follower's copy. */
function keys(frame: Frame, l: Layout, seenBy: number): TemplateResult {
  const { cell } = frame.key;
  const text = frame.logs[0]?.words.length ? "" : frame.key.text; // a cell with a whole word needs no legend
  const small = l.right - l.inset < 400 * l.unit;
  if (frame.logs.every((s) => s.cells.length === 0)) return html``;
  const committed = l.lineH === 0 && frame.groups.length > 0;
  const keyless = !committed && frame.logs.some((s) => s.cells.some(isKeyless));
  // Explain records above the high watermark only while the cluster has a problem. Normally they are replicated
  // within a moment.
  const waits = frame.troubles.length > 0 && frame.logs.some((s) => s.hw >= 0 && s.hw < s.leo);
  return html`<div class="keys">${text ? html`<span>${sample(cell, Face.bright)}${small ? text : words.key(text)}</span>` : nothing}
    ${committed ? html`<span>${sample(cell, Face.pale)}${small ? words.committed : words.committedBy(frame.groups[seenBy]!.name)}</span>` : nothing}
    ${waits ? html`<span><i class="sample hatched" aria-hidden="true"></i>${words.unread}</span>` : nothing}
    ${keyless ? html`<span>${sample(0, Face.bright)}${words.noKey}</span>` : nothing}
    ${l.railH > 0 && !small ? html`<span><i class="rail"></i>${words.copies}</span>` : nothing}</div>`;
}

const isKeyless = (cell: number): boolean =>
  (cell & (Cell.letter | Cell.gap | Cell.commit | Cell.abort)) === 0;

const sample = (cell: number, face: number): TemplateResult =>
  html`<i class="sample k${(cell >> 16) & 0xf} ${face === Face.pale ? "pale" : ""}" aria-hidden="true">${letterOf(cell) || "·"}</i>`;

/** Renders the number of each partition and, if the partition has followers, the brokers of its replicas. */
export function numbers(frame: Frame, l: Layout, shown: number[], pick: Pick): TemplateResult {
  // Status texts of the brokers that are running but slow or suspended, by broker id.
  const ill = new Map<number, string>();
  for (const b of frame.brokers)
    if (b.state === BrokerState.suspended) ill.set(b.id, words.noAnswer);
    else if (b.slowMs > 0) ill.set(b.id, words.slow);
  return html`<div class="partitions" data-stop>${shown.map((index, row) => {
    const log = frame.logs[index];
    const box = l.rows[row]!;
    if (!log) return nothing;
    return html`<div class="partition" data-name="${frame.topics[log.topic]?.name}-${log.partition}"
      .style=${`left:${l.inset}px;top:${box.cells}px;width:${l.left - l.inset - 12 * l.unit}px`}>
      <button type="button" class="plain number ${log.problem ? "bad" : ""}"
        .style=${`height:${l.cellH}px;--air:${Math.min(8, (box.bottom - box.top - l.cellH) / 2)}px`} aria-label=${words.partition(log.partition)}
        @click=${() => pick({ kind: "log", topic: frame.topics[log.topic]?.name ?? "", partition: log.partition })}>${log.partition}</button>
      ${l.railH > 0 ? brokers(log, ill, l, pick) : nothing}</div>`;
  })}</div>`;
}

/**
 * Minimum heights of a follower's bar. From the height `read` on, the broker's name is shown. From the height
 * `pressed` on, the name is a button.
 */
const nameH = { pressed: 24, read: 17 };

function brokers(log: Log, ill: Map<number, string>, l: Layout, pick: Pick): TemplateResult {
  const broker = (id: number, text: string, look: string, height: number): TemplateResult =>
    html`<li class="${look} ${height < nameH.pressed * l.unit ? "small" : ""}" data-name=${id} .style=${`height:${height}px`}>${
      height < nameH.pressed * l.unit
        ? text
        : html`<button type="button" class="plain broker" @click=${() => pick({ kind: "broker", id })}>${text}</button>`
    }</li>`;
  const short = l.left - l.inset < 150 * l.unit;
  const standing = short ? words.standingShort : words.standing;
  const news = log.led >= 0 && log.led !== log.leader;
  const down = log.replicas.find((r) => r.broker === log.leader && isUnavailable(r));
  // If `down` is set, the leader has failed, but the cluster has not noticed yet.
  const leads = down
    ? standing(log.leader, shortFollowerStatus(down, short))
    : ill.has(log.leader)
      ? standing(log.leader, ill.get(log.leader)!)
      : short
        ? words.leadsShort(log.leader)
        : news
          ? words.leadsFrom(log.leader, log.led)
          : words.leads(log.leader);
  const leader =
    log.leader < 0
      ? html`<li class="bad" .style=${`height:${l.cellH}px`}>${words.noneLeads}</li>`
      : broker(log.leader, leads, down ? "bad" : news ? "leads new" : "leads", l.cellH);
  const follower = (r: Replica): TemplateResult => {
    const look = isOutOfSync(r) ? "late" : isUnavailable(r) ? "bad" : "";
    const status = (!look && ill.get(r.broker)) || shortFollowerStatus(r, short);
    return broker(r.broker, standing(r.broker, status), look, l.railH);
  };
  return html`<ul>${leader}
    ${l.lineH > 0 ? html`<li .style=${`height:${l.lineH * l.lines}px`}></li>` : nothing}
    ${l.railH < nameH.read * l.unit ? nothing : followers(log).map(follower)}</ul>`;
}

/** Returns a follower's status in a word or two. The follower's bar shows the details. */
function shortFollowerStatus(r: Replica, short: boolean): string {
  if (r.diverged >= 0 && r.leo > r.diverged) return words.differs;
  if (isOutOfSync(r) && r.state === ReplicaState.catchesUp) return short ? words.outShort : words.outOfSync;
  return whatItIs[r.state]?.() ?? words.inSync;
}

/** The status of a follower whose state alone says what is wrong. */
export const whatItIs: Record<number, () => string> = {
  [ReplicaState.offline]: () => words.offline,
  [ReplicaState.silent]: () => words.noAnswer,
  [ReplicaState.diskless]: () => words.diskless,
  [ReplicaState.added]: () => words.added,
  [ReplicaState.removed]: () => words.removed,
};
