// The destinations that take a live figure: a web page and a course system.

import { html, nothing, type TemplateResult } from "lit";
import { words } from "../lang/picture.ts";
import { sizeOf } from "../picture/paint.ts";
import { type Offer, otherWays, type Saving } from "../picture/saving.ts";
import { fragmentOf } from "../run/share-link.ts";
import { builtUrl } from "../source/source.ts";
import { usualHeight } from "../stage/figure-height.ts";
import { codeOf, type Format, isOnlyHere } from "./embed-code.ts";
import { scormPackage, singleFile } from "./single-file.ts";

/** The figure to publish. */
export interface Draft {
  script: string;
  full: boolean; // true if the figure needs the full engine
  ready: boolean; // true if the editor has no open finding
}

let format: Format = "markdown";

/** The height of a figure's row of buttons, and of a line of its goals, in px. */
const [rowHeight, goalHeight] = [52, 32];

/** Returns the height that a live figure needs: that of its picture, and of what stands below. */
async function heightOf(saving: Saving, { script }: Draft): Promise<number> {
  const picture = await saving.painted(0).catch(() => null); // a live figure can be too busy for a file
  if (!picture) return usualHeight;
  return sizeOf(picture.file).height + rowHeight + (hasGoals(script) ? goalHeight : 0);
}

const hasGoals = (script: string): boolean => /^\s*(goal|promise) /m.test(script);

/** Renders the figure as its readers get it. */
async function preview(saving: Saving, draft: Draft): Promise<TemplateResult> {
  const { lang, dataset } = document.documentElement;
  const src = `${builtUrl("figure")}?lang=${lang}&theme=${dataset["theme"] ?? ""}${await fragmentOf(draft.script)}`;
  return html`<iframe title=${words.preview} height=${await heightOf(saving, draft)} src=${src}></iframe>`;
}

const htmlFile = (saving: Saving, { script, full }: Draft): TemplateResult =>
  saving.download(".html", words.htmlFile, () => singleFile(script, full));

const scriptFile = (saving: Saving, { script }: Draft): TemplateResult =>
  saving.download(".partita", words.script, () => `${script}\n`);

export async function webPage(saving: Saving, draft: Draft): Promise<Offer> {
  const figure = builtUrl("figure");
  const code = await codeOf(draft.script, format, {
    figure,
    lang: document.documentElement.lang,
    name: saving.name,
    height: await heightOf(saving, draft),
  });
  const choice = (one: Format): TemplateResult => {
    const choose = (): void => {
      format = one;
      saving.prepareAgain();
    };
    return html`<button type="button" aria-pressed=${one === format} @click=${choose}>${words.formats[one]}</button>`;
  };
  // Readers cannot open an address of this computer, so the author publishes the files too.
  const needsFolder = isOnlyHere(figure) && format !== "iframe";
  const folder = html`<a class="button" download="partita.zip" href=${builtUrl(draft.full ? "folder-full" : "folder")}>${words.downloadFolder}</a>`;
  const fileLabel = isOnlyHere(figure) && format === "iframe" ? words.uploadPage : words.oneFile;
  return {
    preview: await preview(saving, draft),
    panel: html`<p>${words.aboutPage}</p>
      <div role="group" aria-label=${words.format}>${(Object.keys(words.formats) as Format[]).map(choice)}</div>
      ${saving.code(words.pasteInto[format], code, "primary")}${needsFolder ? otherWays(words.unpackFolder, folder) : nothing}
      ${otherWays(fileLabel, htmlFile(saving, draft), scriptFile(saving, draft))}`,
  };
}

export async function courseSystem(saving: Saving, draft: Draft): Promise<Offer> {
  const isTask = hasGoals(draft.script);
  const scorm =
    isTask && !draft.ready
      ? html`<p><b>${words.repairFirst}</b></p>`
      : saving.download(
          "-scorm.zip",
          words.downloadPackage,
          () => scormPackage(draft.script, draft.full),
          "primary",
        );
  return {
    preview: await preview(saving, draft),
    panel: html`<p>${isTask ? words.aboutScore : words.aboutCourse}</p>${scorm}
      ${otherWays(words.withoutScorm, htmlFile(saving, draft))}${isTask ? otherWays(words.handsIn) : nothing}`,
  };
}
