import { html, nothing, type TemplateResult } from "lit";
import { customElement, property } from "lit/decorators.js";
import { duration, formatTime } from "../common/format.ts";
import { words } from "../lang/group-panel.ts";
import type { Era, EraCell, Frame, Group } from "../source/frame.ts";
import { Memory } from "./frame-item-cache.ts";
import { GroupPanel } from "./group-panel.ts";

const hues = 6;
const patterns = 3;
const maxEras = 12;
/**
 * Thresholds for how long a partition had no reader, in ms. Each threshold that is reached makes the hatched edge
 * of the table cell wider.
 */
const pauseSteps = [1, 400, 1500, 5000, 15_000];

/**
 * A table of rebalances, with a row for each partition and a column for each generation, coloured by owner. A
 * partition that moved has a ring. A hatched edge shows how long no consumer read the partition. An eager
 * rebalance hatches every row. A cooperative rebalance hatches only the partitions that move.
 */
@customElement("partita-ribbon")
export class PartitaRibbon extends GroupPanel {
  /** True if the user can select a cell to ask why. False for a real cluster, where the causes are unknown. */
  @property({ type: Boolean }) asks = false;
  protected readonly name = words.ribbon;
  private memory = new Memory<Era>(
    maxEras,
    (era) => String(era.epoch),
    (era) => era.at,
  );
  private of = "";
  private at = ""; // the key of the cell that has the keyboard focus
  private owners: string[] = []; // owner names in order of first appearance; the index selects the colour

  protected body(frame: Frame, group: Group): TemplateResult {
    if (this.of !== group.name) {
      this.of = group.name;
      this.memory.clear();
      this.owners = [];
    }
    const eras = this.memory
      .merge(group.eras, frame.time)
      // Drop a generation if a later entry has the same or a lower epoch. Such a generation belongs to an earlier
      // simulation run.
      .filter((era, i, all) => all.slice(i + 1).every(({ epoch }) => epoch > era.epoch));
    if (eras.length === 0) return html`<p class="hint">${words.noEras}</p>`;
    const logs = [...new Set(eras.flatMap((era) => era.cells.map((c) => c.log)))]
      .filter((i) => frame.logs[i])
      .sort((a, b) => a - b);
    for (const era of eras)
      for (const c of era.cells) if (c.owner && !this.owners.includes(c.owner)) this.owners.push(c.owner);
    const several = new Set(logs.map((i) => frame.logs[i]!.topic)).size > 1;
    const cells = eras.flatMap((era) => logs.map((i) => `${era.epoch}/${i}`));
    if (!cells.includes(this.at)) this.at = cells.at(-logs.length) ?? "";
    const label = (i: number): string =>
      (several ? `${frame.topics[frame.logs[i]!.topic]?.name ?? ""}-` : "") + frame.logs[i]!.partition;
    const summaryCells = eras.map(
      (era) =>
        html`<td><span>${words.moved(movesOf(era))}</span> <span>${pauseOf(era) > 0 ? words.pausedFor(seconds(pauseOf(era))) : words.notPaused}</span></td>`,
    );
    return html`<p class="sum"><b>${words.sum(
      eras.reduce((n, e) => n + movesOf(e), 0),
      seconds(eras.reduce((n, e) => n + pauseOf(e), 0)),
    )}</b> ${words.ribbonHow} ${this.asks ? words.ribbonWhy : nothing}</p>
      <div class="ribbon-scroll" tabindex="0" role="region" aria-label=${words.ribbonTable(group.name)}>
      <table class="ribbon ${logs.length > 16 ? "dense" : ""}" @keydown=${(event: KeyboardEvent) => this.keys(event, eras, logs)}>
        <thead><tr><td></td>${eras.map((era) => html`<th scope="col" class=${era.at > frame.time ? "ahead" : ""}>${this.head(frame, era)}</th>`)}</tr></thead>
        <tbody>${logs.map((i) => html`<tr><th scope="row">${label(i)}</th>${eras.map((era) => this.cell(era, i, frame, group))}</tr>`)}</tbody>
        <tfoot><tr><td></td>${summaryCells}</tr></tfoot>
      </table></div>`;
  }

  private head(frame: Frame, era: Era): TemplateResult {
    const at = formatTime(era.at, frame.live);
    if (era.epoch < 0) return html`<time>${at}</time>`; // a real cluster does not report the generation
    if (frame.live) return html`<b>${era.epoch}</b> <time>${at}</time>`;
    return html`<button type="button" aria-label="${era.epoch} ${at}: ${words.goTo(words.generation(era.epoch))}"
      title=${words.goTo(at)} @click=${() => this.go(era.at)}><b>${era.epoch}</b> <time>${at}</time></button>`;
  }

  /** Moves the focus between cells with the arrow keys. All cells together are a single tab stop. */
  private keys(event: KeyboardEvent, eras: Era[], logs: number[]): void {
    const step = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] }[event.key];
    if (!step || !(event.target as Element).matches(".owned")) return;
    event.preventDefault();
    const [epoch, log] = this.at.split("/").map(Number);
    const era = eras[eras.findIndex((e) => e.epoch === epoch) + step[0]!];
    const row = logs[logs.indexOf(log!) + step[1]!];
    if (!era || row === undefined) return;
    this.at = `${era.epoch}/${row}`;
    this.requestUpdate();
    void this.updateComplete.then(() => this.querySelector<HTMLElement>(`[data-cell="${this.at}"]`)?.focus());
  }

  /**
   * Asks the engine why a partition has its owner. If the generation began after the time now shown, first seeks
   * to that generation.
   */
  private choose(era: Era, group: string, partition: string, frame: Frame): void {
    if (era.at > frame.time) this.go(era.at);
    this.ask("owned", group, partition, String(era.epoch));
  }

  private cell(era: Era, log: number, frame: Frame, group: Group): TemplateResult {
    const c = era.cells.find((item) => item.log === log);
    const ahead = era.at > frame.time ? " ahead" : "";
    const at = frame.logs[log]!;
    const partition = `${frame.topics[at.topic]?.name ?? ""}-${at.partition}`;
    const key = `${era.epoch}/${log}`;
    const button = (text: string, body: TemplateResult): TemplateResult =>
      !this.asks
        ? html`<span class="owned">${body}</span>`
        : html`<button type="button" class="owned" data-cell=${key} tabindex=${key === this.at ? 0 : -1}
          aria-label=${words.why(partition, words.generation(era.epoch), text)} @focus=${() => (this.at = key)}
      @click=${() => this.choose(era, group.name, partition, frame)}>${body}</button>`;
    if (!c) return html`<td class="none${ahead}">${button(words.nobody, html`<b></b>`)}</td>`;
    const i = this.owners.indexOf(c.owner);
    const look = c.owner ? `k${(i % hues) + 1} pattern${Math.floor(i / hues) % patterns}` : "none";
    const pause = c.paused > 0 ? duration(c.paused) : "";
    const step = pauseSteps.filter((ms) => c.paused >= ms).length;
    const text = words.cell(c.owner || words.nobody, c.moved, pause);
    const cellButton = button(
      text,
      html`${step > 0 ? html`<i class="pause p${step}"></i>` : nothing}<b>${c.owner || "–"}</b>`,
    );
    return html`<td class="${look}${c.moved ? " moved" : ""}${ahead}" title=${text}>${cellButton}</td>`;
  }
}

const movesOf = (era: Era): number => era.cells.filter((c: EraCell) => c.moved).length;
const pauseOf = (era: Era): number => era.cells.reduce((sum, c) => sum + c.paused, 0);
/** Formats milliseconds as seconds with one decimal place. */
const seconds = (ms: number): string => (ms / 1000).toFixed(1);
