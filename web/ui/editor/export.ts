import { html, type TemplateResult } from "lit";
import { customElement, property } from "lit/decorators.js";
import { downloadFile } from "../common/download.ts";
import { LightElement } from "../common/light-element.ts";
import { headerOf } from "../common/script-header.ts";
import { words } from "../lang/picture.ts";
import { openPicture } from "../picture/picture-dialog.ts";
import type { DestinationName, Saving } from "../picture/saving.ts";
import { courseSystem, webPage } from "./publish.ts";
import { isNight, kindOf } from "./text.ts";

const lessonFile = "lesson.md";

/** Returns the commands that publish a saved lesson. */
function commandsFor(text: string): string {
  const serve = "partita serve --lessons .";
  if (isNight(text)) return serve; // an on-call exercise has no export as a file
  return `${serve}\npartita export --single lesson.html --lesson ${lessonFile}\npartita export --scorm lesson.zip --lesson ${lessonFile}`;
}

/** The bar that saves a figure, with a button for each destination. A lesson is always a file. */
@customElement("partita-take")
export class PartitaTake extends LightElement {
  @property({ attribute: false }) text = "";
  @property({ type: Boolean }) ready = false; // true if the draft has no open finding, so publishing is the next step
  @property({ type: Boolean }) full = false; // true if the figure needs the full engine
  /** The name of the figure's files, without extension. By default it follows from the title. */
  @property() name = "";

  private get fileName(): string {
    const titleWords = headerOf(this.text)
      .title.toLowerCase()
      .match(/[\p{L}\d]+/gu);
    return this.name || (titleWords?.slice(0, 6).join("-") ?? "figure");
  }

  private open(first: DestinationName): void {
    const draft = { script: this.text.trim(), full: this.full, ready: this.ready };
    const more = {
      page: (saving: Saving) => webPage(saving, draft),
      course: (saving: Saving) => courseSystem(saving, draft),
    };
    openPicture({ script: draft.script }, this.fileName, { first, more });
  }

  protected override render(): TemplateResult {
    const { text } = this;
    const next = this.ready ? "primary" : "";
    if (kindOf(text) === "lesson")
      return html`<button type="button" class=${next} @click=${() => downloadFile(lessonFile, `${text.trim()}\n`, "text/plain")}>${words.download}</button>
        <span>${words.saveAs(lessonFile)}</span><pre tabindex="0">${commandsFor(text)}</pre>`;
    const button = (name: DestinationName, i: number): TemplateResult =>
      html`<button type="button" class=${i ? "" : next} data-for=${name} ?disabled=${!text.trim()} aria-haspopup="dialog"
        aria-describedby="save-for" @click=${() => this.open(name)}>${words.destinations[name]}</button>`;
    const later = html`<button type="button" class="bare" title=${words.laterHint} aria-describedby="save-for"
      @click=${() => downloadFile(`${this.fileName}.partita`, text, "text/plain")}>${words.later}</button>`;
    return html`<span id="save-for">${words.saveFor}</span>${(Object.keys(words.destinations) as DestinationName[]).map(button)}${this.name ? "" : later}`;
  }
}
