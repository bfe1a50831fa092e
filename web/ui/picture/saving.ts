// What a destination can use of the dialog that saves a figure.

import { html, type TemplateResult } from "lit";
import { copyField } from "../common/copy.ts";
import { downloadFile } from "../common/download.ts";
import { words } from "../lang/picture.ts";
import { busy } from "../source/busy.ts";
import { type Painted, paint, type Subject, type Width } from "./paint.ts";

export type DestinationName = keyof typeof words.destinations;

/** What the dialog shows for a destination. */
export interface Offer {
  preview: unknown;
  panel: TemplateResult; // a sentence, the main button, and the other ways
  printed?: TemplateResult; // what the browser prints in place of the page
}

/** Prepares the files for a destination. */
export type Destination = (saving: Saving) => Promise<Offer>;

/** One subject that is being saved. */
export class Saving {
  private paintings = new Map<Width, Promise<Painted>>();
  private isWriting = false;

  constructor(
    readonly subject: Subject,
    readonly name: string, // of the files, without extension
    readonly tell: (status: string) => void,
    readonly prepareAgain: () => void,
  ) {}

  /** Paints the subject once for each width. */
  painted(width: Width): Promise<Painted> {
    if (!this.paintings.has(width)) this.paintings.set(width, paint(this.subject, width));
    return this.paintings.get(width)!;
  }

  /** Renders a button that downloads a file. The ending follows the figure's name. */
  download(
    ending: string,
    label: string,
    make: () => BlobPart | Promise<BlobPart>,
    look = "",
  ): TemplateResult {
    const save = async (): Promise<void> => {
      if (this.isWriting) return;
      this.isWriting = true;
      this.tell(words.writing);
      try {
        downloadFile(this.name + ending, await make(), "application/octet-stream");
        this.tell("");
      } catch (error) {
        this.tell(words.failed((error as Error).message));
      }
      this.isWriting = false;
    };
    return html`<button type="button" class=${look} data-file=${ending} @click=${() => busy(save())}>${label}</button>`;
  }

  /** Renders code, and the button that copies it. */
  code(label: string, text: string, look = ""): TemplateResult {
    const copy = async ({ target }: Event): Promise<void> => {
      const field = (target as Element).parentElement!.querySelector("textarea")!;
      this.tell((await copyField(field)) ? words.copied : words.copyYourself);
    };
    return html`<div class="code"><label>${label}<textarea readonly rows="4" .value=${text}></textarea></label>
      <button type="button" class=${look} @click=${copy}>${words.copyCode}</button></div>`;
  }
}

/** Renders the other files of a destination, below its main button. */
export const otherWays = (label: string, ...buttons: unknown[]): TemplateResult =>
  html`<div class="other-ways"><p>${label}</p>${buttons}</div>`;
