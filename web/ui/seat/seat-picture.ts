import { html, type TemplateResult } from "lit";
import { customElement, property } from "lit/decorators.js";
import { LightElement } from "../common/light-element.ts";
import type { Stage } from "../source/frame.ts";
import { Painter } from "../stage/painter.ts";

const shorten = (text: string, letters: number): string => `${[...text].slice(0, letters - 1).join("")}…`;

/** The partitions of a seat, as Go has laid them out (LayoutSeat in engine/explain/stage). */
@customElement("partita-seat-picture")
export class SeatPicture extends LightElement {
  @property({ attribute: false }) stage: Stage | null = null;
  /** Tells the seat's engine the size of this element, in px of the usual font. */
  @property({ attribute: false }) resize: (width: number, height: number) => void = () => {};

  private painter: Painter | null = null;
  private resizes = new ResizeObserver(() => {
    const font = Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16 || 1;
    this.resize(Math.round(this.clientWidth / font), Math.round(this.clientHeight / font));
  });

  override connectedCallback(): void {
    super.connectedCallback();
    this.resizes.observe(this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.resizes.disconnect();
  }

  protected override render(): TemplateResult {
    const viewBox = `0 0 ${this.stage?.width || 1} ${this.stage?.height || 1}`;
    return html`<svg class="shapes" aria-hidden="true" viewBox=${viewBox} preserveAspectRatio="xMinYMin"></svg>`;
  }

  protected override updated(): void {
    this.painter ??= new Painter(this.querySelector("svg")!, shorten);
    this.painter.paint(this.stage?.shapes ?? []);
  }
}
