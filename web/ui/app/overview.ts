import { html, nothing, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { addStyles } from "../common/add-styles.ts";
import { count } from "../common/format.ts";
import { LightElement } from "../common/light-element.ts";
import { words } from "../lang/watch.ts";
import type { Session } from "../source/session.ts";
import css from "./overview.lazy.css";
import { type Hour, lastHour } from "./recent-events.ts";

addStyles(css);

/**
 * A set of partitions, grouped by topic (web/monitor/poller/overview.go). The lists may be truncated, but the counts are
 * complete.
 */
interface Places {
  count: number;
  topics: { topic: string; count: number; partitions: number[] }[];
}

interface Overview {
  down: number[];
  leaderless: Places;
  underReplicated: Places;
  moving: Places;
  /** True if a part of the cluster could not be read, so a count of 0 proves nothing. */
  partly: boolean;
}

interface Lags {
  /** True if the cluster may have more groups than the list. */
  partly: boolean;
  count: number;
  groups: { name: string; state: string; lag: number | null; partly: boolean; topics: string[] }[];
}

/** The delay between a response and the next poll, for each query, in ms. */
const again = { overview: 1000, hour: 2000, lags: 5000 };

/** An overview of a real cluster for an on-call engineer: what is down, and which groups have the most lag. */
@customElement("partita-overview")
export class PartitaOverview extends LightElement {
  @property({ attribute: false }) session!: Session;
  @property({ attribute: false }) choose!: (kind: string, name: string) => void;
  @state() private overview: Overview | null = null;
  @state() private hour: Hour | null = null;
  @state() private allHour = false; // show all events, not only the newest
  @state() private lags: Lags | null = null;
  private later: Partial<Record<keyof typeof again, ReturnType<typeof setTimeout>>> = {};

  override connectedCallback(): void {
    super.connectedCallback();
    void this.poll("overview");
    void this.poll("hour");
    void this.poll("lags");
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    for (const timer of Object.values(this.later)) clearTimeout(timer);
  }

  private async poll(question: keyof typeof again): Promise<void> {
    const answer = await this.session.ask(question);
    if (!this.isConnected) return;
    if (!answer.failed) this[question] = JSON.parse(answer.text);
    this.later[question] = setTimeout(() => void this.poll(question), again[question]);
  }

  private link = (kind: string, name: string, text = name): TemplateResult => {
    const go = (event: MouseEvent): void => {
      if (event.ctrlKey || event.metaKey || event.shiftKey) return; // let the browser open the link in a new tab
      event.preventDefault();
      this.choose(kind, name);
    };
    return html`<a href="#${new URLSearchParams({ [kind]: name })}" @click=${go}>${text}</a>`;
  };

  private places({ topics, count: all }: Places): TemplateResult[] {
    const named = topics.reduce((sum, t) => sum + t.count, 0);
    const list = topics.map(
      (t) =>
        html`<span>${this.link("topic", t.topic)} ${t.partitions.join(", ")}${t.count > t.partitions.length ? "…" : ""}</span> `,
    );
    return named < all ? [...list, html`<span>${words.more(all - named)}</span>`] : list;
  }

  private fact(label: string, n: number, which: unknown, grave = true): TemplateResult {
    const unknown = n === 0 && this.overview?.partly;
    return html`<li
      class=${
        unknown ? "some" : n === 0 ? "" : grave ? "bad" : "some"
      }>${label}<b>${unknown ? "?" : count(n)}</b>${n === 0 ? nothing : html`<small>${which}</small>`}</li>`;
  }

  private table({ groups, count: all, partly }: Lags): TemplateResult {
    const note = partly ? html`<p>${words.groupsMissing}</p>` : nothing;
    if (all === 0) return partly ? html`${note}` : html`<p>${words.noGroups}</p>`;
    return html`<table>
      <thead><tr><th scope="col">${words.group}</th><th scope="col" class="lag">${words.lag}</th>
      <th scope="col">${words.state}</th><th scope="col">${words.topics}</th></tr></thead>
      <tbody>${groups.map(
        (g) => html`<tr>
        <th scope="row">${this.link("group", g.name)}</th>
        <td class="lag">${
          g.lag === null
            ? g.state && !g.partly
              ? words.uncommitted
              : words.unknown
            : g.partly
              ? words.atLeast(count(g.lag))
              : count(g.lag)
        }</td>
        <td>${g.state || words.silent}</td>
        <td>${g.topics.map((name, i) => html`${i ? ", " : ""}${this.link("topic", name)}`)}</td></tr>`,
      )}</tbody></table>${all > groups.length ? html`<p>${words.moreGroups(all - groups.length)}</p>` : nothing}${note}`;
  }

  protected override render(): TemplateResult {
    const o = this.overview;
    return html`<div class="overview" tabindex="0" role="region" aria-label=${words.whole}>
      ${
        o &&
        html`<ul>
        ${this.fact(words.leaderless, o.leaderless.count, this.places(o.leaderless))}
        ${this.fact(
          words.down,
          o.down.length,
          o.down.map((id) => html`<span>${this.link("broker", String(id))}</span>`),
        )}
        ${this.fact(words.underReplicated, o.underReplicated.count, this.places(o.underReplicated))}
        ${this.fact(words.moving, o.moving.count, this.places(o.moving), false)}</ul>`
      }
      ${this.hour && lastHour(this.hour, this.allHour, () => (this.allHour = true), this.link)}
      ${this.lags ? this.table(this.lags) : html`<p>${words.counting}</p>`}</div>`;
  }
}
