import { html, nothing, type TemplateResult } from "lit";
import { words } from "../lang/app.ts";
import type { Runs } from "../run/runs.ts";
import type { Wrong } from "../run/share-link.ts";
import type { Frame } from "../source/frame.ts";
import type { SourceState } from "../source/source.ts";

const reload = (): TemplateResult =>
  html`<button type="button" @click=${() => location.reload()}>${words.reload}</button>`;

/**
 * Shows an error until it is resolved or the user closes it. A connection error covers the headline, because the
 * headline is stale without a connection. Other errors appear at the bottom of the stage, so that the headline
 * stays visible.
 */
export class Banner {
  link: SourceState = { kind: "opening" };
  private trouble = ""; // the latest error message; empty once it is closed
  private wrong: Wrong | null = null; // the script that caused the error, if any
  private outdated = false; // the error is that the page is older than the server

  constructor(
    private page: { requestUpdate(): void },
    private runs: Runs,
  ) {}

  /** Sets the state of the connection to the room and renders the page again. */
  setLinkState(link: SourceState): void {
    this.link = link;
    this.page.requestUpdate();
  }

  show(trouble: string, wrong: Wrong | null = null, outdated = false): void {
    this.trouble = trouble;
    this.wrong = wrong;
    this.outdated = outdated;
    this.page.requestUpdate();
  }

  /**
   * Handles a failed dynamic import. If the server still responds, it must have been upgraded and has different
   * modules, so the banner offers a reload. Otherwise the import is retried when the module is next needed.
   */
  handleFailedImport = async (event: PromiseRejectionEvent): Promise<void> => {
    if (!/module/i.test(String(event.reason))) return;
    event.preventDefault();
    const there = await fetch(location.pathname, { method: "HEAD", cache: "no-store" }).then(
      (answer) => answer.ok,
      () => false,
    );
    this.show(there ? words.pageOld : words.partMissing, null, there);
  };

  content(frame: Frame | null): TemplateResult | typeof nothing {
    const { link, wrong, runs } = this;
    const mend = (wrong: Wrong): TemplateResult =>
      html`<button type="button" @click=${() => void runs.mend(wrong)}>${words.mend}</button>`;
    if (link.kind === "failed")
      return html`<div class="banner bad"
        role="alert"><span>${link.why} ${runs.script && words.scriptKept}</span>${runs.script ? mend({ ...link, script: runs.script }) : reload()}</div>`;
    if (link.kind === "reconnecting")
      return html`<div class="banner" role="status"><span>${link.why} ${words.tryingAgain}</span></div>`;
    if (this.trouble)
      return html`<div class="banner bad low"
        role="alert"><span>${this.trouble}</span>${wrong ? mend(wrong) : nothing}${this.outdated ? reload() : nothing}<button type="button"
        @click=${() => this.show("")}>${words.close}</button></div>`;
    if (frame?.trouble)
      return html`<div class="banner low" role="status"><span>${frame.trouble}</span></div>`;
    return nothing;
  }
}
