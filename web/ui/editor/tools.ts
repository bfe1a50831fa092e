import { html, nothing, render, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { addDialog, dialogHeader } from "../common/dialog.ts";
import { LightElement } from "../common/light-element.ts";
import { lineOf } from "../common/script-lines.ts";
import type { Commands } from "../console/commands.ts";
import formCSS from "../drawers/drawers.lazy.css";
import "../drawers/settings.ts";
import { words as actions } from "../lang/actions.ts";
import { words } from "../lang/editor-choices.ts";
import type { Frame } from "../source/frame.ts";
import type { Answer } from "../source/session.ts";
import { pullDown } from "../stage/bar-menus.ts";
import { entry } from "../stage/controls.ts";
import type { Thing } from "../stage/item.ts";
import { addChoices, type Choice, menuOf, type ThingMenu, waitChoices } from "./choices.ts";
import { rename, type Story, setHeader } from "./steps.ts";

/** The editor, as its tools see it. */
export interface ToolsHost {
  readonly story: Story;
  readonly line: number; // the selected line
  /** Applies a choice to the selected step. It resolves with the engine's error, and has then changed nothing. */
  choose(choice: Omit<Choice, "label">): Promise<string>;
  ask(question: string): Promise<Answer>;
}

/** The row below the editor's picture, and the menu of a thing in that picture. */
@customElement("partita-tools")
export class PartitaTools extends LightElement {
  @property({ attribute: false }) host!: ToolsHost;
  @property({ attribute: false }) frame: Frame | null = null;
  @state() private menu: ThingMenu | null = null;
  @state() private refusal = "";
  @state() private target = ""; // the start of the line that "Send" writes, such as "send orders"
  private dialog: HTMLDialogElement | undefined;

  choose = async (choice: Omit<Choice, "label">): Promise<string> => {
    this.querySelector<HTMLElement>("#thing:popover-open")?.hidePopover();
    this.refusal = "";
    this.refusal = await this.host.choose(choice);
    return this.refusal;
  };

  /** Opens the menu of a thing, beside a point of the window. */
  async open(thing: Thing, { x, y }: { x: number; y: number }): Promise<void> {
    this.menu = this.frame && menuOf(this.frame, this.host.story, this.host.line, thing);
    if (!this.menu) return;
    await this.updateComplete;
    const menu = this.querySelector<HTMLElement>("#thing")!;
    menu.showPopover();
    const within = (at: number, size: number, all: number): string =>
      `${Math.max(8, Math.min(at + 8, all - size - 8))}px`;
    menu.style.left = within(x, menu.offsetWidth, innerWidth);
    menu.style.top = within(y, menu.offsetHeight, innerHeight);
    menu.querySelector("button")!.focus();
  }

  /** Opens the settings of a client, a topic or a broker. Each change becomes a line. */
  private openSettings(owner: string): void {
    const commands = {
      ask: (question: string) => this.host.ask(question),
      run: (lines: string) => this.host.choose({ lines }),
    };
    this.dialog ??= addDialog("editor-settings", words.settings, formCSS);
    render(
      html`${dialogHeader(words.settings, words.done)}<div class="body"><partita-settings .commands=${commands as unknown as Commands}
        .frame=${this.frame} .wanted=${{ owner, name: "" }}></partita-settings></div>`,
      this.dialog,
    );
    this.querySelector<HTMLElement>("#thing")!.hidePopover();
    this.dialog.showModal();
  }

  private renderEntries(choices: Choice[]): TemplateResult[] {
    return choices.map(
      (c) =>
        html`<button type="button" @click=${() => this.choose(c)}>${entry(c.label, c.hint ?? "")}</button>`,
    );
  }

  private renderMenu({ name, owner, choices }: ThingMenu): TemplateResult {
    const submit = (event: SubmitEvent): void => {
      event.preventDefault();
      const to = String(new FormData(event.target as HTMLFormElement).get("name"));
      void this.choose({ prepare: (story) => rename(story, name, to) });
    };
    const nameForm = html`<form @submit=${submit}><input name="name" aria-label=${words.name} .value=${name} required
      pattern="[\\p{L}\\d._\\-]+" title=${words.nameRule} autocomplete="off" spellcheck="false"><button>${words.rename}</button></form>`;
    return html`${this.renderEntries(choices)}
      ${owner ? html`<button type="button" @click=${() => this.openSettings(owner)}>${entry(words.allSettings, "")}</button>` : nothing}
      ${name && !owner.startsWith("broker") ? nameForm : nothing}`;
  }

  /** Returns the ways to send a record: each start of a line, with its label. */
  private targets({ topics, producers }: Frame): Map<string, string> {
    const byHand = producers.filter((p) => p.rate === 0);
    return new Map([
      ...byHand.map(({ name }) => [lineOf(["producer", "send", name]), words.from(name)] as const),
      ...topics.map(({ name }) => [lineOf(["send", name]), words.to(name)] as const),
    ]);
  }

  private renderSend(targets: Map<string, string>, target: string): TemplateResult {
    const send = (event: SubmitEvent): void => {
      event.preventDefault();
      const data = new FormData(event.target as HTMLFormElement);
      const [key, value] = [String(data.get("key")).trim(), String(data.get("value"))];
      void this.choose({
        lines: `${target} ${value ? lineOf([value], { key }) : lineOf([], { key, value: "null" }).trim()}`,
      });
    };
    const field = (name: string, label: string, value: string): TemplateResult =>
      html`<label>${label} <input name=${name} value=${value} placeholder="∅" autocomplete="off" spellcheck="false" maxlength="200"
        @focus=${(e: FocusEvent) => (e.target as HTMLInputElement).select()}></label>`;
    const list = html`<select aria-label=${words.target} @change=${(e: Event) => (this.target = (e.target as HTMLSelectElement).value)}>${[
      ...targets,
    ].map(
      ([line, label]) => html`<option value=${line} .selected=${line === target}>${label}</option>`,
    )}</select>`;
    return html`<form @submit=${send}>${field("key", actions.key, "ann")}${field("value", actions.value, "tea")}${targets.size > 1 ? list : nothing}
      <button ?disabled=${!target}>${actions.send}</button></form>`;
  }

  private renderShow({ stage }: Frame): TemplateResult {
    const toggle = (label: string, isOn: boolean, choice: Omit<Choice, "label">): TemplateResult =>
      html`<button type="button" class="choice" aria-pressed=${isOn} @click=${() => this.choose(choice)}>${label}</button>`;
    const views = Object.entries(words.views).map(([view, label]) =>
      toggle(label, stage.view === view, { prepare: (story) => setHeader(story, "view", view) }),
    );
    return pullDown("show", actions.show, [
      views,
      stage.parts.map((a) => toggle(a.label, a.chosen, { lines: a.value })),
    ]);
  }

  protected override render(): TemplateResult | typeof nothing {
    const { frame } = this;
    if (!frame) return nothing;
    const targets = this.targets(frame);
    const target = targets.has(this.target) ? this.target : ([...targets.keys()][0] ?? "");
    const topic = frame.topics.find((t) => target === lineOf(["send", t.name])) ?? frame.topics[0];
    return html`${this.renderSend(targets, target)}
      ${pullDown("add", actions.add, this.renderEntries(addChoices(frame, this.host.story, topic)))}
      ${pullDown("wait", words.wait, this.renderEntries(waitChoices(this.host.story, topic)))}
      <small>${words.orClick}</small>${this.renderShow(frame)}
      <p class=${this.refusal ? "error" : ""} role="alert">${this.refusal}</p>
      <div id="thing" class="menu" popover role="dialog" aria-label=${this.menu?.name || words.record}>${this.menu && this.renderMenu(this.menu)}</div>`;
  }
}
