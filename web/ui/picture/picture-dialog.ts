// The dialog that saves a figure for a destination. It shows what is saved beside the buttons that save it.

import { html, nothing, render, type TemplateResult } from "lit";
import { addDialog } from "../common/dialog.ts";
import { panelIcons } from "../common/panel-icons.ts";
import { words } from "../lang/picture.ts";
import { busy } from "../source/busy.ts";
import { paper, readme, slides } from "./destinations.ts";
import type { Subject } from "./paint.ts";
import css from "./picture-dialog.lazy.css";
import { type Destination, type DestinationName, type Offer, Saving } from "./saving.ts";

/** The parts of a run that the user can choose, in seconds before its end. 0 is only the present moment. */
const lengths = [0, 10, 20, 60, 120];

interface Options {
  first?: DestinationName;
  more?: Partial<Record<DestinationName, Destination>>; // the destinations that need a script of a figure
  now?: Subject; // the present moment of a run
}

let dialog: HTMLDialogElement | undefined;
let shown: SaveView | undefined;

/** Opens the dialog. The name is that of the files, without extension. */
export function openPicture(subject: Subject, name: string, options: Options = {}): void {
  if (!dialog) {
    dialog = addDialog("save-picture", words.saveFor, css);
    dialog.addEventListener("close", () => dialog!.open || shown?.close());
  }
  shown = new SaveView(subject, name, options);
  shown.choose(options.first ?? "readme");
  dialog.showModal();
  dialog.querySelector<HTMLElement>("[aria-pressed=true]")!.focus();
}

class SaveView {
  private destinations: Partial<Record<DestinationName, Destination>>;
  private chosen: DestinationName = "readme";
  private saving: Saving;
  private offer: Offer | null = null;
  private status = "";
  private turn = 0; // counts the preparations, so that an outdated one is dropped

  constructor(
    private subject: Subject,
    private name: string,
    private options: Options,
  ) {
    this.destinations = { readme, slides, paper, ...options.more };
    this.saving = this.newSaving();
  }

  private newSaving(): Saving {
    const isNow = "script" in this.subject && this.subject.lastMs === 0;
    return new Saving(
      isNow ? this.options.now! : this.subject,
      this.name,
      this.tell,
      () => void this.prepare(),
    );
  }

  choose(name: DestinationName): void {
    this.chosen = name;
    this.offer = null;
    this.tell(words.painting);
    void this.prepare();
  }

  private async prepare(): Promise<void> {
    const turn = ++this.turn;
    const result = await busy(this.destinations[this.chosen]!(this.saving)).catch((error: Error) => error);
    if (turn !== this.turn) return;
    this.offer = result instanceof Error ? null : result;
    this.tell(result instanceof Error ? result.message : "");
  }

  /** Removes the preview, which would go on moving, and lets the browser print the page again. */
  close(): void {
    this.turn++;
    this.offer = null;
    this.tell("");
  }

  private tell = (status: string): void => {
    this.status = status;
    if (shown !== this) return;
    render(this.content(), dialog!);
    render(this.offer?.printed ?? nothing, document.body);
  };

  /** Renders the choice of how much of a run is shown. */
  private length(): TemplateResult | typeof nothing {
    const { subject } = this;
    if (!this.options.now || !("script" in subject)) return nothing;
    const change = ({ target }: Event): void => {
      this.subject = { ...subject, lastMs: 1000 * Number((target as HTMLSelectElement).value) };
      this.saving = this.newSaving();
      this.choose(this.chosen);
    };
    return html`<label>${words.lastPart} <select @change=${change}>${lengths.map(
      (s) =>
        html`<option value=${s} .selected=${1000 * s === subject.lastMs}>${s ? words.seconds(s) : words.moment}</option>`,
    )}</select></label>`;
  }

  private content(): TemplateResult {
    const tab = (name: DestinationName): TemplateResult =>
      html`<button type="button" data-for=${name} aria-pressed=${name === this.chosen} @click=${() => this.choose(name)}>${words.destinations[name]}</button>`;
    return html`<header><h2>${words.saveFor}</h2><div>${(Object.keys(this.destinations) as DestinationName[]).map(tab)}</div>
        <form method="dialog"><button class="quiet" aria-label=${words.close}>${panelIcons.close()}</button></form></header>
      <div class="body"><div class="preview" role="group" aria-label=${words.preview} tabindex="0">${this.offer?.preview}</div>
        <div class="ways-out">${this.length()}${this.offer?.panel}<p role="status">${this.status}</p></div></div>`;
  }
}
