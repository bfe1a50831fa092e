// This file turns the SVG files of a picture into a PNG or a GIF.

import { applyPalette, GIFEncoder, quantize } from "gifenc";
import { restMs, tickMs } from "../shared/constants.ts";
import { urlOf } from "./paint.ts";

/** The number of pixels for each CSS pixel. A slide shows a picture larger than a page does. */
const scale = { png: 3, gif: 1.5 };

/** The most pixels of a canvas that Safari paints. */
const maxPixels = 16_000_000;

async function draw(svg: string, wanted: number): Promise<CanvasRenderingContext2D> {
  const image = new Image();
  image.src = urlOf(svg);
  await image.decode();
  const by = Math.min(wanted, Math.sqrt(maxPixels / image.width / image.height));
  const canvas = document.createElement("canvas");
  [canvas.width, canvas.height] = [Math.round(by * image.width), Math.round(by * image.height)];
  const context = canvas.getContext("2d", { willReadFrequently: true })!;
  context.fillStyle = "white"; // for the round corners
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  return context;
}

export const pngURLOf = async (svg: string): Promise<string> =>
  (await draw(svg, scale.png)).canvas.toDataURL();

export async function pngOf(svg: string): Promise<Blob> {
  const { canvas } = await draw(svg, scale.png);
  return new Promise((resolve, reject) =>
    canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error()))),
  );
}

/** Returns a GIF that repeats. It calls `progress` with the share of the frames that it has written. */
export async function gifOf(frames: string[], progress: (share: number) => void): Promise<Blob> {
  const gif = GIFEncoder();
  for (let i = 0, next = 1; i < frames.length; i = next++) {
    while (frames[next] === frames[i]) next++;
    const context = await draw(frames[i]!, scale.gif);
    const { data, width, height } = context.getImageData(0, 0, context.canvas.width, context.canvas.height);
    const palette = quantize(data, 256);
    const delay = (next - i) * tickMs + (next === frames.length ? restMs : 0);
    gif.writeFrame(applyPalette(data, palette), width, height, { palette, delay });
    progress(next / frames.length);
  }
  gif.finish();
  return new Blob([gif.bytes()]);
}
