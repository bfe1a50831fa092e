import { html, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { addStyles } from "../common/add-styles.ts";
import { LightElement } from "../common/light-element.ts";
import type { Commands } from "../console/commands.ts";
import consoleCSS from "../console/console.lazy.css";
import { words } from "../lang/describe.ts";
import type { Frame } from "../source/frame.ts";
import css from "./describe.lazy.css";

/** The minimum time between two refreshes of the output while the clock runs, in ms. */
const lookEveryMs = 700;

/** Returns the name of the tool that describes a kind of group. */
const toolOf = (kind: string): string => `kafka-${kind === "Share" ? "share" : "consumer"}-groups`;

/** Shows the output of a Kafka command-line tool for the cluster, and refreshes it as time passes. */
@customElement("partita-describe")
export class PartitaDescribe extends LightElement {
  @property({ attribute: false }) commands!: Commands;
  @property({ attribute: false }) frame: Frame | null = null;
  @property({ type: Number }) time = 0;
  @state() private line = "";
  @state() private text = "";
  @state() private failed = false;
  @state() private wide = false;
  private looking = false;
  private lookedAt = 0;
  private later: ReturnType<typeof setTimeout> | undefined;

  override connectedCallback(): void {
    super.connectedCallback();
    addStyles(consoleCSS); // this drawer is styled like the console
    addStyles(css);
  }

  private get lines(): string[] {
    const groups = this.frame?.groups ?? [];
    return [
      "kafka-topics --describe --exclude-internal",
      "kafka-topics --describe --under-replicated-partitions",
      ...groups.flatMap((g) =>
        ["", " --members --verbose", " --state"].map(
          (more) => `${toolOf(g.kind)} --describe --group ${shellWord(g.name)}${more}`,
        ),
      ),
      "kafka-consumer-groups --list --state",
      "kafka-transactions list",
    ];
  }

  protected override willUpdate(): void {
    const { lines } = this;
    if (!lines.includes(this.line)) this.line = lines[2] ?? lines[0]!;
  }

  protected override updated(changed: Map<string, unknown>): void {
    if (changed.has("time") || changed.has("line")) void this.look(changed.has("line"));
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    clearTimeout(this.later);
  }

  private async look(now = false): Promise<void> {
    clearTimeout(this.later);
    const wait = this.lookedAt + lookEveryMs - performance.now();
    if (this.looking || (wait > 0 && !now)) {
      // Retry later, so that the last change is not missed.
      this.later = setTimeout(() => void this.look(), Math.max(wait, 50));
      return;
    }
    this.looking = true;
    const { line } = this;
    const result = await this.commands.look(line);
    this.looking = false;
    this.lookedAt = performance.now();
    if (line !== this.line) return void this.look(true);
    this.text = result?.text.replace(/^\n+/, "") ?? "";
    this.failed = result?.failed ?? false;
  }

  private pick = (event: Event): void => {
    this.line = (event.target as HTMLSelectElement).value;
  };

  protected override render(): TemplateResult {
    const lineOptions = this.lines.map(
      (line) => html`<option value=${line} .selected=${line === this.line}>${line}</option>`,
    );
    return html`<div class="console describe ${this.wide ? "sheet" : ""}">
        <div class="bar"><select aria-label=${words.which} @change=${this.pick}>${lineOptions}</select>
        <button class="quiet" type="button" aria-pressed=${this.wide} @click=${() => (this.wide = !this.wide)}>${words.wide}</button></div>
        <pre tabindex="0" role="region" aria-label=${this.line} class=${this.failed ? "wrong" : ""}>${this.text || words.nothing}</pre>
      </div>`;
  }
}

/** Returns text as one word of a tool's line, which the console reads as a shell does. */
function shellWord(text: string): string {
  return /^[\w.-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
