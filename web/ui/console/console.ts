import { html, nothing, type TemplateResult } from "lit";
import { customElement, property } from "lit/decorators.js";
import { addStyles } from "../common/add-styles.ts";
import { downloadFile } from "../common/download.ts";
import { withCodes } from "../common/error-links.ts";
import { LightElement } from "../common/light-element.ts";
import { words } from "../lang/console.ts";
import { translate } from "../lang/sentences.ts";
import { busy } from "../source/busy.ts";
import type { Terminal as Running } from "../source/frame.ts";
import { SequelKind } from "../source/packets.ts";
import { builtUrlIfAny } from "../source/source.ts";
import { hasColumns, isAligned, narrowColumns, widthOf } from "./columns.ts";
import type { Commands, Entry } from "./commands.ts";
import type { Typing } from "./completion.ts";
import css from "./console.lazy.css";
import { paste, splitLines } from "./paste.ts";
import type { Program } from "./programs.ts";
import { shorten } from "./shorten.ts";
import { Terminal } from "./terminal.ts";

addStyles(css);

const maxShown = 60;

/**
 * One terminal. It shows the lines that this page sent with their results, the programs that the run keeps, and an
 * input field. Event: wipe (the user has emptied it).
 */
@customElement("partita-console")
export class PartitaConsole extends LightElement {
  @property({ attribute: false }) commands!: Commands;
  @property({
    attribute: false,
    hasChanged: (a: Entry[], b?: Entry[]) => a.length !== b?.length || a.at(-1) !== b.at(-1),
  })
  entries: Entry[] = [];
  /**
   * A change counter that forces a render. It is needed because an entry is modified in place when its results
   * arrive.
   */
  @property({ type: Number }) version = 0;
  /** A topic of the cluster, for the example in the empty input field. */
  @property({ attribute: false }) topic: string | undefined;
  /** The number of the terminal in the run; 0 if no program can keep running in it. */
  @property({ attribute: false }) number = 0;
  @property({ attribute: false }) programs: Program[] = [];
  @property({ attribute: false, hasChanged: (a, b) => JSON.stringify(a) !== JSON.stringify(b) })
  running: Running | null = null;
  private atEnd = true; // the user has not scrolled back
  private top = 0;
  private resizes = new ResizeObserver(
    ([list]) => this.atEnd && list!.target.scrollTo(0, list!.target.scrollHeight),
  );
  private typing: Typing | null = null; // completion and history; loaded when the input gets the focus

  private terminal!: Terminal;

  override connectedCallback(): void {
    super.connectedCallback();
    this.terminal = new Terminal(this.commands, () => this.number);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.resizes.disconnect();
    void this.terminal.interrupt();
  }

  protected override firstUpdated(): void {
    this.resizes.observe(this.querySelector(".lines")!);
  }

  protected override willUpdate(): void {
    shorten(this.entries);
  }

  protected override updated(changed: Map<string, unknown>): void {
    const list = this.querySelector(".lines")!;
    for (const title of list.querySelectorAll(".lag:not([data-revealed])")) {
      title.toggleAttribute("data-revealed");
      revealLag(title);
    }
    if (this.running ? this.atEnd : changed.has("version") || changed.has("programs"))
      list.scrollTop = list.scrollHeight;
    if (!changed.has("version") || list.querySelector(".output:last-child")) return;
    // If the last answer is taller than the list, scroll back to its first line.
    let answer = [...list.querySelectorAll(".sent")].at(-1)?.nextElementSibling;
    while (answer && !answer.matches(".long, .answer, .wrong")) answer = answer.nextElementSibling;
    const above = answer ? list.getBoundingClientRect().top - answer.getBoundingClientRect().top : 0;
    if (above > 0) list.scrollTop -= above;
    if (this.contains(document.activeElement))
      this.querySelector(".console")!.scrollIntoView({ block: "nearest" });
  }

  private scrolled = ({ target }: Event): void => {
    const { scrollHeight, scrollTop, clientHeight } = target as HTMLElement;
    if (scrollHeight - scrollTop - clientHeight < 30) this.atEnd = true;
    else if (scrollTop < this.top) this.atEnd = false;
    this.top = scrollTop;
  };

  private submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    if (this.typing && !(await this.typing.isReadyToSend())) return;
    const input = this.querySelector("input")!;
    const lines = splitLines(input.value);
    input.value = "";
    this.atEnd = true;
    this.typing?.reset();
    await this.terminal.enter(lines, this.running?.reads);
    this.requestUpdate();
  };

  /** Handles the keys of a terminal. Ctrl+C still copies a selection. */
  private control = (event: KeyboardEvent): void => {
    const input = event.target as HTMLInputElement;
    const key = event.ctrlKey && !event.shiftKey && !event.altKey ? event.code : "";
    if (key === "KeyL") {
      this.commands.entries = this.commands.entries.filter((e) => !this.entries.includes(e));
      this.dispatchEvent(new Event("wipe"));
      this.commands.onchange();
    } else if (
      key === "KeyC" ? input.selectionStart === input.selectionEnd : key === "KeyD" && !input.value
    ) {
      input.value = "";
      void this.interrupt();
    } else return;
    event.preventDefault();
  };

  private interrupt = async (): Promise<void> => {
    this.typing?.reset();
    this.querySelector("input")!.focus();
    await this.terminal.interrupt(this.running !== null);
    this.requestUpdate();
  };

  private begin = (): void => {
    if (this.typing) return;
    void busy(import("./completion.ts")).then(({ Typing }) => {
      this.typing ??= new Typing(
        this.querySelector("input")!,
        this.querySelector(".options")!,
        this.commands,
      );
    });
  };

  protected override render(): TemplateResult {
    const reference = builtUrlIfAny("script");
    const kind = this.terminal.sequel?.kind;
    const example = this.number
      ? `kafka-console-${this.number === 1 ? "producer" : "consumer"} --topic ${this.topic ?? "orders"}`
      : `consumer add c9 group=billing topics=${this.topic ?? "orders"}`;
    const { running } = this;
    const hint = running
      ? running.reads
        ? words.reads
        : words.prints
      : kind
        ? words.sequels[kind]
        : example;
    const prompt = running ? (running.reads ? ">" : "") : kind === SequelKind.unfinished ? ">" : "$";
    const id = (name: string): string => `console-${name}${this.number > 1 ? this.number : ""}`;
    const items = [
      ...this.entries.slice(-maxShown).map((e) => [e.serial ?? 0, this.entry(e)] as const),
      ...this.programs.filter((p) => p.after >= 0).map((p) => [p.after, program(p)] as const),
    ].sort(([a], [b]) => a - b);
    const referenceLink = reference
      ? html`<a href=${reference} target="_blank" rel="noopener">${words.reference}</a>`
      : nothing;
    return html`<div class="console">
        <div class="lines" tabindex="0" aria-label=${words.title} role="log" @scroll=${this.scrolled} aria-live=${running ? "off" : nothing}><ol>
          ${items.length === 0 ? html`<li class="answer">${this.number ? words.emptyTerminal : words.empty}</li>` : nothing}
          ${items.map(([, item]) => item)}
        </ol></div>
        <form @submit=${this.submit}>
          <ul class="options" id=${id("options")} role="listbox" aria-label=${words.options} hidden></ul>
          <span aria-hidden="true">${prompt}</span>
          <input role="combobox" aria-label=${words.line} aria-describedby=${id("keys")} aria-autocomplete="list"
            aria-expanded="false" aria-controls=${id("options")} autocomplete="off" autocapitalize="off" spellcheck="false"
            enterkeyhint="send" maxlength="60000" placeholder=${hint}
            ?data-raw=${running !== null} @focus=${this.begin} @paste=${paste} @keydown=${this.control}>
          ${kind || running ? html`<button type="button" class="quiet" @click=${this.interrupt}>${words.stop} <kbd>Ctrl+C</kbd></button>` : nothing}
        </form>
        <p><span id=${id("keys")}>${words.keys}</span> ${referenceLink}</p>
      </div>`;
  }

  private entry(entry: Entry): TemplateResult {
    return html`<li class="sent ${entry.typed === undefined ? "" : "typed"}" ?data-running=${entry.results === null}>${entry.typed ?? entry.lines}</li>
      ${entry.same?.map((line) => html`<li class="same"><span class="unseen">${words.same} </span>${translate(line)}</li>`)}
      ${entry.allLines ? shortenedNotice(entry.allLines, entry.file) : nothing}
      ${entry.results?.map((r) => (r.text ? (r.failed ? wrong(r.text) : answer(r.text, entry.lines)) : nothing))}`;
  }
}

const program = ({ command, output, hasClient }: Program): TemplateResult =>
  html`<li class="sent">${command}</li>${
    hasClient ? html`<li class="output">${output}</li>` : output ? answer(output.trimEnd(), command) : nothing
  }`;

const wrong = (text: string): TemplateResult =>
  html`<li class="wrong"><span class="unseen">${words.error} </span>${withCodes(text)}</li>`;

/** Renders the output of a line. The style sheet fits output with columns to the console's width. */
function answer(text: string, asked: string): TemplateResult {
  const parts = words.answer(text, asked);
  if (!hasColumns.test(text))
    return html`<li class="answer">${parts.map((part) => (typeof part === "string" ? withCodes(part) : table(part)))}</li>`;
  let width = 1;
  const row = ([first = "", wide, rest]: string[]): TemplateResult => {
    const line = first + (wide ?? "") + (rest ?? "");
    if (hasColumns.test(line)) width = Math.max(width, widthOf(line));
    // A row with aligned columns never wraps as a whole, because its values would stand below wrong titles.
    if (wide === undefined)
      return html`<span class=${isAligned(line.trim()) ? "cells" : "text-row"}>${withLag(line)}${"\n"}</span>`;
    return html`<span class="cells"><span>${withLag(first)}</span><span class="wide"
      .style=${`--length: ${wide.length}`}>${withCodes(wide)}</span><span>${withLag(rest ?? "")}${"\n"}</span></span>`;
  };
  const shown = parts.map((part) => (typeof part === "string" ? narrowColumns(part).map(row) : table(part)));
  return html`<li class="answer table" tabindex="0" .style=${`--width: ${width}`}>${shown}</li>`;
}

/** Marks the title of the column LAG, which a reader of a group's table looks for first. */
const withLag = (text: string): unknown[] =>
  text
    .split(/(?<= )(LAG)(?= |$)/)
    .map((part, i) => (i % 2 ? html`<span class="lag">${part}</span>` : withCodes(part)));

/** Scrolls a table that is too wide, until its column LAG is visible. */
function revealLag(title: Element): void {
  const table = title.closest(".table")!;
  const { right, width } = title.getBoundingClientRect();
  const hidden = right + width - table.getBoundingClientRect().right; // the values can be twice as wide as the title
  if (hidden > 0) table.scrollLeft += hidden;
}

/** Renders the notice above a shortened answer. */
function shortenedNotice(lines: number, file: Blob | undefined): TemplateResult {
  const saveButton = file
    ? html`<button type="button" class="quiet" @click=${() => downloadFile("answer.txt", file, "text/plain")}>${words.save}</button>`
    : nothing;
  return html`<li class="long">${words.long(lines)} ${saveButton}</li>`;
}

function table([titles, ...rows]: string[][]): TemplateResult {
  const last = rows.at(-1);
  const look = (c: number): string => (/^\d+$/.test(last?.[c] ?? "") ? "number" : "");
  return html`<table><thead><tr>${titles!.map((title, c) => html`<th scope="col" class=${look(c)}>${title}</th>`)}</tr></thead>
    <tbody>${rows.map((row) => html`<tr>${row.map((cell, c) => html`<td class=${look(c)}>${cell}</td>`)}</tr>`)}</tbody></table>`;
}
