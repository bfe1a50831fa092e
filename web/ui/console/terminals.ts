import { html, nothing, type TemplateResult } from "lit";
import { customElement, property } from "lit/decorators.js";
import { repeat } from "lit/directives/repeat.js";
import { addStyles } from "../common/add-styles.ts";
import { LightElement } from "../common/light-element.ts";
import { panelIcons } from "../common/panel-icons.ts";
import { words as app } from "../lang/app.ts";
import { words } from "../lang/console.ts";
import { maxTerminals } from "../shared/constants.ts";
import type { Frame, Terminal } from "../source/frame.ts";
import type { Commands } from "./commands.ts";
import type { PartitaConsole } from "./console.ts";
import "./console.ts";
import { Programs } from "./programs.ts";
import css from "./terminals.lazy.css";

addStyles(css);

/** What the terminals keep while their panel is closed. */
interface Kept {
  open: number[];
  active: number;
  programs: Programs;
}
const kept = new WeakMap<Commands, Kept>();

/** The user's terminals: one below the other on a wide screen, and otherwise as tabs. Event: close. */
@customElement("partita-terminals")
export class PartitaTerminals extends LightElement {
  @property({ attribute: false }) commands!: Commands;
  @property({ attribute: false }) frame: Frame | null = null;
  /** A change counter of the entries; see PartitaConsole.version. */
  @property({ type: Number }) version = 0;
  /** A guest has one terminal, in which no program keeps running. */
  @property({ type: Boolean }) guest = false;
  /** Called with the topic of the running programs when that changes, or with "" if they use several. */
  @property({ attribute: false }) showTopic: (topic: string) => void = () => {};
  /** If true, the run alone opens terminals, and the newest one is in front. A lesson sets this. */
  @property({ type: Boolean }) follows = false;
  private count = 0; // the number of terminals at the last update
  private state!: Kept;
  private topic = "";
  private closing = new Set<number>(); // closed terminals that the frame may still list

  override connectedCallback(): void {
    super.connectedCallback();
    const { commands } = this;
    if (!kept.has(commands)) kept.set(commands, { open: [1], active: 1, programs: new Programs(commands) });
    this.state = kept.get(commands)!;
    this.state.programs.onchange = () => this.requestUpdate();
    commands.onkept = (terminal) => this.state.programs.load(terminal);
  }

  private get terminals(): Terminal[] {
    return this.guest ? [] : (this.frame?.terminals ?? []);
  }

  protected override willUpdate(): void {
    const { state, terminals, closing } = this;
    for (const n of closing) if (!terminals.some((t) => t.number === n)) closing.delete(n);
    const listed = terminals.map((t) => t.number).filter((n) => !closing.has(n));
    if (this.follows) state.open = listed.length > 0 ? listed : [1];
    if (this.follows && state.open.length !== this.count) state.active = state.open.at(-1)!;
    this.count = state.open.length;
    state.open = [...new Set([...state.open, ...listed])].sort();
    state.programs.follow(terminals);
    // The lines of buttons do not belong between the lines of a program.
    this.commands.idle = state.open.find((n) => !terminals.some((t) => t.number === n && t.client)) ?? 0;
    const exists = (name: string): boolean => this.frame!.topics.some((t) => t.name === name);
    const topics = [...new Set(terminals.map((t) => t.topic).filter(exists))];
    if (topics.length === 0 || this.topic === topics.join()) return;
    this.topic = topics.join();
    this.showTopic(topics.length === 1 ? this.topic : "");
  }

  private async activate(number: number): Promise<void> {
    this.state.active = number;
    this.requestUpdate();
    await this.updateComplete;
    const console = this.querySelector<PartitaConsole>(".active partita-console")!;
    await console.updateComplete;
    console.querySelector("input")!.focus();
  }

  private add = (): void => {
    const { open } = this.state;
    const number = open.findIndex((n, i) => n !== i + 1) + 1 || open.length + 1;
    open.push(number);
    void this.activate(number);
  };

  /** Closes a terminal and ends its program. The last terminal closes the panel instead. */
  private async close(number: number): Promise<void> {
    const { state, commands } = this;
    if (state.open.length === 1) return void this.dispatchEvent(new Event("close"));
    this.closing.add(number);
    state.open = state.open.filter((n) => n !== number);
    commands.entries = commands.entries.filter((e) => e.terminal !== number);
    void this.activate(state.open.at(-1)!);
    await commands.run("^W", { terminal: number, remembered: false });
  }

  private pane(number: number): TemplateResult {
    const { commands, state } = this;
    const terminal = this.terminals.find((t) => t.number === number);
    const title = words.terminal(number);
    return html`<section class=${number === state.active ? "active" : ""} aria-label=${title} @focusin=${() => (state.active = number)}>
      <header><span>${title}</span> <b class="c${terminal?.color ?? 0}">${terminal?.client}</b> <small role="status">${terminal?.status}</small>
        ${terminal?.status && !this.follows ? html`<button type="button" class="quiet" @click=${() => commands.onwhy(`member ${JSON.stringify(terminal.client)}`)}>${app.why}</button>` : nothing}
        <button type="button" class="quiet" aria-label=${state.open.length > 1 ? words.closeTerminal(number) : app.close}
          @click=${() => this.close(number)}>${panelIcons.close()}</button></header>
      <partita-console .commands=${commands} .number=${this.guest ? 0 : number} .version=${this.version} .running=${terminal?.client ? terminal : null}
        .entries=${commands.entries.filter((e) => e.terminal === number)} .programs=${state.programs.of(number)}
        .topic=${this.frame?.topics[0]?.name} @wipe=${() => state.programs.wipe(number, Boolean(terminal?.client))}></partita-console></section>`;
  }

  protected override render(): TemplateResult {
    const { open, active } = this.state;
    const tab = (n: number): TemplateResult => {
      const client = this.terminals.find((t) => t.number === n)?.client;
      return html`<button type="button" class="tab" aria-pressed=${n === active} @click=${() => this.activate(n)}>${(!this.follows && client) || words.terminal(n)}</button>`;
    };
    const addButton = html`<button type="button" class="another" @click=${this.add}>${words.another}</button>`;
    return html`<div class="panes">${repeat(
      open,
      (n) => n,
      (n) => this.pane(n),
    )}</div>
      ${this.guest ? nothing : html`<footer>${open.length > 1 ? open.map(tab) : nothing}${open.length < maxTerminals ? addButton : nothing}</footer>`}`;
  }
}
