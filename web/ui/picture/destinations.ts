// The destinations that take pictures: a README, slides and paper.

import { html, nothing, type TemplateResult } from "lit";
import { headerOf } from "../common/script-header.ts";
import { words } from "../lang/picture.ts";
import { narrowWidth } from "../shared/constants.ts";
import { escapeHTML, loadOffice } from "./files.ts";
import { type Painted, type Step, sizeOf, urlOf } from "./paint.ts";
import { gifOf, pngOf, pngURLOf } from "./raster.ts";
import { type Offer, otherWays, type Saving } from "./saving.ts";
import { type Box, pictureBox, points, slide } from "./slide-layout.ts";

const image = (svg: string, alt: string): TemplateResult => html`<img src=${urlOf(svg)} alt=${alt}>`;

const labelled = (look: string, { file, alt }: Painted, label: (kB: number) => string): TemplateResult =>
  html`<figure class=${look}><figcaption>${label(Math.ceil(new Blob([file]).size / 1000))}</figcaption>${image(file, alt)}</figure>`;

export async function readme(saving: Saving): Promise<Offer> {
  const { name, subject } = saving;
  // The stage on the screen has its width, so it gives no second file.
  const [wide, narrow] = await Promise.all([
    saving.painted(0),
    "script" in subject && saving.painted(narrowWidth),
  ]);
  const line = saving.code(words.pasteOne, `![${wide.alt.replace(/[[\]\\]/g, "\\$&")}](${name}.svg)`);
  const oneFile = (look: string): TemplateResult =>
    html`${saving.download(".svg", words.downloadSVG, () => wide.file, look)}${line}`;
  if (!narrow)
    return {
      preview: image(wide.file, wide.alt),
      panel: html`<p>${words.aboutOneFile}</p>${oneFile("primary")}`,
    };
  const both = async (): Promise<Blob> =>
    (await loadOffice()).zipOf({ [`${name}.svg`]: wide.file, [`${name}-narrow.svg`]: narrow.file });
  const element = `<picture>
  <source media="(max-width: 600px)" srcset="${name}-narrow.svg">
  <img src="${name}.svg" alt="${escapeHTML(wide.alt)}">
</picture>`;
  return {
    preview: html`<div class="devices">${labelled("laptop", wide, words.onLaptop)}${labelled("phone", narrow, words.onPhone)}</div>`,
    panel: html`<p>${words.aboutReadme}</p>${saving.download(".zip", words.downloadBoth, both, "primary")}
      ${saving.code(words.pasteBoth, element)}
      <details><summary>${words.shortWay}</summary><div>${oneFile("")}</div></details>`,
  };
}

/** Returns the style that puts a part into the preview of a slide. */
function placed({ x, y, w, h }: Box, size = 0): string {
  const length = (inches: number): string => `${(100 * inches) / slide.w}cqw`;
  return `left:${length(x)};top:${length(y)};width:${length(w)};height:${length(h)};font-size:${length(size / 72)}`;
}

export async function slides(saving: Saving): Promise<Offer> {
  const { steps, frames } = await saving.painted("whole");
  const { name, subject } = saving;
  const title = "script" in subject ? headerOf(subject.script).title : "";
  const box = pictureBox(
    sizeOf(steps[0]!.stage),
    steps.some((step) => step.detail),
  );
  const preview = ({ sentence, detail, alt, stage }: Step, i: number): TemplateResult =>
    html`<div class="slide"><b .style=${placed(slide.caption, points.caption(sentence))}>${sentence}</b>
      <span .style=${placed(slide.detail, points.detail)}>${detail}</span><img .style=${placed(box)} src=${urlOf(stage)} alt=${alt}>
      <span .style=${placed(slide.footer, points.footer)}>${title}</span><span .style=${placed(slide.number, points.footer)}>${i + 1}</span></div>`;
  const deck = async (): Promise<Blob> => {
    const list = [];
    for (const { sentence, detail, alt, stage } of steps)
      list.push({ caption: sentence, detail, alt, box, png: await pngURLOf(stage) });
    return (await loadOffice()).slidesOf(title, list);
  };
  const pngs = async (): Promise<Blob> => {
    const files: Record<string, Blob> = {};
    for (const [i, { file }] of steps.entries()) files[`${name}-${i + 1}.png`] = await pngOf(file);
    return (await loadOffice()).zipOf(files);
  };
  const gif = (): Promise<Blob> =>
    gifOf(frames, (share) => saving.tell(words.makingGif(Math.round(100 * share))));
  return {
    preview: html`<div class="slides">${steps.map(preview)}</div>`,
    panel: html`<p>${words.aboutSlides}</p>${saving.download(".pptx", words.downloadSlides, deck, "primary")}
      ${otherWays(
        words.otherFiles,
        steps.length > 1
          ? saving.download("-png.zip", words.pngs, pngs)
          : saving.download(".png", "PNG", () => pngOf(steps[0]!.file)),
        frames.length > 1 ? saving.download(".gif", words.gif, gif) : nothing,
      )}`,
  };
}

export async function paper(saving: Saving): Promise<Offer> {
  const { pages, sheet, isLandscape, alt } = await saving.painted("whole");
  const look = isLandscape ? "landscape" : "portrait";
  const preview = (page: string, i: number): TemplateResult =>
    html`<figure><figcaption>${words.page(i + 1, pages.length)}</figcaption><div class="leaf ${look}">${image(page, i ? "" : alt)}</div></figure>`;
  return {
    preview: pages.map(preview),
    printed: html`<div class="printed ${look}">${pages.map((page, i) => image(page, i ? "" : alt))}</div>`,
    panel: html`<p>${words.aboutPaper}</p><button type="button" class="primary" @click=${() => print()}>${words.print}</button>
      ${otherWays(
        words.oneSheet,
        saving.download("-sheet.svg", "SVG", () => sheet),
        saving.download("-sheet.png", "PNG", () => pngOf(sheet)),
      )}`,
  };
}
