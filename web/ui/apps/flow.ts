import { html, LitElement, nothing, svg, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { addStyles } from "../common/add-styles.ts";
import { shortName } from "../common/short-names.ts";
import { words } from "../lang/apps.ts";
import { type Box, type Point, route } from "./arrow-routing.ts";
import css from "./flow.lazy.css";
import type { App, Arrow, Flow, Node, Store } from "./view-model.ts";

addStyles(css);

/** The smallest width of a node and of the gap between two nodes, in rem. With less room, records flow downwards. */
const least = { node: 5.5, gap: 4.5 };
/** With this much width for each column, in rem, all nodes have the same, larger size. */
const roomyRem = 18;
/** The maximum number of letters of a name in a node. */
const maxLetters = 30;

/** The corners of an arrow and the place of its label, in px from the top left corner of the element. */
type Route = ReturnType<typeof route>;

/** Describes a flow for a screen reader. */
const spoken = (flow: Flow): string =>
  [words.rate(flow.rate), flow.lag < 0 ? "" : words.lag(flow.lag), flow.note].filter(Boolean).join(", ");

/** Draws the topics and the parts of an application in a grid, and joins them with arrows. */
@customElement("partita-flow")
export class PartitaFlow extends LitElement {
  @property({ attribute: false }) app!: App;
  @property({ attribute: false }) showTopic!: (topic: string) => void;
  private widthRem = 0;
  @state() private routes: Route[] = [];
  private resized = new ResizeObserver(() => this.requestUpdate());

  protected override createRenderRoot(): HTMLElement {
    return this;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.resized.observe(this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.resized.disconnect();
  }

  private get nodes(): Node[] {
    return this.app.nodes ?? [];
  }

  private get columns(): number {
    return (this.nodes.at(-1)?.column ?? 0) + 1;
  }

  private get flowsDown(): boolean {
    return this.widthRem < this.columns * (least.node + least.gap) - least.gap;
  }

  protected override willUpdate(): void {
    const rem = parseFloat(getComputedStyle(document.documentElement).fontSize);
    const { clientWidth } = this.parentElement!;
    this.widthRem = (clientWidth - 2 * parseFloat(getComputedStyle(this.parentElement!).paddingLeft)) / rem;
    this.classList.toggle("down", this.flowsDown);
    this.classList.toggle("roomy", this.widthRem >= this.columns * roomyRem);
  }

  /** Measures the nodes, and renders again if an arrow has moved. */
  protected override updated(): void {
    const down = this.flowsDown;
    const boxes = [...this.querySelectorAll<HTMLElement>(".node")].map((node): Box => {
      const x = [node.offsetLeft, node.offsetLeft + node.offsetWidth] as const;
      const y = [node.offsetTop, node.offsetTop + node.offsetHeight] as const;
      const [[start, end], [low, high]] = down ? [y, x] : [x, y];
      // An arrow that points down stands near the left edge, so that its label has room.
      const port = down ? Math.min(high, low + 20) : (low + high) / 2;
      return { start, end, low, high, port, isPart: node.classList.contains("part") };
    });
    const outside = Math.max(...boxes.map((box) => box.high)) + 8;
    const toPage = ([along, across]: Point): Point => (down ? [across, along] : [along, across]);
    const routes = (this.app.arrows ?? []).map((arrow) => {
      const { points, label } = route(
        arrow.path.map((i) => boxes[i]!),
        outside,
      );
      return { points: points.map(toPage), label: toPage(label) };
    });
    if (JSON.stringify(routes) !== JSON.stringify(this.routes)) this.routes = routes;
  }

  private shorten(name = ""): string {
    const all = this.nodes.flatMap((node) => [node, ...(node.stores ?? [])]).map((one) => one.name ?? "");
    return shortName(name, all, maxLetters);
  }

  private topicButton(topic: string, name?: string): TemplateResult {
    return html`<button type="button" title=${words.showTopic(topic)} @click=${() => this.showTopic(topic)}>${this.shorten(name)}</button>`;
  }

  private store = (store: Store): TemplateResult =>
    html`<li><small>${words.store}
      <span>${words.writes(store.rate)}</span></small>
      ${this.topicButton(store.topic, store.name)}
      <small>${words.changelog(store.records)}</small></li>`;

  /** Describes the arrows that arrive at a node, because a screen reader does not see the lines. */
  private arrivals(index: number): string {
    const say = this.nodes[index]!.kind === "part" ? words.readsFrom : words.receivesFrom;
    return (this.app.arrows ?? [])
      .filter((arrow) => arrow.path.at(-1) === index)
      .map((arrow) =>
        say(this.nodes[arrow.path[0]!]!.name!, spoken(arrow) + (arrow.guess ? `, ${words.guess}` : "")),
      )
      .join(" ");
  }

  private node = (node: Node, index: number): TemplateResult => {
    const [along, across] = [`${node.column + 1}`, `${node.row + 1} / span ${node.rows}`];
    const place = `grid-row:${this.flowsDown ? along : across};grid-column:${this.flowsDown ? across : along}`;
    if (node.kind === "bend") return html`<li class="node bend" aria-hidden="true" .style=${place}></li>`;
    const { reader } = node;
    const traits = `${node.state ?? ""} ${node.internal ? "internal" : ""} ${node.rows > 1 ? "spans" : ""}`;
    return html`<li class="node ${node.kind} g${node.hue ?? 0} ${traits}" .style=${place}>
      ${
        node.topic
          ? html`<small>${node.role}</small> ${this.topicButton(node.topic, node.name)}`
          : html`<h2>${this.shorten(node.name)} <small>${node.role}${node.note ? html` <b>${node.note}</b>` : nothing}</small></h2>`
      }
      ${node.bars ? html`<span class="bars">${node.bars.map((bar) => html`<i .style=${`--lag:${bar}%`}></i>`)}</span>` : nothing}
      ${node.topic && node.note ? html`<span>${node.note}</span>` : nothing}
      <span class="unseen">${this.arrivals(index)}</span>
      ${node.stores ? html`<ul>${node.stores.map(this.store)}</ul>` : nothing}
      ${reader ? html`<p class=${reader.state}><small>${words.readBy(reader.group)}</small> ${spoken(reader)}</p>` : nothing}</li>`;
  };

  private line(arrow: Arrow, { points }: Route): TemplateResult {
    const [x, y] = points.at(-1)!;
    return svg`<g class="${arrow.state} ${arrow.guess ? "guess" : ""}"><polyline points=${points.join(" ")} />
      ${arrow.rate > 0 ? svg`<polyline class="records" points=${points.join(" ")} />` : nothing}
      <path d="M0 0l-8 -4.5v9z" transform="translate(${x} ${y}) rotate(${this.flowsDown ? 90 : 0})" /></g>`;
  }

  private label(arrow: Arrow, { label: [x, y] }: Route): TemplateResult {
    return html`<p class="label ${arrow.state}" .style=${`left:${x}px;top:${y}px`}>
      <b>${arrow.lag < 0 ? nothing : words.lag(arrow.lag)}</b><span>${arrow.rate < 0 ? nothing : words.rate(arrow.rate)}</span><em>${arrow.note}</em></p>`;
  }

  protected override render(): TemplateResult {
    const arrows = (this.app.arrows ?? []).slice(0, this.routes.length);
    return html`<ol aria-label=${words.flow} .style=${`--columns:${this.columns}`}>${this.nodes.map(this.node)}</ol>
      <div aria-hidden="true"><svg>${arrows.map((arrow, i) => this.line(arrow, this.routes[i]!))}</svg>
        ${arrows.map((arrow, i) => this.label(arrow, this.routes[i]!))}</div>`;
  }
}
