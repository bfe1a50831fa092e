// This file has Go paint a picture as SVG text. wasm/desk/picture.go describes the rows and fields.

import { translate } from "../lang/sentences.ts";
import { Desk } from "../source/desk.ts";
import type { Shape, Stage } from "../source/frame.ts";

const [listEnd, rowEnd, fieldEnd] = ["\x1d", "\x1e", "\x1f"];

/** What a picture shows: a script, or the stage on the screen. */
export type Subject =
  // With lastMs, the picture shows the script's end instead of what follows it. An empty scene is the script's view.
  { script: string; scene?: string; lastMs?: number } | { stage: Stage; sentence: string };

/** The still of a step; see Step in engine/explain/svg. */
export interface Step {
  sentence: string;
  detail: string;
  alt: string;
  file: string;
  stage: string;
}

/** The SVG files of a picture. */
export interface Painted {
  alt: string;
  file: string;
  frames: string[]; // one for each tick, in light colours
  steps: Step[];
  sheet: string;
  pages: string[]; // the sheet, cut for printing
  isLandscape: boolean; // true if the pages are meant for landscape paper
}

/** The width of a script's stage in px. 0 is the usual width. With "whole", a replay is as wide as its diagram. */
export type Width = number | "whole";

const clean = (value: unknown): string => String(value).replace(/[\x1d-\x1f]/g, " ");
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

function encode(subject: Subject, width: Width): string {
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

function stepOf(row: string): Step {
  const [sentence = "", detail = "", alt = "", file = "", stage = ""] = row.split(fieldEnd);
  return { sentence, detail, alt, file, stage };
}

export async function paint(subject: Subject, width: Width = 0): Promise<Painted> {
  const desk = new Desk();
  try {
    const phrases = rowsOf(await desk.call("record", encode(subject, width)));
    const answer = await desk.call("paint", phrases.map((phrase) => clean(translate(phrase))).join(rowEnd));
    const [head = "", ...lists] = answer.split(listEnd);
    const [, alt = "", file = "", sheet = "", landscape] = rowsOf(head);
    const [frames = [], pages = [], steps = []] = lists.map((list) => list.split(rowEnd));
    return { alt, file, frames, steps: steps.map(stepOf), sheet, pages, isLandscape: landscape === "true" };
  } finally {
    desk.close();
  }
}

/** Returns an SVG file as a URL. */
export const urlOf = (svg: string): string => `data:image/svg+xml,${encodeURIComponent(svg)}`;

export function sizeOf(svg: string): { width: number; height: number } {
  const [, width, height] = /viewBox="0 0 (\d+) (\d+)"/.exec(svg)!;
  return { width: Number(width), height: Number(height) };
}
