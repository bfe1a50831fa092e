import { html, LitElement, nothing, render, type TemplateResult } from "lit";
import { customElement, state } from "lit/decorators.js";
import type { Action } from "../app/actions.ts";
import "../figure/figure.ts";
import { headerOf } from "../common/script-header.ts";
import type { PartitaFigure } from "../figure/figure.ts";
import { words } from "../lang/editor.ts";
import { Lights } from "../learn/highlight.ts";
import { type BadLink, scriptOf } from "../run/share-link.ts";
import { expectedHeight } from "../stage/figure-height.ts";
import { buttonFor, renderButtons } from "./buttons.ts";
import { load, loadDraft, store, storeDraft } from "./drafts.ts";
import { explain } from "./explain.ts";
import { renderScene } from "./lesson-preview.ts";
import { type Entry, renderMenu } from "./menu.ts";
import { type Panel, type PanelActions, plainMeaning, renderPanel } from "./panel.ts";
import { emptyReview, type Finding, type Offer, type Review, Reviewer, type Scene } from "./review.ts";
import { Editor } from "./text-editor.ts";
import "./export.ts";
import { isNight, type Kind, kindOf, replaceButtons, replaceLine, subjectOf } from "./text.ts";

/** How long the author must stop typing before the draft is reviewed, in ms. */
const quietMs = 350;
/** The script of a figure that shows nothing yet. */
const emptyScript = "#";
/** The number of a draft's first lines that every screen shows. */
const linesInSight = 6;
/** The maximum number of dismissed warnings that are remembered. */
const maxDismissed = 50;

interface Example {
  name: string;
  about: string;
  text: string;
}

/**
 * The editor. The author edits a draft on the left, and sees the reader's figure on the right. The engine
 * reviews each version of the draft. The figure keeps the last version whose lines all ran.
 */
@customElement("partita-desk")
export class PartitaEditor extends LitElement implements PanelActions {
  @state() private text = "";
  @state() private line = 1; // the number of the selected line
  @state() private review: Review = emptyReview(""); // the latest review; its text can be older than the draft
  @state() private scenes: Scene[] = []; // the scenes of the last lesson that could be parsed
  @state() private panel: Panel = { meaning: plainMeaning(""), suggestions: [] };
  @state() private notice = ""; // a problem with a link or with the browser's storage
  @state() private outdated = false; // true if a line fails, so the figure shows an older version of the draft
  private examples: Example[] = [];
  private offers: Offer[] = [];
  private shownButtons: Action[] = []; // the buttons that the figure has drawn last
  private played = ""; // the script that the figure plays
  private explained = ""; // identifies the cursor that the panel was last requested for
  private timer = 0;
  private editor = new Editor(() => this.handleEdit());
  private reviewer = new Reviewer((review) => this.handleReview(review));
  private figure = document.createElement("partita-figure") as PartitaFigure;
  private lights = new Lights(this.figure);

  protected override createRenderRoot(): HTMLElement {
    this.examples = [...this.querySelectorAll<HTMLElement>("[data-example]")].map(
      ({ dataset, textContent }) => ({
        name: dataset["example"]!,
        about: dataset["about"]!,
        text: textContent!,
      }),
    );
    this.replaceChildren();
    return this;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    const tools = document.createElement("span");
    tools.className = "tools";
    document.querySelector(".top nav")!.after(tools);
    render(
      html`<button type="button" class="bare" popovertarget="examples">${words.examples}</button>
        <button type="button" class="bare" popovertarget="help">${words.help}</button>`,
      tools,
    );
    // The stage creates and reuses its elements while it runs.
    new MutationObserver(() => this.lights.draw()).observe(this.figure, {
      subtree: true,
      childList: true,
      attributeFilter: ["data-thing", "data-name"],
    });
    const link = location.hash;
    // Remove a script from the URL, so that a reload keeps the author's later changes.
    if (/^#(?:script[.=]|run=)/.test(link))
      history.replaceState(null, "", location.pathname + location.search);
    this.text = loadDraft() ?? this.exampleOf("figure"); // an untouched example is not stored
    this.open(this.text);
    this.figure.setAttribute("script", emptyScript);
    void this.openLink(link);
  }

  private get kind(): Kind {
    return kindOf(this.text);
  }

  private exampleOf(kind: Kind): string {
    return this.examples.find(({ text }) => kindOf(text) === kind)!.text;
  }

  /** Shows a draft. The cursor begins at the first consumer, whose line shows best what the editor can do. */
  private open(text: string): void {
    const consumer =
      kindOf(text) === "figure" ? text.split("\n").findIndex((l) => l.startsWith("consumer add")) : 0;
    this.editor.open(text, (consumer > 0 && consumer < linesInSight ? consumer : 0) + 1);
    this.editor.element.parentElement?.scrollTo(0, 0);
    this.startReview();
  }

  /** Shows an example or a linked run. */
  private replaceDraft(text: string): void {
    this.backUpDraft(text);
    this.open(text);
  }

  /** Keeps the author's stored draft as the earlier draft, if the given text is about to replace it. */
  private backUpDraft(text: string): void {
    const old = load(kindOf(text));
    if (old?.trim() && old !== text && !this.examples.some((e) => e.text === old))
      store(`earlier-${kindOf(text)}`, old);
  }

  private async openLink(fragment: string): Promise<void> {
    try {
      const script = await scriptOf(fragment);
      if (script !== null) this.replaceDraft(`${script.trim()}\n`);
    } catch (error) {
      this.notice = (error as BadLink).message;
    }
  }

  private handleEdit(): void {
    const { text, line } = this.editor;
    if (text !== this.text) {
      // Pasting a lesson over a figure, or the reverse, replaces the stored draft of the other kind.
      if (kindOf(text) !== this.kind) this.backUpDraft(text);
      this.text = text;
      this.notice = storeDraft(text) ? "" : words.notKept;
      this.reviewer.stop();
      clearTimeout(this.timer);
      this.timer = window.setTimeout(this.startReview, quietMs);
    }
    this.line = line;
    void this.updatePanel();
  }

  private startReview = (): void => {
    clearTimeout(this.timer);
    void this.reviewer.start(this.text);
  };

  private handleReview(review: Review): void {
    this.review = review;
    if (review.scenes.length > 0) this.scenes = review.scenes;
    // Only a script whose lines all ran has offers. An empty cluster has none either, and has no error.
    const runs = review.offers.length > 0 || !review.findings.some((f) => f.kind === "error");
    this.offers = review.offers;
    this.setOutdated(this.kind === "figure" && !runs);
    if (this.kind === "figure" && runs) void this.play(review.text.trim() || emptyScript);
  }

  /** Stops an outdated figure and disables its buttons. The figure starts again with the next script that runs. */
  private setOutdated(outdated: boolean): void {
    if (outdated === this.outdated) return;
    this.outdated = this.figure.inert = outdated;
    if (outdated) void this.figure.pause();
    else this.played = "";
  }

  private async play(script: string): Promise<void> {
    if (script === this.played) return;
    this.played = script;
    this.figure.renderButtons = this.kind === "lesson" ? null : this.renderButtons;
    this.figure.style.height = `${expectedHeight(script, this.figure.clientWidth)}px`;
    await this.figure.play(script);
    this.explained = ""; // completions depend on the figure's world
    await this.updatePanel();
  }

  private async updatePanel(): Promise<void> {
    const { text, line, typed } = this.editor;
    const cursor = JSON.stringify([text, line, typed]);
    if (cursor === this.explained) return;
    this.explained = cursor;
    const panel = await explain((question) => this.figure.ask(question), { text, line, typed });
    if (cursor === this.explained) this.panel = panel;
  }

  private get scene(): Scene | undefined {
    return this.kind === "lesson" ? this.scenes.filter((scene) => scene.line <= this.line).at(-1) : undefined;
  }

  /** Returns a key that identifies a warning even if its line moves. */
  private keyOf({ line, headline }: Finding): string {
    return `${this.text.split("\n")[line - 1]} ${headline}`;
  }

  /** The findings whose lines have not changed since the review, without the dismissed warnings. */
  private get findings(): Finding[] {
    const [now, then] = [this.text.split("\n"), this.review.text.split("\n")];
    const dismissed = load("left")?.split("\n") ?? [];
    return this.review.findings.filter(
      (f) => now[f.line - 1] === then[f.line - 1] && !dismissed.includes(this.keyOf(f)),
    );
  }

  accept({ line }: { line: string }): void {
    const lines = this.text.split("\n");
    const whole = !lines[this.line - 1]!.trim(); // a whole line was chosen, so the author goes on in the next line
    this.editor.edit(
      replaceLine(this.text, this.line, whole ? `${line}\n` : line),
      this.line + Number(whole),
    );
    this.editor.element.querySelector(".on")?.scrollIntoView({ block: "nearest" });
  }

  repair({ line, repair }: Finding): void {
    const text = replaceLine(this.text, line, repair!.lines);
    const changed = repair!.button ? replaceButtons(text, [...this.buttons, repair!.button]) : text;
    this.editor.edit(changed, changed.split("\n").indexOf(repair!.lines.split("\n").at(-1)!) + 1);
  }

  dismiss(finding: Finding): void {
    const dismissed = [...(load("left")?.split("\n") ?? []), this.keyOf(finding)];
    store("left", dismissed.slice(-maxDismissed).join("\n"));
    this.requestUpdate();
  }

  /** The figure's buttons, each as the text after "# button:". */
  private get buttons(): string[] {
    return headerOf(this.text).buttons ?? this.shownButtons.map(buttonFor);
  }

  private setButtons(buttons: string[]): void {
    this.editor.edit(replaceButtons(this.text, buttons));
    this.startReview();
  }

  private renderButtons = (actions: Action[], press: (action: Action) => void): TemplateResult => {
    this.shownButtons = actions;
    // Remove a button by its text, because the figure can show an older version of the draft.
    const shown = headerOf(this.played).buttons ?? actions.map(buttonFor);
    return renderButtons(actions, press, (i) => this.setButtons(this.buttons.filter((b) => b !== shown[i])));
  };

  /** Adds a button whose line the author still has to write, and puts the cursor there. */
  private addOwnButton(): void {
    const text = replaceButtons(this.text, [...this.buttons, `"${words.ownLabel}" `]);
    this.editor.edit(text, text.split("\n").indexOf(`# button: "${words.ownLabel}" `) + 1);
    this.editor.reveal();
  }

  private offerEntries(): Entry[] {
    const { buttons } = this;
    const offered = this.offers.filter(({ button }) => !buttons.includes(button));
    return [
      ...offered.map(({ label, button }) => ({
        label,
        detail: button.replace(/^"[^"]*" /, ""),
        choose: () => this.setButtons([...this.buttons, button]),
      })),
      { label: words.ownButton, detail: words.ownDetail, choose: () => this.addOwnButton() },
    ];
  }

  private exampleEntries(): Entry[] {
    const all = [...this.examples, { name: words.empty, about: words.emptyAbout, text: "" }];
    for (const kind of ["figure", "lesson"] as const) {
      const text = load(`earlier-${kind}`);
      if (text) all.push({ name: words.earlier[kind], about: words.earlierAbout, text });
    }
    return all.map(({ name, about, text }) => ({
      label: name,
      detail: about,
      choose: () => this.replaceDraft(text),
    }));
  }

  private switchKind = (): void => {
    const other = this.kind === "figure" ? "lesson" : "figure";
    this.open(load(other) ?? this.exampleOf(other));
  };

  private goTo(line: number): void {
    this.editor.select(Math.max(1, line));
    this.editor.reveal();
  }

  protected override updated(): void {
    const { findings, scene } = this;
    this.editor.setMarks(new Map(findings.filter((f) => f.kind !== "good").map((f) => [f.line, f.kind])));
    this.lights.point(subjectOf(this.text.split("\n")[this.line - 1]?.trim() ?? ""));
    if (scene) void this.play(scene.script);
    this.ariaBusy = String(!this.review.done || this.review.text !== this.text);
  }

  /** Renders the findings that are not about the selected line. A click selects a finding's line. */
  private renderLinks(findings: Finding[]): TemplateResult[] {
    return findings
      .filter((f) => f.line !== this.line)
      .map(({ kind, line, headline, evidence }) => {
        const text = kind === "good" ? evidence : headline;
        return html`<button type="button" class=${kind} @click=${() => this.goTo(line)}>${line > 0 ? words.inLine(line, text) : text}</button>`;
      });
  }

  /** Renders a button for each example of the draft's kind. */
  private renderExamples(): TemplateResult {
    const examples = this.examples.filter(({ text }) => kindOf(text) === this.kind);
    const own = this.text.trim() !== "" && !examples.some(({ text }) => text === this.text);
    return html`<div class="starters ${own ? "own-draft" : ""}" role="group"
      aria-label=${words.examples}><span aria-hidden="true">${words.examples}</span>${examples.map(
        ({ name, about, text }) =>
          html`<button type="button" title=${about} aria-pressed=${text === this.text} @click=${() => this.replaceDraft(text)}>${name}</button>`,
      )}</div>`;
  }

  /** Renders the state of the review, and the findings about other lines. The open findings come first. */
  private renderOthers(open: Finding[]): TemplateResult {
    const passed = this.findings.filter((f) => f.kind === "good");
    const checked = this.kind === "lesson" && this.review.done && open.length === 0;
    const trying = !this.review.done && (this.kind === "lesson" || /^goal /m.test(this.text));
    return html`<div class="others" role="status">${this.notice ? html`<p class="error">${this.notice}</p>` : nothing}
      ${this.renderLinks([...open, ...passed])}
      ${trying ? html`<p aria-hidden="true">${words.trying}</p>` : nothing}
      ${checked ? html`<p class="good">${isNight(this.text) ? words.nightGood : words.lessonGood}</p>` : nothing}</div>`;
  }

  protected override render(): TemplateResult {
    const { kind, findings, scene } = this;
    const open = findings.filter((f) => f.kind !== "good");
    const here = findings.filter((f) => f.line === this.line);
    const outdatedNote = this.outdated ? html`<p class="outdated">${words.outdated}</p>` : nothing;
    return html`<section class="write">
        <header><h1>${words.title[kind]}</h1>
          <p><span>${words.lead[kind]}</span> <button type="button" @click=${this.switchKind}>${words.switchFrom[kind]}</button></p></header>
        ${this.renderExamples()}
        <div class="sheet">${this.editor.element}</div>
        <div id="meaning" class="gloss" tabindex="0" role="region" aria-label=${words.meaning}>
        <div class="elsewhere" role="status">${this.renderLinks(open)}</div>${renderPanel(this.panel, here, this)}</div>
      </section>
      <section class="see figure" aria-label=${words.preview}>${scene ? renderScene(scene) : nothing}${outdatedNote}${this.figure}</section>
      ${this.renderOthers(open)}
      <partita-take .text=${this.text} .full=${this.review.full} .ready=${open.length === 0 && this.text.trim() !== ""}></partita-take>
      ${renderMenu("examples", words.examples, this.exampleEntries())}
      ${renderMenu("offers", words.addButton, this.offerEntries())}`;
  }
}
