import { html, nothing, render, type TemplateResult } from "lit";
import { customElement, property } from "lit/decorators.js";
import { addDialog, dialogHeader } from "../common/dialog.ts";
import { count } from "../common/format.ts";
import { LightElement } from "../common/light-element.ts";
import { panelIcons } from "../common/panel-icons.ts";
import { words } from "../lang/compare.ts";
import type { Difference, Frame } from "../source/frame.ts";
import type { Thing } from "../stage/item.ts";
import type { PartitaStage } from "../stage/stage.ts";
import "../stage/stage.ts";
import { addStyles } from "../common/add-styles.ts";
import { lineOf } from "../common/script-lines.ts";
import css from "./compare.lazy.css";
import dialogCss from "./compare-dialog.lazy.css";
import { keyFigures, type Pair, pairs } from "./comparisons.ts";

addStyles(css);

/** The prefix that sends a script line to the comparison run. */
const otherRun = "other ";

/** Shows the comparison run beside the page's own run, with the key statistics of both. */
@customElement("partita-compare")
export class PartitaCompare extends LightElement {
  @property({ attribute: false }) frame!: Frame; // the frame of the page's own run
  @property({ attribute: false }) end: () => void = () => {};
  @property({ attribute: false }) pick: (thing: Thing) => void = () => {};
  @property({ attribute: false }) selected: Thing | null = null;
  /**
   * The callback `act` runs a script line. The callback `same` returns the line's equivalent Kafka command. Lines
   * for the comparison run start with the word "other".
   */
  @property({ attribute: false }) act: (line: string) => Promise<string> = async () => "";
  @property({ attribute: false }) same: (line: string) => Promise<string> = async () => "";

  /** Draws a frame of the comparison run. */
  draw(other: Frame): void {
    this.querySelector<PartitaStage>("partita-stage")?.draw(other);
  }

  protected override render(): TemplateResult {
    const figures = keyFigures(this.frame.figures);
    const sums = (side: "here" | "there"): TemplateResult =>
      html`<dl class="figure">${figures.map(
        ({ label, format, ...f }) =>
          html`<div class=${f.here === f.there ? "" : "differs"}><dt>${label}</dt><dd>${format(f[side])}</dd></div>`,
      )}</dl>`;
    return html`
      <header class="versus here"><h2>${words.here}</h2>${sums("here")}</header>
      <header class="versus there"><h2>${words.there} <code>${this.frame.compared}</code></h2>
        <button type="button" class="quiet" aria-label=${words.end} title="compare end"
          @click=${() => this.end()}>${panelIcons.close()}</button>${sums("there")}</header>
      <partita-stage .selected=${this.selected} .whose=${otherRun}
        .act=${this.act} .same=${(line: string) => this.same(line.slice(otherRun.length))}
        .run=${async (line: string) => void (await this.act(otherRun + line))} @pick=${(e: CustomEvent<Thing>) => this.pick(e.detail)}></partita-stage>`;
  }
}

/** A table with the statistics of both runs. */
@customElement("partita-figures")
export class PartitaFigures extends LightElement {
  @property({ attribute: false }) figures: Difference[] = [];

  protected override render(): TemplateResult {
    const rows = this.figures.filter((f) => f.here !== 0 || f.there !== 0);
    return html`<table class="figures panel"><caption>${words.figures}</caption>
      <thead><tr><th scope="col">${words.figure}</th><th scope="col">${words.here}</th><th scope="col">${words.there}</th></tr></thead>
      <tbody>${rows.map(
        (f) => html`<tr class=${f.here === f.there ? "" : "differs"}>
        <th scope="row">${words.names[f.name] ?? f.name}</th><td>${count(f.here)}</td>
        <td>${count(f.there)}${f.here === f.there ? nothing : html` <span class="sign" role="img" aria-label=${words.differs}>≠</span>`}</td></tr>`,
      )}</tbody></table>`;
  }
}

/**
 * Runs script lines and returns the error text, or "". If the parameter `instead` is true, the lines replace the
 * current simulation run.
 */
type Run = (lines: string, instead?: boolean) => Promise<string>;

let dialog: HTMLDialogElement | null = null;

/** One fork of the run's timeline, as `fork list` prints it. */
interface Fork {
  number: string;
  text: string;
}

/**
 * Opens the dialog in which the user chooses a comparison. The callback `quietly` runs a script line and returns
 * its output.
 */
export async function openCompare(run: Run, quietly: Run): Promise<void> {
  dialog ??= addDialog("run", words.title, dialogCss);
  const forks = (await quietly("fork list")).split("\n").filter((line) => !line.endsWith("(here)"));
  ask(
    run,
    forks.map((line) => ({ number: line.slice(0, line.indexOf(" ")), text: line })),
    "",
  );
  dialog.showModal();
}

function ask(run: Run, forks: Fork[], wrong: string): void {
  const go = async (lines: string, pair: Pair | null = null): Promise<void> => {
    const why = await run(lines, pair !== null);
    if (!why) return dialog?.close();
    ask(run, forks, why);
    dialog?.querySelector(".wrong")?.scrollIntoView({ block: "nearest" });
  };
  const own = (event: SubmitEvent): void => {
    event.preventDefault();
    const text = String(new FormData(event.target as HTMLFormElement).get("setting")).trim();
    void go(`compare set ${text}`);
  };
  render(
    html`${dialogHeader(words.title, words.end)}
    <p>${words.why}</p>
    <h3>${words.presets}</h3>
    <div class="choices">${pairs.map(
      (pair) => html`<button type="button" data-pair=${pair.id}
        @click=${() => void go(pair.script, pair)}><b>${pair.title}</b><small>${pair.why}</small></button>`,
    )}</div>
    <h3>${words.own}</h3>
    <div class="choices">
      <form @submit=${own}><input name="setting" required aria-label=${words.setting} placeholder="acks=all" autocomplete="off"
        spellcheck="false"><button>${words.begin}</button>${
          wrong
            ? html`<small class="wrong"
              role="alert">${wrong}</small>`
            : html`<small>${words.ownHint}</small>`
        }</form>
      <button type="button" @click=${() => void go(lineOf(["compare", "begin"]))}><b>${words.copy}</b><small>${words.copyHint}</small></button>
    </div>
    ${
      forks.length === 0
        ? nothing
        : html`<h3>${words.forks}</h3>
      <div class="choices">${forks.map(
        (fork) => html`<div class="pair"><code>${fork.text}</code>
        <button type="button" @click=${() => void go(lineOf(["fork", "go", fork.number]))}>${words.goThere}</button>
        <button type="button" @click=${() => void go(lineOf(["compare", "fork", fork.number]))}>${words.begin}</button></div>`,
      )}</div>`
    }`,
    dialog!,
  );
}
