import { html, nothing, type TemplateResult } from "lit";
import { addStyles } from "../common/add-styles.ts";
import { captionLine } from "../common/script-header.ts";
import { notifyEmbedder } from "../figure/embed-messaging.ts";
import { words as lesson } from "../lang/lesson.ts";
import { words } from "../lang/task.ts";
import { playsByItself } from "../player/player.ts";
import type { Frame } from "../source/frame.ts";
import { unbroken } from "./lines.ts";
import { type Phase, Sequel } from "./sequel.ts";
import { linesOf, nodesOf, partOf, textOf } from "./text.ts";
import css from "./ways.lazy.css";

addStyles(css);

/** One way of a choice: its texts, and what happened when it was played. */
interface Way {
  label: string;
  term: string; // the technical name of the way; can be empty
  lines: string[];
  result: string;
  why: Node[]; // explains the result, and lists the settings
  won?: boolean; // whether it has reached the goals; undefined until it was played
  picture?: SVGSVGElement; // its last picture
}

const readWay = (li: HTMLElement): Way => ({
  label: textOf(li, "label"),
  term: textOf(li, "term"),
  lines: linesOf(li.dataset["lines"]),
  result: textOf(li, "result"),
  why: [...nodesOf(li, "why"), ...nodesOf(li, "settings")],
});

const captionOf = (line: string): string | undefined => captionLine.exec(line)?.[1]?.trim();

/** A task that is a choice. The engine plays each way that the learner picks, until one reaches the goals. */
export class Ways extends Sequel {
  private list = partOf(this.lesson.rest, "ways")!;
  private ways = [...this.list.children].map((li) => readWay(li as HTMLElement));
  private start = linesOf(this.list.dataset["lines"]); // leads to the task
  private situation = nodesOf(this.lesson.rest, "turn");
  private shown: Way | null = null; // the way on the stage
  private playing = false;
  private prepared: Promise<void> | null = null; // ends when the stage shows the beginning of the task
  private step = 0; // the step of the question whose picture stands; -1 while lines play

  get marks(): boolean[] {
    return this.text.goals.map(() => this.ways.some((way) => way.won));
  }

  override part(phase: Phase): TemplateResult {
    return phase === "type" || phase === "seen" || phase === "choose" ? this[phase]() : super.part(phase);
  }

  async begin(): Promise<void> {
    const wasSeen = history.state !== null; // the learner has reloaded the page, or has come back to it
    await this.answerQuestion(async (lines) => {
      if (wasSeen) await this.cluster.play(lines, "end");
      else if (this.lesson.drawer === "terminals") await this.instruct(lines);
      else await this.cluster.play(lines);
    });
    await this.lesson.turn("seen");
  }

  /** Plays lines that the learner types into terminals, one step at a time. */
  private async instruct(lines: string[]): Promise<void> {
    const follow = (event: Event): void => {
      const { step, moves } = (event as CustomEvent<Frame>).detail.story;
      this.step = moves ? -1 : step;
      this.lesson.requestUpdate();
    };
    this.cluster.stage.addEventListener("frame", follow);
    await this.lesson.turn("type");
    await this.cluster.play(lines, "still");
    this.cluster.stage.removeEventListener("frame", follow);
  }

  /** Replaces the cluster with the result of some lines, at once. */
  private async jumpTo(lines: string[]): Promise<void> {
    this.cluster.stage.commands.entries = [];
    await this.cluster.stage.replay([...lines, "pause", "fork forget"].join("\n"));
    this.cluster.stage.scene = lines.map(captionOf).filter(Boolean).at(-1) ?? "";
  }

  private takeTurn = (): Promise<void> =>
    this.lesson.attempt(async () => {
      this.prepared = this.jumpTo(this.start);
      await Promise.all([this.lesson.turn("choose"), this.prepared]);
    });

  /** Makes a way the present one. The other ways that were played keep their last pictures below the stage. */
  private show(way: Way): void {
    const { stage } = this.cluster;
    this.shown = way;
    const others = this.ways.filter((other) => other !== way && other.picture);
    const figure = (other: Way): TemplateResult =>
      html`<figure>${other.picture}<figcaption>${other.label} ${resultOf(other)}</figcaption></figure>`;
    stage.results = others.length > 0 ? html`<div class="results">${others.map(figure)}</div>` : nothing;
  }

  private pick = (way: Way): Promise<void> =>
    this.lesson.attempt(async () => {
      if (this.playing) return;
      this.playing = true;
      try {
        const isFirst = !this.shown;
        this.show(way);
        this.lesson.requestUpdate();
        await (isFirst ? this.prepared : this.jumpTo(this.start));
        await this.cluster.play(way.lines);
        await this.cluster.look();
        await new Promise(requestAnimationFrame); // the last picture is drawn now; later the learner can go back
        way.picture = copyOf(this.cluster.stage.querySelector("svg.picture")!);
        await this.judge(way);
      } finally {
        this.playing = false;
        this.lesson.requestUpdate();
      }
      await this.lesson.updateComplete;
      this.lesson.querySelector(".ways ~ :last-child")?.scrollIntoView({ block: "nearest" });
    });

  private async judge(way: Way): Promise<void> {
    const { goals } = this.text;
    const isFirstWin = !way.won;
    way.won = (await this.cluster.findTrueOption([{ conditions: goals.map((goal) => goal.expect) }])) === 0;
    if (!way.won || !isFirstWin) return;
    const { time } = await this.cluster.look();
    for (const [i, { says }] of goals.entries())
      notifyEmbedder({ partita: "goal", id: i + 1, says, at: time });
    this.lesson.send("partita-goal");
    this.recordWin();
  }

  /** Ends the lesson with the picture of the way that works. With terminals, the clock then runs for the learner. */
  private conclude = (): Promise<void> =>
    this.lesson.attempt(async () => {
      const winner = this.ways.find((way) => way.won)!;
      if (this.shown !== winner) {
        this.show(winner);
        await this.jumpTo(this.start);
        await this.cluster.play(winner.lines, "end");
      }
      if (this.lesson.drawer === "terminals") await this.cluster.runOn();
      await this.lesson.turn("done");
    });

  private type(): TemplateResult {
    const steps = this.text.ask.lines.join("\n").split(/^#.*/m);
    const lines = this.step > 0 ? [...(steps[this.step] ?? "").matchAll(/^terminal (\d) (.*)/gm)] : [];
    const next = playsByItself() ? "story next" : `story go ${this.step + 1}`;
    return html`<h2 tabindex="-1">${lines.length > 0 ? words.inTerminal(lines[0]![1]!) : lesson.watch}</h2>
      <ol class="solution">${lines.map((line) => html`<li><code>${unbroken(line[2]!)}</code></li>`)}</ol>
      <div class="row"><button type="button" class="primary" aria-disabled=${this.step < 1} @click=${() => this.step > 0 && this.cluster.do(next)}>${words.type}</button></div>`;
  }

  private seen(): TemplateResult {
    return html`<div tabindex="-1">${this.outcome}</div><div class="row">
      <button type="button" class="primary" @click=${this.takeTurn}>${words.yourTurn}</button></div>`;
  }

  private choose(): TemplateResult {
    const { shown, playing } = this;
    const card = (way: Way): TemplateResult =>
      html`<button type="button" class=${way === shown ? "mine" : ""} aria-disabled=${playing} @click=${() => this.pick(way)}>
        <span>${way.label}</span> <small>${way.term}</small> ${playing && way === shown ? html`<b>${words.plays}</b>` : resultOf(way)}</button>`;
    const onward = this.ways.some((way) => way.won)
      ? html`<div class="row"><button type="button" class="primary" @click=${this.conclude}>${words.conclude}</button></div>`
      : html`<p><b>${words.tryAnother}</b></p>`;
    const isOver = shown && !playing;
    return html`<h1 tabindex="-1">${words.yourTurn}</h1><div class="told">${this.situation}</div><h2>${this.text.task}</h2>
      <div class="bets ways">${this.ways.map(card)}</div>
      <div class="told" role="status">${isOver ? shown.why : nothing}</div>${isOver ? onward : nothing}`;
  }
}

const resultOf = ({ won, result }: Way): TemplateResult | typeof nothing =>
  won === undefined ? nothing : html`<b class=${won ? "won" : "lost"}>${won ? "✓" : "✗"} ${result}</b>`;

/** Returns a copy of the picture, without its empty margin. */
function copyOf(picture: SVGSVGElement): SVGSVGElement {
  const copy = picture.cloneNode(true) as SVGSVGElement;
  const { y, height } = picture.getBBox();
  copy.setAttribute("viewBox", `0 ${y - 4} ${picture.viewBox.baseVal.width} ${height + 8}`);
  copy.classList.remove("picture");
  return copy;
}
