import { html, LitElement, nothing, render, type TemplateResult } from "lit";
import { customElement, state } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import { headerOf } from "../common/script-header.ts";
import { words } from "../lang/editor.ts";
import type { Frame } from "../source/frame.ts";
import type { Answer } from "../source/session.ts";
import { buttonFor, offerEntries } from "./buttons.ts";
import type { Choice } from "./choices.ts";
import { Drafts, load, store, storeDraft } from "./drafts.ts";
import { explain } from "./explain.ts";
import "./export.ts";
import { renderScene } from "./lesson-preview.ts";
import { renderMenu } from "./menu.ts";
import { type Panel, plainMeaning, renderLinks, renderPanel } from "./panel.ts";
import { Preview, type PreviewHost } from "./preview.ts";
import { emptyReview, type Finding, type Review, Reviewer, type Scene, type Sentence } from "./review.ts";
import { renderSteps, type StepListHost } from "./step-list.ts";
import { addLine, format, lineOfStep, parse, rowsOf, type Story, setHeader } from "./steps.ts";
import { isNight, type Kind, kindOf, replaceButtons, replaceLine } from "./text.ts";
import { Editor } from "./text-editor.ts";
import "./tools.ts";
import type { PartitaTools, ToolsHost } from "./tools.ts";
import { type Version, Versions } from "./versions.ts";

/** How long the author must stop typing before the draft is reviewed, in ms. */
const quietMs = 350;
/** The maximum number of dismissed warnings that are remembered. */
const maxDismissed = 50;

/**
 * The editor. The author edits a draft on the left, as steps or as a script, and sees the reader's figure on the right.
 * The engine reviews each version of the draft.
 */
@customElement("partita-desk")
export class PartitaEditor extends LitElement implements StepListHost, PreviewHost, ToolsHost {
  @state() private text = "";
  @state() line = 1; // the number of the selected line
  @state() ownCaptions: string[] = [];
  @state() private showsScript = load("view") === "script";
  @state() private review: Review = emptyReview(""); // the latest review; its text can be older than the draft
  @state() private scenes: Scene[] = []; // the scenes of the last lesson that could be parsed
  @state() private panel: Panel = { meaning: plainMeaning(""), suggestions: [] };
  @state() private notice = ""; // a problem with a link or with the browser's storage
  @state() private isConverting = false; // true while a linked run becomes steps
  readonly sentences = new Map<string, Sentence>();
  private drafts!: Drafts;
  private versions = new Versions();
  private explained = ""; // identifies the cursor that the panel was last requested for
  private timer = 0;
  /** The last choice, until its review has come. */
  private trial: { old: string[]; finish(error: string): void } | null = null;
  private editor = new Editor(() => this.change(this.editor, true));
  private reviewer = new Reviewer((review) => this.handleReview(review));
  private tools = Object.assign(document.createElement("partita-tools") as PartitaTools, { host: this });
  private preview = new Preview(this, this.tools);

  protected override createRenderRoot(): HTMLElement {
    this.drafts = new Drafts(this);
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
    addEventListener("keydown", this.handleKey);
    this.text = this.drafts.last(); // an untouched example is not stored
    this.isConverting = new URLSearchParams(location.search).has("run");
    if (!this.isConverting) this.open(this.text);
    const opened = this.drafts.ofLink().then(
      (text) => (text !== null || this.isConverting) && this.open(text ?? this.text),
      (error: Error) => {
        this.open(this.text);
        this.notice = error.message;
      },
    );
    void opened.then(() => (this.isConverting = false));
  }

  private get kind(): Kind {
    return kindOf(this.text);
  }

  get story(): Story {
    return parse(this.text);
  }

  /** Shows another draft. A figure begins at its first step. */
  private open = (text: string): void => {
    this.drafts.backUp(text);
    this.change({ text, line: kindOf(text) === "figure" ? lineOfStep(parse(text), 1) : 1 });
    this.querySelector(".sheet")?.scrollTo(0, 0);
    this.startReview();
  };

  /** Takes a new version of the draft, which the author can undo. */
  private change({ text, line }: Version, isTyping = false): void {
    if (text !== this.text) this.versions.keep({ text: this.text, line: this.line }, isTyping);
    // Pasting a lesson over a figure, or the reverse, replaces the stored draft of the other kind.
    if (kindOf(text) !== this.kind) this.drafts.backUp(text);
    this.show({ text, line }, isTyping ? quietMs : 0);
  }

  private show({ text, line }: Version, reviewMs = 0): void {
    if (text !== this.text) {
      this.text = text;
      this.notice = storeDraft(text) ? "" : words.notKept;
      this.trial?.finish("");
      this.reviewer.stop();
      clearTimeout(this.timer);
      this.timer = window.setTimeout(this.startReview, reviewMs);
    }
    this.line = line;
    this.editor.show(text, line);
    void this.updatePreview();
  }

  select(line: number): void {
    this.show({ text: this.text, line: Math.max(1, line) });
    this.requestUpdate();
  }

  edit(change: (story: Story) => number, isTyping = false): void {
    const { story } = this;
    const step = change(story);
    this.change({ text: format(story), line: lineOfStep(story, step) }, isTyping);
  }

  choose({ lines, prepare }: Omit<Choice, "label">): Promise<string> {
    const old = this.text;
    this.edit((story) => {
      const { step, index } = rowsOf(story)[this.line - 1] ?? { step: story.steps.length - 1, index: -1 };
      const { length } = story.steps[step]!.lines;
      for (const line of lines?.split("\n") ?? [])
        addLine(story, step, index < 0 ? -1 : index + story.steps[step]!.lines.length - length, line);
      prepare?.(story);
      return step;
    });
    if (old === this.text) return Promise.resolve("");
    return new Promise((resolve) => {
      const finish = (error: string): void => {
        this.trial = null;
        resolve(error);
      };
      this.trial = { old: old.split("\n"), finish };
    });
  }

  ask = (question: string): Promise<Answer> => this.preview.figure.ask(question);

  follow({ story: { captions } }: Frame, step: number): void {
    if (captions.join("\n") !== this.ownCaptions.join("\n")) this.ownCaptions = [...captions];
    if (step < 0) return;
    this.line = lineOfStep(this.story, step);
    this.editor.show(this.text, this.line);
  }

  private undo = (): void => this.show(this.versions.undo({ text: this.text, line: this.line }));
  private redo = (): void => this.show(this.versions.redo({ text: this.text, line: this.line }));

  private handleKey = (event: KeyboardEvent): void => {
    const isOwn = (event.target as Element).closest?.("input, textarea, dialog");
    if (isOwn || event.key.toLowerCase() !== "z" || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    (event.shiftKey ? this.redo : this.undo)();
  };

  private startReview = (): void => {
    clearTimeout(this.timer);
    void this.reviewer.start(this.text);
  };

  private handleReview(review: Review): void {
    const error = review.findings.find((f) => f.kind === "error");
    // Only a script whose lines all ran has offers. An empty cluster has none either, and has no error.
    const runs = review.offers.length > 0 || !error;
    if (this.trial && !runs && !this.trial.old.includes(this.text.split("\n")[error.line - 1]!)) {
      this.trial.finish(error.headline);
      this.show(this.versions.drop());
      return;
    }
    this.review = review;
    if (review.scenes.length > 0) this.scenes = review.scenes;
    for (const sentence of review.sentences) this.sentences.set(sentence.line, sentence);
    this.preview.setOutdated(this.kind === "figure" && !runs);
    void this.updatePreview();
    this.trial?.finish("");
  }

  /** Shows the picture and the meaning of the selected line. */
  private async updatePreview(): Promise<void> {
    const { preview, scene, text, line } = this;
    if (scene) await preview.showScene(scene.script);
    else if (this.kind === "figure" && this.review.text === text && !preview.figure.inert)
      await preview.showFigure(text, line);
    const { typed } = this.editor;
    const cursor = JSON.stringify([text, line, typed, this.review.text]); // completions depend on the figure's world
    if (cursor === this.explained || text !== this.text || line !== this.line) return;
    this.explained = cursor;
    const panel = await explain(this.ask, { text, line, typed });
    if (cursor === this.explained) this.panel = panel;
  }

  private get scene(): Scene | undefined {
    return this.kind === "lesson" ? this.scenes.findLast((scene) => scene.line <= this.line) : undefined;
  }

  /** Returns a key that identifies a warning even if its line moves. */
  private keyOf({ line, headline }: Finding): string {
    return `${this.text.split("\n")[line - 1]} ${headline}`;
  }

  /** The findings whose lines have not changed since the review, without the dismissed warnings. */
  get findings(): Finding[] {
    const [now, then] = [this.text.split("\n"), this.review.text.split("\n")];
    const dismissed = load("left")?.split("\n") ?? [];
    return this.review.findings.filter(
      (f) => now[f.line - 1] === then[f.line - 1] && !dismissed.includes(this.keyOf(f)),
    );
  }

  /** Changes the text. In the script, the browser's undo can take that back too. */
  private rewrite(text: string, line = this.line): void {
    if (this.editor.element.isConnected) this.editor.edit(text, line);
    else this.change({ text, line });
    this.startReview();
  }

  accept({ line }: { line: string }): void {
    const whole = !this.text.split("\n")[this.line - 1]!.trim(); // the author then goes on in the next line
    this.rewrite(replaceLine(this.text, this.line, whole ? `${line}\n` : line), this.line + Number(whole));
    this.editor.element.querySelector(".on")?.scrollIntoView({ block: "nearest" });
  }

  repair({ line, repair }: Finding): void {
    const text = replaceLine(this.text, line, repair!.lines);
    const changed = repair!.button ? replaceButtons(text, [...this.buttons, repair!.button]) : text;
    this.rewrite(changed, changed.split("\n").indexOf(repair!.lines.split("\n").at(-1)!) + 1);
  }

  dismiss(finding: Finding): void {
    const dismissed = [...(load("left")?.split("\n") ?? []), this.keyOf(finding)];
    store("left", dismissed.slice(-maxDismissed).join("\n"));
    this.requestUpdate();
  }

  /** The figure's buttons, each as the text after "# button:". */
  get buttons(): string[] {
    return headerOf(this.text).buttons ?? this.preview.shownButtons.map(buttonFor);
  }

  setButtons = (buttons: string[]): void => this.rewrite(replaceButtons(this.text, buttons));

  /** Adds a button whose line the author still has to write, and puts the cursor there. */
  private addOwnButton = async (): Promise<void> => {
    await this.setView(true);
    const text = replaceButtons(this.text, [...this.buttons, `"${words.ownLabel}" `]);
    this.rewrite(text, text.split("\n").indexOf(`# button: "${words.ownLabel}" `) + 1);
    this.editor.reveal();
  };

  private async setView(showsScript: boolean): Promise<void> {
    this.showsScript = showsScript;
    store("view", showsScript ? "script" : "steps");
    await this.updateComplete;
  }

  private goTo = (line: number): void => {
    this.select(line);
    this.editor.reveal();
  };

  protected override updated(changed: Map<string, unknown>): void {
    this.editor.setMarks(
      new Map(this.findings.filter((f) => f.kind !== "good").map((f) => [f.line, f.kind])),
    );
    const isWhole = this.kind === "figure" && !this.showsScript && this.line === lineOfStep(this.story, 0);
    this.preview.point(isWhole ? "" : (this.text.split("\n")[this.line - 1] ?? ""));
    this.ariaBusy = String(!this.review.done || this.review.text !== this.text);
    const sheet = this.querySelector(".sheet");
    // On a phone the page itself would scroll, away from the picture.
    if (
      (changed.has("line") || changed.has("showsScript")) &&
      sheet &&
      sheet.scrollHeight > sheet.clientHeight
    )
      sheet.querySelector(".on")?.scrollIntoView({ block: "nearest" });
  }

  private renderHeader(): TemplateResult {
    const { kind, versions } = this;
    const button = (label: string, press: () => unknown, enabled = true): TemplateResult =>
      html`<button type="button" class="bare" ?disabled=${!enabled} @click=${press}>${label}</button>`;
    const other = button(words.writeFigure, () => this.open(this.drafts.stored("figure")));
    if (kind === "lesson") return html`<h1>${words.title.lesson}</h1><p>${words.lessonLead} ${other}</p>`;
    const retitle = ({ target }: Event): void =>
      this.edit((story) => {
        const step = rowsOf(story)[this.line - 1]?.step ?? 0;
        setHeader(story, "title", (target as HTMLInputElement).value.trim());
        return step;
      });
    const view = (label: string, isScript: boolean): TemplateResult =>
      html`<button type="button" class="choice" aria-pressed=${this.showsScript === isScript} @click=${() => this.setView(isScript)}>${label}</button>`;
    const title = this.querySelector(".figure-title:focus")
      ? headerOf(this.text).title
      : live(headerOf(this.text).title);
    return html`<h1 class="unseen">${words.title.figure}</h1>
      <input class="figure-title" aria-label=${words.aTitle} placeholder=${words.noTitle} maxlength="200" .value=${title} @change=${retitle}>
      <div><div class="segments">${view(words.steps, false)}${view(words.script, true)}</div>
        ${button(words.undo, this.undo, versions.canUndo)}${button(words.redo, this.redo, versions.canRedo)}
        ${button(words.newFigure, () => this.open(this.drafts.blank))}</div>`;
  }

  /** Renders the state of the review, and the findings about other lines. */
  private renderOthers(links: Finding[], isGood: boolean): TemplateResult {
    const checked = this.kind === "lesson" && this.review.done && isGood;
    const trying = !this.review.done && (this.kind === "lesson" || /^goal /m.test(this.text));
    return html`<div class="others" role="status">${this.notice ? html`<p class="error">${this.notice}</p>` : nothing}
      ${renderLinks(links, this.goTo)}
      ${trying ? html`<p aria-hidden="true">${words.trying}</p>` : nothing}
      ${checked ? html`<p class="good">${isNight(this.text) ? words.nightGood : words.lessonGood}</p>` : nothing}</div>`;
  }

  protected override render(): TemplateResult {
    if (this.isConverting) return html`<p class="converting" role="status">${words.converting}</p>`;
    const { kind, findings, scene, preview } = this;
    const isScript = this.showsScript || kind === "lesson";
    const isGood = findings.every((f) => f.kind === "good");
    const elsewhere = isScript ? findings.filter((f) => f.line !== this.line && f.kind !== "good") : [];
    const passed = findings.filter((f) => f.kind === "good" && (!isScript || f.line !== this.line));
    const script = html`<div class="sheet">${this.editor.element}</div>
      <div id="meaning" class="gloss" tabindex="0" role="region" aria-label=${words.meaning}>
      <div class="elsewhere" role="status">${renderLinks(elsewhere, this.goTo)}</div>${renderPanel(
        this.panel,
        findings.filter((f) => f.line === this.line),
        this,
      )}</div>`;
    return html`<section class="write"><header>${this.renderHeader()}</header>
        ${isScript ? script : html`<div class="sheet">${renderSteps(this)}</div>`}</section>
      <section class="see figure ${kind === "figure" ? "framed" : ""}" aria-label=${words.preview}>${scene ? renderScene(scene) : nothing}
        ${preview.figure.inert ? html`<p class="outdated">${words.outdated}</p>` : nothing}${preview.figure}${kind === "figure" ? this.tools : nothing}</section>
      ${this.renderOthers([...elsewhere, ...passed], isGood)}
      <partita-take .text=${this.text} .full=${this.review.full} .ready=${isGood && this.text.trim() !== ""}></partita-take>
      ${renderMenu("examples", words.examples, this.drafts.entries(this.open))}
      ${renderMenu("offers", words.addButton, offerEntries(this.review.offers, this.buttons, this.setButtons, this.addOwnButton))}`;
  }
}
