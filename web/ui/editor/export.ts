import { html, nothing, type PropertyValues, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { downloadFile } from "../common/download.ts";
import { LightElement } from "../common/light-element.ts";
import { words } from "../lang/editor.ts";
import { builtUrl } from "../source/source.ts";
import { codeOf, commandsFor, type Format, fileNameOf } from "./embed-code.ts";
import { kindOf } from "./text.ts";

/** Matches the host names that only this computer can open. */
const loopback = /^(?:localhost|127\.[\d.]+|\[::1\])$/;

/** Shows the code for a draft in one of four formats, with a button that copies it. A lesson is always a file. */
@customElement("partita-take")
export class PartitaTake extends LightElement {
  @property({ attribute: false }) text = "";
  @property({ type: Boolean }) ready = false; // true if the draft has no open finding, so copying is the next step
  @state() private chosen: Format = "markdown";
  @state() private code = "";
  @state() private failure = ""; // why the format has no code
  @state() private copied: "" | "done" | "refused" = "";

  private get formats(): Format[] {
    return kindOf(this.text) === "lesson" ? ["file"] : (Object.keys(words.formats) as Format[]);
  }

  private get format(): Format {
    return this.formats.includes(this.chosen) ? this.chosen : "file";
  }

  protected override willUpdate(changed: PropertyValues): void {
    if (!changed.has("text") && !changed.has("chosen")) return;
    this.copied = "";
    void this.updateCode();
  }

  private async updateCode(): Promise<void> {
    const { text, format } = this;
    const place = { figure: builtUrl("figure"), lang: document.documentElement.lang };
    const result = await codeOf(text, format, place).catch((error: Error) => error);
    if (text !== this.text || format !== this.format) return;
    [this.code, this.failure] = typeof result === "string" ? [result, ""] : ["", result.message];
  }

  private copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(this.code);
      this.copied = "done";
    } catch {
      // A page without HTTPS has no clipboard API. Show the code and select it, so that the author can copy it.
      this.copied = "refused";
      await this.updateComplete;
      getSelection()?.selectAllChildren(this.querySelector("pre")!);
      if (document.execCommand("copy")) this.copied = "done";
    }
  };

  private note(): string {
    if (this.copied === "refused") return words.copyYourself;
    if (this.format === "file") return words.saveAs(fileNameOf(this.text));
    return loopback.test(location.hostname)
      ? words.onlyHere(location.hostname)
      : words.pasteInto[this.format];
  }

  protected override render(): TemplateResult {
    const { format, text } = this;
    const file = format === "file";
    const next = this.ready ? "primary" : "";
    const downloadButton = file
      ? html`<button type="button" class=${next} @click=${() => downloadFile(fileNameOf(text), this.code, "text/plain")}>${words.download}</button>`
      : nothing;
    const copyLabel =
      this.copied === "done"
        ? words.copied
        : file
          ? words.copy
          : html`<span class="when-wide">${words.copyCode}</span><span class="when-narrow">${words.copy}</span>`;
    return html`<div class="formats" role="group" aria-label=${words.format}>${this.formats.map(
      (one) =>
        html`<button type="button" aria-pressed=${one === format} @click=${() => (this.chosen = one)}>${words.formats[one]}</button>`,
    )}</div>
      <div class="deeds">${downloadButton}
        <button type="button" class="copy ${file ? "" : next}" ?disabled=${!this.code} @click=${this.copy}>${copyLabel}</button></div>
      <p class=${file || this.failure || this.copied === "refused" ? "needed" : ""} role="status">${this.failure || this.note()}</p>
      <pre tabindex="0">${file && this.copied !== "refused" ? commandsFor(text) : this.code}</pre>`;
  }
}
