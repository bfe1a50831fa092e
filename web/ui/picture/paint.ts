// This file has Go paint a picture as SVG text. wasm/desk/picture.go describes the rows and fields.

import { translate } from "../lang/sentences.ts";
import { Desk } from "../source/desk.ts";
import type { Shape, Stage } from "../source/frame.ts";

const [rowEnd, fieldEnd] = ["\x1e", "\x1f"];

/** What a picture shows: a script, or the stage on the screen. */
export type Subject =
  // With lastMs, the picture shows the script's end instead of what follows it. An empty scene is the script's view.
  { script: string; scene?: string; lastMs?: number } | { stage: Stage; sentence: string };

/** The SVG files of a picture. */
export interface Painted {
  alt: string;
  file: string;
  still: string;
  frames: string[]; // one for each tick, in light colours
}

const clean = (value: unknown): string => String(value).replace(/[\x1e\x1f]/g, " ");
const row = (...fields: unknown[]): string => fields.map(clean).join(fieldEnd);

const shapeRow = (s: Shape): string =>
  row(
    s.id,
    s.layer,
    s.text,
    s.offset,
    s.form,
    s.look,
    s.color,
    s.under,
    s.x,
    s.y,
    s.w,
    s.h,
    s.shift,
    s.size,
    s.key,
  );

function encode(subject: Subject, width: number): string {
  if ("script" in subject)
    return row("script", width, subject.scene ?? "", subject.lastMs ?? 0, subject.script);
  const { stage: s, sentence } = subject;
  const head = row("stage", sentence, s.detail, s.view, s.summary, s.width, s.height);
  return [head, ...s.shapes.map(shapeRow)].join(rowEnd);
}

/** Splits an answer into its rows. Its first row is an error, or empty. */
function rowsOf(answer: string): string[] {
  const rows = answer.split(rowEnd);
  if (rows[0]) throw new Error(translate(rows[0]));
  return rows;
}

/** Paints a picture. A script gets a stage of the given width, or of the usual width for 0. */
export async function paint(subject: Subject, width = 0): Promise<Painted> {
  const desk = new Desk();
  try {
    const phrases = rowsOf(await desk.call("record", encode(subject, width)));
    const answer = await desk.call("paint", phrases.map((phrase) => clean(translate(phrase))).join(rowEnd));
    const [, alt = "", file = "", still = "", ...frames] = rowsOf(answer);
    return { alt, file, still, frames };
  } finally {
    desk.close();
  }
}

/** Returns an SVG file as a URL. */
export const urlOf = (svg: string): string => `data:image/svg+xml,${encodeURIComponent(svg)}`;
