import { html, nothing, type TemplateResult } from "lit";
import { words } from "../lang/stage.ts";
import type { Frame } from "../source/frame.ts";
import type { Layout } from "./layout.ts";
import { lettersIn, shortGroup, shortMember, shortTopic } from "./names.ts";

// The list that replaces the picture when a topic has too many partitions. It shows each partition as a number, its owner
// and a bar for its lag. One partition is drawn in full above the list.

/** One entry of the list: a partition, with its owner and its lag in one group. */
export interface Listed {
  log: number;
  owner: string;
  lag: number;
  problem: string;
}

export function listed(frame: Frame, group: number): Listed[] {
  const list = frame.logs.map(({ problem }, log) => ({ log, owner: "", lag: 0, problem }));
  for (const mark of frame.marks) {
    const item = mark.group === group ? list[mark.log] : undefined;
    if (!item) continue;
    item.lag = mark.lag;
    item.owner = frame.groups[group]!.members[mark.member]?.name ?? words.nobody;
  }
  return list;
}

/**
 * Returns the first partition with a problem, or else the partition with the largest lag. That partition is drawn
 * in full until the user chooses another.
 */
export const mostLagging = (list: Listed[]): number =>
  list.find((item) => item.problem)?.log ??
  list.reduce((best, item) => (item.lag > (list[best]?.lag ?? 0) ? item.log : best), 0);

/** The longest topic name that fits into the label of a partition, in characters. */
const maxLabelLength = 12;

export function partitionList(
  frame: Frame,
  group: number,
  here: number,
  l: Layout,
  choose: (log: number) => void,
): TemplateResult {
  const list = listed(frame, group);
  const maxLag = Math.max(10, ...list.map((item) => item.lag));
  const name = frame.groups[group]?.name ?? "";
  const several = frame.topics.filter((t) => t.inView).length > 1;
  const count = list.length < frame.partitions ? words.these(list.length) : words.allOf(list.length);
  const caption = name ? words.withOwners(count, shortGroup(frame, frame.groups[group]!, 30)) : `${count}:`;
  // A long topic name is not repeated for each partition. It has a line of its own. On a phone, the long names of
  // an application's members need that space too.
  const crowded = l.right < 400 * l.unit && list.some((item) => item.owner.length > 2 * maxLabelLength);
  const titled = several && (crowded || frame.topics.some((t) => t.inView && t.name.length > maxLabelLength));
  return html`<section class="all-partitions" .style=${`left:${l.inset}px;top:${l.rows[0]?.bottom ?? 0}px`}>
    ${l.terse ? nothing : html`<p>${caption}</p>`}
    <div class="grid ${titled ? "titled" : several ? "several" : ""}" data-stop>${list.map((item) => {
      const log = frame.logs[item.log]!;
      const label = (several ? `${frame.topics[log.topic]?.name ?? ""}-` : "") + log.partition;
      return html`${
        titled && log.partition === 0
          ? html`<b class="topic">${shortTopic(frame, log.topic, lettersIn(l.right - l.inset, 16 * l.unit))}</b>`
          : nothing
      }<button type="button" aria-pressed=${item.log === here} class=${log.problem ? "bad" : ""}
        aria-label=${`${words.listed(label, item.owner, item.lag)} ${log.problem}`.trim()} @click=${() => choose(item.log)}>
        <b>${titled ? log.partition : label}</b> <span>${
          log.problem ||
          (item.owner && shortMember(frame.groups[group]!, item.owner, l.right < 400 * l.unit ? 6 : 10))
        }</span>${item.lag < 0 ? html`<em>?</em>` : nothing}<i .style=${`width:${item.lag > 0 ? Math.max(2, (100 * item.lag) / maxLag) : 0}%`}></i></button>`;
    })}</div></section>`;
}
