import { html, nothing, type TemplateResult } from "lit";
import { formatTime } from "../common/format.ts";
import { translate } from "../lang/sentences.ts";
import { words } from "../lang/watch.ts";
import { Tone } from "../source/frame.ts";

/** The recent events of a real cluster (web/monitor/poller/recent_events.go). Times are Unix ms; 0 means unknown. */
export interface Hour {
  since: number;
  events: RecentEvent[]; // newest first
  unseen: string; // why events may be missing; empty if the list is complete
}

export interface RecentEvent {
  after: number;
  at: number;
  lasts: boolean;
  left?: number; // number of partitions still affected; undefined means all
  overAfter?: number;
  over?: number;
  times: number;
  tone: Tone;
  text: string;
  about?: string; // the subject of the event, such as "group billing"
}

/** Number of events that are shown until the user expands the list. */
const few = 5;

/** Formats the time range in which an event happened: from the poll before it to the poll after it. */
function between(after: number, at: number): string {
  const [from, to] = [formatTime(after, true), formatTime(at, true)];
  return after === 0 ? words.before(to) : from === to ? to : `${from}–${to}`;
}

/** Describes how often an event occurred, and whether it continues or when it ended. */
function outcomeText(one: RecentEvent): string {
  const last = one.times > 1 ? `${words.times(one.times)} ` : "";
  if (one.lasts) return last + (one.left ? words.lastsFor(one.left) : words.lasts);
  return last + (one.over ? words.over(between(one.overAfter ?? 0, one.over)) : "");
}

/** Renders the events of the last hour as a list. Each event links to its topic, group or broker. */
export function lastHour(
  hour: Hour,
  all: boolean,
  showAll: () => void,
  link: (kind: string, name: string, text: string) => TemplateResult,
): TemplateResult {
  const line = (one: RecentEvent): TemplateResult => {
    const [kind = "", ...parts] = one.about?.split(" ") ?? [];
    const name = parts.join(" "); // a group name may contain spaces
    const text = translate(one.text);
    return html`<li class=${one.tone === Tone.bad || one.tone === Tone.warn ? (one.lasts ? "bad" : "some") : ""}><time>${between(one.after, one.at)}</time>
      <span>${name ? link(kind, name, text) : text} <small>${outcomeText(one)}</small></span></li>`;
  };
  const shown = all ? hour.events : hour.events.slice(0, few);
  return html`<h3 title=${words.aboutHappened}>${words.happened(formatTime(hour.since, true))}</h3>
    ${hour.unseen ? html`<p>${translate(hour.unseen)}</p>` : nothing}
    ${hour.events.length === 0 ? html`<p>${words.quiet}</p>` : html`<ol>${shown.map(line)}</ol>`}
    ${shown.length < hour.events.length ? html`<button type="button" class="plain" @click=${showAll}>${words.all(hour.events.length)}</button>` : nothing}`;
}
