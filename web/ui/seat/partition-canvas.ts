import { html, type TemplateResult } from "lit";
import { customElement, property } from "lit/decorators.js";
import { LightElement } from "../common/light-element.ts";
import type { Log, SeatPart } from "../source/frame.ts";
import { Strip } from "../stage/cell-cache.ts";
import { Labels } from "../stage/labels.ts";
import type { Layout } from "../stage/layout.ts";
import { type NamedMark, Tape } from "../stage/partition-row.ts";
import { drawTape } from "../stage/renderer.ts";
import { Sprites } from "../stage/sprites.ts";
import { type Palette, readPalette, watchPalette } from "../stage/theme.ts";

/** Draws the records of one partition that the seat owns, in the same way as the stage. */
@customElement("partita-part")
export class PartitaPart extends LightElement {
  @property({ attribute: false }) owned!: SeatPart;

  private palette: Palette | null = null;
  private sprites: Sprites | null = null;
  private strip: Strip | null = null;
  private layout: Layout | null = null;
  private tape = new Tape();
  private labels = new Labels();
  private ratio = 1;
  private drawnAt = 0;
  private loop = 0;
  private still = matchMedia("(prefers-reduced-motion: reduce)");
  private unwatch = (): void => {};
  private resized = new ResizeObserver(() => this.arrange());

  override connectedCallback(): void {
    super.connectedCallback();
    this.unwatch = watchPalette(() => this.arrange());
    this.resized.observe(this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.unwatch();
    this.resized.disconnect();
    cancelAnimationFrame(this.loop);
  }

  protected override updated(): void {
    if (this.layout) this.draw();
    else this.arrange();
  }

  private arrange(): void {
    const canvas = this.querySelector("canvas");
    const width = this.clientWidth;
    if (!canvas || width === 0) return;
    const unit = parseFloat(getComputedStyle(document.documentElement).fontSize) / 16;
    this.ratio = devicePixelRatio || 1;
    // Round to whole device pixels, so that cells copied from sprites stay sharp.
    const cellW = Math.floor(50 * unit * this.ratio) / this.ratio;
    const cellH = 48 * unit;
    const cells = 8 * unit;
    const height = cells + cellH + 30 * unit;
    this.layout = {
      form: "tapes",
      unit,
      inset: 0,
      left: 0,
      right: width - 2 * unit, // leave room for the outline of the next record's slot
      cellW,
      cellH,
      columns: Math.ceil(width / cellW),
      rulers: false,
      lines: 1,
      lineH: 24 * unit,
      railH: 0,
      heads: [],
      headH: 0,
      rows: [{ top: 0, cells, lines: cells + cellH, bottom: height }],
      owners: [],
      foot: height,
      footH: 0,
      terse: false,
      height,
    };
    canvas.width = Math.round(width * this.ratio);
    canvas.height = Math.round(height * this.ratio);
    canvas.style.width = `${width}px`;
    canvas.style.height = `${height}px`;
    canvas.getContext("2d")!.scale(this.ratio, this.ratio);
    this.palette = readPalette(this);
    this.sprites = new Sprites(cellW - 3 * unit, cellH, this.ratio, this.palette);
    this.strip = new Strip(this.sprites, cellW, width);
    this.tape.end = NaN;
    this.draw();
  }

  private draw = (): void => {
    cancelAnimationFrame(this.loop);
    const { owned: part, layout, palette, sprites, strip } = this;
    if (!layout || !palette || !sprites || !strip) return;
    const now = performance.now();
    const end = Math.max(part.first + part.cells.length, part.hw, part.position, 0);
    const log: Log = {
      topic: 0,
      partition: 0,
      leader: 0,
      leaderEpoch: 0,
      led: -1,
      logStart: part.first,
      hw: part.hw < 0 ? end : part.hw,
      lso: part.hw < 0 ? end : part.hw,
      leo: end,
      first: part.first,
      cells: part.cells,
      words: [],
      replicas: [],
      ranges: [],
      problem: "",
    };
    const mark: NamedMark = {
      log: 0,
      group: 0,
      member: 0,
      committed: part.committed,
      position: part.processed >= 0 ? part.processed : part.position,
      lag: 0,
      processed: part.processed,
      from: "",
      groupName: "",
      owner: "",
      hue: 1,
    };
    const moving = this.tape.step(log, Math.min(100, now - this.drawnAt), this.still.matches);
    this.drawnAt = now;
    const ctx = this.querySelector("canvas")!.getContext("2d")!;
    drawTape({
      ctx,
      layout,
      palette,
      sprites,
      strip,
      labels: this.labels,
      row: layout.rows[0]!,
      log,
      tape: this.tape,
      marks: [mark],
      holder: () => "",
      explains: false,
      own: true,
    });
    if (moving) this.loop = requestAnimationFrame(this.draw);
  };

  protected override render(): TemplateResult {
    return html`<canvas aria-hidden="true"></canvas>`;
  }
}
