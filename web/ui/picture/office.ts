// The writers of PowerPoint and zip files. They are large, so this is a script of its own, which files.ts loads on
// demand.

import JSZip from "jszip";
import PptxGenJS from "pptxgenjs";
import { type Box, points, slide } from "./slide-layout.ts";

/** What a slide shows. */
export interface Slide {
  caption: string;
  detail: string;
  alt: string;
  png: string; // a data URL
  box: Box; // of the picture
}

const [ink, faintInk] = ["1D1B17", "4D483F"];

/** Returns a PowerPoint file. Each caption is its slide's title, so outlines and screen readers find it. */
async function slidesOf(title: string, slides: Slide[]): Promise<Blob> {
  const deck = new PptxGenJS();
  const { lang } = document.documentElement;
  Object.assign(deck, { layout: "LAYOUT_WIDE", title, subject: "", author: "", company: "" });
  const heading = {
    ...slide.caption,
    align: "left",
    valign: "middle",
    margin: 0,
    bold: true,
    color: ink,
  } as const;
  const small = { margin: 0, color: faintInk, fontSize: points.footer, lang };
  deck.defineSlideMaster({
    title: "Step",
    objects: [{ placeholder: { options: { name: "caption", type: "title", ...heading }, text: "" } }],
    slideNumber: { ...small, ...slide.number, valign: "middle" },
  });
  for (const { caption, detail, alt, png, box } of slides) {
    const one = deck.addSlide({ masterName: "Step" });
    one.addText(caption, { placeholder: "caption", fontSize: points.caption(caption), lang });
    if (detail) one.addText(detail, { ...small, ...slide.detail, fontSize: points.detail, valign: "top" });
    one.addImage({ ...box, data: png, altText: alt });
    if (title) one.addText(title, { ...small, ...slide.footer });
  }
  return (await deck.write({ outputType: "blob", compression: true })) as Blob;
}

/** Returns a zip archive of files, by their names. */
function zipOf(files: Record<string, string | Blob>): Promise<Blob> {
  const zip = new JSZip();
  for (const [name, content] of Object.entries(files)) zip.file(name, content);
  return zip.generateAsync({ type: "blob", compression: "DEFLATE" });
}

const office = { slidesOf, zipOf };
export type Office = typeof office;
Object.assign(globalThis, { partitaOffice: office });
