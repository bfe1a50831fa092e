import { html, nothing, svg, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { count } from "../common/format.ts";
import { LightElement } from "../common/light-element.ts";
import { type Curve, type Label, labelHeight, type Plot, type Point, plot } from "./plot.ts";
import type { Report } from "./trials.ts";

const pathOf = (points: Point[]): string =>
  `M${points.map(([x, y]) => `${x.toFixed(1)} ${y.toFixed(1)}`).join("L")}`;

/** Returns the short stroke that ties a name to its line. */
const leaderOf = ({ anchor, x, y, width }: Label): string =>
  pathOf([
    anchor,
    [Math.min(Math.max(anchor[0], x + 4), x + width - 4), y < anchor[1] ? y + labelHeight - 1 : y + 2],
  ]);

/** One chart with a line for each remedy. Screen readers skip the picture, because the table has the same results. */
@customElement("partita-helps-chart")
export class PartitaHelpsChart extends LightElement {
  @property({ attribute: false }) report!: Report;
  @property({ attribute: false }) past: Point[] = [];
  @property({ attribute: false }) pointed = -1; // the id of the highlighted row
  @state() private size: Point | null = null;
  private ruler = document.createElement("canvas").getContext("2d")!;
  private observer = new ResizeObserver(([entry]) => {
    this.size = [entry!.contentRect.width, entry!.contentRect.height];
  });

  protected override firstUpdated(): void {
    this.ruler.font = `600 14px ${getComputedStyle(this).fontFamily}`;
    this.observer.observe(this.querySelector(".plot")!);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.observer.disconnect();
  }

  protected override render(): TemplateResult {
    const { report, size } = this;
    const layout =
      size && plot(report, this.past, this.pointed, size, (text) => this.ruler.measureText(text).width);
    return html`<h2>${report.chart}</h2><div class="plot"><svg aria-hidden="true">${layout ? this.draw(layout, size[0]) : nothing}</svg></div>`;
  }

  private draw({ bottom, now, past, curves, ticks, scale, labels }: Plot, width: number): TemplateResult {
    const isPointed = ({ row }: Pick<Curve, "row">): boolean => row.id === this.pointed;
    const classOf = (one: Pick<Curve, "row">): string =>
      `${one.row.outcome} ${one.row.id === 0 ? "idle" : ""} ${isPointed(one) ? "pointed" : ""}`;
    const front = curves.find(isPointed);
    return svg`<path class="axis" d="M0 ${bottom + 0.5}H${width}"></path><path class="grid" d="M0 ${scale.y}H${width}"></path>
      <path class="now" d="M${now} 0V${bottom}"></path>
      ${front?.row.outcome === "works" ? svg`<path class="area" d="${pathOf(front.points)}V${bottom}H${now}Z"></path>` : nothing}
      ${[...curves.filter((curve) => curve !== front).reverse(), ...(front ? [front] : [])].map(
        (curve) => svg`<path
          class="curve ${classOf(curve)}" d=${pathOf(curve.points)}></path>`,
      )}
      ${past.length > 0 ? svg`<path class="past" d=${pathOf(past)}></path>` : nothing}
      <text class="value" x="0" y=${scale.y - 4}>${count(scale.value)}</text>
      ${ticks.map(({ x, text }) => svg`<text x=${x} y=${bottom + 19} text-anchor=${x > width - 24 ? "end" : "middle"}>${text}</text>`)}
      ${labels.map(
        (label) => svg`<path class="leader" d=${leaderOf(label)}></path><text class=${classOf(label)}
          x=${label.x} y=${label.y + labelHeight - 4}>${label.text}</text>`,
      )}`;
  }
}
